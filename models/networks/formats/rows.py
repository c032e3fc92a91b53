"""The rows of a table of links, with the forms that only networkx writes."""

import re
from collections.abc import Collection, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Final

from ....core.errors import InputError
from ...spreadsheets.decimals import is_amount
from ...spreadsheets.separators import split
from ...spreadsheets.sheet import Sheet
from ...spreadsheets.tidying import tidy_sheet
from .header import could_be_link, usual_names
from .matrix_gaps import fill_diagonal, fill_empty_nodes

__all__ = ["is_link", "rows_of"]

_MAX_HEADER_END: Final = 2**17  # the header is sought only in so many characters at the start of the text


def rows_of(
    file: Path, sheet: str | None = None, names: Collection[str] = (), *, keeps_empty_nodes: bool = False
) -> Sheet:
    """Return the header and the data of a table of links.

    `sheet` names the sheet of a workbook. `names` are the columns that the user names; they show the header. With
    `keeps_empty_nodes`, the empty rows and columns of a square matrix are nodes, and not margins.
    """
    # "weight" is the default name of the column with weights, so it does not show that the user asked for it.
    asked_names = {name.lower() for name in _list_words(names) if name != "weight"}

    whole = Sheet.of(file, sheet, prepare=_clean_networkx_text)

    def count_column_names(row: Sequence[str]) -> int:
        """Return how many entries of a row are usual names of columns, or names that the user asked for."""
        other_rows = [other for other in whole.rows if other != row]
        n_usual = 0 if could_be_link(row, other_rows) else usual_names(row)
        return n_usual + len(asked_names & {name.lower() for name in row})

    # To tidy a sheet is to remove titles, further header rows and totals. networkx ends each line with the data of its
    # edge, such as {'weight': 2}. Such a file is not tidied.
    has_edge_data = whole.rows and whole.rows[0][-1].endswith("}")
    if has_edge_data:
        tidy = whole
    else:
        if keeps_empty_nodes:
            whole = fill_empty_nodes(whole)
        whole = _pad_header(fill_diagonal(whole))
        tidy = _restore_last_links(tidy_sheet(whole, count_column_names), whole)
    if not tidy.rows:
        raise InputError("the file has no edges", "add at least one", owners=[file])
    return tidy


def is_link(row: Sequence[str], above: Sequence[Sequence[str]]) -> bool:
    """Return whether a row that seems to be a total has two nodes, such as a firm with the name Total and its partner.

    >>> is_link(["Total", "BP", "5"], [["BP", "Eni", "5"]]), is_link(["Total", "", "5"], [["BP", "Eni", "5"]])
    (True, False)
    """
    # The row needs two names, and one of them must occur in the first three columns of a row above it.
    words = set(_list_words(row))
    return len(words) > 1 and any(not words.isdisjoint(other[:3]) for other in above)


def _list_words(entries: Collection[str]) -> list[str]:
    """Return the entries that are neither empty nor amounts."""
    return [entry for entry in filter(None, entries) if not is_amount(entry)]


def _count_used_columns(row: Sequence[str]) -> int:
    """Return the number of columns up to the last entry that is not empty."""
    return max((column + 1 for column, entry in enumerate(row) if entry), default=0)


def _pad_header(sheet: Sheet) -> Sheet:
    """Return a sheet whose header ends with as many separators as the rows below it."""
    rows = sheet.rows
    if not rows or not sheet.separator:
        return sheet
    # R begins the rows with "1", "2", ... and writes no name above these numbers, so its header is meant to be shorter.
    beginning = sheet.text[:_MAX_HEADER_END]
    if re.search(r'\n"1",.*\n"2",', beginning):
        return sheet

    header = max(rows, key=_count_used_columns)  # the first of the rows that use the most columns
    width = max(map(len, rows))
    lines = beginning.split("\n")[:-1]  # the last line may be cut off
    header_index = next(
        (index for index, line in enumerate(lines) if split(line, sheet.separator) == header), None
    )
    if len(header) == width or header_index is None:
        return sheet
    header_end = len("\n".join(lines[: header_index + 1]))
    padding = sheet.separator * (width - len(header))
    return replace(sheet, text=sheet.text[:header_end] + padding + sheet.text[header_end:])


def _restore_last_links(tidy: Sheet, whole: Sheet) -> Sheet:
    """Return a tidied sheet with the rows that it left out as totals, if the first of them is really a link.

    `whole` is the sheet before it was tidied.
    """
    if not tidy.note_on_totals:
        return tidy

    tidy_rows = list(tidy.strip_rows())
    last_line, _ = tidy_rows[-1]
    first_omitted_row = next(row for line, row in whole.strip_rows() if line > last_line)
    if not is_link(first_omitted_row, [row for _, row in tidy_rows]):
        return tidy
    text = "\n".join([*tidy.text.split("\n")[:last_line], *whole.text.split("\n")[last_line:]])
    notes = tuple(note for note in tidy.notes if note != tidy.note_on_totals)
    return replace(tidy, text=text, notes=notes, note_on_totals="")


def _clean_networkx_text(text: str) -> str:
    """Return the text without empty data of edges, and with quotation marks around names such as (0, 1)."""
    # networkx writes {} after each edge without data. They are removed if no edge has any data.
    if "{}" in text[:10_000] and text.count("{") == text.count("{}"):
        text = text.replace(" {}", "").replace("{}", "")
    # In a grid of networkx, the names of nodes are pairs. The quotation marks keep each pair in one column.
    if "{" not in text[:10_000] and text.lstrip().startswith("("):
        text = re.sub(r"\([^()\n]*\)", lambda pair: f'"{pair.group()}"', text)
    return text
