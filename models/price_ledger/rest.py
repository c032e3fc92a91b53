"""Rest: when the ledgers will not change any more, so that a run can end."""

from collections.abc import Sequence
from math import inf

from .audit import Audit
from .lies import Lies

__all__ = ["Rest"]


class Rest:
    """The rule that ends a run.

    Parameters
    ----------
    converges
        Whether servers revise their prices in every round.
    lies
        Those of all traitors.

    Attributes
    ----------
    last_change : int
        The latest round in which an entry changed.
    """

    def __init__(self, converges: bool, lies: Sequence[Lies]) -> None:
        self._converges = converges
        self._lies = lies
        self._movement = inf
        self.last_change = 0

    def is_reached(self, step: int, before: Audit, after: Audit, *, has_spoken: bool) -> bool:
        """Take note of a round, and return whether the ledgers have come to rest in it."""
        earlier, self._movement = self._movement, after.movement_since(before)
        if self._movement:
            self.last_change = step
        is_predictable = all(lie.are_predictable for lie in self._lies)
        if self._converges:
            is_steady = is_predictable and not any(lie.have_changed for lie in self._lies)
            return is_steady and _has_converged(earlier, self._movement, after.tolerance)
        return not has_spoken and not self._movement and (is_predictable or not after.is_missing.any())


def _has_converged(earlier: float, latest: float, tolerance: float) -> bool:
    """Return whether opinions with these two last movements are within a hundredth of the tolerance of their limits."""
    # Small steps are not enough on a network that mixes slowly, so also add up the geometric series of all steps.
    remaining = latest * latest / (earlier - latest) if latest < earlier else inf
    return latest < 1e-14 or (latest < tolerance / 1000 and remaining < tolerance / 100)
