"""The columns of a table of links, and the parameters with which users say what these columns mean."""

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Annotated, Any, Final

from pydantic import BeforeValidator, Field

from ....core.errors import InputError, UnknownNameError, shorten_text
from ....core.frame_types import AnySeries, Frame
from ....core.text_form import written
from ...spreadsheets.decimals import is_amount

__all__ = ["FRAME", "Asked", "Columns", "Nobody", "Source", "Target", "Weight", "advice", "texts"]

FRAME: Final = Path("given")  # a table from a data frame has this object in place of its file
"""The name of a data frame in messages."""

_SHOWN_ROWS: Final = 3  # an error message shows so many rows of the table
_SHOWN_COLUMNS: Final = 12


def _integer_to_text(value: Any) -> Any:
    return str(value) if type(value) is int else value


def _to_tuple_of_texts(value: Any) -> Any:
    if value is None:
        return None
    entries = value if isinstance(value, list | tuple) else [value]
    return tuple(map(_integer_to_text, entries))


def _to_weight_column(value: Any) -> Any:
    return None if isinstance(value, str) and value == "none" else _integer_to_text(value)


# These are the types of the parameters with which users describe a table. The number of a column is stored as a text.
# In a survey, each row has a respondent (the source), and one or more columns with the friends that they name.
Weight = Annotated[
    str | None,
    BeforeValidator(_to_weight_column),
    Field(
        title="Column of link weights",
        description="column or edge attribute with the weights, or the number of a column; none: all weights are 1",
    ),
]
Source = Annotated[
    str | None,
    BeforeValidator(_integer_to_text),
    Field(
        title="Column of link sources",
        description="column of a table with the first end of each link, by its name or its number from 1; none: accord "
        "looks for it",
    ),
]
Target = Annotated[
    tuple[str, ...] | None,
    BeforeValidator(_to_tuple_of_texts),
    Field(
        title="Column of link targets",
        description="column of a table with the second end of each link, or a list of columns with friends; none: "
        "accord looks for them",
    ),
]
Nobody = Annotated[
    tuple[str, ...] | None,
    BeforeValidator(_to_tuple_of_texts),
    Field(
        title="Codes for missing names",
        description="entries of a table that name nobody, such as -99; []: all entries are names; none: accord looks "
        "for the usual codes",
    ),
]


@dataclass(frozen=True, kw_only=True)
class Asked:
    """What the user says about a table. The topology `file` explains the parameters."""

    sheet: str | None = None  # the sheet of a workbook
    source: str | None = None
    target: tuple[str, ...] | None = None
    nobody: tuple[str, ...] | None = None
    where: str | None = None  # a condition that selects rows

    @property
    def ends(self) -> tuple[str, ...]:
        """The columns that the user has named."""
        sources = () if self.source is None else (self.source,)
        return (*sources, *(self.target or ()))

    def refuse(self, name: object, kind: str) -> None:
        """Raise an InputError if the user has said anything, although the network is of another `kind`."""
        stated = [key for key, value in vars(self).items() if value is not None]
        if stated:
            raise InputError(f"this is {kind}", f"leave out {' and '.join(stated)}", owners=[name])


