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
from xml.etree.ElementTree import Element, fromstring, iterparse
from zipfile import BadZipFile, ZipFile

lazy from python_calamine import CalamineWorkbook, MergedCellsNotSupported, SheetTypeEnum, SheetVisibleEnum

__all__: list[str] = []

_Rows = list[list[Any]]

_ODS = "{urn:oasis:names:tc:opendocument:xmlns:table:1.0}"  # the namespace of tables in an .ods file
_ODS_TYPE = "{urn:org:documentfoundation:names:experimental:calc:xmlns:calcext:1.0}value-type"
_UNSAVED = "#UNSAVED!"  # our error for a formula whose result is not in the file


def _cells(path: str, wanted_sheet: str, max_cells: int) -> dict[str, Any]:
    """Return the names of the sheets and the content of the chosen one. An empty `wanted_sheet` chooses the first.

    The result always has "names". It also has "name" if the chosen sheet exists. "rows" is None if the sheet has more
    than `max_cells` cells. Otherwise, there are also "formula_notes", other "notes", and "start": the row and the
    column of the first cell.
    """
    with Path(path).open("rb") as stream:  # with a path, calamine would trust the suffix
        book = CalamineWorkbook.from_filelike(stream)
    sheets = [sheet for sheet in book.sheets_metadata if sheet.typ == SheetTypeEnum.WorkSheet]
    names = [sheet.name for sheet in sheets]
    visible_names = [sheet.name for sheet in sheets if sheet.visible == SheetVisibleEnum.Visible]

    sheet_files = _find_sheet_files(path)  # an .xlsx file is a zip archive with one XML file for each sheet
    if wanted_sheet:
        # The exact name comes first, then the name with other capitals, and then the number.
        candidates = [name for name in names if name == wanted_sheet]
        candidates += [name for name in names if name.casefold() == wanted_sheet.casefold()]
        candidates += [name for number, name in enumerate(names, 1) if str(number) == wanted_sheet]
    elif sheet_files:
        # A sheet has content if its XML has a value <v>, an inline string <is> or a formula <f>.
        content = rb"[<:](?:v|is|f)[ >]"
        names = [name for name in visible_names if _contains_pattern(path, sheet_files[name], content)]
        candidates = names
    else:
        starts = {name: book.get_sheet_by_name(name, load_merged_cells=False).start for name in visible_names}
        names = [name for name, start in starts.items() if start is not None]
        candidates = names
    if not candidates:
        return {"names": names}

    # Stop at the first sheet that is not empty. Its name is printed first, in case reading it ends the process.
    for name in candidates:
        answer: dict[str, Any] = {"names": names, "name": name, "rows": None}
        print(json.dumps(answer), flush=True)  # noqa: T201
        sheet, merged_ranges = _load_sheet(book, path, name)
        if sheet.height * sheet.width > max_cells:
            return answer
        errors = _list_errors(path, sheet_files[name]) if sheet_files else [*_find_ods_errors(path, name)]
        if wanted_sheet or errors or sheet.start is not None:
            break

    # `sheet`, `merged_ranges`, `errors` and `answer` now belong to the sheet at which the loop stopped.
    rows = sheet.to_python()
    start = sheet.start or (0, 0)
    top, left = start
    formula_notes = _add_errors(rows, top, left, errors)
    notes = _fill_merged_cells(rows, top, left, merged_ranges)
    return answer | {"start": start, "rows": rows, "formula_notes": formula_notes, "notes": notes}


def _load_sheet(book: Any, path: str, name: str) -> tuple[Any, list[Any]]:
    """Return a sheet, and the ranges of its merged cells. calamine cannot read these ranges in an .ods file."""
    try:
        sheet = book.get_sheet_by_name(name, load_merged_cells=True)
    except MergedCellsNotSupported:
        return book.get_sheet_by_name(name, load_merged_cells=False), [*_find_ods_merges(path, name)]
    return sheet, sheet.merged_cell_ranges


