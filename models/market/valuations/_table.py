"""Supply and demand in a table, with one row for each unit. `file.py` describes the columns."""

from collections.abc import Collection, Iterator
from logging import getLogger
from math import isfinite
from typing import TYPE_CHECKING, Annotated, Final, Self

import numpy as np
from pydantic import Field, model_validator

from ....core.errors import InputError, quote_value, shorten_text
from ....core.parameters import is_complete
from ...networks.names import plain_id
from ...parties.table_parts import FromTable, notes_on
from ...spreadsheets import Spreadsheet
from ...spreadsheets.column_use import ColumnUse
from ...spreadsheets.decimals import is_error, is_missing, number_in
from ..supply_demand import Schedules
from . import Valuation

__all__ = ["High", "Low", "Tabulated"]

_COLUMNS: Final = ("trader", "side", "value")
_KNOWN: Final = (*_COLUMNS, "period", "quantity", "cost")
_MOST_UNITS: Final = 2_000_000  # a file of the largest size has fewer lines
_SIDES: Final = ("buyer", "seller")

Low = Annotated[
    float | None,
    Field(
        ge=0, title="Lowest permitted price (monetary units)", description="lowest permitted price; none: 0"
    ),
]
High = Annotated[
    float | None,
    Field(
        title="Highest permitted price (monetary units)",
        description="highest permitted price; none: twice the greatest value or cost so far",
    ),
]


class Tabulated(FromTable, Valuation):
    """Base of the valuations that read a table. A subclass declares the fields `low` and `high`."""

    if TYPE_CHECKING:
        low: float | None = None
        high: float | None = None

        def spreadsheet(self, known: Collection[str]) -> Spreadsheet: ...

    @model_validator(mode="after")
    def _can_be_read(self) -> Self:
        if is_complete():
            with self.reading("valuation"):
                self.build()
            for note in notes_on(self):  # a scenario repeats them as warnings
                getLogger(__name__).info("%s", note)
        return self

    @property
    def has_default_range(self) -> bool:
        """Whether the user has chosen neither end of the price range."""
        return self.low is None and self.high is None

    @property
    def notes(self) -> tuple[str, ...]:
        table = self.spreadsheet(_KNOWN)
        unused = (column for column in table.columns if column not in (*_KNOWN, "index"))
        return (*table.notes_with(unused), *table.notes_on_names("trader"))

    @property
    def summary(self) -> str:
        return ", ".join([self.build().summary, *self.notes])

    def describe_column_use(self) -> ColumnUse:
        return self.spreadsheet(_KNOWN).describe_column_use(read=_KNOWN)

    def build(self, rng: np.random.Generator | None = None) -> Schedules:
        table = self.spreadsheet(_KNOWN)
        sides: dict[str, str] = {}
        periods: dict[int, dict[str, list[float]]] = {}
        for row, (period, (trader, side, amount), quantity) in enumerate(
            zip(_periods(table), _units(table), _quantities(table), strict=True)
        ):
            if sides.setdefault(trader, side) != side:
                raise table.fault(
                    row, f"{quote_value(trader)} is both buyer and seller; use a different name for each side"
                )
            periods.setdefault(period, {}).setdefault(trader, []).extend([amount] * quantity)
        buyers, sellers = ([trader for trader in sides if sides[trader] == side] for side in _SIDES)
        for side, traders in zip(_SIDES, (buyers, sellers), strict=True):
            if not traders:
                raise InputError(f"{table.file}: there is no {side}", "add at least one")
        if 1 not in periods:
            raise InputError(f"{table.file}: the first period is {min(periods)}", "begin with period 1")
        markets, most = {}, 0.0
        for period, units in sorted(periods.items()):
            absent = [trader for trader in sides if trader not in units]
            if absent:
                raise InputError(
                    f"{table.file}: {quote_value(absent[0])} has no unit in period {period}",
                    "give each trader at least one line in each period of the table",
                )
            values, costs = (tuple(tuple(units[trader]) for trader in side) for side in (buyers, sellers))
            most = max(most, *map(max, units.values()))
            high = 2 * (most or 1.0) if self.high is None else self.high
            markets[period] = Schedules(values, costs, self.low or 0.0, high, str(self), (*buyers, *sellers))
        first = markets.pop(1)
        return first.with_shocks(markets) if markets else first


