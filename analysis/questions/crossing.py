"""Where a share of runs crosses a target: a sequential search with a confidence interval.

The levels of a factor are in order, and every run at a level either succeeds or fails. The share of successes is
unknown at each level. It is above the target on one side of the crossing, and below it on the other side. This is the
only assumption. In particular, it holds if the share always rises or always falls.

**Interval.** Each possible answer is a place of the crossing with a direction. It claims for each level that the share
is at least, or at most, the target. Before each run, the search bets against all answers that claim the opposite of
what it expects at this level. If an answer is true, nobody can expect to gain money by such bets. By Ville's
inequality, the probability that its capital ever grows from 1 to 20 is therefore at most 1/20. All other
answers, against which the capital stayed smaller, form a 95 % confidence set [1]_. Its coverage is at least 95 %,
however the levels are chosen and whenever the search stops. The runs must be independent of each other.

**Check of the assumption.** From the 16th choice on, every eighth choice is the level that is farthest from all levels
with runs, or a level whose runs contradict all remaining answers. If the share crosses the target several
times, the search then excludes all answers.

**End.** A search is settled when one place remains. On a fine grid, many levels have almost the target share, so this
would take very long. Such a search can have `most_runs`. After a quarter of them, it ends as soon as the confidence
set is narrow, unless all runs fit a sharp step, whose exact place is cheap to find. It always goes on as long as runs
far from the confidence set contradict it.

**Runs without a result.** The share is that among the runs with a result. The search prefers levels at which runs have
one, and gives up a level after five runs without any. The interval then includes what this level could have excluded.

**Levels and stakes.** A Bayesian model of the share, a logistic curve with unknown threshold and slope, learns from all
runs [2]_. The next run takes place where the bets are expected to gain most against the remaining answers. At
first, the expected information about the curve also counts. If the true curve has another shape, the interval becomes
wider, but keeps its coverage.

References
----------
.. [1] I. Waudby-Smith, A. Ramdas, "Estimating means of bounded random variables by betting", Journal of the Royal
       Statistical Society B 86 (2024) 1-27, doi:10.1093/jrsssb/qkad009.
.. [2] L. L. Kontsevich, C. W. Tyler, "Bayesian adaptive estimation of psychometric slope and threshold", Vision
       Research 39 (1999) 2729-2737, doi:10.1016/S0042-6989(98)00285-5.
"""

from math import log

import numpy as np
from numpy.typing import NDArray
from scipy.special import entr, expit, logit, rel_entr

__all__ = ["Crossing"]

_MAX_THRESHOLDS = 60  # of the curves in the Bayesian model
_SLOPES = 5  # number of slopes for each threshold and direction
_MIN_WIDTH = 0.1  # width of the steepest curve, in levels
_MIN_SHARE = 0.01  # smallest share of successes, and of failures, in the Bayesian model
_MODEL_WEIGHT = 1.0  # weight of the Bayesian model in a prediction, as a number of runs at the same level
_EARLY_CHOICES = 20  # number of choices that also consider the information about the curve
_CHECK_INTERVAL = 8  # every eighth choice, from the 16th on, checks the assumption
_PATIENCE = 5  # a level is given up after so many runs, if none has a result
_MAX_COARSE_LEVELS = 30  # a grid with more levels is fine
# On a fine grid, a confidence set is narrow if it spans at most this number of places, and this share of the levels.
_NARROW_SPAN = 8
_NARROW_SHARE = 1 / 8
_MIN_EFFORT = 0.25  # share of `most_runs` that a search uses even if its confidence set is narrow


