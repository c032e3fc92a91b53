"""Tables of links in text files and workbooks: lists of edges, lists of neighbours and matrices.

**Header.** Columns such as `source` and `target` have the ends of edges. Any other words in the first line also name
the columns. However, if one of these words occurs again among the nodes, the first line is an edge.

`ends.py` chooses the columns with the ends, and `further.py` those with weights.
"""

from dataclasses import replace
from pathlib import Path
from typing import Final

from ....core.errors import InputError
from ...spreadsheets.decimals import is_number
from ...spreadsheets.sheet import Sheet
from ..network import Network
from . import neighbours
from .columns import Asked, Columns
from .dictionaries import with_dictionaries
from .edges import of_matrix
from .header import known_ends, names_of_columns
from .links import network_of
from .matrix_gaps import warn_of_ids_as_weights
from .rows import rows_of
from .square_lists import FIRST_MATRIX, refuse_possible_list
from .stacks import refuse_stack_in_sheet
from .text_matrix import matrix_in_text

__all__ = ["of_sheet", "read"]

_MOST_COLUMNS: Final = 1000  # of a list of edges


def read(file: Path, weight: str | None, directed: bool | None, asked: Asked | None = None) -> Network:
    """Read a list of edges or a matrix. `Edges.network` explains the parameters.

    Raises InputError if a line has another form than the others, a weight is invalid, or the table has nodes instead of
    edges.
    """
    asked = asked or Asked()
    sheet = rows_of(file, asked.sheet, (*asked.ends, weight or ""), keeps_empty_nodes=not asked.ends)
    return of_sheet(sheet, weight, directed, asked)


def of_sheet(
    sheet: Sheet, weight: str | None, directed: bool | None, asked: Asked, *, is_matrix: bool = False
) -> Network:
    """Return the network of a table without titles and totals. `is_matrix` says that it is not an edge list."""
    file = sheet.file
    if sheet.rows[0][-1].endswith("}"):
        replace(asked, sheet=None).refuse(file, "a list of networkx, whose first two entries are the ends")
        return with_dictionaries(sheet).network(weight, directed)
    if not asked.ends:
        if neighbours.is_from_networkx(sheet):
            return neighbours.read(file, weight, directed, asked)
        refuse_stack_in_sheet(sheet, asked)
        if (found := matrix_in_text(sheet, asked)) is not None:
            if weight == FIRST_MATRIX:
                weight = "weight"
            elif not is_matrix:
                refuse_possible_list(sheet, found, asked)
            warn_of_ids_as_weights(file, found)
            entries, labels, notes = found
            return of_matrix(file, entries, weight, directed, labels=labels, notes=notes, asked=asked)
    if asked.where is not None:
        names = names_of_columns(sheet, asked)[0]
        whole, sheet = sheet, sheet.chosen(asked.where, names)
        if not asked.ends and sheet.height < len(sheet.rows[0]):  # the table can have a matrix for each wave
            narrow = whole.chosen(asked.where, names, drop=True)
            if matrix_in_text(narrow, asked) is not None:
                return of_sheet(narrow, weight, directed, replace(asked, where=None), is_matrix=True)
    width = len(sheet.rows[0])
    if width > _MOST_COLUMNS:
        raise sheet.error(
            sheet.line(0, width),
            f"the line has {width} entries, but there are {sheet.height} lines; a matrix needs as many lines as "
            f"entries, and a list of edges can have at most {_MOST_COLUMNS} columns",
        )
    is_uneven = len({*map(len, sheet.rows[1:])}) > 1
    if is_uneven and not asked.ends and (edges := neighbours.of_uneven_rows(sheet, asked)):
        return edges.network(weight, directed)
    header, guess = names_of_columns(sheet, asked)
    _require_edges(sheet, header)
    if header is None and known_ends(sheet.rows[0]):
        sheet = replace(
            sheet, notes=(*sheet.notes, "first line read as an edge; as a header, write source,target")
        )
    columns = _columns(sheet, header, guess, asked)
    if header and not sheet.had_comment_sign and _is_edge(columns, guess):
        columns, guess = _columns(sheet, None, (0, 1), asked), (0, 1)
    return network_of(columns, guess, sheet.notes, weight, directed)


def _require_edges(sheet: Sheet, header: list[str] | None) -> None:
    """Raise an InputError if a table has only one column, or only a header."""
    if len(header or sheet.rows[0]) < 2:
        raise sheet.error(
            sheet.line(0, 1), "the line has one entry; write 'source target' or 'source,target'"
        )
    if header and len(sheet.rows) == 1:
        fix = "" if known_ends(header) else ", or write source,target above the only line if it is an edge"
        raise InputError("the file has no edges", f"add at least one{fix}", owners=[sheet.file])


def _columns(sheet: Sheet, header: list[str] | None, guess: tuple[int, int], asked: Asked) -> Columns:
    """Return the columns of a table. Those that could have the ends keep names such as 007."""
    width = len(header or sheet.rows[0])
    if max(guess) >= width and not asked.ends:
        raise InputError(
            "only one column has nodes", "write each edge as 'source,target'", owners=[sheet.file]
        )
    padded = {
        place for row in sheet.rows for place, entry in enumerate(row[:width]) if entry[:1] == "0" != entry
    }
    padded = {
        place for place in padded if all("".join(row[place : place + 1]).isalnum() for row in sheet.rows[1:])
    }
    names = range(width) if asked.ends else sorted({*guess, *padded})
    table = sheet.frame(width, names, skip_first=header is not None)
    if table.empty:
        raise InputError("the file has no edges", "add at least one", owners=[sheet.file])
    return Columns(
        file=sheet.file,
        table=table,
        header=header,
        place=lambda row: f"line {sheet.line(row + (header is not None), width)}",
        asked=asked,
        comments=sheet.comments,
        is_in_comment=sheet.had_comment_sign,
        first=sheet.left + 1,
    )


def _is_edge(columns: Columns, guess: tuple[int, int]) -> bool:
    """Return whether the row that seemed to be the header has a node that occurs again."""
    header, table = [*(columns.header or ())], columns.table
    if known_ends(header) or any(not is_number(name) for name in columns.asked.ends):
        return False
    ends = [*map(columns.find, columns.asked.ends)] if len(columns.asked.ends) > 1 else [*guess]
    words = [header[end] for end in ends if header[end]]
    if any(table[end].astype(str).isin(words).any() for end in ends if table[end].dtype.kind not in "if"):
        return True
    others = [column for _, column in table.items() if column.dtype.kind not in "if"]
    names = [name for name in header if name]
    return len(others) > 2 and sum(bool(column.isin(names).any()) for column in others) > 1
