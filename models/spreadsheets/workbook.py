"""Workbooks of Excel and LibreOffice (.xlsx, .xlsm, .xlsb, .xls, .ods), as the text of a table.

The library python-calamine reads them in a separate process. It reserves memory for all cells up to the last one, and
it ends the process if this fails. A small file with one distant cell must not end the user's program.
"""

import csv
import json
import subprocess
import sys
import unicodedata
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from functools import lru_cache
from io import StringIO
from pathlib import Path
from typing import Any, Final, NamedTuple
from zipfile import BadZipFile, ZipFile

from ...core.errors import InputError, UnknownNameError, quote_value, shorten_text
from ...core.notes import Note, NoteKind, add_notes_to_error
from ...core.shell import format_install_command
from ..files import digest
from ..files.unpacking import ZIP
from .decimals import has_two_readings

__all__ = [
    "MOST_BYTES",
    "MOST_CELLS",
    "SUFFIXES",
    "find_sheet_name",
    "is_workbook",
    "list_sheets_with_content",
    "with_other_sheets",
    "workbook_text",
]

SUFFIXES: Final = (".xlsx", ".xlsm", ".xlsb", ".xls", ".ods")
MOST_BYTES: Final = 256 * 2**20
"""Largest size of a workbook after unpacking."""
MOST_CELLS: Final = 5_000_000
"""Largest number of cells between the first and the last cell of a sheet."""

_MAX_READER_BYTES: Final = 2**30
_MAX_READER_SECONDS: Final = 120
_XLS_SIGNATURE: Final = b"\xd0\xcf\x11\xe0"
# A ZIP archive is a workbook if it contains one of these files.
_WORKBOOK_MEMBERS: Final = frozenset(("xl/workbook.xml", "xl/workbook.bin", "content.xml"))
_ADVICE: Final = "save the sheet as CSV"


class _SheetContent(NamedTuple):
    """A sheet of a workbook. Its `text` is None if it is damaged or too large."""

    name: str
    other_names: tuple[str, ...]
    text: str | None
    notes: tuple[Note, ...] = ()
    empty_columns: int = 0


def is_workbook(file: Path) -> bool:
    """Return whether the content of a file is a workbook."""
    with file.open("rb") as stream:
        start = stream.read(4)
    if start == ZIP:
        return not _WORKBOOK_MEMBERS.isdisjoint(_read_member_sizes(file))
    return start == _XLS_SIGNATURE


def workbook_text(
    file: Path, sheet: str | None, most: int, prefix: str = ""
) -> tuple[str, tuple[Note, ...], int]:
    """Return a sheet as text with tabs between its columns, notes, and the number of empty columns on its left.

    Each row of the sheet is a line. The last note names the other sheets, if there are any. Without a name or a number
    in `sheet`, the first visible sheet with content is read. The text can have at most `most` characters. Raises
    InputError if the workbook is damaged or too large, or has no such sheet. In advice, `prefix` precedes the parameter
    `sheet`, as in "parties.sheet".
    """
    size = max(file.stat().st_size, sum(_read_member_sizes(file).values()))
    if size > MOST_BYTES:
        raise InputError(
            f"{file}: the unpacked workbook has {size:.2g} bytes, and the limit is {MOST_BYTES:.2g}", _ADVICE
        )
    content = _read_cached_sheet(file.absolute(), sheet, digest(file))
    notes = (*content.notes, *_note_other_sheets(content, prefix))
    if content.text is None:
        error = InputError(
            f"the sheet {quote_value(content.name)} is damaged, or has more than {MOST_CELLS:,} cells",
            f"delete distant cells, or {_ADVICE}",
            owners=[file.absolute()],
        )
        raise add_notes_to_error(error, notes)
    if len(content.text) > most:
        raise InputError(f"{file}: the sheet has more than {most:.2g} characters", "use a part of it")
    return content.text, notes, content.empty_columns


def _note_other_sheets(content: _SheetContent, prefix: str) -> tuple[Note, ...]:
    """Return a note on how to choose another sheet; no note if the workbook has only one."""
    if not content.other_names:
        return ()
    sentence = f"sheet {quote_value(content.name)} read"
    names = shorten_text(", ".join(content.other_names))
    fix = f"{prefix}sheet=NAME chooses another: {names}"
    return (Note(sentence, NoteKind.OTHER_SHEETS, fix=fix, subject=f"{sentence} among {names}"),)


def find_sheet_name(file: Path, sheet: str | None) -> str:
    """Return the name of the sheet that `workbook_text` reads; empty if there is none."""
    name: str = _run_reader(file, sheet).get("name", "")
    return name


def list_sheets_with_content(file: Path) -> list[str]:
    """Return the names of the sheets that are not empty, including hidden ones."""
    all_names = _run_reader(file, "1")[
        "names"
    ]  # without a chosen sheet, the reader lists only the visible ones
    return [name for name in all_names if _run_reader(file, name)["rows"] != []]


