"""Worst attacks: how a picture combines the standard attacks and placements if it has no room for them.

An adversary chooses its attack and its places, so a mean over these choices would understate the harm. Each point
therefore shows the choice with the worst mean. This needs a result whose bad direction is known.
"""

from collections.abc import Sequence
from typing import Literal

import numpy as np
import pandas as pd

from ...core.standard_attacks import SHORTHANDS
from ...experiments.frames.column_owners import is_column_of_accord
from ...experiments.frames.outcomes import find_model_of_runs, find_quantity, is_property
from ...models.society.class_gains import list_class_gains
from ..runs.frames import number_groups
from ..runs.traitor_effects import find_pooled_gain
from .estimates import STEP, Estimates

__all__ = ["WorstEnd", "find_worst_end", "keep_worst_means", "list_attack_factors"]

WorstEnd = Literal["lowest", "highest"]

_WORST_IF_LOW = frozenset(
    {
        "true_share",
        "tolerated",
        "solved",
        "succeeded",
        "consistent",
        "served_share",
        "all_answered",
        "one_deal",
        "efficiency",
        "realised_efficiency",
        "deal_share",
        "total_gain",
        "honest_gain",
    }
)
_WORST_IF_HIGH = frozenset(
    {
        "false_share",
        "missing_share",
        "price_error",
        "final_error",
        "final_disagreement",
        "mean_error",
        "undecided",
        "any_wrong",
        "deceived",
        "stolen",
        "traitor_gain",
    }
)


def list_attack_factors(runs: pd.DataFrame, factors: Sequence[str]) -> list[str]:
    """Return those of the factors whose levels include several standard attacks or standard placements."""
    model = find_model_of_runs(runs)
    if model is None:
        return []
    attack_factors = []
    for factor in factors:
        standard = model.Scenario._get_standard_levels(factor) if factor in SHORTHANDS else ()
        if len(set(standard).intersection(runs[factor].unique())) > 1:
            attack_factors.append(factor)
    return attack_factors


def find_worst_end(runs: pd.DataFrame, name: str) -> WorstEnd | None:
    """Return which mean of a result is the worst for the honest parties; None if this is not known."""
    if is_property(runs, name.removesuffix("_held")) or name in list_class_gains(runs):
        return "lowest"
    name = find_pooled_gain(runs, name)
    is_built_in = name not in runs or is_column_of_accord(runs, name) or find_quantity(runs, name) is not None
    if not is_built_in:  # a user's column can have one of these names and another meaning
        return None
    if name in _WORST_IF_LOW:
        return "lowest"
    return "highest" if name in _WORST_IF_HIGH else None


def keep_worst_means(
    estimates: Estimates, runs: pd.DataFrame, attacks: Sequence[str], end: WorstEnd
) -> Estimates:
    """Keep the worst of the points that differ only in the factors `attacks`, with its interval and its `runs`."""
    levels, numbers = estimates.levels, estimates.numbers
    others = [factor for factor in levels.columns if factor not in attacks]
    harm = -numbers["mean"] if end == "lowest" else numbers.get("mean_upper", numbers["mean"])
    worst = harm.fillna(-np.inf).groupby(number_groups(levels, others)).idxmax().to_numpy()

    is_kept = _mark_values_of_points(estimates.values, runs, levels.loc[worst])
    title = estimates.title
    return estimates._replace(
        levels=levels.loc[worst, others].reset_index(drop=True),
        numbers=numbers.loc[worst].reset_index(drop=True),
        values=estimates.values.where(is_kept),
        title=title._replace(words=f"{title.words}, worst attack"),
    )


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
