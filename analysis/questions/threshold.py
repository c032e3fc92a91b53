"""Threshold: the level of a factor at which the share of runs with a result, such as agreement, crosses a target.

A search needs few runs, because the results so far decide which level runs next. `accord.analysis.questions.crossing`
explains the method and its interval.
"""

from collections import Counter
from collections.abc import Mapping, Sequence
from math import ceil, floor, inf, isnan, log, nan
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd

from ...core.calls import count_as_one_call
from ...core.errors import InputError, quote_value
from ...core.parameters import get_public_name
from ...core.side_effects import SideEffectError
from ...experiments.designs.given_factors import list_given_names, prepare_search
from ...experiments.designs.level_forms import level_to_label
from ...experiments.designs.plan import Plan
from ...experiments.designs.plan_cautions import list_plan_cautions, warn_of_settings
from ...experiments.executors.progress import open_progress_bar
from ...experiments.past_faults.earlier_plans import keep_earlier_checksums_of_search
from ...experiments.studies import studies
from ...experiments.study import Study, read_study
from ...models.declarations import Feature
from ..runs.fault_thresholds import describe_fault_threshold, format_threshold_note
from ..runs.level_names import name_levels_in_table
from ..subjects.guarantees import expected_share, is_outside_all_proofs
from .repeated_sweeps import claim, notes_once, overwritable, resumable
from .response import check_response
from .searches import Search, are_numbers, run_searches, searches_of
from .tally import count_undecided
from .threshold_answer import OUTAGE_ADVICE, Threshold
from .threshold_report import write_report

__all__ = ["Threshold", "threshold"]

_SAVING_FACTOR = 10  # the search needs at most a tenth of the runs of the grid
_REPLICATES = 100  # runs at each point of the grid of a model without a study


@count_as_one_call
@overwritable
def threshold(
    study: Any,
    factor: str,
    *,
    target: float = 0.5,
    response: str = "agreement",
    by: str | None = None,
    factors: Mapping[str, Any] | None = None,
    where: str | None = None,
    replicates: int | None = None,
    runs: int | None = None,
    seed: int | None = None,
    confidence: float = 0.95,
    workers: int = 1,
    out: Path | str | None = None,
    overwrite: bool = False,
    time_limit: float | None = None,
    progress: bool | None = None,
) -> Threshold:
    """Find the level of a factor at which the share of runs with a response crosses a target.

    The folder `out`, if you give one, receives a report, the tables, the figure and all runs. Repeating the call then
    resumes an interrupted search without repeating any run.

    Parameters
    ----------
    study
        A study, its name, or a TOML file that defines a study; or a model, in any form that `accord.sweep` accepts.
    factor
        The factor to search, whose levels must be numbers. A fine grid needs hardly more runs than a coarse one.
    target
        A share between 0 and 1.
    response
        What counts as a success: a property that held ("agreement"), "solved", or a condition on the columns of the
        results ("steps < 100"), which may use values at a step ("disagreement@4 < 0.1"). The share is taken among the
        runs that decided the response. For a condition such as "honest_change >= -1", the search repeats each run
        without traitors. These further runs do not count towards `runs`.
    by
        Another numeric factor, for the horizontal axis of the figure. The default is the first such factor.
    factors
        Levels of factors, as in `accord.sweep`. They replace those of the study.
    where
        Condition that selects combinations of levels, as in `accord.sweep`.
    replicates
        Number of runs at each point of the full grid, with which the search is compared. The default is that of the
        study, and 100 for a model.
    runs
        Maximum number of runs for all searches together; by default, a tenth of those in the full grid.
    seed
        Seed of all random numbers. The default is that of the study, and 0 for a model.
    confidence
        Confidence level of the interval. Its coverage is at least this level.
    workers, out, overwrite, time_limit, progress
        As in `accord.sweep`.

    Raises
    ------
    InputError
        If an argument is invalid, which is checked before any run starts. It is also raised if the share reaches the
        target at no level or at every level, or if no run decided the response, but the folder then keeps its results.

    Examples
    --------
    With plain averaging, one stubborn traitor prevents an agreement:

    >>> parties = {"network": "complete(n=9)", "traitors": range(5), "conduct": "stubborn(value=2)"}
    >>> found = threshold("averaging", "traitors", response="tolerated", factors=parties, runs=40)
    >>> found.table[["threshold", "threshold_low", "threshold_high", "trend"]]
       threshold  threshold_low  threshold_high  trend
    0        1.0            1.0             1.0  falls
    """
    full_study = _build_study(study, factors, where, replicates, seed)
    for name, value in (("target", target), ("confidence", confidence)):
        if not isinstance(value, int | float) or not 0 < value < 1:
            raise InputError(f"{name}={quote_value(value)} must lie between 0 and 1, such as {name}=0.5")
    factors = prepare_search(full_study.model, full_study.factors)
    # This plan has the full grid. It is never run as a whole; the searches choose their points from it.
    plan = Plan.of(full_study.model, factors, full_study.replicates, full_study.seed, (), full_study.where)
    check_response(plan, response)
    searches = searches_of(plan, factor, target, confidence)
    _check_axis(plan, factor, by)
    grid_runs = sum(len(search.points) for search in searches) * full_study.replicates
    budget = _choose_budget(runs, grid_runs, len(searches), target, confidence)

    folder = None if out is None else Path(out)
    if folder is not None:
        # The identity describes the plan. It keeps the checksums that an earlier version has stored in the folder.
        identity = keep_earlier_checksums_of_search(folder, plan).identity()
        question = {name: identity[name] for name in ("model", "factors", "where", "seed")}
        question |= {"factor": factor, "target": target, "response": response, "confidence": confidence}
        # This records the question in the folder, and refuses a folder that belongs to another question.
        claim(folder, {**question, "runs": budget})
    warn_of_settings(plan)
    options = {"workers": workers, "time_limit": time_limit}
    with (
        resumable("search", folder),
        notes_once(),
        open_progress_bar(get_public_name(plan.model), budget, 0, progress) as show_progress,
    ):
        for run_count in run_searches(plan, searches, budget, response, folder, options):
            show_progress({"ok": run_count})

    # The tables show the names that the user gave to levels, except for the two axes of the figure, which need numbers.
    other_factors = {name: levels for name, levels in factors.items() if name not in (factor, by)}
    level_names = list_given_names(other_factors)
    thresholds = _tabulate_thresholds(plan, searches, factor, response, target)
    shares = _tabulate_shares(plan, searches, factor)
    total_tally = sum((search.tally for search in searches), Counter[str]())
    answer = Threshold(
        name_levels_in_table(thresholds, level_names),
        name_levels_in_table(shares, level_names),
        factor,
        response,
        target,
        confidence,
        grid_runs,
        folder,
        total_tally,
        setting_cautions=tuple(list_plan_cautions(plan)),
        has_clients=Feature.STORE in (plan.model.has or ()),
        _notes=_list_notes(plan, searches),
    )
    if folder is not None:
        write_report(answer, folder, by)

    _check_answer(answer, folder)
    return answer


