"""Precision: add replicates at each point of a sweep until the intervals of some outcomes are narrow enough.

The number of replicates doubles in each round, up to a maximum. An interval that is checked again and again would be
too narrow too early: the more often one looks, the more often it misses the true mean. The error of 5 % is therefore
divided equally among all rounds (Bonferroni). With a probability of at least 95 %, the intervals of all rounds contain
the mean, and so does the last one, whenever the replicates end.

Shares of runs have exact intervals [1]_, and the shares that a model declares have the padded intervals of
`accord.experiments.frames.padding`. The intervals of other outcomes assume that the mean of the replicates is normally
distributed, which is a good approximation after the first round if it has at least 10 replicates and the outcome has no
rare extreme values. Equal numbers without padding have no interval, because further runs could differ. They end the
replicates only if there are at least 59 of them.

References
----------
.. [1] C. J. Clopper, E. S. Pearson, "The use of confidence or fiducial limits illustrated in the case of the binomial",
       Biometrika 26 (1934) 404-413, doi:10.1093/biomet/26.4.404.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any, Final, Self

import numpy as np
from numpy.typing import ArrayLike, NDArray
from scipy.special import betaincinv, stdtrit
lazy import pandas as pd

from ...core.array_types import Flags, Values
from ...core.columns import Column
from ...core.errors import InputError, UnknownNameError, quote_value
from ...core.frame_types import AnySeries
from ..frames.bounds import clip_limits, has_declared_share
from ..frames.derived import list_derived_quantities
from ..frames.outcomes import find_quantity, gaps_of, may_end_later, outcome_ends
from ..frames.padding import SHARE, Padding, describe_samples
from ..frames.trade_names import depends_on_domain

__all__ = ["Precision", "intervals", "share_limits"]

Integers = NDArray[np.int64]

_ERROR: Final = 0.05
_MOST: Final = 1_000
_EQUAL: Final = 59  # if this many values are equal, fewer than 5 % of all runs differ, with 95 % confidence
_ROUNDING: Final = 1e-12  # smaller relative deviations are rounding errors
_GAP_EFFECTS: Final = {"unfinished": "its mean is a lower bound", "inconclusive": "its share is a range"}


@dataclass(frozen=True)
class Precision:
    """When a sweep has enough replicates.

    For each outcome, `widths` has the largest width of the 95 % interval of its mean. Each point has `first` replicates
    in the first round, and never more than `most`.

    >>> Precision.of({"steps": 0.5}, 10, 200).rounds
    (10, 20, 40, 80, 160, 200)
    """

    widths: Mapping[str, float]
    first: int
    most: int

    @classmethod
    def of(cls, widths: Any, first: int, most: int | None = None) -> Self:
        """Return the precision for a user's arguments.

        Raises InputError if a width is not a positive number, or the numbers of replicates are invalid.
        """
        if not isinstance(widths, Mapping) or not widths:
            raise InputError(
                f"until={quote_value(widths)} must name outcomes and the widths of their intervals, "
                f"such as {{'steps': 0.5}}"
            )
        for outcome, width in widths.items():
            if isinstance(width, bool) or not isinstance(width, int | float) or not 0 < width < np.inf:
                raise InputError(
                    f"until: the width {quote_value(width)} of the interval of {outcome} must be a positive number"
                )
        most = max(_MOST, first) if most is None else most
        if first < 2:
            raise InputError(
                f"replicates={first}, but an interval needs at least 2", "use 10 or more for the first round"
            )
        if most < first:
            raise InputError(f"most={most} must be at least replicates={first}, the size of the first round")
        return cls({str(name): float(width) for name, width in widths.items()}, int(first), int(most))

    def check(self, columns: Mapping[str, Column], headlines: Iterable[str] = ()) -> None:
        """Raise InputError if an outcome is not a column of the runs, or has no mean."""
        known = [*columns, *list_derived_quantities(columns, headlines)]
        for outcome in self.widths:
            if outcome not in known and not depends_on_domain(outcome, columns):
                raise UnknownNameError("outcome", outcome, known)
            if outcome in columns and columns[outcome].dtype == "str" and f"{outcome}_step" not in columns:
                raise InputError(f"until: {outcome} is a string, so it has no mean", "use another outcome")

    @property
    def rounds(self) -> tuple[int, ...]:
        """Number of replicates at a point after each round."""
        found = [self.first]
        while found[-1] < self.most:
            found.append(min(2 * found[-1], self.most))
        return tuple(found)

    def next(self, runs: pd.DataFrame, points: Integers, done: Integers) -> Integers:
        """Return the number of replicates that each point needs.

        `points` has the point of each run, and `done` has the number of finished replicates at each point. A point that
        has enough keeps its number.
        """
        rounds = np.array(self.rounds)
        place = np.searchsorted(rounds, np.minimum(done, self.most))
        is_wide = np.logical_or.reduce([*self.wide(runs, points, len(done)).values()])
        # a round that was interrupted is first completed, because the intervals are valid after whole rounds
        place += is_wide & (rounds[place] <= done)
        following: Integers = rounds[np.minimum(place, len(rounds) - 1)]
        return np.maximum(following, done)

    def compute_intervals(
        self, runs: pd.DataFrame, outcome: str, points: Integers, size: int
    ) -> list[tuple[Values, Values]]:
        """Return the limits of an outcome's mean at each point, for the lower and for the upper end of its range."""
        ends = outcome_ends(runs, outcome)
        if ends[0].dtype.kind == "b" or not has_declared_share(runs, outcome):
            return [intervals(end, points, size, len(self.rounds)) for end in ends]

        return [self._compute_share_limits(runs, outcome, end, points, size) for end in ends]

    def _compute_share_limits(
        self, runs: pd.DataFrame, outcome: str, values: AnySeries, points: Integers, size: int
    ) -> tuple[Values, Values]:
        """Return the padded limits of a share, or exact ones at the points where it is a yes or no in all runs."""
        padded = intervals(values, points, size, len(self.rounds), SHARE)
        limits = clip_limits(np.array(padded), runs, outcome, points)
        if quantity := find_quantity(runs, outcome):
            is_yes_or_no = quantity.mark_yes_or_no(runs)
            answers = values.where(is_yes_or_no).astype("boolean")
            fraction_counts = np.bincount(points[~is_yes_or_no.to_numpy()], minlength=size)
            limits = np.where(
                fraction_counts == 0, intervals(answers, points, size, len(self.rounds)), limits
            )
        return limits[0], limits[1]

    def wide(self, runs: pd.DataFrame, points: Integers, size: int) -> dict[str, Flags]:
        """Return for each outcome whether its interval at each point is too wide. Each end of a range has its own."""
        found = {}
        for outcome, width in self.widths.items():
            ends = outcome_ends(runs, outcome)
            limits = self.compute_intervals(runs, outcome, points, size)
            # durations that a limit cuts in every run are equal for a known reason
            is_ended = ~gaps_of(runs, outcome).get("unfinished", np.zeros(len(runs), dtype=bool))
            is_enough = np.bincount(points[ends[0].notna().to_numpy()], minlength=size) >= _EQUAL
            is_enough |= np.bincount(points[np.asarray(is_ended)], minlength=size) == 0
            # also if there are too few values for an interval
            narrow = [(high - low <= width) | (np.isnan(low) & is_enough) for low, high in limits]
            found[outcome] = ~np.all(narrow, axis=0)
        return found

    def describe_uncertain_outcomes(self, runs: pd.DataFrame, points: Integers, size: int) -> list[str]:
        """Return a line for each outcome that is still uncertain, or that some runs did not decide or finish."""
        lines = []
        for outcome, wide in self.wide(runs, points, size).items():
            is_equal = wide & np.isnan(self.compute_intervals(runs, outcome, points, size)[0][0])
            problems = {
                f"the interval of {outcome} is still too wide": wide & ~is_equal,
                f"{outcome} has no interval, because no runs differ": is_equal,
            }
            lines += [
                f"{problem} at {found.sum()} of {size} points with {self.most} replicates"
                for problem, found in problems.items()
                if found.any()
            ]
            for gap, marks in gaps_of(runs, outcome).items():
                if marks.any():
                    effect = _GAP_EFFECTS.get(gap, "its share leaves them out")
                    is_too_short = marks & may_end_later(runs)
                    advice = "; use a greater max_steps" if is_too_short.any() else ""
                    lines.append(
                        f"{outcome} is {gap} in {marks.sum()} of {len(runs)} runs, so {effect}{advice}"
                    )
        return lines


