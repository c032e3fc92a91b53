"""The key of a table of parties: the column whose entries are the names of the nodes."""

import re
from collections.abc import Collection, Sequence
from functools import lru_cache
from pathlib import PurePath
from typing import Any, Final

from ...core.errors import UnknownNameError
from ...core.permissions import permitted
from ..files import use_encoding
from ..networks.built import Same
from ..networks.names import spelled_like
from ..networks.roster import Roster
from ..networks.topologies import Topology
from ..spreadsheets.sheet import Sheet
from .tables import NAMES

__all__ = ["best_column", "is_id", "is_matrix", "name_columns"]

_ID: Final = re.compile(
    r"(?:^|[\W_])(?:id|no|nr|number|index|code|key|node|vertex)(?:$|[\W_])|[a-z](?-i:I[Dd])$|^#$", re.I
)
_NUMBERED: Final = frozenset((".npy", ".npz", ".mtx", ".dl", ".net", ".paj", ".pajek"))
"""The formats whose nodes are places in a matrix or a list, unless they have names."""


def name_columns(roster: Roster, table: Any) -> list[str]:
    """Return the columns that usually have the names of the parties, with the most likely one first."""
    if table.names is not None:
        chosen = roster.column(table.names)
        if chosen is None:
            raise UnknownNameError(f"column of {roster.name}", table.names, roster.columns)
        return [chosen]

    likely: list[str] = []
    for usual in NAMES:
        likely += [column for column in roster.columns if column.lower() == usual]

    # otherwise the first column, which can come after the numbers of the rows that pandas has written
    first = next((column for column in roster.columns if not column.startswith("Unnamed: ")), None)
    if first is None:
        return likely
    if any(isinstance(value, str) for value in roster.values(first)):
        return [*likely, first]
    if likely:
        return likely
    if first == "index":
        return [*_others(roster), first]
    are_ids = all(entry and entry.isdecimal() for entry in roster.columns[first])
    return [first] if are_ids else []


def _others(roster: Roster) -> list[str]:
    """Return the column after the index if it has a different word for each party."""
    if len(roster.columns) < 2:
        return []
    column = [*roster.columns][1]
    is_unique = len(set(roster.columns[column])) == roster.n
    has_words = all(isinstance(value, str) for value in roster.values(column))
    return [column] if is_unique and has_words else []


def best_column(roster: Roster, columns: Collection[str], nodes: Sequence[str]) -> tuple[str | None, int]:
    """Return the first of the columns that names the most nodes, and the number of these nodes."""
    known = set(nodes)
    best = None
    most = -1
    for column in columns:
        names = [entry or "" for entry in roster.columns[column]]
        count = len(known.intersection(spelled_like(names, nodes)))
        if count > most:
            best, most = column, count
        if most == len(known):
            break
    return best, max(most, 0)


def is_id(column: str) -> bool:
    """Return whether the name of a column suggests that it has ids.

    >>> [is_id(each) for each in ("node_id", "StudentID", "No.", "paid")]
    [True, True, True, False]
    """
    return _ID.search(column) is not None


def is_matrix(source: Topology | None, n: int) -> bool:
    """Return whether a network of n nodes without names is a matrix in a file. The file then has no ids of nodes."""
    return hasattr(source, "path") and _is_matrix(Same(source), n)


@lru_cache(maxsize=16)
def _is_matrix(source: Same, n: int) -> bool:
    path = source.part.path
    if {suffix.lower() for suffix in PurePath(path).suffixes} & _NUMBERED:
        return True
    with use_encoding(getattr(source.part, "encoding", None)):
        sheet = Sheet.of(permitted(path), getattr(source.part, "sheet", None))

    # a matrix can have numbers or titles around it, but a list of edges with a header has such a shape if n is small
    margin = 1 if n > 3 else 0
    rows = [row for row in sheet.rows if n <= sum(map(bool, row)) <= n + margin]
    return min(n, len(sheet.rows) - 3 * margin) <= len(rows) and n <= sheet.height <= n + 3 * margin
