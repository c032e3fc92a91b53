"""Scheduling: divide the missing runs of a plan into blocks."""

from collections.abc import Iterator, Mapping
from math import ceil
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...core.loop_cache import Loops
from ...models.scenario import Scenario
from ...models.seeds import Seed
from ..plans.plan import Plan
from ..plans.workload import Workload
from .block import Block
from .family import Family
from .family_search import group_points_into_families, has_traitors

__all__ = ["compute_threaded_run_mask", "estimate_workload", "split_into_blocks"]

_MAX_BATCH_SIZE = 64  # largest number of replicates that a model simulates in one batch
# the batches of brief runs would otherwise spend half of their time on preparation
_MAX_BRIEF_BATCH_SIZE = 256


def split_into_blocks(plan: Plan, done: NDArray[np.bool_], workers: int) -> Iterator[Block]:
    """Yield blocks with the missing runs, in the order of the run numbers, but those of a family one after the other.

    Parameters
    ----------
    done : (total,)
        True for each finished run.
    workers
        Number of processes that share the blocks. With more workers, the blocks can be smaller.
    """
    is_missing = ~done.reshape(-1, plan.replicates)
    families = group_points_into_families(plan)
    max_size = _MAX_BRIEF_BATCH_SIZE
    if workers > 1:  # each worker should get about four blocks
        new_runs = int(_count_new_runs(plan, is_missing, families).sum())
        max_size = max(ceil(new_runs / (4 * workers)), 1)

    # A family has the place of its first point even if this is finished, so that a resumed sweep keeps its order.
    members_by_first = {members[0]: members for members in families}
    is_due = np.asarray(is_missing.any(axis=1))
    for members in families:
        is_due[members[0]] = is_due[members].any()
        is_due[members[1:]] = False

    is_side_by_side = plan.job.side_by_side
    points = np.flatnonzero(is_due)
    seeds = plan.design.derive_point_seeds(points, plan.seed)
    for point, seed in zip(map(int, points), map(int, seeds), strict=True):
        size = min(max_size, _limit_block_size(plan, point, is_side_by_side=is_side_by_side))
        if point in members_by_first:
            yield from _split_family(plan, members_by_first[point], seed, is_missing, size)
        else:
            yield from _split_point(plan, point, seed, is_missing, size)


def _limit_block_size(plan: Plan, point: int, *, is_side_by_side: bool) -> int:
    """Return the greatest number of a point's runs that should share a block."""
    if point in plan.points.speakers:
        return 1
    usual_size, brief_size = (
        (_MAX_BATCH_SIZE, _MAX_BRIEF_BATCH_SIZE) if is_side_by_side else (1, _MAX_BATCH_SIZE)
    )
    scenario = plan.points.scenarios.get(point)
    if plan.replicates > usual_size and scenario is not None and scenario.is_brief:
        return brief_size
    return usual_size


def _split_point(
    plan: Plan, point: int, seed: int, is_missing: NDArray[np.bool_], size: int
) -> Iterator[Block]:
    values = _get_scenario_or_parameters(plan, point)
    missing = np.flatnonzero(is_missing[point]).tolist()
    for start in range(0, len(missing), size):
        yield Block(values, *_list_runs_and_seeds(plan, point, seed, missing[start : start + size]))


def _split_family(
    plan: Plan, members: list[int], seed: int, is_missing: NDArray[np.bool_], size: int
) -> Iterator[Block]:
    """Yield the blocks of all points for the first replicates, then those for the next replicates, and so on."""
    scenarios = plan.points.scenarios
    missing = np.flatnonzero(is_missing[members].any(axis=0))
    for start in range(0, len(missing), size):
        replicates = missing[start : start + size]
        family = Family(has_traitors(scenarios[members[0]]))
        for point in members:
            chosen = replicates[is_missing[point, replicates]].tolist()
            if chosen:
                yield Block(scenarios[point], *_list_runs_and_seeds(plan, point, seed, chosen), family)


def _list_runs_and_seeds(
    plan: Plan, point: int, seed: int, replicates: list[int]
) -> tuple[tuple[int, ...], tuple[Seed, ...]]:
    runs = [point * plan.replicates + replicate for replicate in replicates]
    seeds = [plan.build_seed(seed, replicate) for replicate in replicates]
    return tuple(runs), tuple(seeds)


def _count_new_runs(plan: Plan, is_missing: NDArray[np.bool_], families: list[list[int]]) -> NDArray[np.intp]:
    """Return the number of missing runs at each point. A family without traitors has them all at its first point."""
    counts: NDArray[np.intp] = is_missing.sum(axis=1)
    for members in families:
        if not has_traitors(plan.points.scenarios[members[0]]):
            counts[members] = 0
            counts[members[0]] = is_missing[members].any(axis=0).sum()
    return counts


def estimate_workload(plan: Plan, is_missing: NDArray[np.bool_], workers: int) -> Workload:
    """Return each worker's share of the missing runs. It must repay the compilation, because each worker compiles."""
    families = group_points_into_families(plan)
    runs_by_point = _count_new_runs(plan, is_missing.reshape(-1, plan.replicates), families) / workers
    savings: dict[Loops, float] = {}
    for point, scenario in plan.points.scenarios.items():
        if runs := float(runs_by_point[point]):
            for loops, microseconds in scenario.estimate_loop_savings().items():
                savings[loops] = savings.get(loops, 0.0) + runs * microseconds
    return Workload(float(runs_by_point.sum()), savings)


def _get_scenario_or_parameters(plan: Plan, point: int) -> Mapping[str, Any] | Scenario:
    """Return the scenario of a point if it is checked, and otherwise its parameters."""
    return plan.points.scenarios.get(point) or plan.design.point(point)


def compute_threaded_run_mask(plan: Plan) -> NDArray[np.bool_]:
    """Return whether each run can wait for its answers in a thread, (total,).

    Runs with code of the user cannot, because threads would share its state and the global random numbers.
    """
    points = np.zeros(len(plan.design), dtype=np.bool_)
    for point, found in plan.points.speakers.items():
        points[point] = point in plan.points.scenarios and all(speaker.in_threads for speaker in found)
    return np.repeat(points, plan.replicates)
