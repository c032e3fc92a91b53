"""Look up the utility of each outcome in a table.

**Utility.** The utility of an outcome is the table's entry at the outcome's number. Outcomes are numbered so that the
level of the last issue changes fastest.
**Property.** A table can express any preferences. If you already have an array, use a `Profile` instead.
**Names.** Mapping utility, extensional preferences, lookup table.

Examples
--------
>>> from accord.agents.bargaining.outcomes import Categorical, Space
>>> Table([3, 5])(Space([Categorical("where", ["opera", "football"])]))
array([3., 5.])
"""

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ....core.errors import InputError
from ..outcomes import Space
from . import Utility

__all__ = ["Table"]


class Table(Utility):
    """A table with the utility of each outcome."""

    utilities: tuple[float, ...] = Field(
        min_length=1,
        description="utility of each outcome, in the order in which the last issue's level changes fastest",
    )

    def over(self, space: Space) -> NDArray[np.float64]:
        """Return the table, with one axis for each issue."""
        if len(self.utilities) != space.size:
            raise InputError(
                f"utilities has {len(self.utilities)} entries, but there are {space.size} outcomes "
                f"({' x '.join(map(str, space.shape))})",
                "give one entry for each outcome",
            )
        return np.array(self.utilities).reshape(space.shape)
