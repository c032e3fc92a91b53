"""Baselines: the runs without traitors that a repeated sweep needs if the tested result is a change of gains.

A variant repeats only the settings that it affects, and a selection can lack the runs without traitors.
"""

from collections.abc import Mapping, Sequence
from typing import Any

from ...experiments.designs.plan import Plan
from ...experiments.frames.gain_changes import list_changes, list_free_factors
from .original import Original

__all__ = ["plan_with_baselines"]

Levels = Mapping[str, Any]


def plan_with_baselines(
    original: Original, column: str, levels_by_position: Mapping[int, Levels], counts: Sequence[int]
) -> Plan:
    """Return a plan that begins with new levels for some settings, and ends with the baselines that `column` needs.

    `counts` has the number of replicates at each position of `Original.settings`.
    """
    points = list(levels_by_position.values())
    replicates = [counts[position] for position in levels_by_position]
    if column not in list_changes(original.result.runs):
        return original.build_plan(points, replicates)

    baseline_of_run = original.result._find_baseline_runs()
    for position, levels in levels_by_position.items():
        runs = [run for run in original.settings[position].runs["run"] if run in baseline_of_run]
        if not runs:
            continue
        stored = original.get_levels_of_run(baseline_of_run[runs[0]])
        free_factors = list_free_factors(stored, original.result._layout.model)
        baseline = {**levels, **{factor: stored[factor] for factor in free_factors}}
        if baseline not in points:
            points.append(baseline)
            replicates.append(0)
        place = points.index(baseline)
        replicates[place] = max(replicates[place], counts[position])
    return original.build_plan(points, replicates)
