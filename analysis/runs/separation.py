"""Separation: the runs that a drawing can show without mixing different settings in one mark.

A drawing separates some settings, for example by its axes, colours and panels. If another setting varies, its levels
would be mixed in one mark. `select_unmixed_runs` keeps only the first level of such a setting, and
`vocabulary.shown_levels` names the levels that are left.

For example, a sweep varies `traitors` and `rule`, but a curve shows only `traitors`. Each *mark* (a dot or a bar) would
then average two rules. The curve keeps the first rule, and the setting `rule` is called *thinned*.

The marks that differ only in the number of traitors form a *series*, such as a curve or a row of a map. A series must
not change its network halfway, which it would if one share of traitors gives 1 traitor among 10 and 3 among 30 parties.
The settings that define the parties therefore keep one level in each series.

A setting is a *field* of the model's scenario. It can have further columns for its parameters: both "network" and
"network.n" belong to the field `network`.
"""

from collections.abc import Collection, Iterator
from typing import Any, NamedTuple, cast

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...core.frame_types import AnySeries
from ...models.shares import SHARE
from .frames import number_groups
from .setting_columns import add_traitor_share, find_model_class, list_settings
from .sizes import number_networks, read_network_kinds

__all__ = ["UnmixedRuns", "list_setting_columns", "select_unmixed_runs"]

# the settings that define the parties, and thus their number
_POPULATION_FIELDS = ("network", "parties", "valuation", "domain", "case", "nodes", "voters", "robots")
# the settings that can follow from the number of parties or of their units
_SIZE_DEPENDENT_FIELDS = (SHARE, "shouts")


class UnmixedRuns(NamedTuple):
    """The runs that a drawing shows, and the settings of which it leaves out levels."""

    runs: pd.DataFrame
    thinned: list[str]


def select_unmixed_runs(
    runs: pd.DataFrame, places: pd.DataFrame, mixed: Collection[str] = (), panels: Collection[str] = ()
) -> UnmixedRuns:
    """Keep only the first level of each setting at each place of a drawing, and the first network in each series.

    Parameters
    ----------
    runs
        The frame of runs, steps or parties.
    places
        The place of each row in the drawing, for example its panel, its position on the horizontal axis and its colour.
        The columns have any names, but `traitors` and `nodes` are the numbers of traitors and of parties.
    mixed
        Settings whose levels the drawing combines on purpose.
    panels
        The columns of `places` that choose the panel. If each network has only one number of traitors, as with
        n = 3f + 1, the panels for these numbers keep their own networks.

    Examples
    --------
    >>> runs = pd.DataFrame({"model": "averaging", "traitors": [0, 0, 1], "rule": ["linear", "median", "median"]})
    >>> select_unmixed_runs(runs, places=runs[["traitors"]]).runs
           model  traitors    rule
    0  averaging         0  linear
    2  averaging         1  median
    """
    thinned = []
    kept_rows = np.arange(len(runs))
    for setting, levels, groups in _list_constraints(runs, places, mixed, panels):
        level_numbers = _number_levels(levels, kept_rows)
        has_several_levels = (level_numbers > 0).any()
        if not has_several_levels:
            continue

        group_numbers = number_groups(groups, groups.columns).loc[runs.index].to_numpy()
        has_first_level = _mark_first_levels(level_numbers, group_numbers[kept_rows])
        if not has_first_level.all():
            kept_rows = kept_rows[has_first_level]
            thinned.append(setting)
    return UnmixedRuns(runs.iloc[kept_rows] if thinned else runs, list(dict.fromkeys(thinned)))


class _Constraint(NamedTuple):
    """The demand that rows with equal values in all columns of `groups` have the same value in `levels`."""

    setting: str
    levels: AnySeries
    groups: pd.DataFrame


def _list_constraints(
    runs: pd.DataFrame, places: pd.DataFrame, mixed: Collection[str], panels: Collection[str]
) -> Iterator[_Constraint]:
    """Yield the constraints on the settings that a drawing neither separates nor combines."""
    exempt = {*places.columns, *add_traitor_share(mixed)}
    settings = [name for name in _list_whole_settings(runs) if name not in exempt]
    is_paired = (
        "traitors" in panels and (runs["traitors"].groupby(number_networks(runs)).nunique() == 1).all()
    )
    series = places if is_paired else places.drop(columns="traitors", errors="ignore")

    if "network" in settings:
        # a curve over the number of parties can have networks of several sizes, but not of several kinds
        over_sizes = series.drop(columns="nodes", errors="ignore")
        yield _Constraint("network", read_network_kinds(runs), over_sizes)

    # A combined setting, such as the valuation, can decide the size of a run, and the settings that follow from it.
    combined = runs.filter([name for name in _POPULATION_FIELDS if name in mixed])
    for name in settings:
        if name in _POPULATION_FIELDS:
            yield _Constraint(name, runs[name], series.assign(**combined))
    for name in settings:
        if name in _SIZE_DEPENDENT_FIELDS:
            yield _Constraint(name, runs[name], places.assign(**combined))
        elif name not in _POPULATION_FIELDS:
            yield _Constraint(name, runs[name], places)


def _mark_first_levels(level_numbers: NDArray[Any], place_numbers: NDArray[Any]) -> NDArray[np.bool_]:
    """Mark the rows that have the lowest level number at their place.

    >>> _mark_first_levels(np.array([0, 1, 1, 2]), place_numbers=np.array([0, 0, 1, 1])).tolist()
    [True, False, True, False]
    """
    first_at_place = pd.Series(level_numbers).groupby(place_numbers).transform("min")
    return np.asarray(level_numbers == first_at_place.to_numpy())


def _number_levels(column: AnySeries, rows: NDArray[Any]) -> NDArray[Any]:
    """Give the levels in some rows the numbers 0, 1, ... as they appear. A missing value is a level, too."""
    cells = cast("NDArray[Any]", column.values)[rows]
    numbers, _ = pd.factorize(cells, use_na_sentinel=False)
    return np.asarray(numbers)


def _list_whole_settings(runs: pd.DataFrame) -> list[str]:
    """Return the columns with settings. For a known model, leave out parameters of settings, such as "network.n"."""
    model_class = find_model_class(runs)
    if model_class is None:
        return list_setting_columns(runs)
    return [name for name in list_settings(model_class, runs.columns) if "." not in name]


def list_setting_columns(runs: pd.DataFrame) -> list[str]:
    """Return all columns with settings.

    If the model is unknown, the result has all columns between `model` and `replicate`, where sweeps write the factors.
    """
    model_class = find_model_class(runs)
    columns = list(runs.columns)
    if model_class is not None:
        return list_settings(model_class, columns)
    if {"model", "replicate"} <= set(columns):
        return columns[columns.index("model") + 1 : columns.index("replicate")]
    return []
