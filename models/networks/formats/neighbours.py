"""Lists of neighbours: each line has a node and all its neighbours, as in ``Ada Bob Cleo``.

networkx writes such files (``write_adjlist``), Gephi reads them as CSV, and surveys have this form. The suffix .adjlist
and the comments of networkx name the format. So do rows of different lengths, if most entries after the second column
are also in the first column, and few rows have an entry twice. If all rows are equally long, `ends.py` decides.
"""

import re
from collections.abc import Callable, Sequence
from dataclasses import replace
from itertools import chain
from pathlib import Path
from typing import Final

import numpy as np
lazy import pandas as pd

from ....core.errors import InputError
from ....core.frame_types import AnySeries
from ... import files
from ...spreadsheets.decimals import is_number
from ...spreadsheets.header import format_row
from ...spreadsheets.sheet import Sheet
from ...spreadsheets.workbook import is_workbook
from ..network import Network
from .columns import Asked
from .edges import Edges
from .header import asks_for_names, is_measure, names_friends
from .nominations import CODES, names_in
from .numbering import numbered
from .rows import rows_of

__all__ = ["NOTE", "edges_to", "is_from_networkx", "of_uneven_rows", "read"]

NOTE: Final = "each line read as a node and its neighbours"

# At least this share of the entries after the second column must also be in the first column.
_MIN_NODE_SHARE: Final = 0.5
_MAX_REPEAT_SHARE: Final = 0.1  # at most this share of the rows may have an entry twice


def read(file: Path, weight: str | None, directed: bool | None, asked: Asked | None = None) -> Network:
    """Read a list of neighbours. `Edges.network` explains the parameters.

    Raises InputError if the edges have data. Only other formats of networkx can store them.
    """
    # `asked` has the user's settings, such as a sheet, a condition on the rows, and the codes for nobody.
    asked = asked or Asked()
    sheet = rows_of(file, asked.sheet)
    if "{" in (sheet.text if is_workbook(file) else files.text(file)):
        raise InputError(
            "this is a multiline adjacency list of networkx, whose edges have data",
            "write the graph with networkx.write_graphml, or with networkx.write_adjlist without the data",
            owners=[file],
        )
    has_header = sheet.had_comment_sign  # in this format, a header can only stand behind a #
    if asked.where is not None:
        header = sheet.rows[0] if has_header else None
        sheet = sheet.chosen(asked.where, header)
    lines, rows = zip(*sheet.strip_rows(), strict=True)
    if is_from_networkx(sheet) and asked.nobody is None:
        # In such a file, no entry stands for nobody. None would mean the usual codes, such as NA.
        asked = replace(asked, nobody=())
    header_rows = 1 if has_header else 0
    edges = _of_rows(sheet, lines[header_rows:], rows[header_rows:], asked)
    return edges.network(weight, directed)


def is_from_networkx(sheet: Sheet) -> bool:
    """Return whether a file has the comments that networkx writes. It writes them only above lists of neighbours."""
    # The second comment of networkx is a timestamp that begins with GMT.
    return len(sheet.comments) > 1 and re.match(r"#\s*GMT\s", sheet.comments[1]) is not None


def of_uneven_rows(sheet: Sheet, asked: Asked) -> Edges | None:
    """Return the edges of a table in which the number of entries varies; None if it is no list of neighbours."""
    first_row = sheet.rows[0]
    has_friend_header = (
        len(first_row) > 1 and all(map(names_friends, first_row[1:])) and not is_measure(first_row[-1])
    )
    # Without such a header, numbers could be weights. `CODES` are the entries that usually stand for nobody.
    numbers = filter(is_number, chain.from_iterable(sheet.rows))
    if not has_friend_header and any(number not in CODES for number in numbers):
        return None

    lines, rows = zip(*sheet.strip_rows(), strict=True)
    nodes = {row[0] for row in rows}
    rows_without_codes = [_drop_codes(row) for row in rows]
    body = rows_without_codes[1:] if has_friend_header else rows_without_codes
    are_nodes = [entry in nodes for row in body for entry in row[2:]]
    have_repeats = [len({*row}) < len(row) for row in rows_without_codes]
    if not are_nodes or np.mean(are_nodes) < _MIN_NODE_SHARE or np.mean(have_repeats) > _MAX_REPEAT_SHARE:
        return None

    # The first row is data if one of its entries occurs again below. Otherwise, it is a header.
    later_entries = set(chain(*rows[1:])) - {""}
    first_row_recurs = not later_entries.isdisjoint(rows[0])
    if first_row_recurs and not sheet.had_comment_sign:
        return _of_rows(sheet, lines, rows, asked)
    edges = _of_rows(sheet, lines[1:], rows[1:], asked)
    edges = replace(edges, are_nominations=any(map(asks_for_names, first_row[1:])))
    return replace(edges, notes=(*edges.notes, f"first line read as column names ({format_row(first_row)})"))


def _drop_codes(row: Sequence[str]) -> list[str]:
    return [entry for entry in row if entry not in CODES]


def edges_to(file: Path, nodes: AnySeries, named: AnySeries, place: Callable[[int], str]) -> Edges:
    """Return the edges from the node of each row to the nodes that it names. The index of `named` has the rows."""
    rows = named.index.to_numpy()
    # `numbered` takes all sources and then all targets. A loop is added for each node, so that nodes without links
    # also get numbers. The slices below leave these loops out again.
    sources_then_targets = pd.concat([nodes.iloc[rows], nodes, named, nodes], ignore_index=True)
    ids, labels = numbered(sources_then_targets.astype(str))
    return Edges(
        file=file,
        n=int(ids.max()) + 1,
        sources=ids[0, : len(rows)],
        targets=ids[1, : len(rows)],
        labels=labels,
        place=lambda edge: place(int(rows[edge])),
    )


def _of_rows(sheet: Sheet, lines: Sequence[int], rows: Sequence[Sequence[str]], asked: Asked) -> Edges:
    """Return the edges from the first entry of each row to all others. `lines` has the line of each row."""
    line_without_node = next((line for line, row in zip(lines, rows, strict=True) if not row[0]), None)
    if line_without_node is not None:
        raise sheet.error(line_without_node, "the first entry is empty; add the node")
    nodes = pd.Series([row[0] for row in rows], dtype=str)
    row_of_cell = np.repeat(np.arange(len(rows)), [len(row) - 1 for row in rows])
    cells = pd.Series([*chain.from_iterable(row[1:] for row in rows)], index=row_of_cell, dtype=str)
    nominees, notes = names_in(nodes, cells, asked.nobody, is_survey=False, has_header=False)
    edges = edges_to(sheet.file, nodes, nominees, lambda row: f"line {lines[row]}")
    return replace(edges, notes=(*sheet.notes, NOTE, *notes))
