"""Audit: which entries of the servers' ledgers are true, false or missing."""

from dataclasses import dataclass
from functools import cached_property
from math import inf, nan
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

__all__ = ["Audit", "Tally"]


class Tally(NamedTuple):
    """The learners' entries after one round, in a few numbers."""

    true: int
    false: int
    error: float  # the sum of the absolute errors
    spread: float  # the greatest range of the honest entries for one deal
    differs: bool  # whether a range is more than twice the tolerance
    movement: float  # see `Audit.measure_movement_since`


@dataclass(frozen=True)
class Audit:
    """The ledgers of the learners, which are the honest servers that are not witnesses, beside the true prices.

    Parameters
    ----------
    learners
        Their nodes.
    recorded : (k, deals) array
        The prices in their ledgers; NaN if an entry is missing.
    prices : (deals,) array
        The true prices.
    scales, tolerance
        The greatest error of a true entry is the share `tolerance` of its deal's scale, such as the true price.
    has_honest_witness
        Whether an honest witness also holds the true prices.
    """

    learners: list[int]
    recorded: NDArray[np.float64]
    prices: NDArray[np.float64]
    scales: NDArray[np.float64]
    tolerance: float
    has_honest_witness: bool

    @cached_property
    def errors(self) -> NDArray[np.float64]:
        """The distance of each entry from the true price, in money; NaN if the entry is missing."""
        return np.abs(self.recorded - self.prices)

    @cached_property
    def limits(self) -> NDArray[np.float64]:
        """The greatest error of a true entry for each deal, in money. Rounding does not decide an exact tie."""
        return self.tolerance * self.scales * (1 + 1e-9)

    @property
    def is_true(self) -> NDArray[np.bool_]:
        """Whether each entry is within the tolerance of the true price."""
        return self.errors <= self.limits

    @property
    def is_false(self) -> NDArray[np.bool_]:
        """Whether each entry has a price outside the tolerance."""
        return self.errors > self.limits

    @cached_property
    def is_missing(self) -> NDArray[np.bool_]:
        """Whether each entry has no price."""
        return np.isnan(self.recorded)

    def measure_movement_since(self, earlier: Audit) -> float:
        """Return the greatest change of an entry, as a share of its scale; infinite if an entry is new."""
        if earlier is self:
            return 0.0
        if (self.is_missing != earlier.is_missing).any():
            return inf
        return float(np.fmax.reduce(np.abs(self.recorded - earlier.recorded) / self.scales, None, initial=0))

    @property
    def ranges(self) -> NDArray[np.float64]:
        """The range of the prices in all honest ledgers for each deal, in money; NaN if there is none."""
        known = self.prices if self.has_honest_witness else self.prices * nan
        high = np.fmax(np.fmax.reduce(self.recorded, axis=0, initial=nan), known)
        low = np.fmin(np.fmin.reduce(self.recorded, axis=0, initial=nan), known)
        ranges: NDArray[np.float64] = high - low
        return ranges

    def tally_entries_since(self, earlier: Audit) -> Tally:
        """Sum up the entries, and their change since an earlier audit."""
        errors = self.errors.T[self.errors.T > 0]
        ranges = self.ranges
        return Tally(
            true=int(np.count_nonzero(self.is_true)),
            false=int(np.count_nonzero(self.is_false)),
            error=float(errors.cumsum()[-1]) if errors.size else 0.0,  # unlike sum, this fixes the order
            spread=float(np.fmax.reduce(ranges, initial=nan)),
            differs=bool((ranges > 2 * self.limits).any()),
            movement=self.measure_movement_since(earlier),
        )
