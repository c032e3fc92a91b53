"""Estimates: the numbers in the picture of a sweep. They come from `summarise`, so tables and pictures agree."""

from collections.abc import Sequence
from typing import NamedTuple

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...core.columns import Column
from ...core.errors import InputError
from ...core.frame_types import BoolSeries, IntSeries
from ...experiments.frames.bounds import find_bounds, find_declaration, is_declared_share
from ...experiments.frames.gain_changes import list_changes, mark_unchanged_runs
from ...experiments.frames.outcomes import (
    find_model_of_runs,
    find_quantity,
    has_lists,
)
from ...experiments.frames.padding import SHARE, mark_within
from ...experiments.result import Result
from ..labels import join_names
from ..runs.collection_times import find_event_clock, has_time_in_steps
from ..runs.frames import number_groups
from ..runs.reporter_names import find_reporters
from ..runs.reporters import average_honest_reporters, average_reporters, find_honest_reporters
from ..runs.traitor_effects import advise_on_missing_change
from ..statistics.ending_notes import (
    count_omitted_broadcasts,
    describe_endings,
    describe_misleading_times,
    describe_untested_runs,
    separate_endings,
)
from ..statistics.endings import (
    MAX_CONVERGED_ERROR,
    Outcome,
    SpecialCase,
    find_proven_case,
    has_converged,
    read_outcome,
)
from ..statistics.missing_values import describe_missing_values, find_missing_event
from ..statistics.of_result import has_built_in_covered_column
from ..statistics.pairs import Pairs
from ..statistics.summary import summarise
from ..statistics.tallies import count_gaps
from ..vocabulary.results import name_result, name_share_of_runs, name_step_result
from ..vocabulary.title import Title
from .collection_steps import Curves, CurvesByStep, CurvesByTime
from .curve_ends import find_curve_ends

__all__ = ["STEP", "Estimates", "by_setting", "over_time"]

STEP = "step"

# For the mean and the ends of its interval, the suffix of the column in the table that `summarise` returns.
_SUFFIXES = {"mean": "", "low": "_low", "high": "_high"}
# Temporary names for the column with each run's group, and for the result that is shown. The brackets keep them apart
# from the names of the user's factors and columns.
_GROUP, _SHOWN = "(group)", "(shown)"
_OMITTED_RUNS = {
    "untested": "runs that did not test this result",
    "inconclusive": "inconclusive runs",
    "failed": "runs that raised an error",
}


class Estimates(NamedTuple):
    """The points of a picture.

    Parameters
    ----------
    levels
        One row for each point, with the levels of its factors. Points of a curve also have the column `step`.
    numbers
        For each point: `mean`, `low` and `high`, which are NaN if there is none, and `is_bound` for a lower bound.
        With inconclusive runs, the mean is a range that ends at `mean_upper`. Shares also have `among`, a text with the
        number of runs that tested them, if these are not all. `is_uncovered` marks the points with a run outside the
        proven bounds. `is_inapplicable` marks those that need no mean: the traitors' change without any traitors.
        Except on curves, `counted` and `omitted` are the numbers of runs that enter a mean and that do not.
    values
        The value of each run. For curves, there is a column for each step.
    title
        The name of the result, or of its difference.
    note
        Sentences about the runs that did not end normally; empty if all did.
    is_share
        Whether the means are shares of runs.
    span
        Values that the vertical axis must include, so that small differences do not look large.
    is_magnitude
        Whether the result cannot be negative and has no upper bound, so that a logarithmic axis could suit it.
    remarks
        Sentences on the method, for the caption.
    is_by_time
        Whether the column `step` of a curve has the times of a Mesa model.
    scope
        How the points combine the standard attacks, such as "worst attack"; empty if they do not.
    omitted_runs
        Words for the runs that the means leave out, such as "runs without a deal"; empty if there are none.
    """

    levels: pd.DataFrame
    numbers: pd.DataFrame
    values: pd.DataFrame
    title: Title
    note: str
    is_share: bool = False
    span: tuple[float, ...] = ()
    is_magnitude: bool = False
    remarks: tuple[str, ...] = ()
    is_by_time: bool = False
    scope: str = ""
    omitted_runs: str = ""

    @property
    def label(self) -> Title:
        """The label of the vertical axis."""
        return self.title._replace(words=f"{self.title.words}, {self.scope}") if self.scope else self.title


