"""A program that prints the cells of one sheet of a workbook as JSON. `workbook.py` starts it.

Its arguments are the path, the name or the number of the sheet, and the limits of cells and memory. It imports nothing
of accord, so that it starts quickly. Each line of its output replaces the one before, so that the names of the sheets
survive a crash.
"""

import json
import re
import sys
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any
from xml.etree.ElementTree import fromstring, iterparse
from zipfile import BadZipFile, ZipFile

__all__: list[str] = []

_Rows = list[list[Any]]


def _cells(path: str, wanted_sheet: str, max_cells: int) -> dict[str, Any]:
    """Return the names of the sheets with content, and the name and the rows of the chosen sheet, if it exists."""
    from python_calamine import CalamineWorkbook, SheetTypeEnum, SheetVisibleEnum

    with Path(path).open("rb") as stream:  # with a path, calamine would trust the suffix
        book = CalamineWorkbook.from_filelike(stream)
    sheets = [sheet for sheet in book.sheets_metadata if sheet.typ == SheetTypeEnum.WorkSheet]
    names = [sheet.name for sheet in sheets]
    visible_names = [sheet.name for sheet in sheets if sheet.visible == SheetVisibleEnum.Visible]

    sheet_files = _find_sheet_files(path)
    if wanted_sheet:
        candidates = [name for name in names if name == wanted_sheet]
        candidates += [name for name in names if name.casefold() == wanted_sheet.casefold()]
        candidates += [name for number, name in enumerate(names, 1) if str(number) == wanted_sheet]
    elif sheet_files:
        # A sheet has content if its XML has a value <v>, an inline string <is> or a formula <f>.
        content = rb"[<:](?:v|is|f)[ >]"
        names = [name for name in visible_names if _contains_pattern(path, sheet_files[name], content)]
        candidates = names
    else:
        names = [name for name in visible_names if book.get_sheet_by_name(name).start is not None]
        candidates = names
    if not candidates:
        return {"names": names}

    # Stop at the first sheet that is not empty. Its name is printed first, in case reading it ends the process.
    for name in candidates:
        answer: dict[str, Any] = {"names": names, "name": name, "rows": None}
        print(json.dumps(answer), flush=True)  # noqa: T201
        sheet = book.get_sheet_by_name(name)
        if sheet.height * sheet.width > max_cells:
            return answer
        errors = [*_find_errors(path, sheet_files[name])] if sheet_files else []
        if wanted_sheet or errors or sheet.start is not None:
            break

    rows = sheet.to_python()
    start = sheet.start or (0, 0)
    merged = sheet.merged_cell_ranges or []
    above, left = start  # the numbers of empty rows and columns before `rows`
    notes = _add_errors(rows, above, left, errors) + _fill_merged(rows, above, left, merged)
    return answer | {"start": start, "rows": rows, "notes": notes}


def _add_errors(rows: _Rows, above: int, left: int, errors: list[tuple[int, int, str]]) -> list[str]:
    """Write errors into their cells, and return a note. Formulas that were dragged below the table add no rows."""
    if not errors:
        return []
    height = max((number for number, row in enumerate(rows, 1) if {*row} != {""}), default=0)
    for row, column, error in errors:
        if 0 <= row - above < height and 0 <= column - left < len(rows[0]):
            rows[row - above][column - left] = error
    row, column, error = errors[0]
    fix = "open and save the workbook in Excel or LibreOffice" if error == "#UNSAVED!" else "correct it"
    more = f", one of {len(errors):,} such cells" if len(errors) > 1 else ""
    return [f"row {row + 1}, column {column + 1} has {error} instead of the value of a formula{more}; {fix}"]


