"""The base class of utility functions, and the definitions that they share."""

from abc import ABC, abstractmethod
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ....core.errors import InputError, quote_value
from ....core.parameters import Parameters
from ..outcomes import Space

__all__ = ["Utility"]


class Utility(Parameters, ABC):
    """A utility function. The entries of its parameters are in the order of the space's issues and levels."""

    @abstractmethod
    def over(self, space: Space) -> NDArray[np.float64]:
        """Return the utilities as an array with one axis for each issue, or as an array that broadcasts to that shape.

        Raises
        ------
        InputError
            If the function does not fit the space.
        """

    def __call__(self, space: Space) -> NDArray[np.float64]:
        """Return the utility of every outcome, (size,), in the order of outcome numbers.

        Raises
        ------
        InputError
            If the space is too large or continuous, if the function does not fit the space, or if a utility is not
            finite.
        """
        space.require_room()
        with np.errstate(over="ignore", invalid="ignore"):  # the check below reports infinity and NaN
            utilities = np.ascontiguousarray(np.broadcast_to(self.over(space), space.shape)).reshape(-1)
        wrong = np.flatnonzero(~np.isfinite(utilities))
        if wrong.size:
            raise InputError(
                f"{self!s:.80}: the utility of {space.outcome(int(wrong[0]))} is {utilities[wrong[0]]}; "
                "utilities must be finite numbers"
            )
        return utilities

    def _one_an_issue(self, field: str, space: Space) -> tuple[Any, ...]:
        """Return the value of a field that must have one entry for each issue.

        Users' classes call this method too, so it must keep its name.
        """
        entries: tuple[Any, ...] = getattr(self, field)
        if len(entries) != len(space.issues):
            raise InputError(
                f"{field} has {len(entries)} entries, but there are {len(space.issues)} issues "
                f"({', '.join(space.names)})",
                "give one entry for each issue",
            )
        return entries


def along(axis: int, entries: NDArray[np.float64], space: Space) -> NDArray[np.float64]:
    """Reshape an array with one number for each level of an issue, so that it broadcasts to the space's shape."""
    return entries.reshape([-1 if index == axis else 1 for index in range(len(space.issues))])


def levels_worth(worth: tuple[float, ...], axis: int, space: Space) -> NDArray[np.float64]:
    """Return the value of each level of an issue, (levels,).

    `worth` has one value for each level. For an ordered issue, two values are sufficient: those of the first and the
    last level. The values between them are then evenly spaced.

    Raises
    ------
    InputError
        If `worth` has the wrong length.
    """
    issue, levels = space.issues[axis], space.shape[axis]
    if len(worth) == levels:
        return np.array(worth, dtype=np.float64)
    if len(worth) == 2 and issue.is_ordered and levels > 1:
        shares = np.arange(levels) / (levels - 1)
        return worth[0] * (1 - shares) + worth[1] * shares
    ends = ", or two values, for the first and the last level" if issue.is_ordered and levels > 1 else ""
    raise InputError(
        f"issue {quote_value(issue.name)} has {levels} levels, but the number of values is {len(worth)}",
        f"give one value for each level{ends}",
    )
