"""Scheduling: divide the missing runs of a plan into blocks."""

from collections.abc import Iterator, Mapping
from math import ceil
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...core.loop_cache import Loops
from ...models.scenario import Scenario
from ..plans.plan import Plan
from ..plans.workload import Workload
from .block import Block

__all__ = ["compute_threaded_run_mask", "estimate_workload", "split_into_blocks"]

_MAX_BATCH_SIZE = 64  # largest number of replicates that a model simulates in one batch
# the batches of brief runs would otherwise spend half of their time on preparation
_MAX_BRIEF_BATCH_SIZE = 256


def split_into_blocks(plan: Plan, done: NDArray[np.bool_], workers: int) -> Iterator[Block]:
    """Yield blocks with the missing runs, in the order of the run numbers.

    Parameters
    ----------
    done : (total,)
        True for each finished run.
    workers
        Number of processes that share the blocks. With more workers, the blocks can be smaller.
    """
    max_size = _MAX_BRIEF_BATCH_SIZE
    if workers > 1:  # each worker should get about four blocks
        max_size = ceil(int((~done).sum()) / (4 * workers))
    usual_size, brief_size = (
        (_MAX_BATCH_SIZE, _MAX_BRIEF_BATCH_SIZE) if plan.job.side_by_side else (1, _MAX_BATCH_SIZE)
    )

    by_point = done.reshape(-1, plan.replicates)
    points = np.flatnonzero(~by_point.all(axis=1))
    seeds = plan.design.derive_point_seeds(points, plan.seed)
    for point, seed in zip(map(int, points), map(int, seeds), strict=True):
        scenario = plan.points.scenarios.get(point)
        if point in plan.points.speakers:
            size = 1
        elif plan.replicates > usual_size and scenario is not None and scenario.is_brief:
            size = min(max_size, brief_size)
        else:
            size = min(max_size, usual_size)

        first = point * plan.replicates
        values = _get_scenario_or_parameters(plan, point)
        (missing,) = (~by_point[point]).nonzero()
        for start in range(0, len(missing), size):
            chosen = missing[start : start + size].tolist()
            yield Block(
                values,
                tuple([first + replicate for replicate in chosen]),
                tuple([plan.build_seed(seed, replicate) for replicate in chosen]),
            )


def estimate_workload(plan: Plan, is_missing: NDArray[np.bool_], workers: int) -> Workload:
    """Return each worker's share of the missing runs. It must repay the compilation, because each worker compiles."""
    runs_by_point = is_missing.reshape(-1, plan.replicates).sum(axis=1) / workers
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