def by_setting(
    runs: pd.DataFrame,
    name: str,
    factors: Sequence[str],
    outcome: Outcome | None = None,
    *,
    compared_runs: pd.DataFrame | None = None,
) -> Estimates:
    """Return the mean or share of a result for each combination of the levels of some factors.

    An `outcome`, such as paired differences, replaces the values of the runs. `compared_runs` then also has the
    baseline, which the note must take into account. Raises InputError if the runs have no such result, if it has
    texts, or if no run has a value.
    """
    is_difference = outcome is not None
    outcome = outcome or read_outcome(runs, name)
    # `gaps` marks the runs that lack a value, by the reason, such as "inconclusive".
    has_explained_gaps = any(mask.any() for reason, mask in outcome.gaps.items() if reason != "missing")
    if outcome.values.isna().all() and not has_explained_gaps:
        advice = advise_on_missing_change(runs, name).replace("`", "") or "draw another result"
        raise InputError(f"no run has a value of {name}", advice)

    is_inapplicable = _mark_inapplicable_runs(runs, name)
    if "missing" in outcome.gaps:
        is_missing = outcome.gaps["missing"] & ~is_inapplicable
        outcome = outcome._replace(gaps={**outcome.gaps, "missing": is_missing})

    groups = number_groups(runs, factors)  # runs with the same levels get the same number
    table = summarise(runs.assign(**{_GROUP: groups}), [_GROUP], outcomes={_SHOWN: outcome})
    numbers = pd.DataFrame({key: table[f"{_SHOWN}{suffix}"] for key, suffix in _SUFFIXES.items()})
    numbers["mean_upper"] = table.get(f"{_SHOWN}_upper", numbers["mean"])
    if not outcome.is_share:  # equal values have no interval, so their bar gets the length 0
        numbers = numbers.fillna({"low": numbers["mean"], "high": numbers["mean_upper"]})
    numbers["is_bound"] = table.get(f"{_SHOWN}_unfinished", 0) > 0  # unfinished runs give a lower bound
    numbers["is_uncovered"] = _mark_uncovered_groups(runs, groups)
    numbers["is_inapplicable"] = is_inapplicable.groupby(groups).all().to_numpy(dtype=bool)
    omissions = _count_omitted_runs(table)
    numbers["omitted"] = omissions.sum(axis=1)
    numbers["counted"] = table["runs"] + omissions["failed"] - numbers["omitted"]
    if outcome.is_share:
        tested_runs = table["runs"] - count_gaps(table, _SHOWN, "untested")
        pairs = zip(tested_runs, table["runs"], strict=True)
        numbers["among"] = [f"{tested} of {total} runs" if tested < total else "" for tested, total in pairs]

    title = name_result(runs, name)
    quantity = find_quantity(runs, name)
    # A declared fraction is no share of runs, even if it happens to be 0 or 1 in all of them.
    if outcome.is_share and (quantity is None or quantity.is_share):
        title = name_share_of_runs(title)
    levels = runs.loc[~groups.duplicated(), list(factors)].reset_index(drop=True)
    all_runs = runs if compared_runs is None else compared_runs
    counts, method, bounds = separate_endings(table, _SHOWN, for_paper=True, is_difference=is_difference)
    if count_omitted_broadcasts(all_runs, name) >= count_gaps(table, _SHOWN, "untested").sum() > 0:
        # these runs get a sentence of their own
        counts, _, _ = separate_endings(table.drop(columns=f"{_SHOWN}_untested"), _SHOWN, for_paper=True)
    sentences = [
        counts,
        describe_untested_runs(all_runs, name),
        *describe_missing_values(all_runs, [name], for_paper=True),
        bounds,
        describe_misleading_times(all_runs, name, f"the {title.phrase}"),
    ]
    note = " ".join(filter(None, sentences))
    remarks = [method]
    span: tuple[float, ...] = ()
    if has_converged(runs, outcome):
        span = (0, MAX_CONVERGED_ERROR)
        remarks.append(f"All values are 0, apart from errors below {MAX_CONVERGED_ERROR:g}.")
    elif outcome.bounds == (0, 1) and outcome.is_share:
        span = (0, 1)
    elif outcome.bounds == (0, 1) and not _lacks_declared_scale(runs, name):
        span = (0,) if (outcome.values > 0).any() else (0, 1)

    values = outcome.compute_range().lower.to_frame()  # inconclusive runs have their smallest possible value
    estimates = Estimates(
        levels, numbers, values, title, note, outcome.is_share, span, remarks=tuple(remarks)
    )
    has_sign = is_difference or outcome.bounds[0] is None or (values < 0).any(axis=None)
    omitted_runs = _name_omitted_runs(all_runs, name, omissions)
    return estimates._replace(is_magnitude=not (has_sign or span), omitted_runs=omitted_runs)


