"""Main pictures: what `model.plot()` draws for a model that has a main picture. Each file defines one.

A file names its `MainPicture` in ``__all__``, and nothing else::

    votes = MainPicture("treaty", panels=lambda model: [_members, _gains])

All other models get the default panels of `accord.analysis.pictures.one_run`.
"""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from matplotlib.axes import Axes

from ....agents.catalogue import Catalogue
from ....agents.parameters import name_of

__all__ = ["MainPicture", "Paint", "main_picture", "main_pictures"]

Paint = Callable[[Axes, Any], None]
"""A function that draws one panel of a run at its present step."""


@dataclass(frozen=True)
class MainPicture:
    """The picture of a model.

    The picture shows the model with the name `model`, and its subclasses. If the name is empty, only `panels` decides.
    `panels` returns one or two panels for a run, the most telling one first, or none if it cannot show the run. `scale`
    returns the factors for the usual width and height of a run's figure.
    """

    model: str
    panels: Callable[[Any], list[Paint]]
    scale: Callable[[Any], tuple[float, float]] = lambda model: (1.0, 1.0)

    def fits(self, model: Any) -> bool:
        """Return whether the picture can show a run."""
        return self.model in ("", *map(name_of, type(model).__mro__)) and bool(self.panels(model))


main_pictures: Catalogue[MainPicture] = Catalogue(__name__, "main picture")


def main_picture(model: Any) -> MainPicture | None:
    """Return the main picture of a run, or None if it has the default picture."""
    return next((each for each in main_pictures.values() if each.fits(model)), None)