def _periods(table: Spreadsheet) -> Iterator[int]:
    """Check the names of the columns, and yield the period of each unit."""
    if lacking := [column for column in _COLUMNS if column not in table.columns]:
        found = shorten_text(",".join(table.columns) or "empty")
        where = (
            f"{table.file}, line {table.first}: the first line is"
            if table.labels is None
            else "the data frame has"
        )
        raise InputError(
            f"{where} {found}; it must name the columns {','.join(_COLUMNS)}", f"add {','.join(lacking)}"
        )
    if "period" not in table.columns:
        yield from (1 for _ in table.entries("trader"))
        return
    for row, entry in enumerate(table.entries("period")):
        whole = plain_id(entry)
        if not (whole.isdecimal() and len(whole) < 10 and int(whole) >= 1):
            raise table.fault(row, f"the period is {quote_value(entry)}; write a whole number >= 1")
        yield int(whole)


def _quantities(table: Spreadsheet) -> Iterator[int]:
    """Yield the number of units in each row."""
    total = 0
    entries = table.numbers("quantity") if "quantity" in table.columns else ["1"] * len(table.rows)
    for row, entry in enumerate(entries):
        number = number_in(entry) or 0.0
        if number < 1 or not number.is_integer() or (total := total + int(number)) > _MOST_UNITS:
            raise table.fault(
                row,
                f"the quantity is {quote_value(entry)}; write whole numbers >= 1 with a sum of at most {_MOST_UNITS:,}",
            )
        yield int(number)


def _units(table: Spreadsheet) -> Iterator[tuple[str, str, float]]:
    """Yield the trader, the side and the value or cost of each unit."""
    columns = table.entries("trader"), table.entries("side"), table.numbers("value")
    costs = table.numbers("cost") if "cost" in table.columns else [""] * len(table.rows)
    for row, (trader, side, value, cost) in enumerate(zip(*columns, costs, strict=True)):
        amount, other = (cost, value) if side.lower() == "seller" and not is_missing(cost) else (value, cost)
        if amount and not is_missing(other) and number_in(other) not in (0, number_in(amount)):
            raise table.fault(
                row,
                f"the value is {quote_value(value)} and the cost is {quote_value(cost)}; leave one of them empty",
            )
        for column, entry in zip(_COLUMNS, (trader, side, amount), strict=True):
            if not entry or is_error(entry):
                raise table.fault(row, f"the {column} is missing; add it, or delete the line")
        if side.lower() not in _SIDES:
            raise table.fault(row, f"unknown side {quote_value(side)}; write {' or '.join(_SIDES)}")
        try:
            number = float(amount)
        except ValueError:
            raise table.fault(
                row, f"the value {quote_value(amount)} is not a number; write a number such as 3.5"
            ) from None
        if not (isfinite(number) and number >= 0):
            raise table.fault(row, f"the value is {shorten_text(amount)}; use a finite number >= 0")
        yield trader, side.lower(), _restore_decimal(number)


def _restore_decimal(number: float) -> float:
    """Return the short decimal that a number of single precision stands for, as in Stata; else the number itself.

    Otherwise, a buyer with the value 2.3 could bid only 2.29. Single precision keeps at most seven digits.

    >>> _restore_decimal(2.299999952316284), _restore_decimal(12345.669921875), _restore_decimal(2.29999995)
    (2.3, 12345.67, 2.29999995)
    """
    if number.is_integer():
        return number
    decimal = float(np.format_float_scientific(np.float32(number), precision=6))
    return decimal if float(np.float32(decimal)) == number else number
