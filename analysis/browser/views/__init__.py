"""Views: functions that return a chart of a run at its present step. Each view has its own file.

The features of a model determine its views, so you need not write a page for a new model. `accord.models.declarations`
lists the features. A view declares its title and the features that it needs::

    @view("Price path", features=("deals",), place=6)
    def price_path(playback):
        return chart([...], playback.step, HEIGHT)
"""

from collections.abc import Callable, Collection, Mapping
from functools import update_wrapper
from typing import TYPE_CHECKING, Any, Required, TypedDict, Unpack

from ....agents.catalogue import Catalogue
from ....agents.parameters import name_of
from ....models.declarations import Feature, members
from ....models.declarations import features as features_of

if TYPE_CHECKING:
    from ....models.agreement import AgreementModel
    from ..playback import Playback

__all__ = ["HEIGHT", "Chart", "View", "fitting", "view", "views"]

Chart = Mapping[str, Any]
"""A chart in the format of Apache ECharts. It is plain data, and it depends only on the run and the step."""


HEIGHT = 420
"""The default height of a chart in pixels. It is fixed, so that the page does not move during a run."""


class _Options(TypedDict, total=False):
    """The options of a view, for type checkers. `View` has their meanings and their defaults."""

    features: Collection[str]
    model: str
    fits: "Callable[[AgreementModel], bool]"
    place: Required[int]
    height: int
    over_time: bool
    heading: "Callable[[AgreementModel], str] | None"


class View:
    """A view: a chart for every model that has the necessary features.

    Parameters
    ----------
    draw
        A function that takes a playback and returns the chart of its present step.
    title
        The title above the chart.
    features
        The features that a model must have.
    model
        The name of the only model that the view can show; empty if it can show all models with these features.
    fits
        A further condition on the model, for example a size that can be drawn. It is checked once, when the page opens.
    place
        The position on the page. Views are sorted by it.
    height
        The height of the chart in pixels.
    over_time
        Whether the horizontal axis is time. The page can then add the lines of an earlier run.
    heading
        A function that returns the title for a model. By default, all models have the same title.
    """

    def __init__(
        self,
        draw: "Callable[[Playback], Chart]",
        title: str,
        *,
        features: Collection[str] = (),
        model: str = "",
        fits: "Callable[[AgreementModel], bool]" = lambda model: True,
        place: int,
        height: int = HEIGHT,
        over_time: bool = False,
        heading: "Callable[[AgreementModel], str] | None" = None,
    ) -> None:
        update_wrapper(self, draw)
        self.features = members(Feature, features)
        self.model = model
        self.over_time = over_time
        self._heading = heading
        self._draw = draw
        self.title = title
        self._fits = fits
        self.place = place
        self.height = height

    def fits(self, model: "AgreementModel") -> bool:
        """Return whether the view can show a model."""
        if self.model and self.model not in map(name_of, type(model).__mro__):
            return False
        return self.features <= features_of(model) and self._fits(model)

    def heading(self, model: "AgreementModel") -> str:
        """Return the title above the chart of a model."""
        return self.title if self._heading is None else self._heading(model)

    def __call__(self, playback: "Playback") -> Chart:
        """Return the chart of the present step."""
        with playback.lock:
            return self._draw(playback)

    @property
    def caption(self) -> str:
        """The text above the chart: the first paragraph of the view's docstring."""
        return " ".join((self.__doc__ or "").partition("\n\n")[0].split())


def view(title: str, **options: Unpack[_Options]) -> "Callable[[Callable[[Playback], Chart]], View]":
    """Turn a function into a view. `View` explains the parameters."""
    return lambda draw: View(draw, title, **options)


views: Catalogue[View] = Catalogue(__name__, "view")


def fitting(model: "AgreementModel") -> list[View]:
    """Return the views that can show a model, in the order of the page."""
    return sorted((each for each in views.values() if each.fits(model)), key=lambda each: each.place)
