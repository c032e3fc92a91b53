"""Tables of observed deals: the checks of their columns, and the frames that are computed from them."""

from dataclasses import replace
from typing import NamedTuple

import pandas as pd

from ...core.errors import InputError, UnknownNameError, quote_value
from ...models.deals.deal import Ending
from ...models.spreadsheets import Spreadsheet
from ...models.spreadsheets.decimals import number_in
from ..questions.fitting.exports import Export

__all__ = ["Frames", "by_group", "column_numbers", "lacks_deal", "require_columns"]


class Frames(NamedTuple):
    """The frames `runs` and `steps` of observed deals. Negotiations have no steps."""

    runs: pd.DataFrame
    steps: pd.DataFrame


def by_group(table: Export) -> Export:
    """Return one row for each group and period of an export that has a row for each person."""
    firsts: dict[tuple[str, ...], int] = {}
    rows = [[*row] for row in table.rows]
    for row, key in enumerate(table.keys("session", "group", "period")):
        first = rows[firsts.setdefault(key, row)]
        for place, entry in enumerate(rows[row]):
            if entry and first[place] not in ("", entry):
                fault = f"its group has two values of {table.columns[place]}, {first[place]} and {entry}"
                if table.columns[place] in ("value", "cost"):
                    raise table.fault(
                        row, f"{fault}; add 'role=COLUMN' to columns to say who buys and who sells"
                    )
                raise table.fault(row, f"{fault}; choose one person of each group with where")
            first[place] = first[place] or entry
    lines, kept = [table.lines[row] for row in firsts.values()], [rows[row] for row in firsts.values()]
    return replace(table, lines=lines, rows=kept).with_note("the rows of a group and period count as one")


def lacks_deal(table: Spreadsheet) -> list[bool]:
    """Return for each row whether the column `ending`, if there is one, says that no deal was honoured."""
    endings = table.entries("ending") if "ending" in table.columns else [Ending.AGREED] * len(table.rows)
    for row, ending in enumerate(endings):
        if ending not in tuple(Ending):
            raise table.fault(row, str(UnknownNameError("ending", ending, map(str, Ending))))
    return [ending != Ending.AGREED for ending in endings]


def require_columns(table: Spreadsheet, columns: list[str]) -> None:
    """Raise InputError if a table lacks one of the columns."""
    if lacking := [name for name in columns if name not in table.columns]:
        advice = f"name yours with columns=['{lacking[0]}=COLUMN']"
        raise InputError(
            f"{table.file}: there is no column {quote_value(lacking[0])}",
            f"give {', '.join(columns)}, or {advice}",
        )


def column_numbers(table: Spreadsheet, column: str, least: int | None = None) -> list[float]:
    """Return the numbers of a column. With `least`, they must be whole, and at least this number."""
    numbers, rule = [], "a number" if least is None else f"a whole number >= {least}"
    for row, entry in enumerate(table.numbers(column)):
        number = number_in(entry)
        if number is None or (least is not None and (number < least or number % 1)):
            raise table.fault(row, f"the {column} is {quote_value(entry)}; write {rule}")
        numbers.append(number)
    return numbers
