"""Lists of neighbours: each line has a node and all its neighbours, as in ``Ada Bob Cleo``.

networkx writes such files (``write_adjlist``), Gephi reads them as CSV, and surveys have this form. The suffix .adjlist
and the comments of networkx name the format. Other tables can have columns for the weight or the kind of an edge, so
`columns_of` looks at the entries: In a list of neighbours, most entries after the second column are also in the first
column, and few rows have an entry twice.
"""

import re
from collections.abc import Callable, Sequence
from dataclasses import replace
from itertools import chain
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final

import numpy as np

from ....core.errors import InputError
from ... import files
from ...spreadsheets.decimals import is_number
from ...spreadsheets.header import format_row
from ...spreadsheets.sheet import Sheet
from ...spreadsheets.workbook import is_workbook
from ..network import Network
from .columns import Asked, Columns, texts
from .edges import Edges
from .header import (
    asks_for_names,
    friend_columns,
    is_measure,
    is_time,
    names_friends,
    numbered_columns,
    plain,
)
from .nominations import CODES, names_in
from .numbering import numbered
from .rows import rows_of

if TYPE_CHECKING:
    import pandas as pd

__all__ = ["NOTE", "columns_of", "counts_rows", "edges_to", "is_from_networkx", "of_uneven_rows", "read"]

NOTE: Final = "each line read as a node and its neighbours"

_NODES: Final = 0.5  # smallest share of entries after the second column that are also in the first column
_TWICE: Final = 0.1  # largest share of rows that have an entry twice
_PAIRS: Final = re.compile(
    r"person|node|vertex|user|player|team|actor|author|agent|member|name|id|end|[nuvp]"
)
"""Names of two numbered columns that have the two ends of an edge."""


def read(file: Path, weight: str | None, directed: bool | None, asked: Asked | None = None) -> Network:
    """Read a list of neighbours. `Edges.network` explains the parameters.

    Raises InputError if the edges have data. Only other formats of networkx can store them.
    """
    asked = asked or Asked()
    sheet = rows_of(file, asked.sheet)
    if "{" in (sheet.text if is_workbook(file) else files.text(file)):
        raise InputError(
            f"{file}: this is a multiline adjacency list of networkx, whose edges have data; write the graph with "
            "networkx.write_graphml, or with networkx.write_adjlist without the data"
        )
    if asked.where is not None:
        sheet = sheet.chosen(asked.where, sheet.rows[0] if sheet.had_comment_sign else None)
    lines, rows = _lines_and_rows(sheet)
    if is_from_networkx(sheet) and asked.nobody is None:
        asked = replace(asked, nobody=())  # all entries are nodes
    skipped = 1 if sheet.had_comment_sign else 0
    return _of_rows(sheet, lines[skipped:], rows[skipped:], asked).network(weight, directed)


def is_from_networkx(sheet: Sheet) -> bool:
    """Return whether a file has the comments that networkx writes. It writes them only above lists of neighbours."""
    return len(sheet.comments) > 1 and re.match(r"#\s*GMT\s", sheet.comments[1]) is not None


def of_uneven_rows(sheet: Sheet, asked: Asked) -> Edges | None:
    """Return the edges of a table in which the number of entries varies; None if it is no list of neighbours."""
    first = sheet.rows[0]
    is_named = len(first) > 1 and all(map(names_friends, first[1:])) and not is_measure(first[-1])
    numbers = filter(is_number, chain.from_iterable(sheet.rows))
    if not is_named and any(number not in CODES for number in numbers):
        return None

    lines, rows = _lines_and_rows(sheet)
    nodes = {row[0] for row in rows}
    named = [_drop_codes(row) for row in rows]
    body = named[1:] if is_named else named
    are_nodes = [entry in nodes for row in body for entry in row[2:]]
    have_twice = [len({*row}) < len(row) for row in named]
    if not are_nodes or np.mean(are_nodes) < _NODES or np.mean(have_twice) > _TWICE:
        return None

    first_has_nodes = {*rows[0]} & ({*chain(*rows[1:])} - {""})
    if first_has_nodes and not sheet.had_comment_sign:
        return _of_rows(sheet, lines, rows, asked)
    edges = _of_rows(sheet, lines[1:], rows[1:], asked)
    edges = replace(edges, are_nominations=any(map(asks_for_names, first[1:])))
    return replace(edges, notes=(*edges.notes, f"first line read as column names ({format_row(first)})"))


def _drop_codes(row: Sequence[str]) -> list[str]:
    return [entry for entry in row if entry not in CODES]


