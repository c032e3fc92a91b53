"""Parts of a scenario that read a table of the user: the table of parties, a valuation, or a data set.

The table is a file or a data frame. A data frame becomes a `Roster`, so that a folder of results can store it.
"""

from abc import ABC, abstractmethod
from collections.abc import Collection, Iterator
from contextlib import AbstractContextManager, nullcontext
from functools import lru_cache
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any, ClassVar

from pydantic import BeforeValidator, Field, PlainSerializer

from ...core.by_party import walk_named_parts
from ...core.errors import InputError, quote_value
from ...core.parameters import Parameters, get_public_name, list_changed_parameters
from ...core.text_form import written
from .. import files
from ..networks.built import Same
from ..networks.roster import Roster
from ..networks.stored import find, remember_network
from ..spreadsheets import Spreadsheet, checked_table
from ..spreadsheets.column_use import ColumnUse
from ..spreadsheets.sources import refuse_encoding
from ..spreadsheets.workbook import with_other_sheets

__all__ = ["Frame", "FromFile", "FromFrame", "FromTable", "find_table_parts", "notes_on", "roster_of"]

# A part is the value of a scenario's parameter that has parameters of its own, such as file(path=a.csv). Its canonical
# form is the dictionary that identifies its runs in a folder of results.


class FromTable(Parameters, ABC):
    """Base of the parts that read a table."""

    if TYPE_CHECKING:  # subclasses declare this field
        where: str | None = None  # a condition that selects rows

    optional: ClassVar[tuple[str, ...]] = ("sheet", "missing", "where", "encoding")
    """The parameters that are in the canonical form only if they are given. Recorded runs thus keep their identity."""

    @property
    @abstractmethod
    def title(self) -> str:
        """The name of the table in notes."""

    @property
    @abstractmethod
    def notes(self) -> tuple[str, ...]:
        """What the user must know about the reading, such as the rows and the columns that were left out."""

    @property
    @abstractmethod
    def summary(self) -> str:
        """One line with the name of the table, its size and the notes."""

    @abstractmethod
    def describe_column_use(self) -> ColumnUse:
        """Return which columns this part reads itself. The condition `where` and other parameters can read more."""

    def reading(self, part: str) -> AbstractContextManager[None]:
        """Return a block in which a refusal names the other sheets of a workbook. `part` is the model's parameter."""
        if isinstance(self, FromFile):
            return with_other_sheets(self.file, self.sheet, f"{part}.")
        return nullcontext()

    def canonical(self) -> dict[str, Any]:
        parameters = super().canonical()
        unset_keys = [key for key in self.optional if parameters.get(key) is None]
        return {key: value for key, value in parameters.items() if key not in unset_keys}


class FromFile(FromTable):
    """Base of the parts that read a file. A subclass declares the fields `path`, `sheet` and `encoding`."""

    if TYPE_CHECKING:
        path: str = ""
        sheet: str | None = None
        encoding: str | None = None

    most_bytes: ClassVar[int]  # the largest permitted size of the file
    instead: ClassVar[str] = "a part of it"
    """What to use in place of a larger file."""

    @property
    def file(self) -> Path:
        """The path, after a check that the file can be read."""
        return checked_table(self.path, self.most_bytes, self.instead)

    @property
    def title(self) -> str:
        return Path(self.path).name

    def spreadsheet(self, known: Collection[str], *, respell: bool = True) -> Spreadsheet:
        """Return the table. `Spreadsheet.of` explains the parameters."""
        refuse_encoding(self.file, self.encoding)  # only a text file can have an encoding
        with files.use_encoding(self.encoding):
            table = Spreadsheet.of(self.file, known, sheet=self.sheet, most=self.most_bytes, respell=respell)
        return table.chosen(self.where)  # only the rows that meet the condition

    def canonical(self) -> dict[str, Any]:
        return {**super().canonical(), "sha256": files.digest(self.file)}


def roster_of(given: Any) -> Roster:
    """Return the rows of a data frame, or those that a label from the results of a sweep stands for."""
    if isinstance(given, Roster):
        return given
    if isinstance(given, str):
        # The text is a label such as "table#1a2b3c4d", as `FromFrame.__str__` writes it.
        stored = find(given)
        if isinstance(stored, Roster):
            return stored
        raise InputError(
            f"the table {given:.80} was made in Python, and no open folder of results has a copy",
            "open the folder, or pass the data frame itself",
        )
    if not hasattr(given, "columns") or not hasattr(given, "index"):  # without importing pandas
        raise InputError(
            f"{quote_value(given)} is not a table", "give the path of a file, or a pandas DataFrame"
        )
    if given.empty:
        raise InputError("the data frame is empty", "give it columns and at least one row")
    roster = Roster.of_table("table", Spreadsheet.of_frame(given))
    # A roster is a network without links, so it is stored among the networks. `find` can then return it by its label.
    remember_network(roster)
    return roster


Frame = Annotated[
    Roster,
    BeforeValidator(roster_of),
    PlainSerializer(lambda roster: roster.digest),
    Field(title="Table", description="the table, as a data frame of pandas"),
]
"""Type of the field `frame`."""


class FromFrame(FromTable):
    """Base of the parts that read a data frame. A subclass declares the field `frame`."""

    if TYPE_CHECKING:
        frame: Roster = Field(default=...)

    @property
    def title(self) -> str:
        return "the data frame"

    def spreadsheet(self, known: Collection[str]) -> Spreadsheet:
        """Return the table, with the usual names of columns in the spelling of `known`."""
        table = self.frame.spreadsheet().named(known)
        return table.chosen(self.where)

    def canonical(self) -> dict[str, Any]:
        """Return the digest of the table instead of its entries."""
        parameters = super().canonical()
        name = parameters.pop("name")
        digest = parameters.pop("frame")  # the type `Frame` serialises a table as its digest
        return {"name": name, "sha256": digest, **parameters}

    @property
    def _settings(self) -> str:
        """The changed parameters except the table, as the end of the label, such as ", target=price"."""
        changed = list_changed_parameters(self) - {"frame"}
        fields = (field for field in type(self).model_fields if field in changed)
        # `written` returns a value as a user would type it.
        return "".join(f", {field}={written(getattr(self, field))}" for field in fields)

    def __str__(self) -> str:
        """Return a label that identifies the table."""
        return f"{get_public_name(type(self))}(frame='table#{self.frame.digest[:8]}'{self._settings})"

    def __eq__(self, other: object) -> bool:
        return isinstance(other, type(self)) and self.canonical() == other.canonical()

    def __hash__(self) -> int:
        return hash(self.frame.digest)


def find_table_parts(part: Parameters) -> Iterator[FromTable]:
    """Yield the parts that read a table: the part itself, and those in its parameters."""
    inner_parts = (inner for _, inner in walk_named_parts(part))
    for candidate in (part, *inner_parts):
        # This test is faster than `isinstance`, and every run needs it.
        if FromTable in type(candidate).__mro__:
            yield candidate  # type: ignore[misc]


def notes_on(part: FromTable) -> tuple[str, ...]:
    """Return one sentence with all notes on a table; empty without notes."""
    notes = _read_cached_notes(Same(part))
    return (f"notes on {part.title}: {'; '.join(notes)}",) if notes else ()


@lru_cache(maxsize=32)  # each run asks for the notes
def _read_cached_notes(cache_key: Same) -> tuple[str, ...]:
    """Return the notes of a part. `Same` wraps the part, so that it can be a key of the cache."""
    part: FromTable = cache_key.part
    return part.notes