def _find_ods_merges(path: str, name: str) -> Iterator[tuple[tuple[int, int], tuple[int, int]]]:
    """Yield the first and the last corner of each merged cell in a sheet of an .ods file."""
    if not _contains_pattern(path, "content.xml", rb"-spanned="):
        return
    for rows, columns, cell in _walk_ods_cells(path, name):
        top, left = rows.start, columns.start
        height = int(cell.get(f"{_ODS}number-rows-spanned", 1))
        width = int(cell.get(f"{_ODS}number-columns-spanned", 1))
        if height > 1 or width > 1:
            yield (top, left), (top + height - 1, left + width - 1)


def _find_ods_errors(path: str, name: str) -> Iterator[tuple[int, int, str]]:
    """Yield the row, the column and the error of each cell that has one; none unless the format is .ods."""
    try:
        has_errors = _contains_pattern(path, "content.xml", rb"""-type=["']error""")
    except BadZipFile, KeyError:
        return
    if not has_errors:
        return
    for rows, columns, cell in _walk_ods_cells(path, name):
        if cell.get(_ODS_TYPE) == "error":
            text = cell.findtext("{*}p", "")
            error = text if text.startswith("#") else "#VALUE!"  # LibreOffice also has codes such as Err:502
            yield from ((row, column, error) for row in rows for column in columns)


def _walk_ods_cells(path: str, name: str) -> Iterator[tuple[range, range, Element]]:
    """Yield each cell in a sheet of an .ods file, after the rows and the columns in which it is repeated."""
    with ZipFile(path) as archive:
        tables = fromstring(archive.read("content.xml")).iter(f"{_ODS}table")
    table = next(table for table in tables if table.get(f"{_ODS}name") == name)

    top = 0
    for row in table.iter(f"{_ODS}table-row"):
        rows = range(top, top + int(row.get(f"{_ODS}number-rows-repeated", 1)))
        left = 0
        for cell in row:  # the cells that a merged cell covers are listed too
            columns = range(left, left + int(cell.get(f"{_ODS}number-columns-repeated", 1)))
            yield rows, columns, cell
            left = columns.stop
        top = rows.stop


def _is_empty(row: list[Any]) -> bool:
    return set(row) == {""}


def _add_errors(rows: _Rows, top: int, left: int, errors: list[tuple[int, int, str]]) -> list[str]:
    """Write errors into their cells, and return a note. Errors outside the table add no rows or columns.

    `rows` begins in the row `top` and the column `left` of the sheet. The errors have their positions in the sheet.
    """
    if not errors:
        return []
    height = max((number for number, row in enumerate(rows, 1) if not _is_empty(row)), default=0)
    for row, column, error in errors:
        if 0 <= row - top < height and 0 <= column - left < len(rows[0]):
            rows[row - top][column - left] = error

    row, column, error = errors[0]
    fix = "recalculate and save the workbook in Excel or LibreOffice" if error == _UNSAVED else "correct it"
    more = f", one of {len(errors):,} such cells" if len(errors) > 1 else ""
    return [f"row {row + 1}, column {column + 1} has {error} instead of the value of a formula{more}; {fix}"]


def _fill_merged_cells(rows: _Rows, top: int, left: int, merged_ranges: list[Any]) -> list[str]:
    """Copy the value of each merged cell into the further rows that it covers, and return a note.

    `rows` begins in the row `top` and the column `left` of the sheet. Each range is a pair of corners (row, column).
    """
    # A header of two rows has cells that are merged downwards, beside others that are merged sideways. It stays as it
    # is. Only the first row with a downward range can begin such a header.
    downward_starts = [first_row for (first_row, _), (last_row, _) in merged_ranges if last_row > first_row]
    header_row = min(downward_starts, default=0)
    has_header = any(
        first_row == header_row and last_column > first_column
        for (first_row, first_column), (_, last_column) in merged_ranges
    )

    notes = []
    for (first_row, first_column), (last_row, _) in merged_ranges:
        if has_header and first_row == header_row:
            continue
        row_index, column_index = first_row - top, first_column - left
        if 0 <= row_index < len(rows) and 0 <= column_index < len(rows[0]):
            for row in rows[row_index + 1 : last_row - top + 1]:
                if not _is_empty(row):
                    row[column_index] = rows[row_index][column_index]
                    notes = ["merged cells count for all their rows"]
    return notes


