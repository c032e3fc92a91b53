"""Tidying: remove the titles, further header rows and totals of a sheet, and the points between thousands."""

from dataclasses import replace
from itertools import islice

from ...core.cautions import Caution, CautionKind
from .column_types import TYPES_LEFT_OUT, count_type_rows
from .decimals import currency_of, has_two_readings, is_amount, with_points
from .header import Known, format_row, further_headers, is_data, place_of_header
from .separators import split
from .sheet import BLOCK, LINE, SAMPLE, Sheet, count_line_breaks
from .thousands import columns_with_thousands, could_have_thousands, has_names, without_points
from .totals import MOST_TOTALS, could_be_total, totals

__all__ = ["tidy_sheet"]


def tidy_sheet(sheet: Sheet, known: Known, *, has_header: bool = False) -> Sheet:
    """Return the sheet with only its header and its data. The notes name all rows that were left out.

    These are titles, further header rows, and totals at the end. A header behind # becomes the first row. `known`
    counts the usual names of columns in a row. With `has_header`, the table must have a header. Otherwise, only
    usual names show a header behind #.
    """
    sheet = _restore_commented_header(sheet, known, has_header)
    first_rows = list(islice(sheet.numbered_rows(), SAMPLE))
    rows = _strip_entries(first_rows)
    if not rows:
        return replace(sheet, text="")

    # A row spans several lines if an entry has line breaks. `numbered_rows` gives the number of the last one.
    end_lines = [line for line, _ in first_rows]
    start_lines = [line - count_line_breaks(row) for line, row in first_rows]
    if not any(sheet.rows[0]):  # rows of empty cells above the table are left out without a note
        sheet = _blank_lines(sheet, 1, start_lines[0] - 1)
    n_titles = place_of_header(rows, known)
    if n_titles:
        note = Caution(f"title left out: {format_row(rows[0])}", CautionKind.OMITTED_DATA)
        sheet = replace(_blank_lines(sheet, 1, start_lines[n_titles] - 1, note), had_title=True)

    is_header_known = has_header or bool(known(rows[n_titles]))
    below_header = rows[n_titles + 1 :]
    line_after_header = end_lines[n_titles] + 1
    n_further = further_headers(below_header) if is_header_known else 0  # rows with units or questions
    n_type_rows = count_type_rows(below_header)  # rows that state the data type of each column
    if n_type_rows > n_further:
        note = Caution(f"{TYPES_LEFT_OUT}: {format_row(below_header[0])}", CautionKind.OMITTED_DATA)
        first_data_line = start_lines[n_titles + 1 + n_type_rows]
        sheet = _blank_lines(sheet, line_after_header, first_data_line - 1, note)
    elif n_further:
        row_noun = "rows" if n_further > 1 else "row"
        note = Caution(
            f"{n_further} further header {row_noun} left out: {format_row(below_header[0])}",
            CautionKind.OMITTED_DATA,
        )
        sheet = _blank_lines(sheet, line_after_header, end_lines[n_titles + n_further], note)

    # The points between thousands are removed twice. The first pass lets a total be compared with the right
    # numbers. The second is needed because a row of means can have had the only decimal comma in its column.
    sheet = _remove_thousands_points(sheet, known, has_header)
    sheet = _drop_totals(sheet, is_header_known)
    sheet = _remove_thousands_points(sheet, known, has_header)
    return _note_doubtful_points(sheet)


def _restore_commented_header(sheet: Sheet, count_usual_names: Known, has_header: bool) -> Sheet:
    """Return the sheet with its last comment as the first row, if this comment names the columns."""
    if not sheet.comments or not sheet.rows:
        return sheet
    comment = sheet.comments[-1]
    if not has_header and not comment.startswith("#"):
        return sheet

    first_row, *below = sheet.rows
    if sheet.separator and comment.lstrip("# ").startswith(sheet.separator):
        header_line = comment  # the first column has the name #
    elif sheet.separator or comment[0] == "#":
        header_line = comment.lstrip("#").strip()
    else:
        header_line = comment.lstrip("% ")
    names = split(header_line, sheet.separator)
    if len(names) != len(first_row) or is_data(names, sheet.rows):
        return sheet

    # The comment is the header if it has more usual names than the first row, or if a header is required and the
    # first row is data.
    first_is_data = has_header and below and is_data(first_row, below) and not count_usual_names(first_row)
    if count_usual_names(names) <= count_usual_names(first_row) and not first_is_data:
        return sheet

    # The header goes into the blank line just above the first row.
    first_line = LINE.search(sheet.text)
    offset = first_line.start() - 1 if first_line else 0
    text = f"{sheet.text[:offset]}{header_line}{sheet.text[offset:]}"
    return replace(sheet, text=text, had_comment_sign=True)


