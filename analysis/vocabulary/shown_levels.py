"""The note of a figure that leaves out or combines some levels of a sweep."""

from collections.abc import Collection
from typing import Any

import pandas as pd

from ..runs.separation import list_setting_columns
from ..runs.setting_columns import add_traitor_share, get_field_name
from ..runs.verdicts import ATTACK_FACTORS
from .factors import name_factor
from .text_forms import find_name, level_labels

__all__ = ["describe_shown_levels"]

_MAX_LISTED_LEVELS = 4  # largest number of levels that a sentence lists


def describe_shown_levels(
    runs: pd.DataFrame, shown: pd.DataFrame, mixed: Collection[str] = (), thinned: Collection[str] = ()
) -> str:
    """Return sentences that name the levels that a drawing shows, and the settings whose levels it combines.

    The text is empty if the drawing shows all levels and combines none.

    Parameters
    ----------
    runs
        All runs.
    shown
        Those rows of `runs` that the drawing shows.
    mixed, thinned
        The settings whose levels the drawing combines, and those of which it leaves out levels.

    Examples
    --------
    >>> runs = pd.DataFrame({"model": "averaging", "traitors": [0, 1, 2], "rule": ["linear", "median", "median"]})
    >>> describe_shown_levels(runs, runs[:1])
    'Shown: number of traitors = 0 (1 of 3 levels); update rule = Linear (1 of 2 levels).'
    >>> describe_shown_levels(runs, runs, mixed=["rule"])
    'Combined: update rule (2 levels).'
    """
    mixed = add_traitor_share(mixed)
    clauses: dict[str, list[str]] = {"Shown": [], "Not shown": [], "Combined": []}
    fields_with_listed_levels = set()
    fields_with_nothing_to_list = set()
    for column in list_setting_columns(runs):
        field, words = get_field_name(column), name_factor(runs, column).phrase
        all_levels = _list_effective_levels(runs, column)
        shown_levels = _list_effective_levels(shown, column)
        if len(all_levels) < 2 or not shown_levels:
            fields_with_nothing_to_list.add(field)
        elif len(shown_levels) < len(all_levels):
            fields_with_listed_levels.add(field)
            label, listed_levels = _choose_levels_to_list(all_levels, shown_levels)
            clauses[label].append(f"{words} = {_describe_levels(column, listed_levels, all_levels)}")
        if field in mixed and len(shown_levels) > 1:
            clauses["Combined"].append(f"{words} ({len(shown_levels)} levels)")

    # A thinned setting can still show all its levels, such as "linear" in one mark and "median" in the next.
    # No level is then missing from the drawing, but readers must learn that each mark has only one.
    for field in thinned:
        if field not in fields_with_listed_levels and field not in fields_with_nothing_to_list:
            clauses["Shown"].append(f"only one {name_factor(runs, field).phrase} in each mark")
    return " ".join(f"{label}: {'; '.join(parts)}." for label, parts in clauses.items() if parts)


def _choose_levels_to_list(all_levels: list[Any], shown_levels: list[Any]) -> tuple[str, list[Any]]:
    """Return a label and its levels: usually the shown ones, but for 9 of 10 levels the one that is "Not shown"."""
    omitted = [level for level in all_levels if level not in shown_levels]
    are_too_many_shown = len(shown_levels) > _MAX_LISTED_LEVELS
    if are_too_many_shown and len(omitted) < len(shown_levels):
        return "Not shown", omitted
    return "Shown", shown_levels


def _list_effective_levels(runs: pd.DataFrame, column: str) -> list[Any]:
    """Return the levels of a setting. The traitors' conduct and placement count only in runs with traitors."""
    levels = runs[column]
    if get_field_name(column) in ATTACK_FACTORS and "traitors" in runs.columns:
        levels = levels[runs["traitors"] > 0]
    return list(levels.unique().tolist())


def _describe_levels(column: str, levels: list[Any], all_levels: list[Any]) -> str:
    labels = level_labels(level for level in all_levels if not pd.isna(level))
    names = [find_name(level, column) or labels.get(level, "None") for level in levels[:_MAX_LISTED_LEVELS]]
    if len(levels) > _MAX_LISTED_LEVELS:
        names.append("…")
    return f"{', '.join(names)} ({len(levels)} of {len(all_levels)} levels)"
