"""The choice of the columns that define the rows of a summary, so that no mean mixes different settings by accident."""

from collections.abc import Collection

import pandas as pd

from ..runs.setting_columns import add_traitor_share, find_model_class, get_field_name, list_settings

__all__ = ["factors"]

# settings of the simulation, not of the parties
_LIMITS = ("max_steps", "max_events", "shouts", "allow_below_bound")


def factors(
    runs: pd.DataFrame, *always: str, named: Collection[str] = (), pooled: Collection[str] = ()
) -> list[str]:
    """Return the columns to group runs by, so that no group has runs with different settings.

    These are the columns in `always`, followed by every other setting with several levels. If the model is unknown, all
    columns before `replicate` count as settings. The frame comes from `accord.analysis.runs.scenarios.described`. The
    columns in `always` need not be settings.

    The settings in `pooled` are left out, so that the table averages over their levels. The settings in `named` are
    added only if the other columns do not already tell their levels apart. The same applies to limits of the
    simulation, such as `max_steps`.

    Examples
    --------
    >>> runs = pd.DataFrame({"model": "averaging", "network": ["ring", "karate"], "rule": "linear", "traitors": [1, 2]})
    >>> factors(runs, "rule")
    ['rule', 'network', 'traitors']
    >>> factors(runs, "rule", named=["traitors"])
    ['rule', 'network']
    >>> factors(runs, "rule", named=["traitors"], pooled=["network"])
    ['rule', 'traitors']
    """
    unpooled = [name for name in _list_setting_columns(runs) if not _is_pooled(name, pooled)]
    varied = [name for name in unpooled if runs[name].nunique(dropna=False) > 1]

    maybe_redundant = [name for name in varied if _may_be_redundant(name, named)]
    essential = [name for name in varied if name not in maybe_redundant]
    by = list(dict.fromkeys([*always, *essential]))
    for name in maybe_redundant:
        if not by or _count_groups(runs, [*by, name]) > _count_groups(runs, by):
            by.append(name)
    return by


def _is_pooled(column: str, pooled: Collection[str]) -> bool:
    """Return whether the table averages over the levels of a column.

    - Pooling a setting such as `network` also pools its parameters, such as `network.n`.
    - Pooling `traitors` also pools `traitor_share`, which is another way to state their number.
    """
    return get_field_name(column) in add_traitor_share(pooled)


def _may_be_redundant(column: str, named: Collection[str]) -> bool:
    """Return whether other columns may already tell the levels of this one apart.

    - A parameter such as `network.n` repeats a part of a level such as "ring(n=8)".
    - A limit such as `max_steps` can follow from another setting, such as `pace`.
    - The caller lists further cases in `named`, such as `network` in a table by the number of sellers.
    """
    is_parameter = "." in str(column)
    return is_parameter or column in (*_LIMITS, *named)


def _count_groups(runs: pd.DataFrame, by: list[str]) -> int:
    return len(runs) - int(runs.duplicated(by).sum())


def _list_setting_columns(runs: pd.DataFrame) -> list[str]:
    model_class = find_model_class(runs)
    if model_class is not None:
        return list_settings(model_class, runs.columns)
    if "replicate" not in runs.columns:
        return []
    leading = runs.loc[:, :"replicate"].columns
    return list(leading.drop(["run", "model", "seed", "replicate"], errors="ignore"))
