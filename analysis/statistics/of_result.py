"""The summary of a sweep: the mean of some results at each setting, or their paired differences to one level.

For example, with ``against={"traitors": 0}``, the runs without traitors are the *baseline*. Every other run is
*treated*, and its *partner* is the baseline run with the same random numbers. The table has their mean difference.
`versus` names a second baseline, and compares these differences in turn.

An `Outcome` has the value of one result in each run, and its *gaps* mark the runs without a final value. *Padding*
widens an interval to allow for rare extreme runs; the table has a note if it was used.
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
    """The runs of a sweep that are compared with a baseline. Partners have the same random numbers.

    Partners can differ in the `factors`: those that define the baseline, and those of which it has one level. They have
    the same levels of the factors in `shared`. `is_baseline` has an entry for each run. `treated` has the positions of
    all other runs, and `partners` has those of their partners, or -1 if a run has none.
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
        """Return the pairs among the runs at some places. Their positions then refer to these runs."""
        treated = pd.Index(places).get_indexer(pd.Index(self.treated))
        partners = pd.Index(places).get_indexer(pd.Index(self.partners))
        is_kept = treated >= 0
        return self._replace(
            is_baseline=self.is_baseline[places], treated=treated[is_kept], partners=partners[is_kept]
        )

    def difference(self, outcome: Outcome) -> Outcome:
        """Return the value of each run minus that of its partner. A pair has the gaps of both runs."""
        index = outcome.values.index[self.treated]
        has_partner = self.partners >= 0

        def subtract_partners(own: "pd.Series[float]", other: "pd.Series[float]") -> "pd.Series[float]":
            changes = own.to_numpy()[self.treated] - other.to_numpy()[self.partners]
            return pd.Series(np.where(has_partner, changes, np.nan), index=index)

        lower, upper = outcome.ends()
        least = subtract_partners(lower, upper)
        most = subtract_partners(upper, lower)

        # a pair with several gaps counts only under the first one
        gaps: dict[str, Any] = {}
        counted = pd.Series(False, index=index)
        for name, marks in outcome.gaps.items():
            flags = marks.to_numpy()
            gaps[name] = (flags[self.treated] | (flags[self.partners] & has_partner)) & ~counted
            if name == "inconclusive":  # the pair has no range if the other run has no value
                gaps[name] &= least.notna()
            counted |= gaps[name]
        gaps["missing"] = gaps.get("missing", False) | (least.isna() & ~counted)

        low, high = outcome.bounds
        bounds = (None, None) if low is None or high is None else (low - high, high - low)
        padding = CHANGE if outcome.is_share or outcome.padding else None
        return Outcome(
            subtract_partners(outcome.values, outcome.values),
            is_share=False,
            gaps=gaps,
            bounds=bounds,
            possible=(least, most),
            padding=padding,
        )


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

    given = list_column_names(columns)
    runs = add_reporter_means(result, given).runs
    names, note = (given, "") if given else find_headlines(result)
    notes = [note]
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
        with watch_padding() as padding:
            table = summarise(runs, list_varied_factors(result) or ["model"], outcomes=outcomes)
        _add_coverage(table, runs, list_varied_factors(result) or ["model"])
    else:
        pairs = pair_with_baseline(result, against)
        second = None if versus is None else pair_with_baseline(result, versus, "versus")
        with watch_padding() as padding:
            table = summarise_changes(result, outcomes, pairs, second)

        notes += _record_baselines(table, result, pairs, against, second=second, versus=versus)

    notes += [describe_violation_steps(runs, name) for name in names]
    notes += [describe_single_replicate(result), padding.note]
    if padding.note:
        table.attrs["padding"] = padding.note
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
    further = pairs.factors[len(against) :]
    if versus is not None and second is not None:
        table.attrs["versus"] = _list_baseline_levels(result, second, versus)
        further += second.factors[len(versus) :]
        notes.append(describe_versus(table))
    else:
        baseline = ", ".join(f"{factor} = {number(level)}" for factor, level in against.items())
        notes.append(f"Each value is the change from {baseline}.")
    if further:
        notes.append(
            f"The baseline has only one level of {' and '.join(further)}, so pairs can differ in it."
        )
    return notes


def summarise_changes(
    result: Result, outcomes: Mapping[str, Outcome], pairs: Pairs, second: Pairs | None = None
) -> pd.DataFrame:
    """Return the summary of the differences in some pairs, or of the differences between these in `second` pairs.

    A difference of differences combines four runs of one replicate. Raises InputError if there are no such runs.
    """
    stages = [pairs]
    if second is not None:
        stages.append(second.restrict_to(pairs.treated))
        if {*pairs.factors} & {*second.factors} or (stages[-1].partners < 0).all():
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
    kind = recorded_model(runs)
    if kind is None or not any(
        is_of_accord(base) and "covered" in getattr(base, "outcomes", ()) for base in kind.__mro__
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
    """Return the pairs for the runs with one level of each of some factors.

    Partners have the same levels of the other factors. A factor does not count if all runs of the baseline have the
    same level of it, as with the conduct of runs without traitors.
    """
    runs = result.runs
    others = [factor for factor in list_varied_factors(result) if factor not in factors]
    shared = [factor for factor in others if runs[factor][is_baseline].nunique(dropna=False) > 1]

    # partners have the same key, so a table from keys to baseline runs finds them
    keys = group_numbers(runs, [*shared, "seed", "replicate"]).to_numpy()
    partner = np.full(keys.max() + 1, -1)
    partner[keys[is_baseline]] = np.flatnonzero(is_baseline)
    treated = np.flatnonzero(~is_baseline)

    differing = [
        factor for factor in others if factor not in shared and runs[factor].nunique(dropna=False) > 1
    ]
    return Pairs([*factors, *differing], shared, is_baseline, treated, partner[keys[treated]])
