"""The summary of a sweep: the mean of some results at each setting, or their paired differences to one level.

For example, with ``against={"traitors": 0}``, the runs without traitors are the *baseline*. Every other run is
*treated*, and its *partner* is the baseline run with the same random numbers. The table has their mean difference.
`versus` names a second baseline: with ``versus={"network": "ring"}``, the table has the effect of the traitors in each
network, minus their effect in the ring.

An `Outcome` has the value of one result in each run. Its *gaps* map a reason, such as "inconclusive", to the mask of
the runs that lack a final value for this reason. Its *padding* is two extreme values that join the sample when an
interval is computed, to allow for rare extreme runs.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...core.errors import InputError, UnknownNameError, quote_value
from ...core.parameters import is_of_accord
from ...experiments.frames.interval_choice import watch_padding
from ...experiments.frames.padding import CHANGE
from ...experiments.result import Result
from ...models.shares import adapt_baseline_to_traitor_factor
from ..labels import number
from ..runs.frames import as_floats, group_numbers, require
from ..runs.headlines import find_headlines
from ..runs.outcomes import describe_single_replicate
from ..runs.reporters import add_reporter_advice, add_reporter_means
from ..runs.setting_columns import recorded_model
from .endings import Outcome, describe_violation_steps, read_outcome
from .summary import summarise

__all__ = [
    "Pairs",
    "describe_versus",
    "list_column_names",
    "list_varied_factors",
    "pair_runs",
    "pair_with_baseline",
    "summarise_changes",
    "summarise_result",
]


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
    """

    factors: list[str]
    shared: list[str]
    is_baseline: NDArray[np.bool_]
    treated: NDArray[np.intp]
    partners: NDArray[np.intp]

    def complete(self) -> "Pairs":
        """Return the pairs without the runs that have no partner."""
        has_partner = self.partners >= 0
        return self._replace(treated=self.treated[has_partner], partners=self.partners[has_partner])

    def restrict_to(self, places: NDArray[np.intp]) -> "Pairs":
        """Return the pairs within ``runs.iloc[places]``, with positions that refer to this smaller frame."""
        treated = pd.Index(places).get_indexer(pd.Index(self.treated))
        partners = pd.Index(places).get_indexer(pd.Index(self.partners))
        is_kept = treated >= 0
        return self._replace(
            is_baseline=self.is_baseline[places], treated=treated[is_kept], partners=partners[is_kept]
        )

    def difference(self, outcome: Outcome) -> Outcome:
        """Return the value of each treated run minus that of its partner.

        An inconclusive run has a range of possible values, and so has its difference. For example, a run between 0 and
        1 whose partner has 1 gives a difference between -1 and 0.
        """
        least_value, greatest_value = outcome.ends()
        least_change = self._subtract(least_value, greatest_value)
        greatest_change = self._subtract(greatest_value, least_value)

        return Outcome(
            self._subtract(outcome.values, outcome.values),
            is_share=False,
            gaps=self._combine_gaps(outcome.gaps, is_known=least_change.notna()),
            bounds=_bound_difference(*outcome.bounds),
            possible=(least_change, greatest_change),
            # the extreme values of a difference of shares are -1 and 1
            padding=CHANGE if outcome.is_share or outcome.padding else None,
        )

    def _subtract(self, left: "pd.Series[float]", right: "pd.Series[float]") -> "pd.Series[float]":
        """Return `left` at each treated run minus `right` at its partner; NaN if it has no partner."""
        changes = left.to_numpy()[self.treated] - right.to_numpy()[self.partners]
        return pd.Series(np.where(self.partners >= 0, changes, np.nan), index=left.index[self.treated])

    def _combine_gaps(self, run_gaps: Mapping[str, pd.Series], is_known: "pd.Series[bool]") -> dict[str, Any]:
        """Return the gaps of the pairs. Each pair counts under the first reason that applies to either of its runs.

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


def _bound_difference(low: float | None, high: float | None) -> tuple[float | None, float | None]:
    """Return the bounds of the difference of two values between `low` and `high`. None means no bound."""
    if low is None or high is None:
        return None, None
    return low - high, high - low


def list_varied_factors(result: Result) -> list[str]:
    """Return the factors that have several levels."""
    return [factor for factor, levels in result.factors.items() if len(levels) > 1]


def list_column_names(columns: Iterable[Any]) -> list[str]:
    """Return the different names in some arguments, each of which is a name or a list of names.

    >>> list_column_names([["price", "steps"], "price"])
    ['price', 'steps']
    """
    lists = (given if pd.api.types.is_list_like(given) else [given] for given in columns)
    names = [name for given in lists for name in given]
    for name in names:
        if not isinstance(name, str):
            raise InputError(
                f'{quote_value(name)} is not a result of the runs; name results as in summary("steps")'
            )
    return list(dict.fromkeys(names))


def summarise_result(
    result: Result,
    columns: Sequence[str | Sequence[str]] = (),
    against: Mapping[str, Any] | None = None,
    versus: Mapping[str, Any] | None = None,
) -> pd.DataFrame:
    """Return the table that `Result.summary` documents."""
    require(result.runs, (), "a summary")
    if versus is not None and against is None:
        raise InputError(
            "versus compares the changes from a baseline; name one, as in against={'traitors': 0}"
        )

    requested = list_column_names(columns)
    runs = add_reporter_means(result, requested).runs
    names, headline_note = (requested, "") if requested else find_headlines(result)
    notes = [headline_note]
    for name in names:
        if name in list_varied_factors(result):
            raise InputError(
                f'{quote_value(name)} is not a result of the runs; name results as in summary("steps")'
            )

    try:
        outcomes = {name: read_outcome(runs, name) for name in names}
    except UnknownNameError as error:
        raise add_reporter_advice(error, result, *names) from None

    if against is None:
        by = list_varied_factors(result) or ["model"]  # without factors, all runs form one row
        with watch_padding() as watch:
            table = summarise(runs, by, outcomes=outcomes)
        _add_coverage(table, runs, by)
    else:
        pairs = pair_with_baseline(result, against)
        second = None if versus is None else pair_with_baseline(result, versus, "versus")
        with watch_padding() as watch:
            table = summarise_changes(result, outcomes, pairs, second)

        notes += _record_baselines(table, result, pairs, against, second=second, versus=versus)

    notes += [describe_violation_steps(runs, name) for name in names]
    notes += [describe_single_replicate(result), watch.note]
    if watch.note:  # the sentence that tells readers that an interval was padded
        table.attrs["padding"] = watch.note
    if any(notes):
        table.attrs["note"] = " ".join(filter(None, notes))
    return table


def _record_baselines(
    table: pd.DataFrame,
    result: Result,
    pairs: Pairs,
    against: Mapping[str, Any],
    *,
    second: Pairs | None,
    versus: Mapping[str, Any] | None,
) -> list[str]:
    """Store the levels of the baselines in `table.attrs`, and return the notes that explain the comparison."""
    notes = []
    table.attrs["against"] = _list_baseline_levels(result, pairs, against)
    # `pairs.factors` begins with the factors that the user has named
    unnamed_factors = pairs.factors[len(against) :]
    if versus is not None and second is not None:
        table.attrs["versus"] = _list_baseline_levels(result, second, versus)
        unnamed_factors += second.factors[len(versus) :]
        notes.append(describe_versus(table))
    else:
        baseline = ", ".join(f"{factor} = {number(level)}" for factor, level in against.items())
        notes.append(f"Each value is the change from {baseline}.")
    if unnamed_factors:
        notes.append(
            f"The baseline has only one level of {' and '.join(unnamed_factors)}, so pairs can differ in it."
        )
    return notes


def summarise_changes(
    result: Result, outcomes: Mapping[str, Outcome], pairs: Pairs, second: Pairs | None = None
) -> pd.DataFrame:
    """Return the summary of the differences in some pairs, or of the differences between these in `second` pairs.

    A difference of differences combines four runs of one replicate. Raises InputError if there are no such runs.
    """
    # each stage subtracts one baseline, and passes only its treated runs on to the next
    stages = [pairs]
    if second is not None:
        remaining_pairs = second.restrict_to(pairs.treated)
        stages.append(remaining_pairs)
        has_common_factor = not set(pairs.factors).isdisjoint(second.factors)
        if has_common_factor or (remaining_pairs.partners < 0).all():
            raise InputError(
                "against and versus need different factors, and runs with all combinations of their levels; for "
                "example, sweep traitors and network, and name one of them in each"
            )

    runs = result.runs
    for stage in stages:
        outcomes = {name: stage.difference(outcome) for name, outcome in outcomes.items()}
        runs = runs.iloc[stage.treated]
    table = summarise(runs, list_varied_factors(result), outcomes=outcomes)
    _add_coverage(table, runs, list_varied_factors(result))
    return table


def describe_versus(table: pd.DataFrame) -> str:
    """Return the sentence that explains a summary with differences of differences."""
    against, versus = (
        ", ".join(f"{factor} = {number(level)}" for factor, level in table.attrs[option].items())
        for option in ("against", "versus")
    )
    return f"Each value is the change from {against}, minus the same change with {versus}."


def _list_baseline_levels(result: Result, pairs: Pairs, named: Mapping[str, Any]) -> dict[str, Any]:
    """Return the levels that the user has named, and the baseline's level of other factors in which pairs differ."""
    stored = {factor: result.runs[factor][pairs.is_baseline].tolist()[0] for factor in pairs.factors}
    return {**stored, **adapt_baseline_to_traitor_factor(named, result.factors)}


