"""Cells: the values of a summary as texts, each with its confidence interval and the numbers of runs that lack it.

A summary has several columns for a result `x`, which become one cell:

=======================  ===================  ===========================================================
Columns besides `x`      Cell                 Meaning
=======================  ===================  ===========================================================
`x_low`, `x_high`        0.5 (0.2 to 0.8)     A mean with its confidence interval
`x_upper`                0–0.7                A range, because some runs are inconclusive
`x_unfinished`           ≥ 12 (3 unfinished)  A lower bound, because some durations had not ended
`x_missing` and similar  0.5 (2 missing)      A *gap*: the number of runs that lack a value, and why
=======================  ===================  ===========================================================
"""

import math
from collections.abc import Callable, Iterable, Sequence
from typing import Any, NamedTuple

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...experiments.frames.summary_names import ENDS, GAPS
from ..labels import headings, number, span
from .excerpts import describe_excerpt, select_excerpt

__all__ = [
    "Cell",
    "RunCount",
    "align_columns",
    "build_cells",
    "count_decimals",
    "count_row_decimals",
    "drop_empty_columns",
    "find_symbols",
    "format_cells",
    "format_plain_table",
    "round_to_intervals",
    "round_to_margin",
]

_NUMERICAL_ERROR = 1e-6  # what rounding or a tolerance can leave of a mean that is really 0
_MIN_PLAIN_NUMBER = 1e-4  # smaller numbers get an exponent

_Format = Callable[[Any], str]


class RunCount(NamedTuple):
    """A number of runs that a cell mentions, why it does so, and its `text` in the cell, such as "2 missing"."""

    reason: str
    runs: int
    text: str


class Cell(NamedTuple):
    """A value with its details. The numbers are already rounded, and each kind of table arranges them in its own way.

    >>> str(Cell("0.5", ("0.2", "0.8"), (RunCount("missing", 2, "2 missing"),)))
    '0.5 (0.2 to 0.8; 2 missing)'
    """

    value: str = ""  # with the signs for the three flags below
    interval: tuple[str, str] | None = None
    counts: tuple[RunCount, ...] = ()
    is_range: bool = False
    is_lower_bound: bool = False
    is_unproven: bool = False  # whether some runs are outside the proven bounds

    def __str__(self) -> str:
        details = [count.text for count in self.counts]
        if self.interval:
            details.insert(0, " to ".join(self.interval))
        return f"{self.value} ({'; '.join(details)})".strip() if details else self.value

    @property
    def is_empty(self) -> bool:
        """Whether the cell shows nothing."""
        return not (self.value or self.counts)


def format_plain_table(table: pd.DataFrame) -> str:
    """Return a table as a text with aligned columns. `select_excerpt` shortens a long one.

    >>> table = pd.DataFrame({"rule": ["linear"], "share": [0.5], "share_low": [0.2], "share_high": [0.8]})
    >>> print(format_plain_table(table))
    Rule    Share
    linear  0.5 (0.2 to 0.8)
    """
    table = drop_empty_columns(table)
    texts_by_column = format_cells(table)
    lines = align_columns(zip(headings(texts_by_column), texts_by_column.values(), strict=True))
    if note := describe_excerpt(table):
        lines.append(note)
    return "\n".join(lines)


def align_columns(columns: Iterable[tuple[str, list[str]]]) -> list[str]:
    """Return the lines of a table, from the title and the texts of each column."""
    aligned_columns = []
    for title, texts in columns:
        column = [title, *texts]
        width = max(map(len, column))
        aligned_columns.append([text.ljust(width) for text in column])
    return ["  ".join(row).rstrip() for row in zip(*aligned_columns, strict=True)]


def drop_empty_columns(table: pd.DataFrame) -> pd.DataFrame:
    """Return a table without its empty columns.

    >>> drop_empty_columns(pd.DataFrame({"rule": ["linear"], "theory": [None], "unsafe_by": [""]})).columns.tolist()
    ['rule']
    """
    results_with_notes = _find_results_with_gap_notes(table)
    kept = []
    for column in table.columns:
        has_content = any(number(value) != "" for value in table[column])
        if has_content or column in results_with_notes:
            kept.append(column)
    return table[kept] if kept else table


def _find_results_with_gap_notes(table: pd.DataFrame) -> set[str]:
    """Return the results whose cells have a text even without a value.

    With a column such as `x_untested`, a cell of `x` reads "(3 untested)". A column `x_missing` does not count,
    because an empty cell already says that the values are missing.
    """
    reasons = tuple(gap for gap in GAPS if gap != "missing")
    return {str(column).rpartition("_")[0] for column in table.columns if str(column).endswith(reasons)}


