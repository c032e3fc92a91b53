"""Worst attacks: how a figure or table combines the standard attacks and placements if it has no room for them.

An adversary chooses its attack and its places, so a mean over these choices would understate the harm. Each entry
therefore shows the choice with the worst mean. This needs a result that declares which values are `worse`.
"""

from collections.abc import Sequence
from typing import Literal

import numpy as np
import pandas as pd

from ...core.columns import Worse
from ...core.frame_types import IntSeries
from ...core.standard_attacks import SHORTHANDS
from ...experiments.frames.declarations import find_declared_column
from ...experiments.frames.outcomes import (
    find_model_of_runs,
    find_quantity,
    is_property,
    marks,
)
from ...models.shares import SHARE
from ...models.society.class_gains import list_class_gains
from ..runs.frames import number_groups
from ..runs.quantities import quantities
from ..runs.traitor_effects import find_pooled_gain

__all__ = [
    "WorstEnd",
    "describe_valueless_attacks",
    "find_worst_end",
    "find_worst_rows",
    "list_attack_factors",
    "list_mergeable_attacks",
]

WorstEnd = Literal["lowest", "highest"]

_END_BY_DIRECTION: dict[Worse | None, WorstEnd] = {"lower": "lowest", "higher": "highest"}


def list_attack_factors(runs: pd.DataFrame, factors: Sequence[str]) -> list[str]:
    """Return those of the factors whose levels include several standard attacks or standard placements."""
    model = find_model_of_runs(runs)
    if model is None:
        return []
    attack_factors = []
    for factor in factors:
        standard = model.Scenario._get_standard_levels(factor) if factor in SHORTHANDS else ()
        if standard and len(set(standard).intersection(runs[factor].unique())) > 1:
            attack_factors.append(factor)
    return attack_factors


def find_worst_end(runs: pd.DataFrame, name: str) -> WorstEnd | None:
    """Return which mean of a result is the worst for the honest parties; None if this is not known."""
    if is_property(runs, name.removesuffix("_held")) or name in list_class_gains(runs):
        return "lowest"
    return _END_BY_DIRECTION.get(_find_direction(runs, find_pooled_gain(runs, name)))


def _find_direction(runs: pd.DataFrame, name: str) -> Worse | None:
    if column := find_declared_column(runs, name):
        return column.worse
    quantity = find_quantity(runs, name) if name in runs else quantities.get(name)
    return None if quantity is None else quantity.worse


def find_worst_rows(summary: pd.DataFrame, column: str, groups: IntSeries, end: WorstEnd) -> list[int]:
    """Return the label of the row with the worst mean in each group. Of a range, the worse end counts.

    >>> find_worst_rows(pd.DataFrame({"x": [0.4, 0.2, None, 0.9]}), "x", pd.Series([0, 0, 1, 1]), "lowest")
    [1, 3]
    """
    harm = -summary[column] if end == "lowest" else summary.get(f"{column}_upper", summary[column])
    return harm.astype(float).fillna(-np.inf).groupby(groups).idxmax().tolist()


def list_mergeable_attacks(runs: pd.DataFrame, factors: Sequence[str], summary: pd.DataFrame) -> list[str]:
    """Return the factors of which a summary can show only the worst level.

    There are none if it compares defences, whose lowest difference need not come from either one's worst attack.
    Nor are there any if some setting with traitors has not met all attacks.
    """
    baseline = {*summary.attrs.get("against", ()), *summary.attrs.get("versus", ())}
    attacks = list_attack_factors(runs, factors)
    if not attacks or baseline - {"traitors", SHARE}:
        return []
    attacked = runs[marks(runs["traitor_nodes"] != "")] if "traitor_nodes" in runs else runs
    others = attacked.columns.intersection(list(factors)).difference(attacks)
    settings = number_groups(attacked, others)
    choices = number_groups(attacked, attacks)
    return attacks if choices.groupby(settings).nunique().eq(choices.nunique()).all() else []


def describe_valueless_attacks(summary: pd.DataFrame, columns: Sequence[str], groups: IntSeries) -> str:
    """Return a sentence if the worst mean of some group could not take all its attacks into account; else empty."""
    shares = summary[list(columns)].notna().groupby(groups).mean()
    return "Attacks without a value do not count." if ((shares > 0) & (shares < 1)).any(axis=None) else ""