def _list_notes(plan: Plan, searches: Sequence[Search]) -> tuple[str, ...]:
    """Return the sentences on whom the response covers, and on a fault threshold that follows the traitors."""
    tried_settings = []
    for search in searches:
        for index in np.flatnonzero(search.crossing.runs + search.crossing.skipped):
            point = plan.design.point(int(search.points[index]))
            tried_settings.append({name: level_to_label(level) for name, level in point.items()})

    notes = sorted({note for search in searches for note in search.notes})
    if clause := describe_fault_threshold(plan.model, pd.DataFrame(tried_settings)):
        notes.append(format_threshold_note(clause))
    return tuple(notes)


def _check_answer(answer: Threshold, folder: Path | None) -> None:
    """Raise InputError if no run decided the response, or if no search found a crossing."""
    folder_note = f" (the runs are in {folder})" if folder else ""
    if not answer.table["runs"].any():
        raise InputError(
            f"no run decided {quote_value(answer.response)}; choose other settings or another response{folder_note}. "
            f"{answer.caution}"
        )

    # Undecided runs can hide a crossing. The answer is then returned, and its caution explains this.
    has_no_crossing = answer.table["trend"].isin(["above", "below"]).all()
    if has_no_crossing and not count_undecided(answer.tally):
        sides = " and ".join(answer.table["trend"].unique())
        # In a model with clients, servers that stop answering violate no property, so the share stays above the
        # target. Such runs are cut at their limit. The advice suggests a response that shows the outage.
        may_be_outage = answer.has_clients and sides == "above" and answer.tally.get("cut")
        advice = f". {OUTAGE_ADVICE}" if may_be_outage and answer.response != "unanswered == 0" else ""
        raise InputError(
            f"the share of runs with {quote_value(answer.response)} stays {sides} the "
            f"target {answer.target:g} at all levels of {answer.factor}; "
            f"choose other levels, or another target{folder_note}{advice}"
        )


