"""Paired runs: each run is compared with the run of a baseline that has the same random numbers.

For example, with ``against={"traitors": 0}``, the runs without traitors are the *baseline*. Every other run is
*treated*, and its *partner* is the baseline run with the same replicate and the same other settings.
`pair_with_baseline` finds the partners, and `Pairs.subtract_partners` subtracts their results.
"""

from collections.abc import Mapping
from typing import Any, NamedTuple

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...core.errors import InputError, UnknownNameError, quote_value
from ...core.frame_types import BoolSeries, FloatSeries
from ...experiments.frames.padding import CHANGE, Padding
from ...experiments.frames.populations import compute_pair_shifts
from ...experiments.result import Result
from ...models.shares import adapt_baseline_to_traitor_factor
from ..runs.frames import number_groups
from .endings import Outcome, SpecialCase

__all__ = ["Pairs", "list_varied_factors", "pair_runs", "pair_with_baseline"]


class Pairs(NamedTuple):
    """The treated runs of a sweep, each with its partner in the baseline.

    For example, take four runs with 0, 0, 1 and 1 traitors, and the replicates 0, 1, 0 and 1. If the baseline has no
    traitors, `treated` is [2, 3], and `partners` is [0, 1].

    Parameters
    ----------
    factors
        The factors in which a run can differ from its partner. First come those that define the baseline, such as
        `traitors`. Then come those that vary only outside the baseline, such as the conduct of the traitors.
    shared
        The factors in which a run and its partner must have the same level, such as `network`.
    is_baseline
        For each run, whether it belongs to the baseline.
    treated
        The positions of the treated runs in the frame of runs.
    partners
        For each treated run, the position of its partner, or -1 if it has none.
    shifts
        For some columns of gains, what must be added to the differences of runs whose traitors have moved, by the
        label of the treated run.
    """

    factors: list[str]
    shared: list[str]
    is_baseline: NDArray[np.bool_]
    treated: NDArray[np.intp]
    partners: NDArray[np.intp]
    shifts: Mapping[Any, FloatSeries] = {}

    def drop_unpaired(self) -> Pairs:
        """Return the pairs without the runs that have no partner."""
        has_partner = self.partners >= 0
        return self._replace(treated=self.treated[has_partner], partners=self.partners[has_partner])

    def restrict_to(self, places: NDArray[np.intp]) -> Pairs:
        """Return the pairs within ``runs.iloc[places]``, with positions that refer to this smaller frame."""
        # `get_indexer` gives the new position of each run, or -1 if the run is not in `places`
        treated = pd.Index(places).get_indexer(pd.Index(self.treated))
        partners = pd.Index(places).get_indexer(pd.Index(self.partners))
        is_kept = treated >= 0
        return self._replace(
            is_baseline=self.is_baseline[places], treated=treated[is_kept], partners=partners[is_kept]
        )

    def subtract_partners(self, outcome: Outcome) -> Outcome:
        """Return the value of each treated run minus that of its partner.

        An `Outcome` holds one result, such as the price, for all runs. A run is inconclusive if it ended before this
        result was decided. It then has a range of possible values, and so has its difference. For example, a run
        between 0 and 1 whose partner has 1 gives a difference between -1 and 0.

        >>> is_baseline = np.array([True, True, False, False])
        >>> pairs = Pairs(["traitors"], [], is_baseline, treated=np.array([2, 3]), partners=np.array([0, 1]))
        >>> prices = Outcome(pd.Series([10.0, 20.0, 11.0, 25.0]))
        >>> pairs.subtract_partners(prices).values.to_dict()
        {2: 1.0, 3: 5.0}
        """
        if outcome.unchanged is not None:  # a change against the runs without traitors is this change itself
            is_zero = outcome.unchanged & self.is_baseline
            gaps = {reason: mask & ~is_zero for reason, mask in outcome.gaps.items()}
            outcome = outcome._replace(values=outcome.values.mask(is_zero, 0.0), gaps=gaps)

        least_value, greatest_value = outcome.compute_range()
        shift = self._find_shift(outcome.values)
        least_change = self._subtract(least_value, greatest_value) + shift
        greatest_change = self._subtract(greatest_value, least_value) + shift

        change = Outcome(
            self._subtract(outcome.values, outcome.values) + shift,
            is_share=False,
            gaps=self._combine_gaps(outcome.gaps, is_known=least_change.notna()),
            bounds=_bound_difference(*outcome.bounds),
            possible=(least_change, greatest_change),
            padding=_pad_difference(outcome),
        )
        case = outcome.special_case
        return change if case is None else change.add_special_case(self._pair_special_case(case))

    def _find_shift(self, values: FloatSeries) -> NDArray[Any] | int:
        """Return what lets both runs of each pair average a column over the same agents; usually 0."""
        if values.name not in self.shifts:
            return 0
        return self.shifts[values.name].reindex(values.index[self.treated], fill_value=0.0).to_numpy()

    def _pair_special_case(self, case: SpecialCase) -> SpecialCase:
        """Return the special case of the differences. A pair belongs to it if both its runs do."""
        is_partner_marked = case.runs.to_numpy()[self.partners] | (self.partners < 0)
        return SpecialCase(
            case.runs.iloc[self.treated] & is_partner_marked,
            is_share=False,
            bounds=_bound_difference(*case.bounds),
            padding=_pad_difference(case),
        )

    def _subtract(self, left: FloatSeries, right: FloatSeries) -> FloatSeries:
        """Return `left` at each treated run minus `right` at its partner; NaN if it has no partner."""
        with np.errstate(invalid="ignore"):  # two infinite values have no difference
            changes = left.to_numpy()[self.treated] - right.to_numpy()[self.partners]
        return pd.Series(np.where(self.partners >= 0, changes, np.nan), index=left.index[self.treated])

    def _combine_gaps(self, run_gaps: Mapping[str, pd.Series], is_known: BoolSeries) -> dict[str, Any]:
        """Return for each reason, such as "untested", the mask of the pairs that lack a final value because of it.

        `run_gaps` has these masks for the runs. A pair counts under the first reason that applies to either run.
        `is_known` marks the pairs whose difference is known, at least as a range. The other pairs count as "missing"
        if no other reason applies.
        """
        has_partner = self.partners >= 0
        pair_gaps: dict[str, Any] = {}
        is_counted = pd.Series(False, index=is_known.index)
        for reason, mask in run_gaps.items():
            in_treated = mask.to_numpy()[self.treated]
            in_partner = mask.to_numpy()[self.partners] & has_partner
            pair_gaps[reason] = (in_treated | in_partner) & ~is_counted
            if reason == "inconclusive":  # such a pair enters the mean as a range, so it must have one
                pair_gaps[reason] &= is_known
            is_counted |= pair_gaps[reason]

        is_unexplained = ~is_known & ~is_counted
        pair_gaps["missing"] = pair_gaps.get("missing", False) | is_unexplained
        return pair_gaps