@dataclass(frozen=True, kw_only=True)
class Columns:
    """The data of a table of links, from a file or a data frame.

    The columns of `table` are 0, 1, ... `header` has their names, or is None. `is_in_comment` says whether it stood
    behind a #. `comments` are those at the beginning of the file. `place` returns the place of a row, such as "line 5".
    The user sees the number `first` for the first column, because a workbook can have empty columns on its left.
    """

    file: Path
    table: Frame
    header: Sequence[str] | None
    place: Callable[[int], str]
    asked: Asked
    comments: tuple[str, ...] = ()
    is_in_comment: bool = False
    first: int = 1

    @property
    def width(self) -> int:
        """Number of columns."""
        return self.table.shape[1]

    def name(self, column: int) -> str:
        """Return the name of a column in the header; empty if it has none."""
        return self.header[column] if self.header else ""

    def called(self, columns: Sequence[int]) -> str:
        """Return the names of columns for a note."""
        names = [self.name(column) or f"column {column + self.first}" for column in columns]
        return shorten_text(", ".join(names))

    def find(self, name: str) -> int:
        """Return the place of the column that a user means by a name, or by a number from 1."""
        names = [*(self.header or ())]
        for normalise in (str, str.lower):  # first the exact name, and then without regard to capitals
            normalised_names = [*map(normalise, names)]
            if normalise(name) in normalised_names:
                return normalised_names.index(normalise(name))

        # A column can also be given as "3" or "column 3".
        number_match = re.fullmatch(r"(?:column )?([0-9]{1,9})", name)
        if number_match:
            column = int(number_match[1]) - self.first
            if 0 <= column < self.width:
                return column
        elif names:  # the user has given an unknown name, so list the names in the header
            error = UnknownNameError("column", name, [*filter(None, names)])
            raise InputError.of(error).add_owners(self.file)
        raise InputError(
            f"there is no column {name!r:.80}",
            f"use a number from {self.first} to {self.first + self.width - 1}. {self._describe_first_rows()}",
            owners=[self.file],
        )

    def doubt(self, reason: str, *readings: tuple[int, Sequence[int]]) -> InputError:
        """Return the error for a table with several readings, each of which has a source and its targets."""
        suggestions = []
        for source, targets in readings:
            source_argument = self._choose_name_or_number(source)
            target_arguments = [self._choose_name_or_number(target) for target in targets]
            suggestions.append(advice(self.file, self.asked, source_argument, target_arguments))
        return InputError(
            reason,
            f"name the columns source and target, or use {' or '.join(suggestions)}. {self._describe_first_rows()}",
            owners=[self.file],
        )

    def _choose_name_or_number(self, column: int) -> str | int:
        """Return the name of a column if it is easy to type, and otherwise its number."""
        name = self.name(column)
        # A name is easy if it is short, has no special characters, and no earlier column has the same name.
        is_easy = re.fullmatch(r"[A-Za-z_][\w .-]{0,30}", name) and self.find(name) == column
        return name if is_easy or name.isdecimal() else column + self.first

    def _describe_first_rows(self) -> str:
        rows = self.table.iloc[:_SHOWN_ROWS, :_SHOWN_COLUMNS].astype(object).to_numpy().tolist()
        row_texts = [shorten_text(" | ".join(_collapse_blanks(str(entry)) for entry in row)) for row in rows]
        header = shorten_text(_collapse_blanks(" | ".join(self.header))) if self.header else "none"
        return f"Header: {header}. First rows: {' / '.join(row_texts)}"


def _collapse_blanks(text: str) -> str:
    """Replace line breaks and repeated blanks by single blanks."""
    return " ".join(text.split())


def advice(file: Path, asked: Asked, source: str | int, targets: Sequence[str | int]) -> str:
    """Return the parameters that name the ends of links, in a form that works in Python and in the shell.

    >>> advice(Path("a.csv"), Asked(), 2, [3])
    'network="file(path=a.csv, source=2, target=3)"'
    """
    ends = {"source": source, "target": targets[0] if len(targets) == 1 else [*targets]}
    if file is FRAME:
        return ", ".join(f"{key}={value!r}" for key, value in ends.items())
    parameters = {"path": file.as_posix(), **vars(asked), **ends}
    arguments = ", ".join(f"{key}={written(value)}" for key, value in parameters.items() if value is not None)
    return f'network="file({arguments})"'


def texts(column: AnySeries) -> AnySeries:
    """Return the entries of a column as names. Programs write the number 5 as 5.0 if another entry is missing."""
    has_only_integers = column.dtype.kind in "iu" and not column.hasnans
    if has_only_integers:
        return column.astype(str)
    filled = column.astype(str).where(column.notna(), "")  # a missing entry becomes an empty text
    names = filled.astype(str).str.strip()

    # Look for numbers only among the first entries, and in the last entry in alphabetical order.
    has_numbers = any(map(is_amount, names.iloc[:100])) or is_amount(str(names.max()))
    if not has_numbers:
        return names
    return names.str.replace(r"^(-?\d+)\.0+$", r"\1", regex=True)  # 5.0 becomes 5