def _build_study(
    study: Any, factors: Mapping[str, Any] | None, where: str | None, replicates: int | None, seed: int | None
) -> Study:
    """Return the study that the arguments describe."""
    if isinstance(study, str) and study.endswith(".toml"):
        study = read_study(study)
    elif isinstance(study, str) and study in studies:
        study = studies[study]
    if not isinstance(study, Study):
        study = Study(name="model", question="", model=study, factors={}, replicates=_REPLICATES)
    changes = {"factors": factors, "where": where, "replicates": replicates, "seed": seed}
    changed_study: Study = study.but(**{name: value for name, value in changes.items() if value is not None})
    return changed_study


def _check_axis(plan: Plan, factor: str, by: str | None) -> None:
    """Raise InputError if a factor cannot be the horizontal axis of the figure."""
    numeric = [name for name, levels in plan.design.levels.items() if are_numbers(levels)]
    numeric = [name for name in numeric if name != factor]
    if by is not None and by not in numeric:
        advice = f"use one of {', '.join(numeric)}" if numeric else "give several numbers as its levels"
        raise InputError(f"by={quote_value(by)} is not another factor with several numbers; {advice}")


def _choose_budget(
    runs: int | None, grid_runs: int, search_count: int, target: float, confidence: float
) -> int:
    """Return the largest number of runs, after a check that they can be enough for intervals."""
    if runs is not None and (not isinstance(runs, int) or isinstance(runs, bool) or runs < 1):
        raise InputError(
            f"runs={quote_value(runs)} must be an integer of at least 1; leave it out for a tenth of the grid"
        )
    budget = grid_runs // _SAVING_FACTOR if runs is None else runs
    # In the best case, all runs on one side of the crossing succeed, and all on the other side fail. Each side then
    # needs the least k for which k equal results have a probability of at most 1 - confidence at the target share.
    least_successes = ceil(log(1 - confidence) / log(target))
    least_failures = ceil(log(1 - confidence) / log(1 - target))
    least_runs = search_count * (least_successes + least_failures)
    if budget < least_runs:
        source = (
            f"a tenth of the {grid_runs} runs of the full grid is {budget} runs"
            if runs is None
            else f"runs={runs}"
        )
        raise InputError(
            f"{source}, but the intervals for the target {target:g} need at least {least_runs} runs; use "
            f"runs={least_runs} or more, or fewer levels of the other factors"
        )
    return budget


def _label_other_levels(plan: Plan, search: Search, factor: str) -> dict[str, Any]:
    """Return the levels of the other factors that vary."""
    point = plan.design.point(int(search.points[0]))
    varied = [name for name, levels in plan.design.levels.items() if len(levels) > 1]
    return {name: level_to_label(point[name]) for name in varied if name != factor}


def _tabulate_shares(plan: Plan, searches: Sequence[Search], factor: str) -> pd.DataFrame:
    """Return `Threshold.shares`, with a row for each level that a search has tried."""
    rows = []
    for search in searches:
        crossing = search.crossing
        other_levels = _label_other_levels(plan, search, factor)
        for index in np.flatnonzero(crossing.runs + crossing.skipped):
            counts = {
                "runs": int(crossing.runs[index]),
                "successes": int(crossing.successes[index]),
                "undecided": int(crossing.skipped[index]),
            }
            rows.append({**other_levels, factor: search.levels[index], **counts})
    return _drop_zero_columns(pd.DataFrame(rows), "undecided")


def _tabulate_thresholds(
    plan: Plan, searches: Sequence[Search], factor: str, response: str, target: float
) -> pd.DataFrame:
    """Return `Threshold.table`, with a row for each search."""
    is_whole = _is_whole(plan, factor)
    rows = [
        {
            **_label_other_levels(plan, search, factor),
            "runs": int(search.crossing.runs.sum()),
            "failed": search.failed,
            **{gap: search.tally[gap] for gap in ("untested", "inconclusive")},
            **_read_threshold(search, is_whole),
            "theory": _find_threshold_of_theory(plan, search, response, target, is_whole),
        }
        for search in searches
    ]
    return _drop_zero_columns(pd.DataFrame(rows), "untested", "inconclusive")


def _drop_zero_columns(table: pd.DataFrame, *columns: str) -> pd.DataFrame:
    """Return the table without each of the given columns that is 0 in all rows."""
    return table.drop(columns=[column for column in columns if not table[column].any()])


