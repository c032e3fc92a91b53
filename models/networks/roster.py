"""The class Roster: the rows of a table, such as a table of parties, as nodes without links."""

import hashlib
import json
from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import cached_property
from pathlib import Path, PurePath
from typing import Self

import numpy as np

from ..spreadsheets import Spreadsheet
from ..spreadsheets.decimals import is_missing, with_points
from ..spreadsheets.flags import convert_flags
from .network import Network
from .phrases import count

__all__ = ["Roster"]


class Roster(Network):
    """A table with one node for each row, and one attribute for each column. Folders of results store it as a network.

    >>> Roster.of("survey.csv", {"name": ["ann", "bob"], "age": ["31", None]}).summary
    'survey.csv: 2 parties, with the columns name, age'
    """

    @classmethod
    def of(cls, name: str, columns: Mapping[str, Sequence[str | None]]) -> Self:
        """Return the table with these columns of texts. None is an empty entry."""
        rows = len(next(iter(columns.values()), ()))
        attributes = {column: tuple(entries) for column, entries in columns.items()}
        return cls(
            np.zeros(rows + 1, dtype=np.int32), np.zeros(0, dtype=np.int32), name=name, attributes=attributes
        )

    @classmethod
    def of_table(cls, name: str, table: Spreadsheet) -> Self:
        """Return the entries and the notes of a table."""
        columns = {column: [entry or None for entry in table.entries(column)] for column in table.columns}
        return replace(cls.of(name, columns), notes=table.notes)

    def spreadsheet(self) -> Spreadsheet:
        """Return the table of a data frame. This reverses `of_table`."""
        rows = [[entry or "" for entry in row] for row in zip(*self.columns.values(), strict=True)]
        places = [*range(self.n)]
        labels = self.columns.get("index", places)
        return Spreadsheet(Path("DataFrame"), 0, [*self.columns], places, rows, self.notes, labels)

    def column(self, name: str) -> str | None:
        """Return the column with a name, or else the only one that differs from it in capitals, or else None."""
        alike = [column for column in self.columns if column.lower() == name.lower()]
        if name in alike:
            return name
        return alike[0] if len(alike) == 1 else None

    def values(self, column: str) -> tuple[float | str | None, ...]:
        """Return the entries of a column, as numbers or Booleans where possible. A missing entry is None.

        >>> Roster.of("survey.csv", {"income": ["1.250", "980,5", "NA", "secret"]}).values("income")
        (1250.0, 980.5, None, 'secret')
        """
        if column not in self._values:
            entries = with_points(entry or "" for entry in self.columns[column])
            self._values[column] = convert_flags([_value(entry) for entry in entries])
        return self._values[column]

    @cached_property
    def _values(self) -> dict[str, tuple[float | str | None, ...]]:
        return {}

    @property
    def columns(self) -> Mapping[str, Sequence[str | None]]:
        """The entries of each column."""
        return self.attributes or {}

    @cached_property
    def digest(self) -> str:
        """SHA-256 of all columns, in hexadecimal digits."""
        return hashlib.sha256(json.dumps(self.columns).encode()).hexdigest()

    @property
    def summary(self) -> str:
        """One line with the name of the table, its number of rows, its first columns and the notes."""
        names = [*self.columns][:10]
        if len(self.columns) > 10:
            names.append("...")
        parties = count(self.n, "party").replace("partys", "parties")
        return "; ".join(
            [f"{PurePath(self.name).name}: {parties}, with the columns {', '.join(names)}", *self.notes]
        )


def _value(entry: str) -> float | str | None:
    if is_missing(entry):
        return None
    try:
        return float(entry)
    except ValueError:
        return entry
