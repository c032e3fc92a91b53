"""Threshold: the level of a factor at which the share of runs with a result, such as agreement, crosses a target.

A search needs few runs, because the results so far decide which level runs next. `accord.analysis.questions.crossing`
explains the method and its interval.
"""

from collections import Counter
from collections.abc import Mapping, Sequence
from math import ceil, log
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd

from ...core.calls import count_as_one_call
from ...core.errors import InputError, quote_value
from ...core.parameters import get_public_name
from ...experiments.designs.given_factors import list_given_names, prepare_search
from ...experiments.designs.level_forms import level_to_label
from ...experiments.designs.unmatched_levels import reject_unmatched_levels
from ...experiments.executors.progress import open_progress_bar
from ...experiments.folders.questions import QUESTION, read_search_file
from ...experiments.plans.plan import Plan
from ...experiments.plans.plan_cautions import list_plan_cautions, warn_of_settings
from ...experiments.studies import studies
from ...experiments.study import Study, read_study
from ...models.declarations import Feature
from ..runs.fault_thresholds import write_model_threshold_note
from ..runs.level_names import name_levels_in_table
from .repeated_sweeps import claim, notes_once, overwritable, resumable
from .response import check_response
from .searches import Search, are_numbers, run_searches, searches_of
from .tally import count_undecided
from .threshold_answer import OUTAGE_ADVICE, Threshold, Words
from .threshold_report import write_report
from .threshold_tables import tabulate_shares, tabulate_thresholds

__all__ = ["Threshold", "threshold"]

_SAVING_FACTOR = 10  # the search needs at most a tenth of the runs of the grid
_REPLICATES = 100  # runs at each point of the grid of a model without a study
_RUNS_PER_SEARCH = 20  # by default, a search may use this multiple of the runs that it needs in the best case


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
        Levels of factors, as in `accord.sweep`. They replace those of the study. A factor such as `rule.f` must apply
        to all levels of its part.
    where
        Condition that selects combinations of levels, as in `accord.sweep`.
    replicates
        Number of runs at each point of the full grid, with which the search is compared. The default is that of the
        study, and 100 for a model.
    runs
        Maximum number of runs for all searches together. Set it to get narrower intervals on a fine grid. By default,
        the maximum is a tenth of the runs of the full grid, and a search among more than 30 levels ends after about 50
        to 200 runs, sooner if its interval is narrow. These numbers grow with `confidence`, with a `target` near 0 or
        1, and with `replicates` above 100.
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
    reject_unmatched_levels(plan.model, plan.design)
    check_response(plan, response)
    folder = None if out is None else Path(out)
    runs_per_search = None
    if runs is None and not _lacks_runs_per_search(folder):
        runs_per_search = _choose_runs_per_search(full_study.replicates, target, confidence)
    searches = searches_of(plan, factor, target, confidence, runs_per_search)
    _check_axis(plan, factor, by)
    grid_runs = sum(len(search.points) for search in searches) * full_study.replicates
    budget = _choose_budget(runs, grid_runs, len(searches), target, confidence)

    if folder is not None:
        identity = plan.identity()
        question = {name: identity[name] for name in ("model", "factors", "where", "seed")}
        question |= {"factor": factor, "target": target, "response": response, "confidence": confidence}
        # This records the question in the folder, and refuses a folder that belongs to another question.
        claim(folder, {**question, "runs": budget, "runs_per_search": runs_per_search}, overwrite=overwrite)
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
    thresholds = tabulate_thresholds(plan, searches, factor, response, target)
    shares = tabulate_shares(plan, searches, factor)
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
        _words=Words.of(searches[0].first_round, response),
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
    if note := write_model_threshold_note(plan.model, pd.DataFrame(tried_settings)):
        notes.append(note)
    return tuple(notes)


def _check_answer(answer: Threshold, folder: Path | None) -> None:
    """Raise InputError if no run decided the response, or if no search found a crossing."""
    folder_note = f" (the runs are in {folder})" if folder else ""
    if not answer.table["runs"].any():
        raise InputError(
            f"no run decided {quote_value(answer.response)}",
            f"choose other settings or another response{folder_note}. {answer.caution}",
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
            f"target {answer.target:g} at all levels of {answer.factor}",
            f"choose other levels, or another target{folder_note}{advice}",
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
        raise InputError(f"by={quote_value(by)} is not another factor with several numbers", advice)


def _choose_budget(
    runs: int | None, grid_runs: int, search_count: int, target: float, confidence: float
) -> int:
    """Return the largest number of runs, after a check that they can be enough for intervals."""
    if runs is not None and (not isinstance(runs, int) or isinstance(runs, bool) or runs < 1):
        raise InputError(
            f"runs={quote_value(runs)} must be an integer of at least 1",
            "leave it out for a tenth of the grid",
        )
    budget = grid_runs // _SAVING_FACTOR if runs is None else runs
    least_runs = search_count * _count_least_runs(target, confidence)
    if budget < least_runs:
        source = (
            f"a tenth of the {grid_runs} runs of the full grid is {budget} runs"
            if runs is None
            else f"runs={runs}"
        )
        raise InputError(
            f"{source}, but the intervals for the target {target:g} need at least {least_runs} runs",
            f"use runs={least_runs} or more, or fewer levels of the other factors",
        )
    return budget


def _choose_runs_per_search(replicates: int, target: float, confidence: float) -> int:
    """Return the default for the most runs of one search. It does not depend on the number of levels."""
    usual_runs = _RUNS_PER_SEARCH * _count_least_runs(target, confidence)
    return max(usual_runs, usual_runs * replicates // _REPLICATES)


def _lacks_runs_per_search(folder: Path | None) -> bool:
    """Return whether a folder has a search of a version in which only the budget ended it. It continues that way."""
    if folder is None or not (folder / QUESTION).is_file():
        return False
    return "runs_per_search" not in read_search_file(folder / QUESTION)


def _count_least_runs(target: float, confidence: float) -> int:
    """Return the number of runs that one search needs in the best case."""
    # All runs on one side of the crossing then succeed, and all on the other side fail. Each side needs the least k
    # for which k equal results have a probability of at most 1 - confidence at the target share.
    least_successes = ceil(log(1 - confidence) / log(target))
    least_failures = ceil(log(1 - confidence) / log(1 - target))
    return least_successes + least_failures