def _is_whole(plan: Plan, factor: str) -> bool:
    """Return whether a factor takes only whole numbers."""
    # The type is read from a scenario, which converts a level such as 1 to 1.0 if the parameter is a float.
    value: Any = plan.model.Scenario(**plan.design.point(0))
    for name in factor.split("."):
        value = getattr(value, name, None)
    return isinstance(value, int)


def _read_threshold(search: Search, is_whole: bool) -> dict[str, Any]:
    """Return the threshold, its interval, and how the share depends on the factor."""
    crossing = search.crossing
    levels = search.levels
    # These are the possible places of the crossing. Place c lies between the levels c - 1 and c, so the places 0 and
    # `len(levels)` mean that the share does not cross the target.
    places = crossing.places()
    if not len(places):  # the runs contradict a single crossing at every place
        return _build_empty_threshold("several crossings")
    first_place, last_place = places[0], places[-1]
    if last_place == 0:  # the only place, which means that all shares are below the target
        return _build_empty_threshold("below")
    if first_place == len(levels):
        return _build_empty_threshold("above")

    low = levels[first_place - 1] if first_place > 0 else -inf
    high = levels[last_place] if last_place < len(levels) else inf
    value = _convert_position_to_level(search, crossing.estimate(), is_whole)
    if is_whole:  # the threshold is the first number beyond the crossing
        low += 1
    trend = {True: "falls", False: "rises", None: "unclear"}[crossing.falls]
    if _is_undecided(search):
        value = nan
        trend = "undecided"
    return {"threshold": value, "threshold_low": low, "threshold_high": high, "trend": trend}


def _is_undecided(search: Search) -> bool:
    """Return whether some levels have no result, and the share may be on one side of the target at all others."""
    crossing = search.crossing
    has_level_without_result = crossing.skipped[crossing.runs == 0].any()
    if not has_level_without_result:
        return False
    places = crossing.places()
    decided = np.flatnonzero(crossing.runs)
    if not len(decided):
        return True
    shares = crossing.successes[decided] / crossing.runs[decided]
    is_one_sided = bool((shares > crossing.target).all() or (shares < crossing.target).all())
    # The places 0 and `len(levels)` stand for no crossing.
    return is_one_sided and bool(places[0] == 0 or places[-1] == len(search.levels))


def _convert_position_to_level(search: Search, position: float, is_whole: bool) -> float:
    """Return the factor's value at a position, such as 2.5 for the middle between the levels with the indices 2 and 3.

    If the factor takes only whole numbers, return the next greater one. A position of NaN gives NaN.
    """
    value = float(np.interp(position, np.arange(len(search.levels)), search.levels))
    return floor(value) + 1.0 if is_whole and not isnan(value) else value


def _find_threshold_of_theory(
    plan: Plan, search: Search, response: str, target: float, is_whole: bool
) -> float:
    """Return the threshold according to theory; NaN if it is unknown, or outside the levels."""
    has_traitors: dict[int, bool] = {}  # by level
    is_unproven: dict[int, bool] = {}

    def predict_share(index: int) -> float:
        """Return the theoretical share at a level. Theory reads it from a model that is built, but not run."""
        run = int(search.points[index]) * plan.replicates  # the first run at this level in the full grid
        try:
            with plan.guard_repeat(run):
                model = plan.start(run)
                is_unproven[index] = is_outside_all_proofs(model)
                has_traitors[index] = bool(getattr(model.scenario, "traitors", 0))
                return expected_share(model, response)
        except SideEffectError:
            return nan

    first, last = 0, len(search.levels) - 1
    first_share, last_share = predict_share(first), predict_share(last)
    are_on_same_side = (first_share > target) == (last_share > target)
    if isnan(first_share) or isnan(last_share) or are_on_same_side:
        return nan

    # Bisection finds the two neighbouring levels around the target, and linear interpolation the position between them.
    while last - first > 1:
        middle = (first + last) // 2
        middle_share = predict_share(middle)
        if (middle_share > target) == (first_share > target):
            first, first_share = middle, middle_share
        else:
            last, last_share = middle, middle_share
    # a guarantee that holds only without any fault says nothing about a threshold
    adds_first_traitor = not has_traitors.get(first) and has_traitors.get(last)
    adds_first_fault = search.levels[first] == 0 or adds_first_traitor
    if adds_first_fault and is_unproven.get(last):
        return nan
    position = first + (target - first_share) / (last_share - first_share)
    return _convert_position_to_level(search, position, is_whole)


def _build_empty_threshold(trend: str) -> dict[str, Any]:
    return {"threshold": nan, "threshold_low": nan, "threshold_high": nan, "trend": trend}