def columns_of(columns: Columns, *, has_index: bool) -> tuple[int, tuple[int, ...]] | None:
    """Return the column with the nodes and those with their neighbours; None if each row has one edge.

    Words are neighbours if the table has no header. Numbers could also be weights. They are neighbours if the names of
    the columns say so, such as `friend1` and `friend2`. With `has_index`, the first column could have the numbers of
    the rows. Raises InputError if both readings are possible.
    """
    header = columns.header or ()
    friends = friend_columns(header)
    other_groups = [group for group in numbered_columns(header) if not names_friends(header[group[0]])]
    for group in (*friends, *other_groups):
        if ends := _respondents(columns, group, are_friends=group in friends):
            return ends

    table = columns.table
    if header and has_index and plain(header[0]) != "id":
        return None
    has_numbers = _has_numbers(table[0])
    if has_numbers and (header or columns.width < 4 or not table[0].is_unique):
        return None
    for place in table:
        beginning = table[place].iloc[:50]
        if _has_numbers(beginning) != has_numbers and _mark_names(beginning).any():
            return None

    others = [column for column in range(1, columns.width) if _mark_names(table[column]).any()]
    if len(others) < 2 or any(_has_numbers(table[column]) != has_numbers for column in others):
        return None
    later = [entry for column in others[1:] for entry in table[column].iloc[:1000].unique()]
    if not has_numbers and not table[0].isin(later).any():
        return None  # this look is much faster than the next one

    shares, twice = _evidence(columns, 0, others)
    are_nodes = [share >= (1 if has_numbers else _NODES) for share in shares[1:]]
    if not any(are_nodes) or twice > _TWICE:
        return None
    if all(are_nodes) and not header and not has_numbers:
        return 0, (*others,)
    raise _doubt(columns, 0, others, (0, others[0]))


def counts_rows(column: "pd.Series[Any]") -> bool:
    """Return whether a column has the numbers of the rows, from 0 or 1."""
    if column.dtype != np.int64 or column.iloc[0] not in (0, 1):
        return False
    if column.iloc[-1] != column.iloc[0] + len(column) - 1:
        return False
    return bool((np.diff(column) == 1).all())


def edges_to(
    file: Path, nodes: "pd.Series[Any]", named: "pd.Series[Any]", place: Callable[[int], str]
) -> Edges:
    """Return the edges from the node of each row to the nodes that it names. The index of `named` has the rows."""
    import pandas as pd

    rows = named.index.to_numpy()
    # each node is also its own neighbour until all nodes have numbers, because it may have no others
    ids, labels = numbered(pd.concat([nodes.iloc[rows], nodes, named, nodes], ignore_index=True).astype(str))
    return Edges(
        file=file,
        n=int(ids.max()) + 1,
        sources=ids[0, : len(rows)],
        targets=ids[1, : len(rows)],
        labels=labels,
        place=lambda edge: place(int(rows[edge])),
    )


def _respondents(
    columns: Columns, group: list[int], *, are_friends: bool
) -> tuple[int, tuple[int, ...]] | None:
    """Return the column whose nodes a group of columns names, and those of the group that have names."""
    table = columns.table
    filled = [column for column in group if _mark_names(table[column]).any()]
    free = [place for place in range(min(columns.width, 50)) if place not in group]
    free = [place for place in free if not _names_time_or_measure(columns.name(place))]
    if not filled:
        return None

    candidates = []
    for place in free:
        alike = [column for column in filled if _has_numbers(table[column]) == _has_numbers(table[place])]
        # columns such as friend_since describe a link
        if len(alike) > 1 or (alike == filled and are_friends):
            shares, twice = _evidence(columns, place, alike)
            is_index = plain(columns.name(place)) in ("", "index", "unnamed0", "edge", "link")
            if twice <= _TWICE and not (is_index and counts_rows(table[place])):
                candidates.append((float(np.mean(shares)), -place, alike, shares))
    if not candidates:
        return None
    share, place, alike, shares = max(candidates)
    source = -place
    is_numbered = any({*alike} <= {*numbered} for numbered in numbered_columns(columns.header or ()))
    if not is_numbered and min(shares) < _NODES:
        return None

    nodes = table[source]
    has_gaps = not all(_mark_names(table[column]).all() for column in alike)
    could_be_pairs = len(alike) == 2 and not has_gaps
    if could_be_pairs and plain(columns.name(source)) == "id" and _has_numbers(nodes):
        # the id can also be that of an edge, and then most ids are no nodes
        named_share = texts(nodes).isin([*texts(table[alike[0]]), *texts(table[alike[1]])]).mean()
        stem = re.sub(r"[\W_\d]", "", columns.name(alike[0]).lower())
        names_pairs = not are_friends and _PAIRS.fullmatch(stem)
        if counts_rows(nodes) and (named_share < _NODES or names_pairs):
            return None
        if counts_rows(nodes) and not are_friends and share >= _NODES:
            raise _doubt(columns, source, alike, (alike[0], alike[1]))

    if are_friends:
        could_be_answers = share > 0 or not could_be_pairs
        is_survey = share >= _NODES or (nodes.is_unique and could_be_answers)
        if not is_survey and nodes.is_unique and source < alike[0] and not counts_rows(nodes):
            raise _doubt(columns, source, alike, (alike[0], alike[1]))
        return (source, (*alike,)) if is_survey else None

    if source > alike[0] or (source > 0 and not nodes.is_unique) or max(shares[1:]) < _NODES:
        return None
    if min(shares[1:]) < _NODES:
        raise _doubt(columns, source, alike, (source, alike[0]))
    if source == 0:
        filled_columns = sum(_mark_names(table[column]).any() for column in range(1, columns.width))
        if len(alike) == filled_columns:
            return source, (*alike,)
    return None if _has_numbers(nodes) else (source, (*alike,))