@contextmanager
def with_other_sheets(file: Path, sheet: str | None, prefix: str = "") -> Iterator[None]:
    """Add the notes on a workbook to each refusal inside the block. `prefix` precedes the parameter `sheet`."""
    notes: tuple[Note, ...] = ()
    try:
        if is_workbook(file):
            _, notes, _ = workbook_text(file, sheet, sys.maxsize, prefix)
        yield
    except InputError as error:
        if not notes:
            raise
        raise add_notes_to_error(InputError.of(error), notes) from None


@lru_cache(maxsize=4)
def _read_cached_sheet(file: Path, sheet: str | None, _checksum: str) -> _SheetContent:
    """Return the content of a sheet. The checksum is only in the key of the cache."""
    answer = _run_reader(file, sheet)
    if "name" not in answer:  # no sheet was found
        if sheet is None:
            raise InputError(f"{file}: the workbook is empty", "choose a file with content")
        raise InputError(f"{file}: {UnknownNameError('sheet', sheet, answer['names'], most=200)}")

    other_names = tuple(name for name in answer["names"] if name != answer["name"])
    if answer["rows"] is None:
        return _SheetContent(answer["name"], other_names, text=None)

    empty_rows, empty_columns = answer["start"]  # above and to the left of the first cell
    text = StringIO()
    text.write("\n" * empty_rows)
    writer = csv.writer(text, delimiter="\t", lineterminator="\n")
    writer.writerows(map(_format_cell, row) for row in answer["rows"])
    formula_notes = [Note(sentence, NoteKind.FORMULA_ERROR) for sentence in answer["formula_notes"]]
    notes = (*formula_notes, *map(Note, answer["notes"]))
    normal_text = unicodedata.normalize("NFC", text.getvalue())
    return _SheetContent(answer["name"], other_names, normal_text, notes, empty_columns)


def _run_reader(file: Path, sheet: str | None) -> dict[str, Any]:
    """Run the program that reads the workbook, and return its answer.

    The answer has the `names` of the sheets. If the wanted sheet exists, it also has its `name` and its `rows`, which
    are None if the sheet could not be read. Rows come with `formula_notes` and other `notes`, and with the row and
    column of their `start`.
    """
    program = Path(__file__).with_name("workbook_cells.py")
    arguments = [str(file), sheet or "", str(MOST_CELLS), str(_MAX_READER_BYTES)]
    command = [sys.executable, "-P", str(program), *arguments]
    # This answer stays if the program takes too long, or prints nothing that is valid.
    answer: dict[str, Any] = {"error": "it is damaged, or a sheet has very distant cells"}
    with suppress(subprocess.SubprocessError, ValueError):
        process = subprocess.run(
            command, stdin=subprocess.DEVNULL, capture_output=True, timeout=_MAX_READER_SECONDS
        )
        # The program prints a preliminary answer with the name of a sheet before it reads it, in case it crashes.
        # The last answer that names a sheet is preferred to an error that follows it.
        answers = [json.loads(line) for line in process.stdout.splitlines()]
        answers_with_sheet = [printed for printed in answers if "name" in printed]
        if answers_with_sheet:
            answer = answers_with_sheet[-1]
        elif answers:
            answer = answers[-1]

    if "missing" in answer:  # the library is not installed
        raise InputError(
            f"{file}: workbooks need a further package",
            f"install it with: {format_install_command('python-calamine')}",
        )
    if "limit" in answer.get("error", ""):  # the library counts the cells itself
        raise InputError(f"{file}: a sheet has too many cells", f"delete distant cells, or {_ADVICE}")
    if "error" in answer:
        raise InputError(f"{file}: this workbook cannot be read ({shorten_text(answer['error'])})", _ADVICE)
    return answer


def _format_cell(cell: Any) -> str:
    """Return a cell as text. A number gets a form with only one reading."""
    if isinstance(cell, bool):
        return str(cell).lower()
    if not isinstance(cell, float):
        return str(cell).replace("\r\n", "\n").replace("\r", "\n").replace("\0", "")
    is_exact_integer = cell.is_integer() and abs(cell) < 2**53  # larger floats have lost digits
    text = str(int(cell)) if is_exact_integer else repr(cell)
    return f"{text}0" if has_two_readings(text) else text  # unlike 1.125, 1.1250 cannot mean 1125


def _read_member_sizes(file: Path) -> dict[str, int]:
    """Return the unpacked size of each file in an archive; none for other files."""
    with suppress(BadZipFile, OSError, ValueError, NotImplementedError), ZipFile(file) as archive:
        return {member.filename: member.file_size for member in archive.infolist()}
    return {}