def _count_omitted_runs(table: pd.DataFrame) -> pd.DataFrame:
    """Return for each row of a summary how many runs its mean leaves out, with a column for each reason."""
    reasons = ["missing", "untested"]
    if f"{_SHOWN}_upper" not in table:  # a range includes the inconclusive runs
        reasons.append("inconclusive")
    counts = pd.DataFrame({reason: count_gaps(table, _SHOWN, reason) for reason in reasons})
    return counts.assign(failed=table.get("failed", 0))


def _name_omitted_runs(runs: pd.DataFrame, name: str, omissions: pd.DataFrame) -> str:
    """Return words such as "runs without a deal and runs that raised an error"."""
    reasons = [reason for reason in omissions.columns if omissions[reason].any()]
    words = dict(_OMITTED_RUNS)
    if "missing" in reasons:
        words["missing"] = f"runs without {find_missing_event(runs, name)}"
    if count_omitted_broadcasts(runs, name) >= omissions["untested"].sum():
        words["untested"] = "runs in which nobody followed the faulty sender"
    return join_names([words[reason] for reason in reasons]) if reasons else ""


def over_time(
    result: Result,
    name: str,
    factors: Sequence[str],
    pairs: Pairs | None = None,
    time_column: str | None = None,
    *,
    attacks: Sequence[str] = (),
) -> Estimates:
    """Return the mean of a column of the frame of steps, for each combination of levels and for up to 1,000 steps.

    With `pairs`, the values are the differences between the runs and their partners. Raises InputError if the steps
    were not recorded, if the column has texts, or if no run has a value.

    The curves have times in place of steps if the caller names a `time_column`, or if a run collects data in events.
    Curves that differ only in the factors `attacks` end together, so that the worst of them is known at each step.
    """
    runs = result.runs
    steps = _read_steps(result, name)
    if not pd.api.types.is_numeric_dtype(steps[name]):
        kind = "lists" if has_lists(steps[name]) else "strings"
        raise InputError(f"{name} contains {kind}, which have no mean", "draw a column with numbers")
    if steps[name].isna().all():
        raise InputError(f"no run has a value of {name}", "draw another result")

    column = _find_step_declaration(result, name)
    event_clock = find_event_clock(result)
    clock = time_column or event_clock
    curves: Curves
    if clock is None or (event_clock is None and has_time_in_steps(result, clock)):
        is_reporter = column is None or column.meaning == name
        curves = CurvesByStep(result, steps, name, is_reporter=is_reporter)
    else:
        curves = CurvesByTime(result, steps, name, clock)
    values = curves.values
    curve_steps = curves.shown_steps

    # Each step becomes an outcome of its own, which has the step's index as its name.
    is_share = _reports_truth_values(result, steps, name)
    bounds = (0, 1) if is_share else find_bounds(steps, name, column)
    case = None
    if is_declared_share(name, column):
        case = find_proven_case(runs, name) or _find_bounded_case(runs, steps, name)
    outcomes = {}
    for index in range(len(curve_steps)):
        outcome = Outcome(values.iloc[:, index], is_share, bounds=bounds)
        if case is not None:  # the interval of a fraction allows for rare runs with the values 0 and 1
            outcome = outcome.pad_as_fraction().add_special_case(case)
        outcomes[str(index)] = outcome if pairs is None else pairs.subtract_partners(outcome)

    last_steps = runs["run"].map(curves.last_steps)
    if pairs is not None:  # only the treated runs remain, each minus its partner in the baseline
        last_steps = last_steps.iloc[pairs.treated].clip(lower=last_steps.to_numpy()[pairs.partners])
        runs = runs.iloc[pairs.treated]
        values = values.iloc[pairs.treated] - values.to_numpy()[pairs.partners]
        is_share = False
    groups = number_groups(runs, factors)
    table = summarise(runs.assign(**{_GROUP: groups}), [_GROUP], outcomes=outcomes)

    # `numbers` and `levels` have a row for each group and step: first all steps of one group, then those of the next.
    numbers = pd.DataFrame()
    for key, suffix in _SUFFIXES.items():
        numbers[key] = table[[outcome_name + suffix for outcome_name in outcomes]].to_numpy().ravel()
    numbers["is_bound"] = False
    numbers["is_uncovered"] = np.repeat(_mark_uncovered_groups(runs, groups), len(curve_steps))
    group_levels = runs.loc[~groups.duplicated(), list(factors)]
    levels = group_levels.iloc[np.repeat(np.arange(len(group_levels)), len(curve_steps))]
    levels = levels.assign(**{STEP: np.tile(curve_steps, len(table))})

    has_sign = pairs is not None or bounds[0] is None
    is_magnitude = not (has_sign or is_share) and case is None
    joined_groups = number_groups(runs, [factor for factor in factors if factor not in attacks])
    # the values decide this, because a user's distance can have a unit that allows a sign
    can_decay = pairs is None and case is None and not is_share and not (values < 0).any(axis=None)
    ends = find_curve_ends(runs, values, last_steps, groups, joined_groups, can_decay=can_decay)
    is_before_end = curve_steps <= ends.steps[:, np.newaxis]
    values = values.where(is_before_end[groups.to_numpy()])
    is_shown = is_before_end.ravel()
    is_shown &= curves.mark_joined_points(groups.to_numpy(), numbers["mean"].notna().to_numpy(), pairs)
    levels = levels[is_shown].reset_index(drop=True)
    numbers = numbers[is_shown].reset_index(drop=True)

    remarks = [*ends.remarks, *curves.describe_method()]
    title = name_step_result(runs, name)
    if is_share:
        title = name_share_of_runs(title)

    span = (0, 1) if is_share else ()
    note = describe_endings(table)
    estimates = Estimates(
        levels,
        numbers,
        values,
        title,
        note,
        is_share,
        span,
        remarks=tuple(remarks),
        is_by_time=clock is not None,
    )
    return estimates._replace(is_magnitude=is_magnitude)