def _names_time_or_measure(name: str) -> bool:
    return is_time(name) or is_measure(name)


def _evidence(columns: Columns, source: int, others: Sequence[int]) -> tuple[list[float], float]:
    """Return for other columns the share of their names that are sources, and the share of rows with a name twice."""
    import pandas as pd

    names = pd.concat([texts(columns.table[column]) for column in [source, *others]], ignore_index=True)
    nodes = {*names.iloc[: len(columns.table)].unique()}
    codes = {*CODES, "0", "99", "999", "9999", *(columns.asked.nobody or ())} - nodes | {""}
    numbers, known = pd.factorize(names.where(~names.isin([*codes])))  # nobody has the number -1
    entries = numbers.reshape(-1, len(columns.table))
    is_node = np.zeros(len(known), dtype=np.bool_)
    is_node[entries[0][entries[0] >= 0]] = True

    shares = []
    for of_column in entries[1:]:
        named = of_column[of_column >= 0]
        shares.append(float(is_node[named].mean()) if len(named) else 1.0)

    entries = np.sort(entries, axis=0)
    return shares, float(((entries[1:] == entries[:-1]) & (entries[1:] >= 0)).any(axis=0).mean())


def _doubt(columns: Columns, source: int, others: Sequence[int], edge: tuple[int, int]) -> InputError:
    reason = "each row could have an edge, or a node and all its neighbours"
    return columns.doubt(reason, (source, others), (edge[0], edge[1:]))


def _of_rows(sheet: Sheet, lines: Sequence[int], rows: Sequence[Sequence[str]], asked: Asked) -> Edges:
    """Return the edges from the first entry of each row to all others. `lines` has the line of each row."""
    import pandas as pd

    missing = next((line for line, row in zip(lines, rows, strict=True) if not row[0]), None)
    if missing is not None:
        raise sheet.error(missing, "the first entry is empty; add the node")
    nodes = pd.Series([row[0] for row in rows], dtype=str)
    places = np.repeat(np.arange(len(rows)), [len(row) - 1 for row in rows])
    cells = pd.Series([*chain.from_iterable(row[1:] for row in rows)], index=places, dtype=str)
    named, notes = names_in(nodes, cells, asked.nobody, is_survey=False, has_header=False)
    edges = edges_to(sheet.file, nodes, named, lambda row: f"line {lines[row]}")
    return replace(edges, notes=(*sheet.notes, NOTE, *notes))


def _lines_and_rows(sheet: Sheet) -> tuple[Sequence[int], Sequence[Sequence[str]]]:
    lines, rows = zip(*sheet.numbered_rows(), strict=True)
    return lines, [[entry.strip() for entry in row] for row in rows]


def _mark_names(column: "pd.Series[Any]") -> "pd.Series[bool]":
    """Return which entries of a column are neither empty nor a usual code for nobody."""
    return column.notna() if column.dtype.kind in "biuf" else column.notna() & ~column.isin([*CODES])


def _has_numbers(column: "pd.Series[Any]") -> bool:
    """Return whether all entries that name somebody are numbers."""
    import pandas as pd

    if pd.api.types.is_numeric_dtype(column):
        return True
    present = column[_mark_names(column)]
    if present.empty or not is_number(str(present.iloc[0])):
        return False
    return bool(pd.to_numeric(present, errors="coerce").notna().all())