def format_cells(
    table: pd.DataFrame, *, equal_decimals: bool = False, intervals: bool = True
) -> dict[Any, list[str]]:
    """Return the cells of `build_cells` as texts.

    >>> table = pd.DataFrame({"x": [0.5, 12], "x_low": [0.25, 9], "x_high": [0.75, 15], "x_unfinished": [0, 3]})
    >>> format_cells(table, equal_decimals=True)
    {'x': ['0.50 (0.25 to 0.75)', '≥ 12.00 (3 unfinished)']}
    >>> format_cells(pd.DataFrame({"x": [0, 1], "x_upper": [0.7, 1], "x_inconclusive": [14, 0]}))
    {'x': ['0–0.7 (14 inconclusive)', '1']}
    """
    cells_by_column = build_cells(table, equal_decimals=equal_decimals, intervals=intervals)
    return {column: list(map(str, cells)) for column, cells in cells_by_column.items()}


def build_cells(
    table: pd.DataFrame, *, equal_decimals: bool = False, intervals: bool = True
) -> dict[Any, list[Cell]]:
    """Return the cells of each column that has values. Ranges, intervals and gaps are in the column of their value.

    With `equal_decimals`, all numbers of a column with intervals have equally many decimals, unless these would hide a
    small mean. Without `intervals`, the cells have only the values and their gaps.
    """
    # columns such as `x_low` and `x_missing` get no cells of their own
    detail_columns = {f"{column}{suffix}" for column in table.columns for suffix in ENDS}
    value_columns = [column for column in table.columns if column not in detail_columns]
    is_change = "against" in table.attrs  # the values are differences from a baseline
    shown = select_excerpt(table)
    rows = shown.to_dict("records")

    cells_by_column = {}
    for column in value_columns:
        has_interval = f"{column}_low" in table.columns
        formats = _choose_formats(shown, column) if equal_decimals and has_interval else [number] * len(rows)
        column_cells = [
            _build_cell(row, column, format_number, is_change, intervals)
            for row, format_number in zip(rows, formats, strict=True)
        ]
        # a table without rows keeps all its headings
        if not rows or not all(cell.is_empty for cell in column_cells):
            cells_by_column[column] = column_cells
    return cells_by_column


def find_symbols(table: pd.DataFrame, *, equal_decimals: bool = False) -> set[str]:
    """Return the symbols that the cells of a table need: "≥" for lower bounds, and "–" for ranges.

    >>> find_symbols(pd.DataFrame({"x": [3], "x_upper": [3], "x_unfinished": [2]}))
    {'≥'}
    >>> find_symbols(pd.DataFrame({"x": [0], "x_upper": [0.7]}))
    {'–'}
    """
    symbols = set()
    for cells in build_cells(table, equal_decimals=equal_decimals).values():
        if any(cell.value.startswith("≥") for cell in cells):  # a measure can also write such texts itself
            symbols.add("≥")
        if any(cell.is_range for cell in cells):
            symbols.add("–")
    return symbols


def _choose_formats(table: pd.DataFrame, column: Any) -> Sequence[_Format]:
    """Return the format of each row. All have equally many decimals, except those whose mean needs more."""
    means = table[column].to_numpy(dtype=float)
    margins = (table[f"{column}_high"] - table[f"{column}_low"]).to_numpy(dtype=float) / 2
    if not _MIN_PLAIN_NUMBER <= _find_greatest(means) < 1e7:
        return [_build_format(".2e")] * len(table)

    common, row_decimals = count_row_decimals(means, margins)
    is_tiny = np.fmax(np.abs(means), margins) < _MIN_PLAIN_NUMBER
    return [
        _build_format(".1e" if tiny and decimals > common else f"z.{decimals}f")
        for decimals, tiny in zip(row_decimals, is_tiny, strict=True)
    ]


def count_row_decimals(means: NDArray[np.float64], margins: NDArray[np.float64]) -> tuple[int, list[int]]:
    """Return the decimals of a column of means, and those of each row. A small, precise mean can need more.

    The margin of error is NaN if a mean has no interval.

    >>> count_row_decimals(np.array([0.944, 0.931, 0.00022]), np.array([0.2, 0.05, 0.0001]))
    (3, [3, 3, 5])
    """
    greatest = _find_greatest(means)
    narrowest = float(margins[margins > 0].min(initial=np.inf))
    common = _choose_decimals(greatest, margin_of_error=narrowest)
    noise = _NUMERICAL_ERROR * min(greatest, 1)
    rows = zip(means, np.nan_to_num(margins), strict=True)
    return common, [_choose_row_decimals(mean, margin, common, noise) for mean, margin in rows]


