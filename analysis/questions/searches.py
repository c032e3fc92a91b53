"""Searches for crossings in several settings at the same time.

Each combination of the other factors has its own search. The searches take turns, in rounds. A round is a sweep with
one point for each search, and has its own seed. Within a search, all runs are therefore independent, as the interval
requires. In an ordinary sweep, they are not, because replicate k uses the same random numbers at every level.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...core.errors import InputError, quote_value
from ...experiments.designs.design import paired
from ...experiments.designs.level_forms import level_to_label
from ...experiments.executors.idle_conducts import allow_idle_conducts
from ...experiments.frames.gain_changes import list_changes, select_possible_changes
from ...experiments.plans.plan import Plan
from ...experiments.result import Result
from ...experiments.sweeps import sweep
from ...models.shares import SHARE, has_traitor_share
from .conditions import list_names, success_of
from .crossing import Crossing
from .ranges import Range
from .repeated_sweeps import round_seed
from .response import needed_record, with_steps
from .response_names import describe_covered_agents, resolve_response
from .tally import count_undecided, marks_of, tally_of

__all__ = ["Search", "are_numbers", "run_searches", "searches_of"]

# A round has about a tenth as many runs as all earlier rounds together, so that a long search needs few rounds.
_GROWTH = 10


@dataclass
class Search:
    """The search for one combination of the other factors.

    `points` has the numbers of the design's points, in ascending order of the factor's `levels`. `tally` counts
    the runs that did not end normally. `failed` is the number of runs that failed or lack a value. `notes` has
    the sentences on whom the response covers. `first_round` has the first runs of all searches.
    """

    points: NDArray[np.intp]
    levels: NDArray[np.float64]
    crossing: Crossing
    failed: int = 0
    tally: Counter[str] = field(default_factory=Counter)
    notes: set[str] = field(default_factory=set)
    first_round: Result | None = None


def searches_of(
    plan: Plan, factor: str, target: float, confidence: float, most_runs: int | None = None
) -> list[Search]:
    """Return a search for each combination of the other factors. `most_runs` applies to each, as in `Crossing`."""
    design = plan.design
    levels = design.levels.get(factor)
    if levels is None:
        raise InputError(
            f"{quote_value(factor)} is not a factor of this study, which has {', '.join(design.levels)}",
            f"give its levels, such as {factor}=0..10",
        )
    if len(levels) < 2:
        raise InputError(f"{factor} has one level", f"give a range to search, such as {factor}=0..10")
    if not are_numbers(levels):
        raise InputError(
            f"{factor} has levels that are not numbers, such as {level_to_label(levels[0])}",
            "choose a factor with numbers",
        )

    # For each factor, `level_indices` has the index of its level at each point of the design.
    all_points = np.arange(len(design))
    level_indices = design.find_level_indices(all_points)
    values = np.array(levels, dtype=float)[level_indices[factor]]  # the searched factor's value at each point

    # Each group has the numbers of the points at which all other factors are equal.
    other_factors = pd.DataFrame({name: indices for name, indices in level_indices.items() if name != factor})
    groups: Iterable[Any] = [all_points]
    if len(other_factors.columns):
        groups = other_factors.groupby(list(other_factors.columns), sort=False).indices.values()

    searches = []
    for group in groups:
        points = np.asarray(group, dtype=np.intp)
        points = points[np.argsort(values[points], kind="stable")]
        searches.append(Search(points, values[points], Crossing(len(points), target, confidence, most_runs)))
    if all(len(search.points) < 2 for search in searches):
        raise InputError(
            f"where={quote_value(design.where)} leaves one level of {factor}", "change the condition"
        )
    return searches


def are_numbers(levels: Sequence[Any]) -> bool:
    """Return whether a factor has several levels, which are all numbers."""
    return len(levels) > 1 and Range(tuple(levels)).is_numeric


def run_searches(
    plan: Plan,
    searches: Sequence[Search],
    budget: int,
    response: str,
    folder: Path | None,
    options: Mapping[str, Any],
) -> Iterator[int]:
    """Run the searches. After each round, yield the number of runs so far."""
    run_count = 0
    round_number = 0
    # A change, such as `honest_change`, compares each run with the same run without traitors.
    changes = select_possible_changes(plan.model, list_names(response))
    levels_without_traitors = _find_levels_without_traitors(plan)
    while True:
        unsettled = [search for search in searches if not search.crossing.is_settled]
        active = unsettled[: budget - run_count]  # each active search needs at least one run
        if not active:
            return
        wanted_replicates = max(run_count // (_GROWTH * len(searches)), 1)
        affordable_replicates = (budget - run_count) // len(active)
        replicates = min(wanted_replicates, affordable_replicates)

        level_indices = [search.crossing.choose() for search in active]
        points = [
            plan.design.point(search.points[index])
            for search, index in zip(active, level_indices, strict=True)
        ]
        if changes and levels_without_traitors:
            points += [point | levels_without_traitors for point in points]

        columns = {factor: [point[factor] for point in points] for factor in plan.design.levels}
        with allow_idle_conducts():
            result = sweep(
                plan.model,
                paired(columns),
                replicates=replicates,
                seed=round_seed(plan.seed, round_number),
                out=None if folder is None else folder / "rounds" / f"{round_number:03}",
                record=needed_record([response]),
                progress=False,
                **options,
            )
        if not levels_without_traitors and set(changes).intersection(list_changes(result.runs)):
            raise InputError(
                f"the response {quote_value(response)} needs runs without traitors, which the search can add only if "
                "their number is a factor",
                "add it to the factors, as in traitors=2",
            )
        result = result.only(range(len(active) * replicates))  # drops the added runs without traitors
        _add_outcomes(result, resolve_response(result, response), active, level_indices, replicates)
        run_count += len(active) * replicates
        round_number += 1
        yield run_count


def _find_levels_without_traitors(plan: Plan) -> dict[str, int]:
    """Return the level 0 for each factor that gives the number of traitors."""
    count_factors = ("traitors", SHARE) if has_traitor_share(plan.model.Scenario) else ("traitors",)
    return {factor: 0 for factor in count_factors if factor in plan.design.levels}


def _add_outcomes(
    result: Result, response: str, searches: Sequence[Search], level_indices: Sequence[int], replicates: int
) -> None:
    """Add the outcomes of a round to the searches. Each search has `replicates` consecutive runs at its level."""
    outcome = success_of(with_steps(result, response), response)
    flags = marks_of(result.runs, outcome)  # flags for each run, such as "ok", "failed" and "untested"
    is_first_round = not any(search.tally for search in searches)
    # A first round without any result ends the search, unless runs were undecided: other levels may decide them.
    if is_first_round and outcome.values.isna().all() and not count_undecided(tally_of(flags)):
        errors = result.failed["error"]
        reason = f"all runs failed: {errors.iloc[0]}" if len(errors) else "no run has this result"
        raise InputError(
            f"the response {quote_value(response)} is missing, because {reason}",
            "choose another response or other settings",
        )

    notes = describe_covered_agents(result, response)
    for index, (search, level) in enumerate(zip(searches, level_indices, strict=True)):
        rows = slice(index * replicates, (index + 1) * replicates)
        tally = tally_of(flags.iloc[rows])
        search.tally += tally
        search.notes.update(notes)
        if is_first_round:
            search.first_round = result
        search.failed += tally["failed"] + tally["missing"]
        for value in outcome.values.iloc[rows]:
            if np.isnan(value):
                search.crossing.skip(level)
            else:
                search.crossing.add(level, bool(value))