def _add_coverage(table: pd.DataFrame, runs: pd.DataFrame, by: Sequence[str]) -> None:
    """Add the share of each row's runs that are within a protocol's proven bounds, unless all runs are."""
    if "covered" not in runs.columns or "covered" in table.columns:
        return
    model_class = recorded_model(runs)
    if model_class is None or not any(
        is_of_accord(base) and "covered" in getattr(base, "outcomes", ()) for base in model_class.__mro__
    ):
        return  # a user's column with this name can mean something else

    shares = as_floats(runs["covered"]).groupby(group_numbers(runs, by)).mean()
    if (shares < 1).any():
        table.insert(list(table.columns).index("failed") + 1, "covered", shares.to_numpy())


def pair_with_baseline(result: Result, against: Mapping[str, Any], option: str = "against") -> Pairs:
    """Return the pairs for the baseline that a user has named in an option. Raise InputError if there are none."""
    if not isinstance(against, Mapping) or not against:
        raise InputError(
            f"{option}={quote_value(against)} must name the level of a factor, such as {{'traitors': 0}}"
        )
    against = adapt_baseline_to_traitor_factor(against, result.factors)
    for factor, level in against.items():
        if factor not in list_varied_factors(result):
            raise UnknownNameError("factor with several levels", factor, list_varied_factors(result))
        if isinstance(level, list | tuple | range) and len(level) > 1:
            raise InputError(
                f"{option} has several levels of {factor}; name one, such as {quote_value(level[0])}"
            )

    is_baseline = result.runs["run"].isin(result.select(**against).runs["run"]).to_numpy()
    if is_baseline.all() or not is_baseline.any():
        raise InputError(f"{option}={quote_value(against)} leaves no two runs to compare; name another level")
    pairs = pair_runs(result, list(against), is_baseline)
    if (pairs.partners < 0).all():
        raise InputError(
            f"{option}={quote_value(against)}: "
            "no run has a partner with this level, the same other settings and the same "
            f"random numbers; repeat the sweep with control={quote_value(dict(against))}"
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
    keys = group_numbers(runs, [*shared, "seed", "replicate"]).to_numpy()
    baseline_run_of_key = np.full(keys.max() + 1, -1)
    baseline_run_of_key[keys[is_baseline]] = np.flatnonzero(is_baseline)
    treated = np.flatnonzero(~is_baseline)

    differing = [
        factor for factor in others if factor not in shared and runs[factor].nunique(dropna=False) > 1
    ]
    return Pairs([*factors, *differing], shared, is_baseline, treated, baseline_run_of_key[keys[treated]])
