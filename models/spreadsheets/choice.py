"""The parameter `where` of all tables: a condition that chooses rows. `conditions.py` has its syntax."""

import re
from collections.abc import Iterable, Sequence
from typing import Annotated, Any, Final, NamedTuple

import numpy as np
from pydantic import Field
lazy import pandas as pd

from ...core.errors import InputError, quote_value, shorten_text
from ...core.notes import Note, NoteKind, find_note
from .decimals import has_two_readings, is_amount, is_error, is_missing, reason_against_comma, with_points
from .header import Rows
lazy from .conditions import evaluate_condition

__all__ = ["Choice", "NoRowsError", "Where", "choose", "find_excluded_rows", "in_condition", "names_in"]

Where = Annotated[
    str | None,
    Field(
        title="Condition on the rows",
        description="condition on the rows of a table, such as 'wave == 2'; none: all rows",
    ),
]

_NAME: Final = re.compile(r"""'[^']*'|"[^"]*"|`([^`]*)`|(?<![.\w])([^\W\d]\w*)(?![\w(])""")
_DOTTED: Final = re.compile(r"""'[^']*'|"[^"]*"|`[^`]*`|(?<![.\w])([^\W\d]\w*(?:\.(?!str\.)\w+)+)""")
_TRUTHS: Final = {"true": True, "false": False}


class NoRowsError(InputError):
    """A condition excludes all rows of a table."""


class Choice(NamedTuple):
    """The chosen rows by their places, the places of the columns that the condition names, and a note."""

    rows: dict[int, list[str]]
    columns: set[int]
    note: str


def choose(
    source: object, header: Sequence[str], rows: Rows, where: str, left: int = 0, *, row_noun: str = "rows"
) -> Choice:
    """Return the rows for which a condition is true. The sheet has `left` empty columns before the first one.

    The note calls the rows `row_noun`.

    >>> choose("a.csv", ["name", "Wave"], [["Ann", "1"], ["Bob", "2"]], "wave == 2").rows
    {1: ['Bob', '2']}
    """
    columns = [[row[at].strip() if at < len(row) else "" for row in rows] for at in range(len(header))]
    numbered = [f"column {left + place + 1}" for place in range(len(header))]
    levels, places, named = {}, {}, set()
    try:
        for name in names_in(where):
            found = [at for at, column in enumerate(header) if name in (column, numbered[at])]
            found = found or [at for at, column in enumerate(header) if name.lower() == column.lower()]
            if len(found) > 1:
                raise ValueError(f"{quote_value(name)} occurs twice, so write `{numbered[found[0]]}`")
            for place in found:
                places[name], entries = pd.factorize(np.array(columns[place], dtype=object))
                levels[name] = pd.Series(_values(name, entries.tolist()))
                named.add(place)
        is_kept = evaluate_condition(_with_backquotes(where), levels, places)
        if not (isinstance(is_kept, pd.Series) and pd.api.types.is_bool_dtype(is_kept)):
            raise TypeError("it must be true or false in each row")
    except Exception as error:  # pandas raises exceptions of many types
        names = ", ".join(name or number for name, number in zip(header, numbered, strict=True))
        raise InputError(
            f"where={quote_value(where)} cannot be evaluated ({' '.join(str(error).split())})",
            "write a comparison of columns, with names that have blanks in backquotes; the columns are "
            f"{shorten_text(names)}",
            owners=[source],
        ) from None
    kept = {place: [*rows[place]] for place in np.flatnonzero(is_kept).tolist()}
    if not kept:
        raise NoRowsError(
            f"where={quote_value(where)} excludes all {len(rows)} rows", "change it", owners=[source]
        )
    for at, column in enumerate(columns):  # only an excluded row may show that 1.250 is 1250
        if re.search(r",|\.\d{3}\.", " ".join(column)):
            for place, number in enumerate(with_points(column)):
                if place in kept and number != column[place] and has_two_readings(column[place]):
                    kept[place][at] = f"{number}0" if has_two_readings(number) else number
    sentence = f"{len(kept):,} of {len(rows):,} {row_noun} chosen by {shorten_text(where)}"
    excluded = int.from_bytes(np.packbits(~is_kept.to_numpy(dtype=bool, na_value=False)).tobytes())
    return Choice(kept, named, Note(sentence, NoteKind.CHOSEN_ROWS, values={"excluded": excluded}))


def find_excluded_rows(notes: Iterable[str]) -> int:
    """Return the rows that a condition has left out, according to the notes on a table. Each row is one bit."""
    note = find_note(notes, NoteKind.CHOSEN_ROWS)
    return 0 if note is None else int(note.values["excluded"])


def in_condition(name: str) -> str:
    """Return the name of a column as a condition needs it."""
    return name if name.isidentifier() else f"`{name}`"


def names_in(where: str) -> list[str]:
    """Return the words of a condition that can name columns."""
    return [*dict.fromkeys(filter(None, map("".join, _NAME.findall(_with_backquotes(where)))))]


def _with_backquotes(where: str) -> str:
    """Return a condition whose names with dots, such as oTree's group.price, are in backquotes."""
    return _DOTTED.sub(
        lambda found: f"`{found[1]}`" if found[1] and where[found.end() :][:1] != "(" else found[0], where
    )


def _values(name: str, entries: list[str]) -> list[Any]:
    """Return the different entries of a column as numbers, truth values and texts. Among words, NA is a word."""
    has_numbers = any(map(is_amount, entries))
    values: list[Any] = []
    for entry, number in zip(entries, with_points(entries), strict=True):
        if reason := reason_against_comma(number):
            raise ValueError(reason)
        if is_error(entry):
            raise ValueError(f"{name} has the error {entry}")
        if not entry or (has_numbers and is_missing(entry)):
            values.append(np.nan)
        elif is_amount(entry):
            values.append(int(number) if number.isdecimal() else float(number))
        else:
            values.append(_TRUTHS.get(entry.lower(), entry))
    return values
