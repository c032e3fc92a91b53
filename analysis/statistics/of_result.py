"""The summary of a sweep, as `Result.summary` returns it. It has one row for each setting, and one of three contents.

- By default, it has the mean of each result.
- With ``against={"traitors": 0}``, it has the mean change from this *baseline*. Each run with traitors (a *treated*
  run) is paired with the run without traitors that has the same random numbers (its *partner*).
- With ``versus={"network": "ring"}`` as well, it has a difference of differences: the effect of the traitors in each
  network, minus their effect in the ring.

Partners have the same level of every other factor, unless it varies only outside the baseline. For example, a sweep may
vary the traitors' conduct only in the runs that have traitors. Such a factor is *unmatched*, and a note names it.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

import pandas as pd

from ...core.errors import InputError, UnknownNameError, quote_value
from ...core.parameters import is_of_accord
from ...experiments.frames.interval_choice import watch_padding
from ...experiments.result import Result
from ...experiments.user_code.file_paths import without_folders
from ...models.shares import adapt_baseline_to_traitor_factor
from ..labels import number
from ..runs.frames import as_floats, number_groups, require_rows_and_columns
from ..runs.headlines import Headlines, find_frame_headlines, list_summary_columns
from ..runs.missing_runs import describe_missing_runs
from ..runs.replicates import describe_single_replicate
from ..runs.reporters import add_reporter_advice, add_reporter_means
from ..runs.setting_columns import find_model_class
from .endings import Outcome, mark_ends_without_agreement, read_outcome
from .misleading_means import describe_misleading_means
from .pairs import Pairs, list_varied_factors, pair_with_baseline
from .summary import summarise

__all__ = [
    "compute_changes",
    "describe_versus",
    "has_built_in_covered_column",
    "list_column_names",
    "summarise_changes",
    "summarise_for_frame",
    "summarise_result",
]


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
                f"{quote_value(name)} is not a result of the runs", 'name results as in summary("steps")'
            )
    return list(dict.fromkeys(names))


def summarise_result(
    result: Result,
    columns: Sequence[str | Sequence[str]] = (),
    against: Mapping[str, Any] | None = None,
    versus: Mapping[str, Any] | None = None,
) -> pd.DataFrame:
    """Return the summary of the results in `columns`, or of the model's main results if there are none.

    The table's `attrs` can have a `note` for readers, and the levels of the baselines `against` and `versus`.
    """
    return _build_summary(result, list_column_names(columns), against, versus, for_frame=False)


def summarise_for_frame(
    result: Result,
    columns: Sequence[str | Sequence[str]] = (),
    against: Mapping[str, Any] | None = None,
    versus: Mapping[str, Any] | None = None,
) -> pd.DataFrame:
    """Return the table of `summarise_result`, by default also with the gains that other results replace for readers."""
    return _build_summary(result, list_column_names(columns), against, versus, for_frame=True)


def _build_summary(
    result: Result,
    requested: Sequence[str],
    against: Mapping[str, Any] | None,
    versus: Mapping[str, Any] | None,
    *,
    for_frame: bool,
) -> pd.DataFrame:
    """Return the summary of the requested results or of the headlines, with a note on those that readers see."""
    require_rows_and_columns(result.runs, (), "a summary")
    shown = Headlines(tuple(requested)) if requested else find_frame_headlines(result, against)
    names = list_summary_columns(result) if for_frame and not requested else shown.names
    result = add_reporter_means(result, requested)
    if versus is not None and against is None:
        raise InputError(
            "versus compares the changes from a baseline", "name one, as in against={'traitors': 0}"
        )

    runs = result.runs
    outcomes = _read_outcomes(result, runs, names)

    explanations: list[str] = []
    # if an interval is widened ("padded") to allow for rare extreme runs, `padding.note` says so
    with watch_padding() as padding:
        if against is None:
            table = _summarise_means(result, runs, outcomes)
        else:
            table, explanations = _compare_with_baselines(result, outcomes, against, versus)

    notes = [describe_missing_runs(result), shown.note, *explanations]
    notes += describe_misleading_means(runs, shown.names)
    notes += [describe_single_replicate(result), padding.note]
    if padding.note:
        table.attrs["padding"] = padding.note
        table.attrs["padded"] = list(padding.results)
    if any(notes):
        table.attrs["note_parts"] = list(filter(None, notes))
        table.attrs["note"] = " ".join(table.attrs["note_parts"])
    return table


def _read_outcomes(result: Result, runs: pd.DataFrame, names: Sequence[str]) -> dict[str, Outcome]:
    """Return the values of each named result in all runs. Raise InputError for a factor or an unknown name."""
    varied_factors = list_varied_factors(result)
    for name in names:
        if name in varied_factors:
            raise InputError(
                f"{quote_value(name)} is not a result of the runs", 'name results as in summary("steps")'
            )
    try:
        return {name: read_outcome(runs, name) for name in names}
    except UnknownNameError as error:
        raise add_reporter_advice(error, result, *names) from None


def _summarise_means(result: Result, runs: pd.DataFrame, outcomes: Mapping[str, Outcome]) -> pd.DataFrame:
    by = list_varied_factors(result) or ["model"]  # without factors, all runs form one row
    table = summarise(runs, by, outcomes=outcomes)
    _add_share_within_proven_bounds(table, runs, by)
    _add_count_without_agreement(table, runs, by, first_result=next(iter(outcomes)))
    return table


def _compare_with_baselines(
    result: Result,
    outcomes: Mapping[str, Outcome],
    against: Mapping[str, Any],
    versus: Mapping[str, Any] | None,
) -> tuple[pd.DataFrame, list[str]]:
    """Return the summary of the changes, and the sentences that explain it."""
    first = pair_with_baseline(result, against)
    second = None if versus is None else pair_with_baseline(result, versus, option="versus")
    table = summarise_changes(result, outcomes, first, second)
    table.attrs["against"] = _list_baseline_levels(result, first, against)

    sentences = [f"Each value is the change from {_format_levels(against)}."]
    unmatched = first.factors[len(against) :]  # the named factors come first
    if versus is not None and second is not None:
        table.attrs["versus"] = _list_baseline_levels(result, second, versus)
        sentences = [describe_versus(table)]
        unmatched += second.factors[len(versus) :]
    if unmatched:
        sentences.append(
            f"The baseline has only one level of {' and '.join(unmatched)}, so pairs can differ in it."
        )
    return table, sentences


def summarise_changes(
    result: Result, outcomes: Mapping[str, Outcome], pairs: Pairs, second: Pairs | None = None
) -> pd.DataFrame:
    """Return the summary of the changes that `compute_changes` returns."""
    runs, changes = compute_changes(result, outcomes, pairs, second)
    by = list_varied_factors(result)
    table = summarise(runs, by, outcomes=changes)
    _add_share_within_proven_bounds(table, runs, by)
    return table


def compute_changes(
    result: Result, outcomes: Mapping[str, Outcome], pairs: Pairs, second: Pairs | None = None
) -> tuple[pd.DataFrame, dict[str, Outcome]]:
    """Return the treated runs of `pairs`, and their outcomes minus those of their partners.

    `second` has the pairs for the baseline `versus`. With it, each change is reduced by the change in that baseline.
    This combines four runs of one replicate. Raises InputError if there are no such runs.
    """
    runs = result.runs.iloc[pairs.treated]
    changes = {name: pairs.subtract_partners(outcome) for name, outcome in outcomes.items()}
    if second is not None:
        pairs_of_changes = _pair_changes(pairs, second)
        runs = runs.iloc[pairs_of_changes.treated]
        changes = {name: pairs_of_changes.subtract_partners(change) for name, change in changes.items()}
    return runs, changes


def _pair_changes(first: Pairs, second: Pairs) -> Pairs:
    """Return the `second` pairs among the treated runs of the `first`, since only these runs have a change."""
    pairs = second.restrict_to(first.treated)
    has_common_factor = not set(first.factors).isdisjoint(second.factors)
    has_partners = (pairs.partners >= 0).any()  # -1 stands for no partner
    if has_common_factor or not has_partners:
        raise InputError(
            "against and versus need different factors, and runs with all combinations of their levels",
            "for example, sweep traitors and network, and name one of them in each",
        )
    return pairs


def describe_versus(table: pd.DataFrame) -> str:
    """Return the sentence that explains a summary with differences of differences."""
    against = _format_levels(table.attrs["against"])
    versus = _format_levels(table.attrs["versus"])
    return f"Each value is the change from {against}, minus the same change with {versus}."


def _format_levels(levels: Mapping[str, Any]) -> str:
    text = ", ".join(f"{factor} = {number(level) or 'none'}" for factor, level in levels.items())
    return without_folders(text)


def _list_baseline_levels(result: Result, pairs: Pairs, named: Mapping[str, Any]) -> dict[str, Any]:
    """Return the levels that the user has named, and the baseline's level of other factors in which pairs differ."""
    # all runs of the baseline have the same level of these factors
    stored_levels = {factor: result.runs[factor][pairs.is_baseline].tolist()[0] for factor in pairs.factors}
    # {"traitors": 0} becomes {"traitor_share": 0} if the sweep varies the share
    named_levels = adapt_baseline_to_traitor_factor(named, result.factors)
    return {**stored_levels, **named_levels}


