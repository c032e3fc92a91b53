"""Digests: the few columns and rows of a summary that a report shows as the main table of a measure.

A summary has three groups of columns::

    rule    traitors  |  runs  |  solved  solved_low  solved_high
    linear  1         |  100   |  0.5     0.4         0.6

The columns before `runs` are the *key columns*, and their entries, such as "linear", are *levels*. An argument called
`setting` is the name of one key column.

The columns after `runs` are the *values*. A value `x` can have extra columns, whose suffixes are in `ENDS`: its
interval (`x_low`, `x_high`), its size if inconclusive runs count as successes (`x_upper`), and counts of the runs that
lack it (such as `x_missing`).
"""

import numpy as np
from pandas import DataFrame, concat

from ...core.errors import InputError
from ...core.text_form import parse_text_form
from ...experiments.frames.summary_names import ENDS
from ..vocabulary.text_forms import level_labels
from .excerpts import add_missing_levels
from .summary_tables import list_key_columns, spread_levels

__all__ = [
    "MAX_UNSHORTENED_ROWS",
    "build_digest",
    "drop_implied_settings",
    "select_levels",
    "select_representative_rows",
    "split_into_parameters",
]

MAX_UNSHORTENED_ROWS = 40
"""`select_representative_rows` shortens a summary that has more rows than this."""

_SCREEN_ROWS = 12  # rows on the first screen of a report


def build_digest(
    table: DataFrame, *values: str, across: str | None = None, keep: str | None = None
) -> DataFrame:
    """Return some values of a summary, with readable levels, and without the key columns that are constant.

    The first key column and the key column `keep` stay even if constant. The `values` keep their extra columns.

    If `across` names a key column, each of its levels becomes a column. The digest then has only the first value,
    without its extra columns.

    Examples
    --------
    >>> table = DataFrame({"rule": "w-msr", "f": 1, "traitors": [0, 1], "runs": 9, "solved": [1.0, 0.5]})
    >>> build_digest(table, "solved")
        rule  traitors  solved
    0  W-MSR         0     1.0
    1  W-MSR         1     0.5
    >>> build_digest(table, "solved", across="traitors")
        rule  traitors=0  traitors=1
    0  W-MSR         1.0         0.5
    """
    row_keys = [name for name in list_key_columns(table) if name != across]
    droppable_keys = [name for name in row_keys[1:] if name != keep]
    constant_keys = [name for name in droppable_keys if table[name].nunique(dropna=False) < 2]

    for name in list_key_columns(table):
        if all(isinstance(level, str) for level in table[name]):
            table = table.assign(**{name: table[name].map(level_labels(table[name]))})

    if across is not None:
        return spread_levels(table, across, values[0]).drop(columns=constant_keys, errors="ignore")
    value_columns = [f"{value}{suffix}" for value in values for suffix in ("", *ENDS)]
    return table.filter([*row_keys, *value_columns]).drop(columns=constant_keys).reset_index(drop=True)


def split_into_parameters(table: DataFrame, setting: str) -> DataFrame:
    """Replace a key column by the parameters that vary, if its levels differ only in these.

    >>> table = DataFrame({"domain": ["pie(size=1, steps=5)", "pie(size=2, steps=5)"], "runs": 9})
    >>> split_into_parameters(table, "domain")
      domain.size  runs
    0           1     9
    1           2     9
    """
    if setting not in table.columns or table[setting].nunique() < 2:
        return table
    try:
        # "pie(size=1)" has the name "pie", no positional arguments, and the keyword argument `size`
        forms = [parse_text_form(str(level)) for level in table[setting]]
    except InputError:  # a level can be a path or a free text
        return table

    names, positional_arguments, keyword_arguments = zip(*forms, strict=True)
    parameters = DataFrame([*keyword_arguments], index=table.index).add_prefix(f"{setting}.")
    have_different_keywords = parameters.isna().any(axis=None)
    if len(set(names)) > 1 or any(positional_arguments) or have_different_keywords:
        return table

    texts = parameters.astype(str)
    varied = texts.loc[:, texts.nunique() > 1]
    rest = table.drop(columns=varied.columns, errors="ignore")  # a parameter may have a column already
    place = list(rest.columns).index(setting)
    return concat([rest.iloc[:, :place], varied, rest.iloc[:, place + 1 :]], axis=1)


def drop_implied_settings(table: DataFrame, *settings: str) -> DataFrame:
    """Drop each of these key columns if the remaining ones still tell all rows apart."""
    for setting in settings:
        others = [name for name in list_key_columns(table) if name != setting]
        if others and not table.duplicated(others).any():
            table = table.drop(columns=setting, errors="ignore")
    return table


def select_levels(table: DataFrame, setting: str, most: int) -> DataFrame:
    """Return the rows of at most `most` levels of a key column, evenly spread from the first to the last one."""
    levels = table[setting].drop_duplicates()
    places = np.linspace(0, len(levels) - 1, min(most, len(levels))).round().astype(int)
    return table.loc[table[setting].isin(levels.iloc[places])]


def select_representative_rows(table: DataFrame) -> DataFrame:
    """Return a few representative rows of a summary, or all rows if it has at most `MAX_UNSHORTENED_ROWS`.

    For example, 3 rules with 20 sizes give 60 rows. The selection starts with 12 rows: all rules at 4 evenly spread
    sizes. One row follows for each of the other 16 sizes, so that every level appears.
    """
    chosen = _thin_out_levels(table) if len(table) > MAX_UNSHORTENED_ROWS else table
    return add_missing_levels(table, chosen)


def _thin_out_levels(table: DataFrame) -> DataFrame:
    """Drop one level at a time, until the rows fit on a screen or no key column has more than two levels."""
    original_counts = {column: table[column].nunique(dropna=False) for column in list_key_columns(table)}
    kept_counts = dict(original_counts)
    chosen = table
    while len(chosen) > _SCREEN_ROWS and max(kept_counts.values()) > 2:
        # the key column with the most levels left loses one; in a tie, it is the one that began with the fewest
        column = max(kept_counts, key=lambda name: (kept_counts[name], -original_counts[name]))
        kept_counts[column] -= 1

        rows = _select_grid(table, kept_counts)
        if not rows.empty:  # the sweep may have no combination of the kept levels
            chosen = rows
    return chosen


def _select_grid(table: DataFrame, level_counts: dict[str, int]) -> DataFrame:
    """Return the rows that remain if each key column keeps the given number of evenly spread levels."""
    rows = table
    for column, count in level_counts.items():
        kept_levels = select_levels(table, column, count)[column]
        rows = rows.loc[rows[column].isin(kept_levels)]
    return rows
