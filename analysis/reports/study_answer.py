"""The answer of a study, filled in from the tables of its results."""

from collections.abc import Callable, Mapping
from string import Formatter
from typing import Any

import numpy as np
import pandas as pd

from ...agents.errors import InputError, quoted
from ...experiments.answer import Answer, Cell
from ...experiments.designs.conditions import evaluated
from ...experiments.result import Result
from ..drawing.labels import number
from ..statistics.of_result import summary_of

__all__ = ["cell_values", "filled"]


def filled(answer: Answer, result: Result, tables: Mapping[str, pd.DataFrame]) -> str:
    """Return the text of an answer with its numbers. `tables` has the tables of the study's measures.

    Raises
    ------
    InputError
        If a cell is missing, or the cells do not meet the answer's condition.
    """
    values = cell_values(answer, result, tables)
    if not _true_rows(answer.holds, pd.DataFrame([values])).all():
        raise InputError(f"these runs do not meet its condition {answer.holds}")
    parts = Formatter().parse(answer.text)
    return "".join(
        text + (_written(values[name], form or "") if name else "") for text, name, form, _ in parts
    )


def cell_values(answer: Answer, result: Result, tables: Mapping[str, pd.DataFrame]) -> dict[str, Any]:
    """Return the value of each cell of an answer, or raise InputError if one is missing."""
    return {name: _value(name, cell, _table(cell, result, tables)) for name, cell in answer.cells.items()}


def _table(cell: Cell, result: Result, tables: Mapping[str, pd.DataFrame]) -> pd.DataFrame:
    for name, table in tables.items():
        if cell.table in (None, name) and cell.column in table.columns:
            return table
    if cell.table not in (None, "summary"):
        raise InputError(f"the table {cell.table} has no column {quoted(cell.column)}")
    own = (
        cell.column
        if cell.column in result.runs.columns
        else cell.column.removesuffix("_low").removesuffix("_high")
    )
    return summary_of(result, [own])


def _value(name: str, cell: Cell, table: pd.DataFrame) -> Any:
    fits = _true_rows(cell.where, table) if cell.where else np.ones(len(table), dtype=bool)
    for column, level in cell.row.items():
        if column not in table.columns:
            raise InputError(f"the table of its cell {name} has no column {quoted(column)}")
        entries = table[column]
        fits &= (entries.isna() if level is None else entries.isin([level, str(level)])).to_numpy()
    values = table.loc[fits, cell.column]
    if cell.of_rows == "count":
        return int(values.notna().sum())
    if values.empty or values.isna().any() or (cell.of_rows == "one" and len(values) > 1):
        raise InputError(
            f"these runs have {len(values)} rows and {values.count()} values for its cell {name}"
        )
    pick: Callable[[Any], Any] = max if cell.of_rows == "greatest" else min
    return pick(values.tolist())


def _true_rows(condition: str, table: pd.DataFrame) -> Any:
    """Return whether each row meets a condition. A folder of unknown origin can contain it, so no Python code runs."""
    columns = {str(name): table[name].reset_index(drop=True) for name in table.columns}
    try:
        found = evaluated(condition, columns, dict.fromkeys(columns, np.arange(len(table))))
        return pd.Series(found, index=range(len(table))).fillna(False).to_numpy(dtype=bool, copy=True)
    except Exception as error:  # the type depends on the reason
        raise InputError(f"its condition {condition} cannot be evaluated: {error}") from None


def _written(value: Any, form: str) -> str:
    """Return a value in a format. A share that is not 0 or 1 gets the digits that show this.

    >>> _written(0.9996, ".0%"), _written(-0.5, ".0%"), _written(12345, "")
    ('99.96 %', '-50 %', '12,345')
    """
    if isinstance(value, str) or not form:
        return f"{value:,}" if type(value) is int else number(value)
    try:
        text = format(value, form)
    except ValueError as error:
        raise InputError(f"its format {form} is invalid: {error}") from None
    for digits in range(1, 7):
        if form.endswith("%") and 1e-9 < value < 1 - 1e-9 and float(text[:-1]) in (0, 100):
            text = f"{value:.{digits}%}"
    return text.replace("%", " %")
