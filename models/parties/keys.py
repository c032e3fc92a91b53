"""The key of a table of parties: the column whose entries are the names of the nodes."""

import re
from collections.abc import Collection, Sequence
from functools import lru_cache
from pathlib import PurePath
from typing import Any, Final

from ...core.errors import UnknownNameError
from ...core.permissions import permitted
from ..files import use_encoding
from ..networks.built import Same, build
from ..networks.names import spelled_like
from ..networks.roster import Roster
from ..networks.topologies import Topology
from ..seeds import UNUSED
from ..spreadsheets.sheet import Sheet
from .tables import NAMES

__all__ = ["best_column", "is_id", "is_matrix", "name_columns"]

# Matches the name of a column with ids.
_ID: Final = re.compile(
    r"(?:^|[\W_])(?:id|no|nr|number|index|code|key|node|vertex)(?:$|[\W_])"  # a whole word, as in node_id
    r"|[a-z](?-i:I[Dd])$"  # an ending with a capital I, as in StudentID
    r"|^#$",
    re.IGNORECASE,
)
_NUMBERED_FORMATS: Final = frozenset((".npy", ".npz", ".mtx", ".dl", ".net", ".paj", ".pajek"))
"""The formats whose nodes are places in a matrix or a list, unless they have names."""


def name_columns(roster: Roster, table: Any) -> list[str]:
    """Return the columns that usually have the names of the parties, with the most likely one first."""
    if table.names is not None:  # the user has named the column
        column_of_user = roster.column(table.names)
        if column_of_user is None:
            raise UnknownNameError(f"column of {roster.name}", table.names, roster.columns)
        return [column_of_user]

    likely_columns: list[str] = []
    for usual_name in NAMES:
        likely_columns += [column for column in roster.columns if column.lower() == usual_name]

    # The first column is a further candidate. pandas calls its column of row numbers "Unnamed: 0", which is skipped.
    first_column = next((column for column in roster.columns if not column.startswith("Unnamed: ")), None)
    if first_column is None:
        return likely_columns
    has_words = any(isinstance(value, str) for value in roster.values(first_column))
    if has_words:
        return [*likely_columns, first_column]

    # A first column without words counts only if no column has a usual name.
    if likely_columns:
        return likely_columns
    if first_column == "index":
        return [*_find_names_after_index(roster), first_column]
    are_ids = all(entry and entry.isdecimal() for entry in roster.columns[first_column])
    return [first_column] if are_ids else []


def _find_names_after_index(roster: Roster) -> list[str]:
    """Return a list with the second column if it has a different word for each party; otherwise an empty list."""
    if len(roster.columns) < 2:
        return []
    column = [*roster.columns][1]
    is_unique = len(set(roster.columns[column])) == roster.n
    has_words = all(isinstance(value, str) for value in roster.values(column))
    return [column] if is_unique and has_words else []


def best_column(roster: Roster, columns: Collection[str], nodes: Sequence[str]) -> tuple[str | None, int]:
    """Return the first of the columns that names the most nodes, and the number of these nodes."""
    node_names = set(nodes)
    best = None
    best_count = -1
    for column in columns:
        names = [entry or "" for entry in roster.columns[column]]
        # `spelled_like` lets an entry such as 1.0 match the node 1.
        count = len(node_names.intersection(spelled_like(names, nodes)))
        if count > best_count:
            best, best_count = column, count
        if best_count == len(node_names):
            break
    return best, max(best_count, 0)


def is_id(column: str) -> bool:
    """Return whether the name of a column suggests that it has ids.

    >>> [is_id(name) for name in ("node_id", "StudentID", "No.", "paid")]
    [True, True, True, False]
    """
    return _ID.search(column) is not None


def is_matrix(source: Topology | None, n: int) -> bool:
    """Return whether a network of n nodes without names is a matrix in a file. The file then has no ids of nodes."""
    return hasattr(source, "path") and _is_matrix_file(Same(source), n)


@lru_cache(maxsize=16)
def _is_matrix_file(source: Same, n: int) -> bool:
    """Answer `is_matrix` by reading the file. `Same` wraps the topology, so that it can be a key of the cache."""
    topology = source.part
    path = topology.path
    if any(suffix.lower() in _NUMBERED_FORMATS for suffix in PurePath(path).suffixes):
        return True
    # a matrix with gaps lacks the full rows that are counted below
    if build(topology, UNUSED).is_from_matrix:
        return True
    with use_encoding(getattr(topology, "encoding", None)):
        sheet = Sheet.of(permitted(path), getattr(topology, "sheet", None))

    # A matrix can have a column with the numbers of its rows, and up to three further rows, such as titles. This is not
    # allowed for n <= 3, because a list of edges with a header could then have the same shape.
    extra_columns, extra_rows = (1, 3) if n > 3 else (0, 0)
    entry_counts = [sum(map(bool, row)) for row in sheet.rows]  # empty entries do not count
    n_full_rows = sum(n <= count <= n + extra_columns for count in entry_counts)
    # `sheet.rows` has only the first rows of a long file, and `sheet.height` counts all.
    has_enough_full_rows = n_full_rows >= min(n, len(sheet.rows) - extra_rows)
    return has_enough_full_rows and n <= sheet.height <= n + extra_rows
