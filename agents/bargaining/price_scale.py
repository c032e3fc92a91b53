"""The scale on which parties compute with the values of an issue, such as prices, even if these are unevenly spaced."""

import numpy as np

from .outcomes import Issue, Ordinal

__all__ = ["PriceScale"]


class PriceScale:
    """A scale from 0 to the last level of an issue, on which distances are proportional to those of the values.

    If the values are evenly spaced, unsorted or not numbers, the position of each value is its level.

    Attributes
    ----------
    uneven_positions : list of float
        The position of each level; empty if the positions equal the levels.

    Examples
    --------
    >>> scale = PriceScale(Ordinal("price", [10, 20, 50]))
    >>> scale.level_to_position(1), scale.position_to_level(1.25)
    (0.5, 1.5)
    """

    def __init__(self, issue: Issue) -> None:
        self.uneven_positions = _list_uneven_positions(issue)

    def level_to_position(self, level: int) -> float:
        """Return the position of a level."""
        return self.uneven_positions[level] if self.uneven_positions else level

    def position_to_level(self, position: float) -> float:
        """Return the level at a position. Between two levels, the result is fractional."""
        positions = self.uneven_positions
        if not positions:
            return position
        level = np.interp(position, positions, range(len(positions)))
        return round(float(level), 9)  # a rounding error must not decide between two equally near values


def _list_uneven_positions(issue: Issue) -> list[float]:
    if not isinstance(issue, Ordinal) or issue.size < 3:
        return []
    if any(isinstance(value, str) for value in issue.values):
        return []

    steps = np.diff(issue.quantities)
    is_sorted = (steps > 0).all() or (steps < 0).all()
    if not is_sorted or np.allclose(steps, steps[0], atol=0):
        return []
    return [0.0, *(steps.cumsum() / steps.mean()).tolist()]
