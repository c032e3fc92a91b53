"""The base class of tables of parties."""

from abc import abstractmethod
from typing import TYPE_CHECKING, Annotated, Final

import numpy as np
from pydantic import Field

from ...networks.built import build
from ...networks.roster import Roster
from ...spreadsheets.column_use import ColumnUse
from ..table_parts import FromTable

__all__ = ["NAMES", "Names", "Table"]


NAMES: Final = ("name", "names", "label", "party", "person", "node", "id", "member", "country", "respondent")
"""Usual columns with the names of the parties, with the most likely one first."""

Names = Annotated[
    str | None,
    Field(
        title="Column of party names",
        description="column with the names of the parties; none: the column that matches the nodes best",
    ),
]


class Table(FromTable):
    """Base of the tables of parties. Subclasses have the fields `names` and `missing`."""

    if TYPE_CHECKING:
        names: str | None = None
        missing: float | str | None = None

    @property
    def roster(self) -> Roster:
        """The rows, which are read only once."""
        roster: Roster = build(self, np.random.default_rng(0))
        return roster

    @property
    def notes(self) -> tuple[str, ...]:
        return self.roster.notes

    @property
    def summary(self) -> str:
        return self.roster.summary

    @property
    def is_random(self) -> bool:
        """Always False."""
        return False

    def describe_column_use(self) -> ColumnUse:
        """Return all columns as unread, because only the scenario knows which ones it needs."""
        return self.roster.spreadsheet().describe_column_use(read=())

    @abstractmethod
    def build(self, rng: np.random.Generator | None = None) -> Roster:
        """Return the rows."""
