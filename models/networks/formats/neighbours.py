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

# At least this share of the entries after the second column must also be in the first column.
_MIN_NODE_SHARE: Final = 0.5
_MAX_REPEAT_SHARE: Final = 0.1  # at most this share of the rows may have an entry twice
# Two columns with such a name and a number, as in node1 and node2, can have the two ends of an edge.
_END_NAMES: Final = re.compile(
    r"person|node|vertex|user|player|team|actor|author|agent|member|name|id|end|[nuvp]"
)


def read(file: Path, weight: str | None, directed: bool | None, asked: Asked | None = None) -> Network:
    """Read a list of neighbours. `Edges.network` explains the parameters.

    Raises InputError if the edges have data. Only other formats of networkx can store them.
    """
    # `asked` has the user's settings, such as a sheet, a condition on the rows, and the codes for nobody.
    asked = asked or Asked()
    sheet = rows_of(file, asked.sheet)
    if "{" in (sheet.text if is_workbook(file) else files.text(file)):
        raise InputError(
            f"{file}: this is a multiline adjacency list of networkx, whose edges have data; write the graph with "
            "networkx.write_graphml, or with networkx.write_adjlist without the data"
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


def columns_of(columns: Columns, *, has_index: bool) -> tuple[int, tuple[int, ...]] | None:
    """Return the column with the nodes and those with their neighbours; None if each row has one edge.

    Words are neighbours if the table has no header. Numbers could also be weights. They are neighbours if the names of
    the columns say so, such as `friend1` and `friend2`. With `has_index`, the first column could have the numbers of
    the rows. Raises InputError if both readings are possible.
    """
    # First look for a group of columns with similar names, such as friend1 and friend2.
    header = columns.header or ()
    friend_groups = friend_columns(header)
    other_groups = [group for group in numbered_columns(header) if not names_friends(header[group[0]])]
    for group in (*friend_groups, *other_groups):
        if ends := _find_respondents(columns, group, are_friends=group in friend_groups):
            return ends

    # Otherwise, the nodes must be in the first column. `plain` simplifies the spelling of a column's name.
    if header and has_index and plain(header[0]) != "id":
        return None
    return _find_neighbours_of_first_column(columns)


def _find_neighbours_of_first_column(columns: Columns) -> tuple[int, tuple[int, ...]] | None:
    """Return the result of `columns_of` for a table in which only the entries can show a list of neighbours."""
    table = columns.table
    has_numbers = _has_numbers(table[0])
    if has_numbers and (columns.header or columns.width < 4 or not table[0].is_unique):
        return None  # such a table of numbers is read as edges with further data

    # All columns must have the same kind as the first one: numbers or words. Look at the first rows first.
    for column in table:
        first_entries = table[column].iloc[:50]
        if _has_numbers(first_entries) != has_numbers and _mark_names(first_entries).any():
            return None
    target_columns = [column for column in range(1, columns.width) if _mark_names(table[column]).any()]
    if len(target_columns) < 2:
        return None
    if any(_has_numbers(table[column]) != has_numbers for column in target_columns):
        return None

    # The first target column has nodes in a list of edges too, so only the later ones tell the two forms apart.
    later_entries = [entry for column in target_columns[1:] for entry in table[column].iloc[:1000].unique()]
    if not has_numbers and not table[0].isin(later_entries).any():
        return None  # no node occurs in the later columns; this test is much faster than `_measure_shares`

    node_shares, repeat_share = _measure_shares(columns, 0, target_columns)
    min_share = 1 if has_numbers else _MIN_NODE_SHARE
    columns_have_nodes = [share >= min_share for share in node_shares[1:]]
    if not any(columns_have_nodes) or repeat_share > _MAX_REPEAT_SHARE:
        return None
    if all(columns_have_nodes) and not columns.header and not has_numbers:
        return 0, tuple(target_columns)
    raise _build_ambiguity_error(columns, 0, target_columns, edge_columns=(0, target_columns[0]))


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


def _find_respondents(
    columns: Columns, group: list[int], *, are_friends: bool
) -> tuple[int, tuple[int, ...]] | None:
    """Return the column with the respondents whose answers are in a group of columns, and the columns with answers.

    `are_friends` says whether the names of the group have a word for friends. The result is None if the group does not
    list neighbours. Raises InputError if each row could also be a single edge.
    """
    table = columns.table
    reading = _choose_source_column(columns, group, are_friends=are_friends)
    if reading is None:
        return None
    source, targets, node_shares = reading
    mean_share = float(np.mean(node_shares))
    numbered_groups = numbered_columns(columns.header or ())  # such as friend1 and friend2
    are_targets_numbered = any(set(targets).issubset(numbered_group) for numbered_group in numbered_groups)
    if not are_targets_numbered and min(node_shares) < _MIN_NODE_SHARE:
        return None

    # Two columns without gaps could also be the two ends of an edge. A column `id` then numbers the edges, and most
    # of its entries are not nodes.
    nodes = table[source]
    has_gaps = not all(_mark_names(table[column]).all() for column in targets)
    could_be_pairs = len(targets) == 2 and not has_gaps
    if could_be_pairs and plain(columns.name(source)) == "id" and counts_rows(nodes):
        first_end, second_end = targets
        share_of_ids_in_ends = texts(nodes).isin([*texts(table[first_end]), *texts(table[second_end])]).mean()
        letters_of_name = re.sub(r"[\W_\d]", "", columns.name(first_end).lower())
        have_names_of_ends = not are_friends and _END_NAMES.fullmatch(letters_of_name)
        if share_of_ids_in_ends < _MIN_NODE_SHARE or have_names_of_ends:
            return None
        if not are_friends and mean_share >= _MIN_NODE_SHARE:
            raise _build_ambiguity_error(columns, source, targets, edge_columns=(first_end, second_end))

    if are_friends:
        has_neighbours = _are_friends_neighbours(columns, source, targets, mean_share, could_be_pairs)
    else:
        has_neighbours = _are_numbered_columns_neighbours(columns, source, targets, node_shares)
    return (source, tuple(targets)) if has_neighbours else None


def _are_friends_neighbours(
    columns: Columns, source: int, targets: list[int], mean_share: float, could_be_pairs: bool
) -> bool:
    """Return whether columns such as friend1 and friend2 list neighbours. Raise InputError if this is unclear.

    `mean_share` is the mean share of their names that occur in the column `source`. `could_be_pairs` says whether they
    are two columns without gaps.
    """
    if mean_share >= _MIN_NODE_SHARE:
        return True

    # Friends need not be respondents themselves if each respondent has only one row.
    nodes = columns.table[source]
    if not nodes.is_unique:
        return False
    if mean_share > 0 or not could_be_pairs:
        return True
    if source < targets[0] and not counts_rows(nodes):
        raise _build_ambiguity_error(columns, source, targets, edge_columns=(targets[0], targets[1]))
    return False


def _are_numbered_columns_neighbours(
    columns: Columns, source: int, targets: list[int], node_shares: list[float]
) -> bool:
    """Return whether numbered columns without a word for friends list neighbours. Raise InputError if this is unclear.

    `node_shares` has, for each of these columns, the share of its names that occur in the column `source`.
    """
    # The source must come before the targets. Unless it is the first column, it must have each node only once.
    nodes = columns.table[source]
    if source > targets[0] or (source > 0 and not nodes.is_unique):
        return False

    # All targets after the first must mostly have nodes.
    later_shares = node_shares[1:]
    if max(later_shares) < _MIN_NODE_SHARE:
        return False
    if min(later_shares) < _MIN_NODE_SHARE:
        raise _build_ambiguity_error(columns, source, targets, edge_columns=(source, targets[0]))

    # Numbers count as neighbours only if the table has no other data.
    if source == 0:
        n_filled_columns = sum(_mark_names(columns.table[column]).any() for column in range(1, columns.width))
        if len(targets) == n_filled_columns:
            return True
    return not _has_numbers(nodes)


def _choose_source_column(
    columns: Columns, group: list[int], *, are_friends: bool
) -> tuple[int, list[int], list[float]] | None:
    """Choose the column outside a group in which the most names of the group occur; None if no column is suitable.

    Return this source column, the columns of the group that are its targets, and for each target the share of its
    names that occur in the source.
    """
    table = columns.table
    filled_columns = [column for column in group if _mark_names(table[column]).any()]
    if not filled_columns:
        return None
    # Only the first 50 columns are tried.
    outside_columns = [column for column in range(min(columns.width, 50)) if column not in group]
    possible_sources = [
        column for column in outside_columns if not _names_time_or_measure(columns.name(column))
    ]

    readings: list[tuple[int, list[int], list[float]]] = []
    for source in possible_sources:
        # Targets have the same kind as the source, numbers or words. This can exclude a column such as friend_since.
        has_numbers = _has_numbers(table[source])
        targets = [column for column in filled_columns if _has_numbers(table[column]) == has_numbers]
        if len(targets) > 1 or (targets == filled_columns and are_friends):
            node_shares, repeat_share = _measure_shares(columns, source, targets)
            has_index_name = plain(columns.name(source)) in ("", "index", "unnamed0", "edge", "link")
            is_index = has_index_name and counts_rows(table[source])
            if repeat_share <= _MAX_REPEAT_SHARE and not is_index:
                readings.append((source, targets, node_shares))

    def average_shares(reading: tuple[int, list[int], list[float]]) -> float:
        _, _, shares = reading
        return float(np.mean(shares))

    return max(readings, key=average_shares) if readings else None  # in a tie, the leftmost column wins


def _names_time_or_measure(name: str) -> bool:
    return is_time(name) or is_measure(name)


def _measure_shares(columns: Columns, source: int, others: Sequence[int]) -> tuple[list[float], float]:
    """Return the evidence that other columns list the neighbours of the nodes in the column `source`.

    The first result has, for each other column, the share of its names that also occur as sources. The second result is
    the share of rows that have a name twice.
    """
    import pandas as pd

    names = pd.concat([texts(columns.table[column]) for column in [source, *others]], ignore_index=True)
    nodes = {*names.iloc[: len(columns.table)].unique()}
    # A code stands for nobody unless a source has this name. An empty cell always does.
    possible_codes = {*CODES, "0", "99", "999", "9999", *(columns.asked.nobody or ())}
    codes = (possible_codes - nodes) | {""}

    # `entries` has a number for each name and -1 for nobody, (columns, rows). The sources come first.
    is_code = names.isin([*codes])
    numbers, distinct_names = pd.factorize(names.mask(is_code))
    entries = numbers.reshape(-1, len(columns.table))
    is_node = np.zeros(len(distinct_names), dtype=np.bool_)
    sources = entries[0]
    is_node[sources[sources >= 0]] = True

    shares = []
    for column_entries in entries[1:]:
        nominees = column_entries[column_entries >= 0]
        shares.append(float(is_node[nominees].mean()) if len(nominees) else 1.0)

    # After sorting the entries of each row of the table, equal names are next to each other.
    entries = np.sort(entries, axis=0)
    is_repeat = (entries[1:] == entries[:-1]) & (entries[1:] >= 0)
    return shares, float(is_repeat.any(axis=0).mean())


def _build_ambiguity_error(
    columns: Columns, source: int, targets: Sequence[int], *, edge_columns: tuple[int, int]
) -> InputError:
    """Return an error that offers two readings: `source` with its neighbours in `targets`, or one edge in each row."""
    reason = "each row could have an edge, or a node and all its neighbours"
    edge_source, edge_target = edge_columns
    return columns.doubt(reason, (source, targets), (edge_source, (edge_target,)))


def _of_rows(sheet: Sheet, lines: Sequence[int], rows: Sequence[Sequence[str]], asked: Asked) -> Edges:
    """Return the edges from the first entry of each row to all others. `lines` has the line of each row."""
    import pandas as pd

    line_without_node = next((line for line, row in zip(lines, rows, strict=True) if not row[0]), None)
    if line_without_node is not None:
        raise sheet.error(line_without_node, "the first entry is empty; add the node")
    nodes = pd.Series([row[0] for row in rows], dtype=str)
    row_of_cell = np.repeat(np.arange(len(rows)), [len(row) - 1 for row in rows])
    cells = pd.Series([*chain.from_iterable(row[1:] for row in rows)], index=row_of_cell, dtype=str)
    nominees, notes = names_in(nodes, cells, asked.nobody, is_survey=False, has_header=False)
    edges = edges_to(sheet.file, nodes, nominees, lambda row: f"line {lines[row]}")
    return replace(edges, notes=(*sheet.notes, NOTE, *notes))


def _mark_names(column: "pd.Series[Any]") -> "pd.Series[bool]":
    """Return which entries of a column are neither empty nor a usual code for nobody."""
    if column.dtype.kind in "biuf":  # booleans or numbers
        return column.notna()
    return column.notna() & ~column.isin([*CODES])


def _has_numbers(column: "pd.Series[Any]") -> bool:
    """Return whether all entries that name somebody are numbers."""
    import pandas as pd

    if pd.api.types.is_numeric_dtype(column):
        return True
    present = column[_mark_names(column)]
    if present.empty or not is_number(str(present.iloc[0])):
        return False
    return bool(pd.to_numeric(present, errors="coerce").notna().all())