def _find_sheet_files(path: str) -> dict[str, str]:
    """Return the file of each sheet in the archive; none unless the format is .xlsx or .xlsm."""
    with suppress(BadZipFile, KeyError), ZipFile(path) as archive:
        files_by_lower_case = {name.lower(): name for name in archive.namelist()}
        # The workbook gives each sheet an id, and this list gives each id a path. The path may or may not begin with
        # xl/ or /xl/, so it is rewritten to begin with xl/.
        links = fromstring(archive.read("xl/_rels/workbook.xml.rels"))
        path_by_id = {link.get("Id"): re.sub("(?i)^/?(xl/)?", "xl/", link.attrib["Target"]) for link in links}

        # ElementTree writes the names of tags and attributes as "{namespace}name", and {*} matches any namespace.
        sheet_files = {}
        for sheet in fromstring(archive.read("xl/workbook.xml")).iterfind("{*}sheets/*"):
            for attribute, value in sheet.items():
                if attribute.endswith("}id"):
                    sheet_files[sheet.attrib["name"]] = files_by_lower_case.get(path_by_id[value].lower(), "")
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


def _list_errors(path: str, sheet_file: str) -> list[tuple[int, int, str]]:
    """Return the row, the column and the error of each cell that has one. calamine reports such cells as empty."""
    results = [*_find_results(path, sheet_file)]
    # XlsxWriter and other libraries save 0 for all formulas, and ask Excel to calculate them when it opens the file.
    are_all_zero = {value for _, _, value, _ in results} == {"0"}
    if are_all_zero and _contains_pattern(path, "xl/workbook.xml", rb"""CalcOnLoad=["'][1t]"""):
        return [(row, column, _UNSAVED) for row, column, _, _ in results]
    return [(row, column, value) for row, column, value, is_error in results if is_error]


def _find_results(path: str, sheet_file: str) -> Iterator[tuple[int, int, str, bool]]:
    """Yield the row, the column and the value of each formula or error, and whether this value is an error."""
    # Only a cell of the type "e" (error), or one with a formula <f>, can have an error.
    if not _contains_pattern(path, sheet_file, rb"""t=["']e["']|[<:]f[ >/]"""):
        return
    row_number = 0
    with ZipFile(path) as archive, archive.open(sheet_file) as stream:
        for row in (element for _, element in iterparse(stream) if element.tag.endswith("}row")):
            row_number = int(row.get("r", row_number + 1))  # the attribute r is optional, and counts from 1
            column = 0
            for cell in row:
                # The attribute r has an address such as AB12. A cell without it follows the previous one.
                letters = cell.get("r", "").rstrip("0123456789").upper().encode()
                column = _parse_column_letters(letters) or column + 1
                namespace = cell.tag[:-1]  # the tag is "{namespace}c"
                cell_type = cell.get("t")
                value = cell.findtext(f"{namespace}v")
                # A text can also be stored in the cell itself ("inlineStr"), or be the empty result of a formula.
                is_empty_text = cell_type == "str" and value == ""
                is_saved = value or cell_type == "inlineStr" or is_empty_text
                is_formula = cell.find(f"{namespace}f") is not None
                if cell_type == "e" or (is_formula and not is_saved):
                    yield row_number - 1, column - 1, value or _UNSAVED, True
                elif is_formula:
                    yield row_number - 1, column - 1, value or "", False
            row.clear()  # frees its memory


def _parse_column_letters(letters: bytes) -> int:
    """Return the number of a column: 1 for A, 27 for AA, and 0 without letters."""
    number = 0
    for code in letters:
        number = 26 * number + code - ord("A") + 1
    return number


def _main(path: str, wanted_sheet: str, max_cells: str, max_bytes: str) -> None:
    with suppress(ImportError, ValueError, OSError):  # Windows and macOS have no such limit
        import resource

        resource.setrlimit(resource.RLIMIT_DATA, (int(max_bytes), int(max_bytes)))
    try:
        answer = _cells(path, wanted_sheet, int(max_cells))
    except ImportError:  # python_calamine is not installed
        answer = {"missing": True}
    except Exception as error:
        answer = {"error": str(error)}
    sys.stdout.write(json.dumps(answer, default=str))


if __name__ == "__main__":
    _main(*sys.argv[1:])
