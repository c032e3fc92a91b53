"""Valuations: the buyers' values and the sellers' costs, which define supply and demand. Each file has one valuation.

A valuation has parameters, and its method `build` creates supply and demand as `Schedules`. The catalogue also accepts
the path of a user's own file, a data frame, `Schedules` made in Python, and a list with one valuation for each period.
"""

from typing import Any

from ....core.catalogue import Catalogue, FileCatalogue
from ...spreadsheets import SUFFIXES
from ..supply_demand import Schedules
from ._base import Valuation

__all__ = ["Valuation", "valuations"]


class _Valuations(FileCatalogue[type[Valuation]]):
    def choose(self, choice: Any) -> Any:
        """Return the valuation that a choice stands for. For a list, this is the entry `shocks`."""
        is_list = isinstance(choice, list | tuple)
        return super().choose({"name": "shocks", "valuations": choice} if is_list else choice)


valuations: Catalogue[type[Valuation]] = _Valuations(
    __name__, "valuation", SUFFIXES, "schedules", Schedules, frames=True
)
