"""Views: functions that return a chart of a run at its present step. Each view has its own file.

Each diagram of `accord.analysis.diagrams` is a view. This folder has the views that are interactive or very large.

The features of a model determine its views, so you need not write a page for a new model. `accord.models.declarations`
lists the features. A view declares its title and the features that it needs::

    @view("Messages in flight", features=("network", "messages"), place=2)
    def messages(playback):
        return chart([...], playback.step, HEIGHT)
"""

from collections.abc import Callable, Mapping
from functools import cache, cached_property
from typing import TYPE_CHECKING, Any, Unpack

from ....agents.catalogue import Catalogue
from ...diagrams import HEIGHT, Declaration, Diagram, Options, diagrams
from ..plots import plotted

if TYPE_CHECKING:
    from ....models.agreement import AgreementModel
    from ..playback import Playback

__all__ = ["HEIGHT", "Chart", "View", "fitting", "view", "views"]

Chart = Mapping[str, Any]
"""A chart in the format of Apache ECharts. It is plain data, and it depends only on the run and the step."""


class View(Declaration):
    """A function that takes a playback and returns a chart. `Declaration` explains the parameters."""

    def __call__(self, playback: "Playback") -> Chart:
        """Return the chart of the present step."""
        with playback.lock:
            chart: Chart = self._draw(playback)
        return chart


def view(title: str, **options: Unpack[Options]) -> "Callable[[Callable[[Playback], Chart]], View]":
    """Turn a function into a view. `accord.analysis.diagrams.Declaration` explains the parameters."""
    return lambda draw: View(draw, title, **options)


@cache
def _view_of(diagram: Diagram) -> View:
    def draw(playback: "Playback") -> Chart:
        return plotted(diagram.plots(playback.model))

    for name in ("__module__", "__name__", "__doc__"):  # the signature differs
        setattr(draw, name, getattr(diagram, name))
    return View(draw, diagram.title, **diagram.options)


class _Views(Catalogue[View]):
    """The views in this folder, and a view for each diagram."""

    @cached_property
    def modules(self) -> dict[str, str]:
        return dict(sorted((diagrams.modules | super().modules).items()))

    def __getitem__(self, name: str) -> View:
        found: Any = super().__getitem__(name)
        return _view_of(found) if isinstance(found, Diagram) else found


views: Catalogue[View] = _Views(__name__, "view")


def fitting(model: "AgreementModel") -> list[View]:
    """Return the views that can show a model, in the order of the page."""
    return sorted((each for each in views.values() if each.fits(model)), key=lambda each: each.place)
