"""The files that can contain a table: texts, compressed texts and workbooks. Their content shows the format."""

import re
from pathlib import Path
from typing import Annotated, Final

from pydantic import BeforeValidator, Field

from ...core.errors import InputError
from .. import files
from ..files import unpacking
from . import workbook

__all__ = [
    "SUFFIXES",
    "SheetName",
    "checked_table",
    "refuse_encoding",
    "refuse_other_formats",
    "refuse_sheet",
]

SUFFIXES: Final = (".csv", ".tsv", ".tab", ".txt", ".dat", *workbook.SUFFIXES, *unpacking.SUFFIXES)
"""A parameter that ends with one of these is the path of a table, even if no such file exists."""

SheetName = Annotated[
    str | None,
    BeforeValidator(lambda given: str(given) if type(given) is int else given),
    Field(
        title="Sheet of the workbook",
        description="sheet of a workbook, by its name or its number from 1; none: the first sheet with content",
    ),
]
"""Type of the parameter `sheet`."""

_AS_FRAME: Final = "read it with pandas.{} and use the data frame"
_OTHERS: Final = {
    rb"PAR1": ("a Parquet file", _AS_FRAME.format("read_parquet")),
    rb"ARROW1": ("a Feather file", _AS_FRAME.format("read_feather")),
    rb"\$FL[23]@": ("a file of SPSS", _AS_FRAME.format("read_spss")),
    rb"<stata_dta>|[\x68-\x73][\x01\x02]\x01\x00": ("a file of Stata", _AS_FRAME.format("read_stata")),
    rb"SQLite format 3\x00": ("a database of SQLite", _AS_FRAME.format("read_sql")),
    rb"(?i)\s*<(?:!doctype html|html|table)\b": ("a web page", _AS_FRAME.format("read_html")),
    rb"RD[AX][23]\n|X\n\x00\x00\x00": ("a file of R", "write the table in R as CSV"),
    rb"\x80[\x02-\x05]": ("a pickle of Python", "load it in Python and use the object"),
    rb"%PDF-": ("a PDF file", "save the table as CSV"),
    rb"\{\\rtf": ("a formatted text (RTF)", "save it as plain text"),
}
"""The beginnings of other formats, with their names and the next step."""


def checked_table(path: str, most: int, instead: str) -> Path:
    """Check that the file of a table exists, can be read and has at most `most` bytes. Return its path.

    `instead` says what to use in place of a larger file.
    """
    return files.checked_path(path, {"": (most, instead)}, "")


def refuse_other_formats(file: Path) -> None:
    """Raise InputError if the beginning of a file shows a format that accord does not read."""
    start = unpacking.beginning(file, 256)
    for pattern, (name, advice) in _OTHERS.items():
        if re.match(pattern, start):
            raise InputError(f"this is {name}, which accord does not read", advice, owners=[file])


def refuse_encoding(file: Path, encoding: str | None) -> None:
    """Raise InputError if the user has named the encoding of a workbook or of an array of numpy."""
    if encoding is not None and (workbook.is_workbook(file) or file.suffix.lower() in (".npy", ".npz")):
        raise InputError("only a text file has an encoding", "leave out encoding", owners=[file])


def refuse_sheet(source: object, sheet: str | None) -> None:
    """Raise InputError if the user has named a sheet of something that is no workbook."""
    if sheet is not None:
        raise InputError("only a workbook has sheets", "leave out sheet", owners=[source])
