"""The few settings whose means begin a report.

These are the settings with the most traitors, at each level of the figure's coloured factor. Without traitors among the
factors, they are the two ends of the horizontal axis.
"""

from typing import NamedTuple

import pandas as pd

from ...experiments.result import Result
from ...models.shares import SHARE
from ..runs.frames import number_groups
from ..statistics.worst_attacks import (
    describe_valueless_attacks,
    find_worst_end,
    find_worst_rows,
    list_mergeable_attacks,
)
from ..sweep_plots.roles import Choice, assign_roles

__all__ = ["Selection", "select_main_settings"]

_MAX_SENTENCES = 3
_MAX_LISTED_LEVELS = 8


class Selection(NamedTuple):
    """Some settings. A sentence has all levels of the factor `listed`, and one level of each other factor."""

    levels: pd.DataFrame
    listed: str
    scope: str  # words for the attacks of which only the worst is left; usually empty
    is_partial: bool  # whether the reader must learn that settings are missing


def select_main_settings(result: Result, name: str, levels: pd.DataFrame, numbers: pd.DataFrame) -> Selection:
    """Select among all settings. `levels` has their varied factors, and `numbers` the means of the result `name`."""
    roles = assign_roles(result, Choice(), list(levels.columns), has_one_panel=False)
    levels, scope = _keep_worst_attacks(result, name, levels, numbers)
    counted = next((factor for factor in levels.columns if factor in ("traitors", SHARE)), "")
    ranked = [factor for factor in (roles.by, roles.x, *levels.columns) if factor in levels.columns]
    listed = next((factor for factor in ranked if factor != counted), counted)

    is_partial = False
    if counted and counted != listed:
        levels, is_partial = _select_most_traitors(levels, counted, listed)
    elif counted:
        levels = _select_ends(levels, counted)
    elif roles.x in levels.columns and (roles.x != listed or levels[listed].dtype.kind in "iuf"):
        levels = _select_ends(levels, roles.x)
    if listed and levels[listed].nunique(dropna=False) > _MAX_LISTED_LEVELS:
        levels = _select_ends(levels, listed)

    others = [factor for factor in ranked if factor not in (listed, counted)]
    room = _MAX_SENTENCES - 1 if is_partial else _MAX_SENTENCES
    if number_groups(levels, others).nunique() > room:
        # keep the ends of one factor, at the first level of the others
        compared = others[0]
        levels = levels[number_groups(levels, [factor for factor in others if factor != compared]) == 0]
        return Selection(_select_ends(levels, compared, most=2), listed, scope, is_partial=True)
    return Selection(levels, listed, scope, is_partial)


def _keep_worst_attacks(
    result: Result, name: str, levels: pd.DataFrame, numbers: pd.DataFrame
) -> tuple[pd.DataFrame, str]:
    """Merge the standard attacks, unless they are all that the sweep compares, and one sentence can list them all."""
    attacks = list_mergeable_attacks(result.runs, list(levels.columns), numbers)
    others = levels.drop(columns=attacks)
    end = find_worst_end(result.runs, name)
    if not (attacks and end):
        return levels, ""
    fit_one_sentence = len(attacks) == 1 and levels[attacks[0]].nunique() <= _MAX_LISTED_LEVELS
    if fit_one_sentence and set(others.columns) <= {"traitors", SHARE}:
        return levels, ""
    groups = number_groups(others, others.columns)
    condition = " that gave a value" if describe_valueless_attacks(numbers, ["mean"], groups) else ""
    return others.loc[find_worst_rows(numbers, "mean", groups, end)], f"under the worst attack{condition}"


def _select_most_traitors(levels: pd.DataFrame, counted: str, listed: str) -> tuple[pd.DataFrame, bool]:
    """Keep the most traitors that met the most listed levels, and return whether other settings have more of either."""
    amounts = pd.to_numeric(levels[counted], errors="coerce").fillna(0)
    level_counts = number_groups(levels, [listed]).groupby(amounts).nunique()
    attacked = level_counts[level_counts.index > 0] if amounts.any() else level_counts
    chosen = attacked[attacked == attacked.max()].index.max()
    is_partial = chosen < amounts.max() or attacked.max() < levels[listed].nunique(dropna=False)
    return levels[amounts == chosen], bool(is_partial)


def _select_ends(levels: pd.DataFrame, factor: str, most: int = _MAX_SENTENCES) -> pd.DataFrame:
    """Keep the first and the last level. Levels that are not numbers all stay if there are at `most` so many."""
    distinct = levels[factor].drop_duplicates()
    if distinct.dtype.kind in "iuf":
        levels = levels.sort_values(factor, kind="stable")
        distinct = distinct.sort_values()
    elif len(distinct) <= most:
        return levels
    return levels[levels[factor].isin(distinct.iloc[[0, -1]])]
