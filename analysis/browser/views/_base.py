"""The class of all views, and the decorator that turns a function into one."""

from collections.abc import Callable, Mapping
from typing import Any, Unpack

from ...run_plots.diagrams import Declaration, Options
lazy from ....models.agreement import AgreementModel
lazy from ..playback import Playback

__all__ = ["Chart", "View", "view"]


Chart = Mapping[str, Any]
"""A chart in the format of Apache ECharts. It is plain data, and it depends only on the run and the step."""


class View(Declaration):
    """A function that takes a playback and returns a chart. `Declaration` explains the parameters."""

    def __call__(self, playback: Playback) -> Chart:
        """Return the chart of the present step."""
        with playback.lock:
            chart: Chart = self._draw(playback)
        return chart

    def may_fit(self, model: AgreementModel) -> bool:
        """Like `fits`, but return True after a bug in the user's columns, which the page then shows in this view."""
        try:
            return self.fits(model)
        except Exception:
            return True


def view(title: str, **options: Unpack[Options]) -> Callable[[Callable[[Playback], Chart]], View]:
    """Turn a function into a view. `accord.analysis.run_plots.diagrams.Declaration` explains the parameters."""
    return lambda draw: View(draw, title, **options)