def _find_greatest(means: NDArray[np.float64]) -> float:
    """Return the greatest finite magnitude. It is 1 if all means are 0, which has no significant digits to count."""
    return float(np.abs(means[np.isfinite(means)]).max(initial=0.0)) or 1.0


def _choose_row_decimals(mean: float, margin_of_error: float, decimals: int, noise: float) -> int:
    """Return the `decimals` of the column, or more if a precise mean needs them for two digits."""
    lost_detail = max(abs(mean - round(mean, decimals)), margin_of_error) if math.isfinite(mean) else 0
    if not noise < lost_detail < 10**-decimals:  # rounding hides nothing, or less than the margin of error
        return decimals
    return max(decimals, count_decimals(max(abs(mean), margin_of_error), digits=2))


def _build_format(specification: str) -> _Format:
    return lambda value: format(value, specification) if pd.notna(value) else ""


def _choose_decimals(mean: float, margin_of_error: float) -> int:
    """Return the decimals that show two digits of the margin of error, but two to four digits of the mean.

    A mean below 1, such as a share, gets at most three digits.

    >>> _choose_decimals(31.4159, margin_of_error=2.5), _choose_decimals(31.4159, margin_of_error=0.0025)
    (1, 2)
    """
    if math.isinf(margin_of_error):  # no row has an interval
        return count_decimals(mean, digits=3)
    wanted = count_decimals(margin_of_error, digits=2)
    fewest = count_decimals(mean, digits=2)
    most = count_decimals(mean, digits=3 if mean < 1 else 4)
    return max(fewest, min(wanted, most))


def count_decimals(value: float, digits: int) -> int:
    """Return how many decimals show this many significant digits of a positive value."""
    return max(digits - 1 - math.floor(math.log10(value)), 0)


def round_to_intervals(table: pd.DataFrame) -> pd.DataFrame:
    """Return a table whose means and intervals have no more digits than two of their margin of error.

    >>> round_to_intervals(pd.DataFrame({"x": [0.08727, 1.2345], "x_low": [0, None], "x_high": [0.4412, None]}))
            x  x_low  x_high
    0  0.0900    0.0    0.44
    1  1.2345    NaN     NaN
    """
    table = table.copy()
    for column in table.columns:
        ends = table.filter([f"{column}_low", f"{column}_high"]).select_dtypes("number")
        if len(ends.columns) == 2:
            margins = (ends.iloc[:, 1] - ends.iloc[:, 0]).astype(float) / 2
            for name in table.filter([column, f"{column}_upper", *ends.columns]).select_dtypes(float):
                table[name] = list(map(round_to_margin, table[name].astype(float), margins, strict=True))
    return table


def round_to_margin(value: float, margin_of_error: float) -> float:
    """Return a value with the decimals of two digits of its margin. A mean just below 1 stays below it.

    >>> round_to_margin(-0.0845, 0.3), round_to_margin(0.9983, 0.12), round_to_margin(0.123456, math.nan)
    (-0.08, 0.998, 0.123456)
    """
    if not (0 < margin_of_error < math.inf and math.isfinite(value)):
        return value
    decimals = count_decimals(margin_of_error, digits=2)
    while round(value, decimals) == 1 and value < 1 - _NUMERICAL_ERROR:  # it could hide a rare failure
        decimals += 1
    return round(value, decimals) + 0


def _build_cell(
    row: dict[Any, Any], column: Any, format_number: _Format, is_change: bool, intervals: bool
) -> Cell:
    """Return a value with its interval, and with the numbers of runs that lack it. A lower bound has no interval."""
    value = format_number(row[column])
    upper, low, high = (format_number(row.get(f"{column}_{end}")) for end in ("upper", "low", "high"))
    is_range = bool(value and upper) and value != upper
    if is_range:
        value = span(value, upper)

    counts = {gap: row.get(f"{column}_{gap}", 0) for gap in GAPS}
    if not value:  # an empty cell already says that all values are missing
        del counts["missing"]
    gaps = tuple(RunCount(gap, count, f"{number(count)} {gap}") for gap, count in counts.items() if count > 0)

    # a difference of unfinished durations can err in both directions, so it is not a bound
    if value and counts["unfinished"] > 0 and not is_change:
        return Cell(f"≥ {value}", counts=gaps, is_range=is_range, is_lower_bound=True)
    has_interval = intervals and value and low and high
    return Cell(value, (low, high) if has_interval else None, gaps, is_range=is_range)
