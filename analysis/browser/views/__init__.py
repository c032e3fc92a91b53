"""Views: functions that return a chart of a run at its present step. Each view has its own file.

Each diagram of `accord.analysis.run_plots.diagrams` is a view. This folder has the views that are interactive or very
large.

The features of a model determine its views, so you need not write a page for a new model. `accord.models.declarations`
lists the features. A view declares its title and the features that it needs::

    @view("Messages in flight", features=("network", "messages"), place=2)
    def messages(playback):
        return chart([...], playback.step, HEIGHT)
"""

from functools import cache, cached_property
from typing import Any

from ....core.catalogue import Catalogue
from ...run_plots.diagrams import HEIGHT, Diagram, diagrams
from ._base import Chart, View, view
lazy from ....models.agreement import AgreementModel
lazy from ..playback import Playback
lazy from ..plots import plots_to_chart

__all__ = ["HEIGHT", "Chart", "View", "fitting", "view", "views"]


@cache
def _convert_to_view(diagram: Diagram) -> View:
    """Return a view that draws the plots of a diagram as a chart for the browser."""

    def draw(playback: Playback) -> Chart:
        plots = diagram.plots(playback.model)
        # the other plots are left out if the first one needs the whole view
        return plots_to_chart(plots[:1] if plots[0].fills_view else plots)

    # `draw` takes the name and the documentation of the diagram. `functools.wraps` would also make it report the
    # diagram's signature, which is wrong because `draw` takes a playback.
    for name in ("__module__", "__name__", "__doc__"):
        setattr(draw, name, getattr(diagram, name))
    return View(draw, diagram.title, **diagram.options)


class _Views(Catalogue[View]):
    """The views in this folder, and a view for each diagram."""

    @cached_property
    def modules(self) -> dict[str, str]:
        # a view in this folder replaces a diagram of the same name
        return dict(sorted((diagrams.modules | super().modules).items()))

    def __getitem__(self, name: str) -> View:
        entry: Any = super().__getitem__(name)
        return _convert_to_view(entry) if isinstance(entry, Diagram) else entry


views: Catalogue[View] = _Views(__name__, "view")


def fitting(model: AgreementModel) -> list[View]:
    """Return the views that can show a model, in the order of the page."""
    suitable = [candidate for candidate in views.values() if candidate.may_fit(model)]
    return sorted(suitable, key=lambda candidate: candidate.place)