def intervals(
    values: AnySeries, points: Integers, size: int, rounds: int = 1, padding: Padding | None = None
) -> tuple[Values, Values]:
    """Return the lower and upper limits of the mean at each point.

    `values` and `points` have one entry for each run. Booleans have exact intervals for their share, and missing values
    are ignored. There are `size` points. One with fewer than two values has the limits -inf and inf, and one with
    equal numbers has NaN, unless it is padded. `rounds` is the number of rounds after which intervals are computed.
    """
    error = _ERROR / rounds
    samples = describe_samples(values, points, padding).reindex(range(size))
    n = np.nan_to_num(samples["count"].to_numpy(dtype=float))
    mean = np.nan_to_num(samples["mean"].to_numpy(dtype=float))
    if values.dtype in ("bool", "boolean"):
        return share_limits(np.rint(mean * n), n, error)
    spread = samples["sem"].to_numpy(dtype=float)
    spread = np.where(spread * np.sqrt(n) > _ROUNDING * np.abs(mean), spread, np.nan)
    half = np.where(n > 1, stdtrit(np.maximum(n - 1, 1), 1 - error / 2) * spread, np.inf)
    return np.asarray(mean - half), np.asarray(mean + half)


def share_limits(successes: ArrayLike, trials: ArrayLike, error: float) -> tuple[Values, Values]:
    """Return the lower and upper limits of shares, from Clopper and Pearson [1]_. Without trials, they are 0 and 1.

    The probability that a share lies outside its limits is at most `error`.
    """
    k, n = np.asarray(successes, dtype=float), np.asarray(trials, dtype=float)
    low = np.where(k > 0, betaincinv(k, n - k + 1, error / 2), 0.0)
    high = np.where(k < n, betaincinv(k + 1, n - k, 1 - error / 2), 1.0)
    return low, high