def _drop_totals(sheet: Sheet, has_header: bool) -> Sheet:
    """Return the sheet without totals. A large table is read only if one of its last rows looks like one."""
    if len(sheet.text) > BLOCK:
        last_lines = LINE.findall(sheet.text[-BLOCK:])[-MOST_TOTALS:]
        last_rows = [split(line, sheet.separator) for line in last_lines]
        if not any(row and could_be_total(row) for row in last_rows):
            return sheet

    numbered = list(sheet.numbered_rows())
    rows = _strip_entries(numbered)
    header_height = 1 if has_header or not is_data(rows[0], rows[1:SAMPLE]) else 0
    # With `sums_alone`, a last row of sums gets a note even if it has no name such as "total".
    n_totals, note = totals(rows[header_height:], sums_alone=has_header)
    if not n_totals:
        return replace(sheet, notes=(*sheet.notes, note)) if note else sheet
    last_data_line, _ = numbered[-1 - n_totals]
    last_line, _ = numbered[-1]
    return replace(_blank_lines(sheet, last_data_line + 1, last_line, note), note_on_totals=note)


def _remove_thousands_points(sheet: Sheet, count_usual_names: Known, has_header: bool) -> Sheet:
    """Return the sheet with 1500 in place of 1.500, if other columns show that decimals have commas."""
    if not sheet.is_typed or len(sheet.rows) < 2:
        return sheet
    if not could_have_thousands(sheet.text, sheet.rows, sheet.separator):
        return sheet

    first_row, *below = sheet.rows
    header_height = 1 if has_header or not is_data(first_row, below) else 0
    if header_height:
        n_unnamed = len(below[0]) - len(first_row)  # R writes no name above the names of the rows
        header = [""] * n_unnamed + first_row
    else:
        header = [""] * len(first_row)

    # Find the columns with names, whose points must stay. The first column usually has names, and an edge list has
    # two such columns. In a matrix, the first row of data has the name of the second column.
    first_name = below[0][0]
    is_matrix = bool(first_name) and len(header) > 1 and header[1] == first_name
    n_leading_names = 1 if has_header or is_matrix else 2
    name_columns = []
    for column, name in enumerate(header):
        if has_names(name) or (column < n_leading_names and not count_usual_names([name])):
            name_columns.append(column)
    if len(header) - len(name_columns) < 2:  # one column must have the points, and another the commas
        return sheet

    numbered = list(sheet.numbered_rows())[header_height:]
    rows = _strip_entries(numbered)
    thousands_columns = columns_with_thousands(rows, name_columns, sheet.separator)
    if not thousands_columns:
        return sheet

    lines = sheet.text.split("\n")
    for end, row in numbered:
        start = end - 1 - count_line_breaks(row)  # `end` counts from 1, so the row is lines[start:end]
        row_text = "\n".join(lines[start:end])
        lines[start:end] = without_points(row_text, row, thousands_columns).split("\n")
    entries = (row[thousands_columns[0]] for row in rows)
    example = next(filter(has_two_readings, entries))  # an entry such as 1.500
    note = f"{example} read as {example.replace('.', '')}, because other columns have decimal commas"
    return replace(sheet, text="\n".join(lines), notes=(*sheet.notes, note))


def _note_doubtful_points(sheet: Sheet) -> Sheet:
    """Add a note if a point could separate thousands.

    Only files with semicolons get it, because they mostly come from countries that write thousands in this way.
    """
    if sheet.separator != ";":
        return sheet
    for column in range(min(map(len, sheet.rows), default=0)):
        # A number has two readings if its point could separate decimals or thousands, as in 1.500.
        amounts = filter(is_amount, (row[column] for row in sheet.rows))
        punctuated = [amount for amount in amounts if "." in amount or "," in amount]
        has_commas = any("," in amount for amount in punctuated)
        if not punctuated or has_commas or not all(map(has_two_readings, punctuated)):
            continue

        # The first rows leave a doubt, so look at the whole column.
        all_entries = {row[column] for _, row in sheet.numbered_rows() if column < len(row)}
        with_point = (entry for entry in all_entries if "." in entry)
        if all(map(has_two_readings, filter(is_amount, with_point))):
            # `with_points` rewrites the numbers of a column as Python writes them. See what becomes of one.
            example = punctuated[0]
            number, *_ = with_points([example, *all_entries])
            if "." in number and not currency_of(number):
                note = f"{example} read as {float(number):g}; remove points that separate thousands"
                return replace(sheet, notes=(*sheet.notes, note))
    return sheet


def _blank_lines(sheet: Sheet, first: int, last: int, *notes: str) -> Sheet:
    """Return the sheet in which the lines `first` to `last`, counted from 1, are blank, with further notes."""
    lines = sheet.text.split("\n", last)
    lines[first - 1 : last] = [""] * (last - first + 1)
    return replace(sheet, text="\n".join(lines), notes=(*sheet.notes, *notes))


def _strip_entries(numbered: list[tuple[int, list[str]]]) -> list[list[str]]:
    """Return numbered rows without their numbers, and without blanks around their entries."""
    return [[entry.strip() for entry in row] for _, row in numbered]
