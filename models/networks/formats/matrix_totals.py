"""Columns of totals on the right of a matrix, which are no nodes."""

import csv
from dataclasses import replace
from io import StringIO

from ...spreadsheets.decimals import is_amount
from ...spreadsheets.sheet import Sheet
from ...spreadsheets.totals import could_be_total, totals

__all__ = ["drop_total_columns"]


def drop_total_columns(sheet: Sheet) -> tuple[Sheet, tuple[str, ...]]:
    """Return a table without the last columns that have the sums or the means of its rows, and a note."""
    if len(sheet.rows) < 2:
        return sheet, ()
    # `could_be_total` and `totals` are made for rows, so they get each column as a row. The first test needs only the
    # name of the last column, and "1" stands for its numbers.
    last_name = sheet.rows[0][-1]
    if not last_name or not could_be_total([last_name, "1"]):
        return sheet, ()

    lines, rows = zip(*sheet.numbered_rows(), strict=True)
    width = len(rows[1])
    if any(len(row) != width for row in rows[1:]) or len(rows[0]) not in (width, width - 1):
        return sheet, ()

    header = list(rows[0]) if len(rows[0]) == width else ["", *rows[0]]  # R writes no corner
    columns = [[entry.strip() for entry in column] for column in zip(header, *rows[1:], strict=True)]
    corner, *left = columns[0]
    has_names_left = not corner or any(entry and not is_amount(entry) for entry in left)
    n_totals, _ = totals(columns[1:] if has_names_left else columns)
    last_column_has_row = header[-1].strip() in left
    if not n_totals or last_column_has_row:
        return sheet, ()

    # Write the table again without the totals. Blank lines keep each row in its line, because errors name the lines.
    text = StringIO()
    writer = csv.writer(text, delimiter="\t", lineterminator="\n")
    for previous_line, line, row in zip((0, *lines), lines, rows, strict=False):
        text.write("\n" * (line - previous_line - 1))
        writer.writerow(row[:-n_totals])
    names = ", ".join(column[0] for column in columns[-n_totals:])
    return replace(sheet, text=text.getvalue(), separator="\t"), (f"column of totals left out: {names:.80}",)