def _fill_merged(rows: _Rows, above: int, left: int, merged: list[Any]) -> list[str]:
    """Repeat each merged cell in its rows, and return a note. Titles and headers of two rows stay as they are."""
    notes = []
    # Each merged range is a pair of corners (row, column). The first row in which a range extends downwards is a header
    # if it also has a range that extends sideways.
    first_tall_row = min((top for (top, _), (bottom, _) in merged if bottom > top), default=0)
    is_header = any(top == first_tall_row and end > start for (top, start), (_, end) in merged)
    for (top, column), (bottom, _) in merged:
        is_inside = 0 <= top - above < len(rows) and 0 <= column - left < len(rows[0])
        if is_inside and not (is_header and top == first_tall_row):
            for row in rows[top - above + 1 : bottom - above + 1]:
                if {*row} != {""}:
                    row[column - left] = rows[top - above][column - left]
                    notes = ["merged cells count for all their rows"]
    return notes


def _find_sheet_files(path: str) -> dict[str, str]:
    """Return the file of each sheet in the archive; none unless the format is .xlsx or .xlsm."""
    with suppress(BadZipFile, KeyError), ZipFile(path) as archive:
        files = {name.lower(): name for name in archive.namelist()}
        # The workbook gives each sheet an id, and this list gives each id a path, which can be relative to xl/.
        links = fromstring(archive.read("xl/_rels/workbook.xml.rels"))
        targets = {link.get("Id"): re.sub("(?i)^/?(xl/)?", "xl/", link.attrib["Target"]) for link in links}

        sheet_files = {}
        for sheet in fromstring(archive.read("xl/workbook.xml")).iterfind("{*}sheets/*"):
            for key, value in sheet.items():
                if key.endswith("}id"):
                    sheet_files[sheet.attrib["name"]] = files.get(targets[value].lower(), "")
        return sheet_files
    return {}


def _contains_pattern(path: str, sheet_file: str, pattern: bytes) -> bool:
    """Return whether the XML of a sheet has a pattern. This is much faster than to parse it."""
    with ZipFile(path) as archive, archive.open(sheet_file) as stream:
        block = b""
        while new_bytes := stream.read(2**16):
            block = block[-16:] + new_bytes  # the blocks overlap, because a match can span two of them
            if re.search(pattern, block):
                return True
    return False


def _find_errors(path: str, sheet_file: str) -> Iterator[tuple[int, int, str]]:
    """Yield the row, the column and the error of each cell that has one. calamine reports such cells as empty."""
    # Only a cell of the type "e" (error), or one with a formula <f>, can have an error.
    if not _contains_pattern(path, sheet_file, rb"""t=["']e["']|[<:]f[ >/]"""):
        return
    line = 0
    with ZipFile(path) as archive, archive.open(sheet_file) as stream:
        for row in (element for _, element in iterparse(stream) if element.tag.endswith("}row")):
            line = int(row.get("r", line + 1))
            column = 0
            for cell in row:
                # The attribute r has an address such as AB12. A cell without it follows the previous one.
                letters = cell.get("r", "").rstrip("0123456789").upper().encode()
                column = _parse_column_letters(letters) or column + 1
                namespace = cell.tag[:-1]  # the tag is "{namespace}c"
                kind = cell.get("t")
                value = cell.findtext(f"{namespace}v")
                is_saved = value or kind == "inlineStr" or (kind, value) == ("str", "")
                if kind == "e" or (not is_saved and cell.find(f"{namespace}f") is not None):
                    yield line - 1, column - 1, value or "#UNSAVED!"
            row.clear()


def _parse_column_letters(letters: bytes) -> int:
    """Return the number of a column: 1 for A, 27 for AA, and 0 without letters."""
    number = 0
    for code in letters:
        number = 26 * number + code - ord("A") + 1
    return number


def _main(path: str, wanted: str, cells: str, memory: str) -> None:
    with suppress(ImportError, ValueError, OSError):  # Windows and macOS have no such limit
        import resource

        resource.setrlimit(resource.RLIMIT_DATA, (int(memory), int(memory)))
    try:
        answer = _cells(path, wanted, int(cells))
    except ImportError:
        answer = {"missing": True}
    except Exception as error:
        answer = {"error": str(error)}
    sys.stdout.write(json.dumps(answer, default=str))


if __name__ == "__main__":
    _main(*sys.argv[1:])
