"""Observed trades in which each negotiation has its own limits: the buyer's value and the seller's cost."""

from dataclasses import replace
from typing import Any

from ...core.errors import UnknownNameError
from ...models.bargaining.domains.trade import Trade
from ...models.spreadsheets.decimals import number_in
from ..questions.fitting.exports import Export, report_omission
from .tables import column_numbers, require_columns

__all__ = ["LIMITS", "assign_limits", "build_trades", "note_unused_limits"]

LIMITS = {"value": "buyer", "cost": "seller"}
"""The role to which each limit belongs."""


def assign_limits(table: Export) -> Export:
    """Return a table of persons in which only buyers have a value, and only sellers a cost, by the column `role`."""
    columns = [column for column in table.columns if column != "role"]
    rows = []
    for row, entries in enumerate(table.rows):
        cells = dict(zip(table.columns, entries, strict=True))
        role = cells["role"].casefold()
        if role not in LIMITS.values():
            raise table.fault(row, str(UnknownNameError("role", cells["role"], LIMITS.values())))
        rows.append([cells[column] if LIMITS.get(column, role) == role else "" for column in columns])
    return replace(table, columns=columns, rows=rows)


def note_unused_limits(table: Export, trade: Trade) -> Export:
    """Return the table with a note on each limit that both the domain and a column give."""
    for name in LIMITS:
        common = getattr(trade, name)
        found = [column for column in table.original if column.lower().rpartition(".")[2] == name]
        if common is None:
            continue
        if name in table.columns:
            if {*map(number_in, table.numbers(name))} != {common}:
                note = f"the {name} of the domain is left out, because each row has its own"
                table = table.with_note(report_omission(note))
        elif found:
            advice = f"add '{name}={found[0]}' to columns to use it"
            note = (
                f"the column {found[0]} is left out, because the domain gives all rows one {name} ({advice})"
            )
            table = table.with_note(report_omission(note))
    return table


def build_trades(table: Export, trade: Trade, prices: list[Any]) -> list[Trade]:
    """Return the domain of each row. An end of the price range that was not given grows to cover the row's numbers."""
    names = [name for name in LIMITS if name in table.columns or getattr(trade, name) is None]
    require_columns(table, names)
    limits = {name: column_numbers(table, name) for name in names}

    trades = []
    for row, price in enumerate(prices):
        own = trade.model_copy(update={name: limits[name][row] for name in names})
        numbers = [
            number for number in (*own.ends, own.value, own.cost, price) if isinstance(number, int | float)
        ]
        ends = {"low": min(numbers), "high": max(numbers)}
        free = {name: end for name, end in ends.items() if vars(trade)[name] is None}
        trades.append(own.model_copy(update=free))
    return trades
