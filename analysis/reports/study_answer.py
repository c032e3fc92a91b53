"""Fill in the answer of a study with the numbers of its runs.

The author of a study writes its answer as a template::

    Answer("Traitors gain {gain:.0%}.", gain=cell("traitor_gain", traitors=8), holds="gain > 0")

A *cell* says where a number is in a table: here, in the column `traitor_gain` and the row with 8 traitors. If the
number is 0.12, the answer becomes "Traitors gain 12 %." If it is negative, the condition `holds` is false, and the
answer is refused. With its field `of_rows`, a cell can also be the least or the greatest value of several rows, or
their count.

In the error messages, "its cell" and "its condition" refer to the answer.
"""

from collections.abc import Callable, Iterator, Mapping
from string import Formatter
from typing import Any, NamedTuple

import numpy as np
import pandas as pd

from ...core.errors import InputError, quote_value
from ...core.frame_types import AnySeries
from ...experiments.answer import Answer, Cell
from ...experiments.frames.summary_names import ENDS
from ...experiments.result import Result
from ...models.spreadsheets.conditions import evaluate_condition
from ..labels import number, span
from ..runs.outcomes import list_numeric_outcomes, list_properties
from ..runs.quantities import quantities
from ..statistics.of_result import summarise_result
from ..statistics.tallies import count_gaps

__all__ = ["fill_in_answer", "list_cited_columns"]


class _Placeholder(NamedTuple):
    """The place of a cell in a template, such as "{gain:.0%}"."""

    name: str
    format_spec: str
    wants_interval: bool  # "{gain!i}" adds the confidence interval


class _Interval(NamedTuple):
    """The confidence interval of a cell."""

    low: float
    high: float


class _Bounds(NamedTuple):
    """The value of a cell, and the most that it could be if runs were inconclusive or unfinished.

    If 6 of 10 runs agreed and 1 was inconclusive, the bounds are 0.6 and 0.7. This is not a confidence interval.
    """

    value: Any
    upper: Any


def fill_in_answer(answer: Answer, result: Result, tables: Mapping[str, pd.DataFrame]) -> str:
    """Return the text of an answer with its numbers. `tables` has the tables of the study's measures.

    If an interval reaches from 0 to 100 %, as in a preview, one sentence replaces all intervals.

    Raises InputError if a cell is missing, or the cells do not meet the answer's condition.
    """
    bounds_by_cell = {
        name: _read_cell(name, cell, _find_table(cell, result, tables)) for name, cell in answer.cells.items()
    }
    values = pd.DataFrame([{name: bounds.value for name, bounds in bounds_by_cell.items()}])
    if not _match_rows(answer.holds, values).all():
        raise InputError(f"these runs do not meet its condition {answer.holds}")

    intervals = {}
    has_useless_interval = False
    for placeholder in _list_placeholders(answer.text):
        if placeholder.wants_interval:
            cell = answer.cells[placeholder.name]
            interval = _read_interval(placeholder.name, cell, _find_table(cell, result, tables))
            intervals[placeholder.name] = interval
            is_percentage = placeholder.format_spec.endswith("%")
            if is_percentage and interval == _Interval(low=0, high=1):
                has_useless_interval = True

    if has_useless_interval:
        # if only the widest intervals were left out, their values would seem the most certain
        text = _fill_template(answer.text, bounds_by_cell, intervals={})
        return f"{text} There are too few runs for useful intervals."
    return _fill_template(answer.text, bounds_by_cell, intervals)


def _list_placeholders(template: str) -> list[_Placeholder]:
    return [part for part in _split_template(template) if isinstance(part, _Placeholder)]


def _split_template(template: str) -> Iterator[str | _Placeholder]:
    """Yield the plain texts and the placeholders of a template, in their order.

    >>> list(_split_template("Traitors gain {gain!i:.0%}."))
    ['Traitors gain ', _Placeholder(name='gain', format_spec='.0%', wants_interval=True), '.']
    """
    for text, name, format_spec, conversion in Formatter().parse(template):
        yield text
        if name:
            yield _Placeholder(name, format_spec or "", wants_interval=conversion == "i")


def _fill_template(
    template: str, bounds_by_cell: Mapping[str, _Bounds], intervals: Mapping[str, _Interval | None]
) -> str:
    """Replace the placeholders by their values. A cell that is not in `intervals` gets only its value."""
    pieces = []
    for part in _split_template(template):
        if isinstance(part, str):
            pieces.append(part)
            continue
        pieces.append(_format_bounds(bounds_by_cell[part.name], part.format_spec))
        if part.wants_interval and part.name in intervals:
            pieces.append(_format_interval(intervals[part.name], part.format_spec))
    return "".join(pieces)


def _read_interval(name: str, cell: Cell, table: pd.DataFrame) -> _Interval | None:
    """Return the interval of a cell. There is none with a single replicate, for example."""
    try:
        low_cell = cell.but(column=f"{cell.column}_low")  # a copy with the same rows
        high_cell = cell.but(column=f"{cell.column}_high")
        low = _read_cell(name, low_cell, table).value
        high = _read_cell(name, high_cell, table).value
    except InputError:
        return None
    return _Interval(low, high)


def _format_interval(interval: _Interval | None, format_spec: str) -> str:
    if interval is None:
        return " (no interval)"
    return f" ({span(_format_value(interval.low, format_spec), _format_value(interval.high, format_spec))})"


def list_cited_columns(answer: Answer, result: Result) -> list[str]:
    """Return the outcomes of the runs that the text of an answer names, so that a report can show its evidence."""
    cells = [answer.cells[placeholder.name] for placeholder in _list_placeholders(answer.text)]
    columns = dict.fromkeys(cell.column for cell in cells)
    outcomes = {*list_numeric_outcomes(result), *list_properties(result), *quantities}
    return [column for column in columns if column in outcomes]


