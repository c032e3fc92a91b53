"""The class of all diagrams, and the decorator that turns a function into one."""

from collections.abc import Callable, Collection
from functools import update_wrapper
from typing import Any, Required, TypedDict, Unpack

from ....core.parameters import get_public_name
from ....models import catalogue
from ....models.declarations import Feature, parse_enum_members
from ....models.declarations import features as features_of
lazy from ....models.agreement import AgreementModel
lazy from .plots import Plot
lazy from .sketch import Sketch

__all__ = ["HEIGHT", "Declaration", "Diagram", "Options", "diagram", "is_model"]


HEIGHT = 420
"""The default height of a chart in pixels. It is fixed, so that the page does not move during a run."""
_CATALOGUE = f"{catalogue.__name__}."  # a user's model can have the same name as one of these
Main = bool | Callable[[Any], bool]


class Options(TypedDict, total=False):
    """The options of a declaration, for type checkers. `Declaration` has their meanings and their defaults."""

    features: Collection[str]
    model: str
    fits: Callable[[Any], bool]
    place: Required[int]
    height: int
    over_time: bool
    heading: Callable[[Any], str] | None
    colours: Callable[[Any], str] | None
    on_traitors: str


def is_model(model: AgreementModel, name: str) -> bool:
    """Return whether a run belongs to the model of the catalogue with this name, or to a subclass of it."""
    return any(
        get_public_name(kind) == name and kind.__module__.startswith(_CATALOGUE)
        for kind in type(model).__mro__
    )


class Declaration:
    """A function that describes a picture, with the models that it can show and its place in the browser.

    Parameters
    ----------
    draw
        The function. The first paragraph of its docstring is the caption.
    title
        The title above the chart.
    features
        The features that a model must have.
    model
        The name of the only model that the picture can show; empty if it can show all models with these features.
    fits
        A further condition on the model, for example a size that can be drawn. It is checked when the page opens,
        and for a plain Mesa model also after each new step.
    place
        The position on the page. Views are sorted by it.
    height
        The height of the chart in pixels.
    over_time
        Whether the horizontal axis is time. The page can then add the lines of an earlier run.
    heading
        A function that returns the title for a model. By default, all models have the same title.
    colours
        A function that returns what the colours mean for a model. The caption then begins with this text.
    on_traitors
        A sentence that ends the caption if the run has traitors.
    """

    def __init__(
        self,
        draw: Callable[[Any], Any],
        title: str,
        *,
        features: Collection[str] = (),
        model: str = "",
        fits: Callable[[Any], bool] = lambda model: True,
        place: int,
        height: int = HEIGHT,
        over_time: bool = False,
        heading: Callable[[Any], str] | None = None,
        colours: Callable[[Any], str] | None = None,
        on_traitors: str = "",
    ) -> None:
        update_wrapper(self, draw)
        self.features = parse_enum_members(Feature, features)
        self.model = model
        self.over_time = over_time
        self._heading = heading
        self._colours = colours
        self._on_traitors = on_traitors
        self._draw = draw
        self.title = title
        self._fits = fits
        self.place = place
        self.height = height

    def __call__(self, model: Any) -> Any:  # a view takes a playback in place of the model
        """Return the picture of the present step."""
        return self._draw(model)

    def fits(self, model: AgreementModel) -> bool:
        """Return whether the picture can show a model."""
        if self.model and not is_model(model, self.model):
            return False
        return self.features <= features_of(model) and self._fits(model)

    def heading(self, model: AgreementModel) -> str:
        """Return the title above the chart of a model."""
        return self.title if self._heading is None else self._heading(model)

    def write_caption(self, model: AgreementModel) -> str:
        """Return the caption, with the meaning of the colours for a model."""
        caption = self.caption if self._colours is None else f"{self._colours(model)} {self.caption}"
        has_traitors = len(getattr(model, "traitors", ())) > 0
        return f"{caption} {self._on_traitors}".strip() if has_traitors else caption

    @property
    def caption(self) -> str:
        """The text above the chart: the first paragraph of the function's docstring."""
        return " ".join((self.__doc__ or "").partition("\n\n")[0].split())


class Diagram(Declaration):
    """A function that takes a model, and returns a plot, a list of two plots or a sketch.

    If `main` is True, `model.plot()` draws the diagram for all runs that it fits. If it is a function, this function
    chooses the runs. `with_history` adds a panel with the values over time to that figure.
    """

    def __init__(self, draw: Any, title: str, main: Main, with_history: bool, options: Options) -> None:
        super().__init__(draw, title, **options)
        self.is_main = main if callable(main) else lambda model: main and self.fits(model)
        self.with_history = with_history
        self.options = options

    def plots(self, model: AgreementModel) -> list[Plot]:
        """Return the panels of a run at its present step."""
        drawn = self(model)
        return drawn if isinstance(drawn, list) else [drawn.plot() if isinstance(drawn, Sketch) else drawn]


def diagram(
    title: str, *, main: Main = False, with_history: bool = False, **options: Unpack[Options]
) -> Callable[[Callable[[Any], Any]], Diagram]:
    """Turn a function into a diagram. `Diagram` and `Declaration` explain the options."""
    return lambda draw: Diagram(draw, title, main, with_history, options)
