"""Judge: which entries of the ledgers are true, false or missing, and which properties held in a run."""

from dataclasses import dataclass
from functools import cached_property
from math import inf, nan

import numpy as np
from numpy.typing import NDArray

from ..verdict import Judgement, Kind, Property, Status

__all__ = ["PROPERTIES", "Audit"]

PROPERTIES = (
    Property(
        "agreement",
        Kind.SAFETY,
        "the prices that honest servers record for a deal differ by at most twice the tolerance",
        "an honest server recorded a price that it had not witnessed",
        "ledgers differ",
        violation="honest servers held different prices for the same deal",
    ),
    Property(
        "validity",
        Kind.SAFETY,
        "no honest server records a false price",
        "an honest server recorded a price that it had not witnessed",
        "false price",
        violation="an honest server held a false price",
    ),
    Property(
        "termination",
        Kind.LIVENESS,
        "every honest server records a price for every deal",
        "there was a deal, and an honest server had to learn its price",
        "missing price",
        violation="the prices had stopped spreading, and some servers still had none",
        success="every honest server had recorded a price for every deal",
    ),
)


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
    tolerance
        The greatest error of a true entry, as a share of the true price.
    has_honest_witness
        Whether an honest witness also holds the true prices.
    """

    learners: list[int]
    recorded: NDArray[np.float64]
    prices: NDArray[np.float64]
    tolerance: float
    has_honest_witness: bool

    @cached_property
    def errors(self) -> NDArray[np.float64]:
        """The distance of each entry from the true price, in money; NaN if the entry is missing."""
        return np.abs(self.recorded - self.prices)

    @cached_property
    def limits(self) -> NDArray[np.float64]:
        """The greatest error of a true entry for each deal, in money. Rounding does not decide an exact tie."""
        return self.tolerance * self.prices * (1 + 1e-9)

    @property
    def is_true(self) -> NDArray[np.bool_]:
        """Whether each entry is within the tolerance of the true price."""
        return self.errors <= self.limits

    @property
    def is_false(self) -> NDArray[np.bool_]:
        """Whether each entry has a price outside the tolerance."""
        return self.errors > self.limits

    def movement_since(self, earlier: "Audit") -> float:
        """Return the greatest change of an entry, as a share of the true price; infinite if an entry is new."""
        if (np.isnan(self.recorded) != np.isnan(earlier.recorded)).any():
            return inf
        return float(np.fmax.reduce(np.abs(self.recorded - earlier.recorded) / self.prices, None, initial=0))

    @property
    def ranges(self) -> NDArray[np.float64]:
        """The range of the prices in all honest ledgers for each deal, in money; NaN if there is none."""
        known = self.prices if self.has_honest_witness else self.prices * nan
        high = np.fmax(np.fmax.reduce(self.recorded, axis=0, initial=nan), known)
        low = np.fmin(np.fmin.reduce(self.recorded, axis=0, initial=nan), known)
        ranges: NDArray[np.float64] = high - low
        return ranges

    def measures(self) -> tuple[float, float, float, float, float]:
        """Return the shares of true, false and missing entries, the mean error, and the greatest range of a deal."""
        total = self.recorded.size
        if not total:
            return nan, nan, nan, nan, nan
        true, false = int(np.count_nonzero(self.is_true)), int(np.count_nonzero(self.is_false))
        error = float(self.errors.sum(where=self.errors > 0)) / (true + false) if true + false else nan
        spread = float(np.fmax.reduce(self.ranges))
        return true / total, false / total, (total - true - false) / total, error, spread

    def judgements(self, step: int, *, is_over: bool, is_binding: bool) -> list[Judgement]:
        """Return the judgements on `PROPERTIES`.

        Parameters
        ----------
        step
            The round in which an entry last changed.
        is_over
            Whether the ledgers have come to rest.
        is_binding
            Whether the entries count already. Opinions that are still converging do not.
        """
        if not is_binding:
            return [Judgement(Status.INCONCLUSIVE, reason="the ledgers have not come to rest")] * 3
        missing = np.isnan(self.recorded)
        untested = Judgement(Status.HELD, vacuous=bool(missing.all()))
        agreement = validity = untested
        if (split := np.flatnonzero(self.ranges > 2 * self.limits)).size:
            farthest = self.learners[np.nanargmax(self.errors[:, split[0]])]
            reason = f"the prices of deal {split[0]} differ by {self.ranges[split[0]]:.4g}"
            agreement = Judgement(Status.VIOLATED, step, (farthest,), reason)
        if (false := np.argwhere(self.is_false)).size:
            row, deal = false[0]
            reason = f"deal {deal} was recorded at {self.recorded[row, deal]:.4g}, not at {self.prices[deal]:.4g}"
            validity = Judgement(Status.VIOLATED, step, (self.learners[row],), reason)
        lacking = [self.learners[row] for row in np.flatnonzero(missing.any(axis=1))]
        reason = f"{len(lacking)} of the {len(self.learners)} servers that must learn the prices lack one"
        if not lacking:
            termination = Judgement(Status.HELD, step, vacuous=not missing.size)
        elif is_over:
            termination = Judgement(Status.VIOLATED, step, (lacking[0],), reason)
        else:
            termination = Judgement(Status.INCONCLUSIVE, reason=reason)
        return [agreement, validity, termination]