def _pad_difference(kind: Outcome | SpecialCase) -> Padding | None:
    """Return the padding of a difference: -1 and 1 for shares, and for padded fractions such as the efficiency.

    These extreme values join a sample, so that its confidence interval allows for rare extreme runs.
    """
    return CHANGE if kind.is_share or kind.padding is not None else None


def _bound_difference(low: float | None, high: float | None) -> tuple[float | None, float | None]:
    """Return the bounds of the difference of two values between `low` and `high`. None means no bound."""
    if low is None or high is None:
        return None, None
    return low - high, high - low


def list_varied_factors(result: Result) -> list[str]:
    """Return the factors that have several levels."""
    return [factor for factor, levels in result.factors.items() if len(levels) > 1]


def pair_with_baseline(result: Result, against: Mapping[str, Any], option: str = "against") -> Pairs:
    """Return the pairs for a baseline such as ``{"traitors": 0}``.

    Raises InputError if there are none. `option` is the name of the user's argument in the message.
    """
    if not isinstance(against, Mapping) or not against:
        raise InputError(
            f"{option}={quote_value(against)} must name the level of a factor, such as {{'traitors': 0}}"
        )
    # {"traitors": 0} becomes {"traitor_share": 0} if the sweep has that factor instead, and vice versa
    against = adapt_baseline_to_traitor_factor(against, result.factors)
    for factor, level in against.items():
        if factor not in list_varied_factors(result):
            raise UnknownNameError("factor with several levels", factor, list_varied_factors(result))
        if isinstance(level, list | tuple | range) and len(level) > 1:
            raise InputError(
                f"{option} has several levels of {factor}", f"name one, such as {quote_value(level[0])}"
            )

    is_baseline = result.runs["run"].isin(result.select(**against).runs["run"]).to_numpy()
    if is_baseline.all() or not is_baseline.any():
        raise InputError(
            f"{option}={quote_value(against)} leaves no two runs to compare", "name another level"
        )
    pairs = pair_runs(result, list(against), is_baseline)
    if (pairs.partners < 0).all():
        raise InputError(
            f"{option}={quote_value(against)}: "
            "no run has a partner with this level, the same other settings and the same "
            f"random numbers",
            f"repeat the sweep with control={quote_value(dict(against))}",
        )
    return pairs


def pair_runs(result: Result, factors: list[str], is_baseline: NDArray[np.bool_]) -> Pairs:
    """Return the pairs for the baseline that `is_baseline` marks. `factors` are the factors that define it.

    Partners have the same levels of the other factors. A factor does not count if all runs of the baseline have the
    same level of it, as with the conduct of runs without traitors.
    """
    runs = result.runs
    others = [factor for factor in list_varied_factors(result) if factor not in factors]
    shared = [factor for factor in others if runs[factor][is_baseline].nunique(dropna=False) > 1]

    # partners have the same key, so a table from keys to baseline runs finds them
    keys = number_groups(runs, [*shared, "seed", "replicate"]).to_numpy()
    baseline_run_of_key = np.full(keys.max() + 1, -1)
    baseline_run_of_key[keys[is_baseline]] = np.flatnonzero(is_baseline)
    treated = np.flatnonzero(~is_baseline)
    partners = baseline_run_of_key[keys[treated]]

    unshared = [factor for factor in others if factor not in shared]
    varied_outside_baseline = [factor for factor in unshared if runs[factor].nunique(dropna=False) > 1]
    shifts = compute_pair_shifts(result, treated, partners)
    return Pairs([*factors, *varied_outside_baseline], shared, is_baseline, treated, partners, shifts)
