"""The layout of a summary: its key columns, the names of its rows, and shorter forms of the table.

The *key columns* have the settings of a row, such as `rule` and `traitors`. After `runs` come the values. A value `x`
can have an interval (`x_low`, `x_high`), an *upper end* that counts inconclusive runs as successes (`x_upper`), and
*gaps*, which count the runs that lack it (such as `x_missing`).
"""

from collections.abc import Collection

import pandas as pd

from ...core.frame_types import AnySeries
from ...models.shares import SHARE
from ..labels import number, plural
from ..runs.setting_columns import Row
from ..vocabulary.text_forms import level_labels, panel_title
from .endings import GAPS

__all__ = ["drop_intervals", "list_key_columns", "list_other_keys", "name_row", "spread_levels"]


def list_key_columns(table: pd.DataFrame) -> list[str]:
    """Return the columns that define the rows of a summary, which are those before `runs`."""
    return [*table.columns[: table.columns.get_loc("runs")]]


def list_other_keys(table: pd.DataFrame, *varied: str) -> list[str]:
    """Return the key columns by which to group rows that may differ in the columns `varied`.

    Beside `traitors`, the column `traitor_share` is left out. It would split a group, because it varies with the number
    of traitors and with the size of the network.

    >>> table = pd.DataFrame(columns=["rule", "nodes", "traitors", "traitor_share", "runs"])
    >>> list_other_keys(table, "traitors"), list_other_keys(table, "nodes")
    (['rule', 'nodes'], ['rule', 'traitors'])
    """
    keys = list_key_columns(table)
    omitted = (*varied, SHARE) if "traitors" in keys else varied
    return [name for name in keys if name not in omitted]


def name_row(table: pd.DataFrame, row: Row | AnySeries, start: str = "", omit: Collection[str] = ()) -> str:
    """Return a name for a row of a summary: the settings that differ between the rows of the table.

    If `start` is given, the settings follow it in brackets. Columns in `omit` are left out.

    >>> table = pd.DataFrame({"rule": ["linear", "w-msr"], "traitors": [1, 2], "f": [1, 1], "pace": [1, 2], "runs": 9})
    >>> name_row(table, table.iloc[1]), name_row(table, table.iloc[0], "Linear averaging", omit=["rule"])
    ('W-MSR, 2 traitors, pace=2', 'Linear averaging (1 traitor, pace=1)')
    """
    parts = []
    for column in list_key_columns(table):
        if column in omit or table[column].nunique(dropna=False) < 2:
            continue
        level = row[column]
        if isinstance(level, str):
            # use the same words as a figure: "random" has the label "Random", and the title "Random placement"
            label = level_labels(table[column])[level]
            parts.append(panel_title(column, label))
        elif column == "traitors":
            parts.append(plural(int(level), "traitor"))
        else:
            parts.append(f"{column}={number(level) or 'none'}")

    listed = ", ".join(parts)
    if start and listed:
        return f"{start} ({listed})"
    return start or listed


def spread_levels(table: pd.DataFrame, column: str, value: str) -> pd.DataFrame:
    """Return a wide table of one `value`, in which the levels of the setting `column` stand side by side.

    Each level also gets the value's upper end and gaps, as in "traitors=1_missing", unless they are all 0 or NaN.

    >>> table = pd.DataFrame({"rule": ["a", "a", "b"], "traitors": [0, 1, 1], "runs": 9, "solved": [1.0, 0.5, 0.2]})
    >>> spread_levels(table, "traitors", "solved")
      rule  traitors=0  traitors=1
    0    a         1.0         0.5
    1    b         NaN         0.2
    """
    other_settings = list_other_keys(table, column)
    if table.duplicated([*other_settings, column]).any():  # several shares give the same number of traitors
        other_settings = [name for name in list_key_columns(table) if name != column]
    row_labels = table[other_settings].drop_duplicates()
    # rows that differ only in `column` become one row of the wide table
    if other_settings:
        wide_row = table.groupby(other_settings, sort=False, dropna=False).ngroup()
    else:
        wide_row = pd.Series(0, index=table.index)
        row_labels = row_labels.head(1)

    suffixes = [f"_{kind}" for kind in ("upper", *GAPS) if f"{value}_{kind}" in table.columns]
    details = [value + suffix for suffix in suffixes]
    wide = table.assign(place=wide_row).pivot(index="place", columns=column, values=[value, *details])

    level_columns = {}
    for level in dict.fromkeys(table[column]):
        title = f"{column}={level}"
        level_columns[title] = wide[value][level].to_numpy()
        for suffix in suffixes:
            detail = wide[value + suffix][level]
            if detail.any():
                level_columns[title + suffix] = detail.to_numpy()
    return row_labels.reset_index(drop=True).assign(**level_columns)


def drop_intervals(table: pd.DataFrame, *names: str) -> pd.DataFrame:
    """Return a summary without the intervals of the named values, or of all values if no name is given.

    >>> table = pd.DataFrame({"runs": [9], "solved": [0.5], "solved_low": [0.3], "solved_high": [0.7]})
    >>> [*drop_intervals(table, "solved")]
    ['runs', 'solved']
    """
    settings = list_key_columns(table) if "runs" in table.columns else []
    interval_columns = [name for name in table.columns.drop(settings) if name.endswith(("_low", "_high"))]
    if names:
        interval_columns = [column for column in interval_columns if column.rpartition("_")[0] in names]
    return table.drop(columns=interval_columns)