def _read_steps(result: Result, name: str) -> pd.DataFrame:
    """Return a frame with a result at each run and step. The means of agents can come from their trajectories."""
    if name in find_reporters(result):
        return average_reporters(result)
    if name not in result.columns.get("steps", ()) and name in find_honest_reporters(result):
        return average_honest_reporters(result)
    return result.steps_with([name])


def _find_step_declaration(result: Result, name: str) -> Column | None:
    """Return the declaration of a column of the steps. That of the model replaces an older one in the folder."""
    stored = result.columns.get("steps", {}).get(name)
    model = find_model_of_runs(result.runs)
    if model is None or stored is None or stored.meaning == name:  # a reporter has its name as its meaning
        return stored
    return model.step_outcomes.get(name, stored)


def _find_bounded_case(runs: pd.DataFrame, steps: pd.DataFrame, name: str) -> SpecialCase:
    """Return the special case of the runs in which a share lies between 0 and 1 at all steps."""
    unbounded_runs = steps.loc[~mark_within(steps[name], (0, 1)), "run"]
    return SpecialCase(~runs["run"].isin(unbounded_runs), is_share=False, bounds=(0, 1), padding=SHARE)


def _mark_inapplicable_runs(runs: pd.DataFrame, name: str) -> BoolSeries:
    """Mark the runs without traitors if the result is a change of the traitors' gains, and otherwise none."""
    if name in list_changes(runs) and name.startswith("traitor_change"):
        return mark_unchanged_runs(runs)
    return pd.Series(False, index=runs.index)


def _mark_uncovered_groups(runs: pd.DataFrame, groups: IntSeries) -> NDArray[np.bool_]:
    """Return for each group whether one of its runs lies outside the proven bounds of its protocol."""
    if "covered" not in runs.columns or not has_built_in_covered_column(runs):
        return np.zeros(groups.nunique(), dtype=bool)
    return runs["covered"].eq(False).groupby(groups).any().to_numpy(dtype=bool)


def _lacks_declared_scale(runs: pd.DataFrame, name: str) -> bool:
    """Return whether a result has no declared scale, so that its axis need not begin at 0."""
    return name in runs and find_declaration(runs, name) is None and find_quantity(runs, name) is None


def _reports_truth_values(result: Result, steps: pd.DataFrame, name: str) -> bool:
    """Return whether a column of the steps belongs to a reporter of the model that returns True or False."""
    column = result.columns.get("steps", {}).get(name)
    if column is None or column.meaning != name:  # a reporter has its name as its meaning
        return False
    # If a step has no value, the others are stored as 0 and 1. The last values keep their type in the frame of runs.
    last_values = result.runs.get(name, steps[name])
    is_boolean = last_values.dtype.kind == "b"
    return is_boolean and set(steps[name].dropna().unique()) <= {0, 1}
