"""Tables of parties: a file of the user, or a data frame."""

from abc import abstractmethod
from typing import TYPE_CHECKING, Annotated, Any, Final

import numpy as np
from pydantic import BeforeValidator, Field, PlainSerializer, WithJsonSchema

from ....agents.catalogue import Catalogue, FileCatalogue
from ....agents.errors import InputError, quoted
from ...networks.built import build
from ...networks.roster import Roster
from ...spreadsheets import SUFFIXES
from ..table_parts import FromTable

__all__ = ["NAMES", "Names", "Parties", "Table", "parties_field", "tables"]

NAMES: Final = ("name", "names", "label", "party", "person", "node", "id", "member", "country", "respondent")
"""Usual columns with the names of the parties, with the most likely one first."""

Names = Annotated[
    str | None,
    Field(description="column with the names of the parties; none: the column that matches the nodes best"),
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

    @abstractmethod
    def build(self, rng: np.random.Generator | None = None) -> Roster:
        """Return the rows."""


tables: Catalogue[type[Table]] = FileCatalogue(__name__, "table of parties", SUFFIXES, "frame")


def _chosen(choice: Any) -> Any:
    if choice is None or (isinstance(choice, str) and choice.lower() in ("none", "")):
        return None
    if isinstance(choice, int):
        raise InputError(f"{quoted(choice)} is no table; give the path of a CSV file, or a data frame")
    return tables.choose(choice)


Parties = Annotated[
    Table | None,
    BeforeValidator(_chosen),
    PlainSerializer(lambda table: None if table is None else table.canonical()),
    WithJsonSchema({"type": "string", "title": "table of parties"}),
]
"""Type of the field `parties`."""


def parties_field() -> Any:
    """Return the field `parties`."""
    return Field(
        None,
        description="table with one row for each party, as the path of a file or a data frame; other parameters "
        "read its columns with attribute(name=...)",
    )
