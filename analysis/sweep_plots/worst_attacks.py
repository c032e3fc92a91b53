"""How a picture combines the standard attacks and placements: each point shows the worst."""

from collections.abc import Mapping, Sequence
from typing import Any

import numpy as np
import pandas as pd

from ..runs.frames import number_groups
from ..statistics.worst_attacks import (
    WorstEnd,
    describe_valueless_attacks,
    find_worst_end,
    find_worst_rows,
    list_mergeable_attacks,
)
from .estimates import STEP, Estimates

__all__ = ["keep_worst_means", "name_attack", "prefers_worst_case"]


def prefers_worst_case(
    runs: pd.DataFrame, names: Sequence[str], factors: Sequence[str], against: Mapping[str, Any] | None
) -> bool:
    """Return whether a picture of some results should show the worst attack, even if it has room for each one.

    A sweep of several attacks and several placements asks what an adversary can do. If only one of the two varies,
    its few panels are a comparison instead.
    """
    comparison = pd.DataFrame()
    comparison.attrs["against"] = against or {}
    attacks = list_mergeable_attacks(runs, factors, comparison)
    return len(attacks) > 1 and all(find_worst_end(runs, name) for name in names)


def keep_worst_means(
    estimates: Estimates, runs: pd.DataFrame, attacks: Sequence[str], end: WorstEnd
) -> Estimates:
    """Keep the worst of the points that differ only in the factors `attacks`, with its interval and its `runs`."""
    levels, numbers = estimates.levels, estimates.numbers
    others = [factor for factor in levels.columns if factor not in attacks]
    groups = number_groups(levels, others)
    worst = find_worst_rows(numbers, "mean", groups, end)

    is_kept = _mark_values_of_points(estimates.values, runs, levels.loc[worst])
    remark = describe_valueless_attacks(numbers, ["mean"], groups)
    return estimates._replace(
        levels=levels.loc[worst, others].reset_index(drop=True),
        numbers=numbers.loc[worst].reset_index(drop=True),
        values=estimates.values.where(is_kept),
        remarks=(*estimates.remarks, remark),
        scope=f"worst {name_attack(attacks)}",
    )


def name_attack(attacks: Sequence[str]) -> str:
    """Return the word for one combination of the levels of these factors."""
    return "placement" if list(attacks) == ["placement"] else "attack"


def _mark_values_of_points(values: pd.DataFrame, runs: pd.DataFrame, points: pd.DataFrame) -> pd.DataFrame:
    """Mark the values behind some points. On a curve, each step has its own points."""
    factors = [factor for factor in points.columns if factor != STEP]
    groups = number_groups(pd.concat([runs[factors], points[factors]], ignore_index=True), factors).to_numpy()
    group_of_run = groups[: len(runs)]
    group_of_point = groups[len(runs) :]

    marks = {}
    for column in values.columns:
        shown = group_of_point[points[STEP] == column] if STEP in points else group_of_point
        marks[column] = np.isin(group_of_run, shown)
    return pd.DataFrame(marks, index=values.index)
