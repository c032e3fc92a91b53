"""Separation: the runs that a drawing can show without mixing different settings in one mark.

A drawing separates some settings, for example by its axes, colours and panels. If another setting varies, its levels
would be mixed in one mark. `select_unmixed_runs` keeps only the first level of such a setting, and
`describe_shown_levels` names the levels that are left.

For example, a sweep varies `traitors` and `rule`, but a curve shows only `traitors`. Each *mark* (a dot or a bar) would
then average two rules. The curve keeps the first rule, and the setting `rule` is called *thinned*.
"""

from collections.abc import Collection
from typing import Any, cast

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...models.shares import SHARE
from ..labels import find_name, number
from .frames import group_numbers
from .setting_columns import list_settings, recorded_model
from .verdicts import ATTACK

__all__ = ["describe_shown_levels", "select_unmixed_runs"]

_MAX_LISTED_LEVELS = 4  # largest number of levels that a sentence lists


def select_unmixed_runs(
    runs: pd.DataFrame, places: pd.DataFrame, mixed: Collection[str] = ()
) -> tuple[pd.DataFrame, list[str]]:
    """Return the runs that a drawing shows, and the settings of which it leaves out levels.

    Parameters
    ----------
    runs
        The frame of runs, steps or parties.
    places
        The place of each row in the drawing, for example its panel, its position on the horizontal axis and its colour.
        The columns have any names.
    mixed
        Settings whose levels the drawing combines on purpose.

    Examples
    --------
    >>> runs = pd.DataFrame({"model": "averaging", "traitors": [0, 0, 1], "rule": ["linear", "median", "median"]})
    >>> select_unmixed_runs(runs, runs[["traitors"]])[0]["rule"].tolist()
    ['linear', 'median']
    """
    thinned = []
    kept_rows = np.arange(len(runs))
    for column in _list_setting_columns(runs):
        if column in places.columns or column in mixed or (column == SHARE and "traitors" in mixed):
            continue
        # number the levels from 0 in order of appearance, including a missing one, such as no deadline
        rank = pd.factorize(cast("NDArray[Any]", runs[column].values)[kept_rows], use_na_sentinel=False)[0]
        if rank.any():  # the setting varies
            # at each place of the drawing, keep the rows with the earliest level
            place = group_numbers(places, places.columns).loc[runs.index].to_numpy()[kept_rows]
            has_first_level = rank == pd.Series(rank).groupby(place).transform("min").to_numpy()
            if not has_first_level.all():
                kept_rows = kept_rows[has_first_level]
                thinned.append(column)
    return runs.iloc[kept_rows] if thinned else runs, thinned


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
    'Shown: traitors = 0 (1 of 3 levels); rule = linear (1 of 2 levels).'
    >>> describe_shown_levels(runs, runs, mixed=["rule"])
    'Combined: rule (2 levels).'
    """
    clauses: dict[str, list[str]] = {"Shown": [], "Not shown": [], "Combined": []}
    settled_fields = set()  # these need no clause "only one ... in each mark"
    for column in _list_setting_columns(runs, dotted=True):
        field = column.partition(".")[0]
        all_levels = _list_effective_levels(runs, column)
        shown_levels = _list_effective_levels(shown, column)
        if len(all_levels) < 2 or not shown_levels:
            settled_fields.add(field)
        elif len(shown_levels) < len(all_levels):
            settled_fields.add(field)
            omitted = [level for level in all_levels if level not in shown_levels]
            if len(omitted) < len(shown_levels) and len(shown_levels) > _MAX_LISTED_LEVELS:
                clauses["Not shown"].append(_describe_levels(column, omitted, len(all_levels)))
            else:
                clauses["Shown"].append(_describe_levels(column, shown_levels, len(all_levels)))
        elif field in mixed:
            clauses["Combined"].append(f"{column} ({len(shown_levels)} levels)")

    clauses["Shown"] += [f"only one {field} in each mark" for field in thinned if field not in settled_fields]
    return " ".join(f"{label}: {'; '.join(parts)}." for label, parts in clauses.items() if parts)


def _list_effective_levels(runs: pd.DataFrame, column: str) -> list[Any]:
    """Return the levels of a setting. The traitors' conduct and placement count only in runs with traitors."""
    levels = runs[column]
    if column.partition(".")[0] in ATTACK and "traitors" in runs.columns:
        levels = levels[runs["traitors"] > 0]
    return list(levels.unique().tolist())


def _describe_levels(column: str, levels: list[Any], total: int) -> str:
    names = [find_name(level, column) or number(level) or "none" for level in levels[:_MAX_LISTED_LEVELS]]
    if len(levels) > _MAX_LISTED_LEVELS:
        names.append("…")
    return f"{column} = {', '.join(names)} ({len(levels)} of {total} levels)"


def _list_setting_columns(runs: pd.DataFrame, *, dotted: bool = False) -> list[str]:
    """Return the columns with settings, with or without those of parts, such as "network.n".

    If the model is unknown, the result has all columns between `model` and `replicate`, where sweeps write the factors.
    """
    model_class = recorded_model(runs)
    columns = list(runs.columns)
    if model_class is not None:
        return [name for name in list_settings(model_class, columns) if dotted or "." not in name]
    if {"model", "replicate"} <= set(columns):
        return columns[columns.index("model") + 1 : columns.index("replicate")]
    return []