class Crossing:
    """A search for the place at which a share crosses a target.

    Place c means that the share crosses the target between the levels c - 1 and c. At the places 0 and `levels`, all
    shares are on the same side.

    Parameters
    ----------
    levels
        Number of levels, at least 1.
    target
        The share to find, between 0 and 1.
    confidence
        Confidence level of the set of places.
    most_runs
        Number of runs with a result that is enough on a fine grid. By default, there is no such number.

    Attributes
    ----------
    successes, runs : (levels,)
        Number of successes and of runs at each level.
    skipped : (levels,)
        Number of further runs at each level, which have no result.

    Examples
    --------
    Up to level 5, all runs succeed:

    >>> search = Crossing(20, target=0.5)
    >>> while not search.is_settled:
    ...     level = search.choose()
    ...     search.add(level, level <= 5)
    >>> search.places(), search.falls, int(search.runs.sum())
    (array([6]), True, 21)
    """

    def __init__(
        self, levels: int, target: float, confidence: float = 0.95, most_runs: int | None = None
    ) -> None:
        self.successes = np.zeros(levels)
        self.runs = np.zeros(levels)
        self.skipped = np.zeros(levels)
        self.target = target
        # An answer is excluded when the capital against it reaches 1 / (1 - confidence), such as 20.
        self._log_capital_limit = -log(1 - confidence)
        self._choice_count = 0
        self._most_runs = most_runs if levels > _MAX_COARSE_LEVELS else None

        # logarithm of the capital against each place, if the share falls (row 0) or rises (row 1) with the level
        self._capital = np.zeros((2, levels + 1))
        # an answer against which the capital has reached the limit never returns
        self._remaining = np.ones((2, levels + 1), dtype=bool)

        self._set_up_bayesian_model(levels, target)

    def _set_up_bayesian_model(self, levels: int, target: float) -> None:
        """Create the curves that the share may follow, and the quantities that depend only on them."""
        # The Bayesian model has a logistic curve for each pair of a threshold and a width. A curve with a positive
        # width falls. The thresholds are half a level apart if their number allows it.
        thresholds = np.linspace(-1, levels, min(2 * levels + 3, _MAX_THRESHOLDS))
        widths = np.geomspace(_MIN_WIDTH, max(levels / 2, 1), _SLOPES)
        falling_and_rising_widths = np.concatenate([widths, -widths])
        grids = np.meshgrid(thresholds, falling_and_rising_widths, indexing="ij")
        curve_thresholds, curve_widths = (grid.ravel() for grid in grids)
        # Each curve has the target share at its threshold.
        distances = curve_thresholds[:, None] - np.arange(levels)
        curves = expit(distances / curve_widths[:, None] + logit(target))
        # the share of successes, with a row for each curve and a column for each level
        self._curves = _MIN_SHARE + (1 - 2 * _MIN_SHARE) * curves
        self._curve_thresholds = curve_thresholds
        self._is_falling = curve_widths > 0
        self._log_likelihoods = np.zeros(len(curve_thresholds))
        self._entropies = _compute_entropy(self._curves)
        # The gain is the Kullback-Leibler divergence between a curve's share and the target.
        # If a curve is true, a bet against a wrong claim adds this to the logarithm of the capital, on average.
        gain = rel_entr(self._curves, target) + rel_entr(1 - self._curves, 1 - target)
        self._gain_above = np.where(self._curves > target, gain, 0)
        self._gain_below = np.where(self._curves < target, gain, 0)

    @property
    def is_settled(self) -> bool:
        """Whether further runs are unlikely to change the confidence set, because it has at most one place.

        It can have more places if only levels without results could tell them apart, or if a fine grid has had
        enough runs.
        """
        if self._has_enough_runs and not self._mark_distant_doubts().any():
            return True
        places = self.places()
        given_up = self._given_up
        if len(places) and given_up.any():
            above, below = (claims.sum(axis=0) for claims in self._count_claims())
            is_disputed = (above > 0) & (below > 0) & ~given_up
            return not is_disputed.any() and not self._mark_doubtful_levels().any()
        if len(places) == 0:
            return True
        return len(places) == 1 and not self._mark_doubtful_levels().any()

    @property
    def _has_enough_runs(self) -> bool:
        """Whether a search on a fine grid has used the runs that the span of its confidence set allows."""
        places = self.places()
        if self._most_runs is None or not len(places):
            return False
        span = places[-1] - places[0] + 1
        is_narrow = span <= min(_NARROW_SPAN, _NARROW_SHARE * len(self.runs))
        effort = _MIN_EFFORT if is_narrow and not self._is_sharp_step else 1
        return bool(self.runs.sum() >= effort * self._most_runs)

    @property
    def _is_sharp_step(self) -> bool:
        """Whether all successes so far lie on one side of all failures."""
        succeeded = np.flatnonzero(self.successes)
        failed = np.flatnonzero(self.runs - self.successes)
        if not len(succeeded) or not len(failed):
            return True
        return bool(succeeded[-1] < failed[0] or failed[-1] < succeeded[0])

    def choose(self) -> int:
        """Return the level at which the next run should take place."""
        self._choice_count += 1
        if self._choice_count == 1:
            return 0
        if self._has_enough_runs:  # only these doubts keep the search from ending
            return int(self._mark_distant_doubts().argmax())
        # Test the assumption of a single crossing: repeat a doubtful level, or try the one farthest from all runs.
        is_check = self._choice_count % _CHECK_INTERVAL == 0 and self._choice_count > _CHECK_INTERVAL
        if is_check or len(self.places()) < 2:
            doubtful = self._mark_doubtful_levels()
            if doubtful.any():  # choose the doubtful level with the fewest runs
                return int(np.where(doubtful, self.runs, np.inf).argmin())
            tried = np.flatnonzero(self.runs + self.skipped)
            all_levels = np.arange(len(self.runs))
            distance_to_tried = np.abs(all_levels[:, None] - tried).min(axis=1)
            if distance_to_tried.any():
                return int(distance_to_tried.argmax())

        return int(self._rate_levels().argmax())

    def _rate_levels(self) -> NDArray[np.float64]:
        """Return how useful a run at each level would be, mainly by the expected gain of its bets."""
        above, below = self._count_claims()
        belief = self._belief
        is_early = self._choice_count <= _EARLY_CHOICES
        # `beliefs` has the weights of the curves, with one row for the falling answers and one for the rising ones.
        beliefs = np.array([belief, belief])
        if is_early:
            # Each row keeps only the curves with its own direction. The search then mainly refutes answers with the
            # probable direction, and the same runs refute most others too.
            beliefs = belief * np.array([self._is_falling, ~self._is_falling])
        # Where a curve is above the target, the bets gain against each answer that claims "below", and vice versa.
        gain = (beliefs @ self._gain_above) * below + (beliefs @ self._gain_below) * above
        worth: NDArray[np.float64] = gain.sum(axis=0)
        if is_early:
            # This is the mutual information between the outcome of a run and the curve.
            information = _compute_entropy(belief @ self._curves) - belief @ self._entropies
            answer_count = (above + below).sum(axis=0)
            worth += information * answer_count
        if self.skipped.any():
            worth = np.where(self._given_up, -np.inf, worth * self._estimate_chance_of_result())
        return worth

    def skip(self, level: int) -> None:
        """Count a run that has no result."""
        self.skipped[level] += 1

    def add(self, level: int, success: bool) -> None:
        """Add the outcome of a run."""
        curve_shares = self._curves[:, level]
        # The expected share combines the prediction of the Bayesian model with the earlier runs at this level.
        expected = _MODEL_WEIGHT * (self._belief @ curve_shares) + self.successes[level]
        expected /= _MODEL_WEIGHT + self.runs[level]
        target = self.target
        # The bet multiplies the capital by the expected probability of the outcome, divided by that at the target.
        log_gain = log(expected / target) if success else log((1 - expected) / (1 - target))

        # Bet against all answers that claim the opposite of the expectation. An answer claims a share above the target
        # if the share falls at a place after this level, or if it rises at a place before it.
        before, after = slice(None, level + 1), slice(level + 1, None)
        falling_places, rising_places = (after, before) if expected < target else (before, after)
        self._capital[0, falling_places] += log_gain
        self._capital[1, rising_places] += log_gain

        self._remaining &= self._capital < self._log_capital_limit
        self._log_likelihoods += np.log(curve_shares if success else 1 - curve_shares)
        if success:
            self.successes[level] += 1
        self.runs[level] += 1

    @property
    def falls(self) -> bool | None:
        """Whether the share falls with the level; None if the confidence set has both directions, or no crossing."""
        # The first and the last place stand for no crossing, so they have no direction.
        falls, rises = (bool(answers.any()) for answers in self._remaining[:, 1:-1])
        return None if falls == rises else falls

    def places(self) -> NDArray[np.intp]:
        """Return the places in the confidence set, in ascending order.

        The set is empty if the runs contradict the assumption that the share crosses the target at most once. If it
        contains only places without a crossing, 0 stands for shares below the target, and `levels` for shares above it.
        """
        # A direction counts if it still has an answer with a crossing, which excludes the first and the last place.
        is_possible_direction = [bool(answers.any()) for answers in self._remaining[:, 1:-1]]
        if not any(is_possible_direction):
            # Both directions have the same two answers without a crossing, so the falling one stands for both.
            is_possible_direction[0] = True
        return np.flatnonzero(self._remaining[is_possible_direction].any(axis=0))

    def estimate(self) -> float:
        """Return the position of the crossing, as a number of levels after the first level.

        A crossing in the middle between the levels 2 and 3 has the position 2.5. The result is the mean of the Bayesian
        model in the probable direction, moved into the confidence set. It is NaN if probably no level is beyond the
        crossing, or all levels are.
        """
        probability_of_falling = self._belief @ self._is_falling
        has_probable_direction = self._is_falling == (probability_of_falling > 0.5)
        weights = self._belief * has_probable_direction
        position = float(weights @ self._curve_thresholds / weights.sum())
        places = self.places()
        if len(places):
            # Place c lies between the levels c - 1 and c, so its position is c - 0.5.
            lowest, highest = float(places[0]) - 0.5, float(places[-1]) - 0.5
            position = min(max(position, lowest), highest)
        return position if 0 <= position <= len(self.runs) - 1 else np.nan

    def _count_claims(self) -> tuple[NDArray[np.intp], NDArray[np.intp]]:
        """Return how many remaining answers claim a share above the target, and how many a share below it.

        Both arrays have a row for each direction and a column for each level.
        """
        # Count the answers whose crossing is before each level, and those whose crossing is after it.
        before = np.cumsum(self._remaining, axis=1)[:, :-1]
        after = self._remaining.sum(axis=1, keepdims=True) - before
        falls_before, rises_before = before
        falls_after, rises_after = after
        above = np.array([falls_after, rises_before])
        below = np.array([falls_before, rises_after])
        return above, below

    def _mark_doubtful_levels(self) -> NDArray[np.bool_]:
        """Mark the levels at which most runs so far contradict all remaining answers."""
        above, below = (claims.sum(axis=0) for claims in self._count_claims())
        surplus = self.successes - self.target * self.runs
        is_unexpectedly_above = (above == 0) & (surplus > 0)
        is_unexpectedly_below = (below == 0) & (surplus < 0)
        return np.asarray(is_unexpectedly_above | is_unexpectedly_below)

    def _mark_distant_doubts(self) -> NDArray[np.bool_]:
        """Mark the doubtful levels whose distance from the confidence set exceeds its span. Nearer ones are chance."""
        places = self.places()
        span = places[-1] - places[0] + 1
        levels = np.arange(len(self.runs))
        is_distant = (levels < places[0] - span) | (levels >= places[-1] + span)
        return np.asarray(is_distant & self._mark_doubtful_levels())

    def _estimate_chance_of_result(self) -> NDArray[np.float64]:
        """Estimate how probably a run at each level has a result. Levels without runs are like their neighbours."""
        tried = np.flatnonzero(self.runs + self.skipped)
        # Half a run with a result is added, so that no level has the chance 0.
        shares = (self.runs + 0.5) / (self.runs + self.skipped + 0.5)
        return np.asarray(np.interp(np.arange(len(self.runs)), tried, shares[tried]))

    @property
    def _given_up(self) -> NDArray[np.bool_]:
        """Whether each level has had so many runs without any result that the search no longer tries it."""
        return np.asarray((self.runs == 0) & (self.skipped >= _PATIENCE))

    @property
    def _belief(self) -> NDArray[np.float64]:
        """The probability of each curve in the Bayesian model."""
        weights = np.exp(self._log_likelihoods - self._log_likelihoods.max())
        return np.asarray(weights / weights.sum())


def _compute_entropy(shares: NDArray[np.float64]) -> NDArray[np.float64]:
    """Return the entropy of an outcome that has the given probability of success."""
    return np.asarray(entr(shares) + entr(1 - shares))