def _add_share_within_proven_bounds(table: pd.DataFrame, runs: pd.DataFrame, by: Sequence[str]) -> None:
    """Add the share of each row's runs that are within a protocol's proven bounds, unless all runs are.

    The column `covered` marks these runs. The table already has their share if the user has asked for this result.
    """
    if "covered" not in runs.columns or "covered" in table.columns or not has_built_in_covered_column(runs):
        return

    shares = as_floats(runs["covered"]).groupby(number_groups(runs, by)).mean()
    if (shares < 1).any():
        table.insert(list(table.columns).index("failed") + 1, "covered", shares.to_numpy())


def _add_count_without_agreement(
    table: pd.DataFrame, runs: pd.DataFrame, by: Sequence[str], first_result: str
) -> None:
    """Add the number of each row's runs that ended without agreement, if the first result is their duration."""
    counts = mark_ends_without_agreement(runs, first_result).groupby(number_groups(runs, by)).sum()
    if counts.any() and "no_agreement" not in table.columns:
        table.insert(list(table.columns).index("failed") + 1, "no_agreement", counts.to_numpy())


def has_built_in_covered_column(runs: pd.DataFrame) -> bool:
    """Return whether `covered` comes from one of accord's models. A user's column can mean something else."""
    model_class = find_model_class(runs)
    if model_class is None:
        return False
    built_in_bases = [base for base in model_class.__mro__ if is_of_accord(base)]
    return any("covered" in getattr(base, "outcomes", ()) for base in built_in_bases)