def _find_table(cell: Cell, result: Result, tables: Mapping[str, pd.DataFrame]) -> pd.DataFrame:
    """Return the table of the first measure that has a cell's column, or else a summary of the runs.

    Unless `cell.table` is None, it limits the search to one measure, or to the "summary".
    """
    for name, table in tables.items():
        if cell.table in (None, name) and cell.column in table.columns:
            return table
    if cell.table not in (None, "summary"):
        raise InputError(f"the table {cell.table} has no column {quote_value(cell.column)}")
    # a derived column, such as `gain_low`, is in the summary of `gain`
    is_derived = cell.column.endswith(ENDS) and cell.column not in result.runs.columns
    outcome = cell.column.rpartition("_")[0] if is_derived else cell.column
    summary = summarise_result(result, [outcome])

    # a summary omits the factors that have a single level, but a cell can name them
    runs = result.runs
    omitted = [name for name in cell.row if name in runs.columns and name not in summary.columns]
    return summary.assign(**{name: runs[name].iloc[0] for name in omitted if runs[name].nunique() == 1})


def _read_cell(name: str, cell: Cell, table: pd.DataFrame) -> _Bounds:
    """Return the value of a cell, and its upper bound."""
    for column in (cell.column, *cell.row):  # `cell.row` is a dict, such as {"traitors": 8}
        if column not in table.columns:
            raise InputError(f"the table of its cell {name} has no column {quote_value(column)}")

    is_selected = _select_cell_rows(name, cell, table)
    values = table.loc[is_selected, cell.column]
    if cell.of_rows == "count":
        count = int(values.count())
        return _Bounds(count, count)
    is_ambiguous = cell.of_rows == "one" and len(values) > 1
    if values.empty or values.isna().any() or is_ambiguous:
        raise InputError(
            f"these runs have {len(values)} rows and {values.count()} values for its cell {name}"
        )

    # with "one", a single row is left, so `min` returns its value
    pick: Callable[[Any], Any] = max if cell.of_rows == "greatest" else min
    upper = _find_upper_bounds(table, cell.column)
    return _Bounds(pick(values.tolist()), pick(upper[is_selected].tolist()))


def _find_upper_bounds(table: pd.DataFrame, column: str) -> AnySeries:
    """Return the most that each value of a column could be.

    - A share with inconclusive runs has its bound in another column, such as `agreement_upper`.
    - A mean duration with unfinished runs has an infinite bound, because these runs might never end.
    - Any other value is its own bound.
    """
    upper = table.get(f"{column}_upper", table[column])
    has_unfinished_runs = count_gaps(table, column, "unfinished") > 0
    return upper.mask(has_unfinished_runs, np.inf)


def _select_cell_rows(name: str, cell: Cell, table: pd.DataFrame) -> Any:
    """Return whether each row has the levels of a cell and meets its condition."""
    is_selected = _match_rows(cell.where, table) if cell.where else np.ones(len(table), dtype=bool)
    for column, level in cell.row.items():
        spellings = [level, str(level)]  # a table can have the level 8 as the text "8"
        has_level = table[column].isna() if level is None else table[column].isin(spellings)
        # If `traitors=8` was never run, a count of 0 would mislead. If no row has `agreed=False`, 0 is the answer.
        may_be_absent = isinstance(level, bool)
        if not (has_level.any() or may_be_absent):
            raise InputError(f"these runs lack {column}={quote_value(level)} for its cell {name}")
        is_selected &= has_level.to_numpy()
    return is_selected


def _format_bounds(bounds: _Bounds, format_spec: str) -> str:
    """Return a single value, a range or a lower bound.

    >>> [_format_bounds(_Bounds(3, upper), "") for upper in (3, 5, np.inf)]
    ['3', '3–5', '≥ 3']
    """
    low = _format_value(bounds.value, format_spec)
    if bounds.upper == np.inf and bounds.value != np.inf:
        return f"≥ {low}"
    return span(low, _format_value(bounds.upper, format_spec))


def _match_rows(condition: str, table: pd.DataFrame) -> Any:
    """Return whether each row meets a condition. The condition may be untrusted, so it is not run as Python code."""
    columns = {str(name): table[name].reset_index(drop=True) for name in table.columns}
    rows_by_column = dict.fromkeys(columns, np.arange(len(table)))  # use all rows, in their order
    try:
        truth_values = evaluate_condition(condition, columns, rows_by_column)
        is_met = pd.Series(truth_values, index=range(len(table)))  # a single truth value applies to all rows
        return is_met.fillna(False).to_numpy(dtype=bool, copy=True)
    except Exception as error:  # a faulty condition can raise errors of many types
        raise InputError(f"its condition {condition} cannot be evaluated: {error}") from None


def _format_value(value: Any, format_spec: str) -> str:
    """Return a value in a format. A share gets more digits if it would be rounded to 0 % or 100 %.

    >>> _format_value(0.9996, ".0%"), _format_value(-0.5, ".0%"), _format_value(12345, "")
    ('99.96 %', '-50 %', '12,345')
    """
    if isinstance(value, str) or not format_spec:
        return f"{value:,}" if type(value) is int else number(value)
    try:
        text = format(value, format_spec)
    except ValueError as error:
        raise InputError(f"its format {format_spec} is invalid: {error}") from None

    if format_spec.endswith("%") and 1e-9 < value < 1 - 1e-9:
        for digits in range(1, 7):
            rounded_percentage = float(text[:-1])
            if rounded_percentage not in (0, 100):
                break
            text = f"{value:.{digits}%}"
    rounds_to_zero = set(text) <= set("-0.%")
    if rounds_to_zero:
        text = text.lstrip("-")
    return text.replace("%", " %")
