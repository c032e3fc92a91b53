"""Cells: the values of a summary as texts, each with its confidence interval and the numbers of runs that lack it.

A summary has several columns for a result `x`, which become one cell. `x_low` and `x_high` are its confidence
*interval*, as in "0.5 (0.2 to 0.8)". If runs are inconclusive, the value itself is a *range* from `x` to `x_upper`, as
in "0–0.7". A *gap* is a reason why runs lack a final value, and a column such as `x_unfinished` counts them. Unfinished
durations make the mean a lower bound, as in "≥ 12 (3 unfinished)".
"""

import math
from collections.abc import Callable
from typing import Any, NamedTuple

import numpy as np
import pandas as pd

from ...experiments.frames.summary_names import ENDS, GAPS
from ..labels import headings, number, span
from .excerpts import describe_excerpt, select_excerpt

__all__ = ["cells", "drop_empty_columns", "find_symbols", "plain"]


class _Cell(NamedTuple):
    text: str
    is_lower_bound: bool
    is_range: bool


def plain(table: pd.DataFrame) -> str:
    """Return a table as a text with aligned columns. `select_excerpt` shortens a long one.

    >>> print(plain(pd.DataFrame({"rule": ["linear"], "share": [0.5], "share_low": [0.2], "share_high": [0.8]})))
    Rule    Share
    linear  0.5 (0.2 to 0.8)
    """
    shown = cells(drop_empty_columns(table))
    columns = [[title, *texts] for title, texts in zip(headings(shown), shown.values(), strict=True)]
    widths = [max(map(len, column)) for column in columns]
    lines = ["  ".join(map(str.ljust, row, widths)).rstrip() for row in zip(*columns, strict=True)]
    return "\n".join([*lines, *filter(None, [describe_excerpt(drop_empty_columns(table))])])


def drop_empty_columns(table: pd.DataFrame) -> pd.DataFrame:
    """Return a table without its empty columns.

    >>> drop_empty_columns(pd.DataFrame({"rule": ["linear"], "theory": [None], "unsafe_by": [""]})).columns.tolist()
    ['rule']
    """
    # an empty column stays if its cells will say why the runs have no value
    reasons = tuple(gap for gap in GAPS if gap != "missing")
    explained = {str(column).rpartition("_")[0] for column in table.columns if str(column).endswith(reasons)}
    filled = [column for column in table.columns if column in explained or any(map(number, table[column]))]
    return table[filled] if filled else table


def cells(table: pd.DataFrame, *, equal: bool = False) -> dict[Any, list[str]]:
    """Return the texts of each column that has values. Ranges, intervals and gaps are in the column of their value.

    With `equal`, all numbers of a column with intervals have equally many decimals.

    >>> table = pd.DataFrame({"x": [0.5, 12], "x_low": [0.25, 9], "x_high": [0.75, 15], "x_unfinished": [0, 3]})
    >>> cells(table, equal=True)
    {'x': ['0.50 (0.25 to 0.75)', '≥ 12.00 (3 unfinished)']}
    >>> cells(pd.DataFrame({"x": [0, 1], "x_upper": [0.7, 1], "x_inconclusive": [14, 0]}))
    {'x': ['0–0.7 (14 inconclusive)', '1']}
    """
    columns = _build_cells(table, equal)
    return {name: [cell.text for cell in column] for name, column in columns.items()}


def find_symbols(table: pd.DataFrame, *, equal: bool = False) -> set[str]:
    """Return the symbols that the `cells` of a table need: "≥" for lower bounds, and "–" for ranges.

    >>> find_symbols(pd.DataFrame({"x": [3], "x_upper": [3], "x_unfinished": [2]}))
    {'≥'}
    >>> find_symbols(pd.DataFrame({"x": [0], "x_upper": [0.7]}))
    {'–'}
    """
    shown = select_excerpt(table)
    symbols = set()
    for name, column in _build_cells(table, equal).items():
        if any(cell.is_lower_bound for cell in column):
            symbols.add("≥")
        if any(cell.is_range for cell in column):
            symbols.add("–")
        for value in (name, *shown[name]):
            if isinstance(value, str):  # measures and comparisons can supply texts, such as "≥ 3"
                symbols |= {"≥", "–"} & set(value)
    return symbols


def _build_cells(table: pd.DataFrame, equal: bool) -> dict[Any, list[_Cell]]:
    detail_columns = {f"{column}{end}" for column in table.columns for end in ENDS}
    value_columns = [column for column in table.columns if column not in detail_columns]
    is_change = "against" in table.attrs
    shown = select_excerpt(table)
    rows = shown.to_dict("records")

    cells_by_column = {}
    for column in value_columns:
        has_interval = f"{column}_low" in table.columns
        format_number = _choose_number_format(shown, column) if equal and has_interval else number
        column_cells = [_format_cell(row, column, format_number, is_change) for row in rows]
        if any(cell.text for cell in column_cells) or not rows:
            cells_by_column[column] = column_cells
    return cells_by_column


def _choose_number_format(table: pd.DataFrame, column: Any) -> Callable[[Any], str]:
    """Return a function that writes numbers with two to four digits of the greatest mean, as its intervals need."""
    means = table[column].to_numpy(dtype=float)
    greatest = float(np.abs(means[np.isfinite(means)]).max(initial=0.0)) or 1.0
    if not 1e-4 <= greatest < 1e7:
        return lambda value: f"{value:.2e}" if pd.notna(value) else ""

    widths = (table[f"{column}_high"] - table[f"{column}_low"]).to_numpy(dtype=float)
    narrowest = float(widths[widths > 0].min(initial=np.inf))

    # show two digits of the narrowest margin of error, within the limits for the greatest mean
    leading_place = -math.floor(math.log10(greatest))  # of the first digit: 2 for 0.03, and -1 for 30
    needed_decimals = (
        leading_place + 2 if math.isinf(narrowest) else -math.floor(math.log10(narrowest / 2)) + 1
    )
    min_decimals = max(leading_place + 1, 0)
    max_decimals = leading_place + (2 if greatest < 1 else 3)
    decimals = max(min(needed_decimals, max_decimals), min_decimals)
    return lambda value: f"{value:z.{decimals}f}" if pd.notna(value) else ""


def _format_cell(
    row: dict[Any, Any], column: Any, format_number: Callable[[Any], str], is_change: bool
) -> _Cell:
    """Return a value with its interval, and with the numbers of runs that lack it. A lower bound has no interval."""
    value = format_number(row[column])
    upper, low, high = (format_number(row.get(f"{column}_{end}")) for end in ("upper", "low", "high"))
    is_range = bool(value) and upper not in ("", value)
    if is_range:
        value = span(value, upper)

    counts = {gap: row.get(f"{column}_{gap}", 0) for gap in GAPS}
    # an empty cell already says that all values are missing
    notes = [f"{number(n)} {gap}" for gap, n in counts.items() if n > 0 and (value or gap != "missing")]
    is_lower_bound = bool(value) and counts["unfinished"] > 0 and not is_change
    if is_lower_bound:
        value = f"≥ {value}"
    elif value and low and high:
        notes.insert(0, f"{low} to {high}")
    text = f"{value} ({'; '.join(notes)})".strip() if notes else value
    return _Cell(text, is_lower_bound, is_range)
