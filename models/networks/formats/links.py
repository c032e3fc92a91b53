"""The step from the columns of a table to its network. It is the same for files and for data frames."""

import re
from collections.abc import Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Any

import numpy as np
from numpy.typing import NDArray

from ....core.errors import InputError
from ...spreadsheets.decimals import is_number, number_in
from ..network import Network
from ..phrases import count
from . import neighbours
from .checks import doubled_names, explain_unfit_ends
from .columns import FRAME, Columns, texts
from .edges import WEIGHTS, Edges
from .ends import ends_of, find_traders
from .further import further, only_ties
from .header import LIST_OF_NODES, asks_for_names, known_ends, names_friends, names_two_ends
from .nominations import CODES, nominations, seems_plain
from .numbering import LazyNames, numbered, renumbered
from .scores import refuse_scores

if TYPE_CHECKING:
    import pandas as pd

__all__ = ["has_arcs", "network_of"]


def network_of(
    columns: Columns,
    guess: tuple[int, int],
    notes: tuple[str, ...],
    weight: str | None,
    directed: bool | None,
) -> Network:
    """Return the network of a table. `guess` has the columns with the ends, as the first rows suggest them.

    Raises InputError if the table has several readings, has nodes instead of edges, or has an invalid entry.
    """
    refuse_scores(columns)
    (source, targets), notes_on_ends = ends_of(columns, guess)
    has_gaps = len(targets) > 1 or columns.asked.nobody or names_friends(columns.name(targets[0]))
    _require_names(columns, [source] if has_gaps else [source, *targets])

    is_plain = len(targets) == 1 and seems_plain(columns, source, targets[0])
    nodes = _number_ends(columns, source, targets[0]) if is_plain else None
    if nodes and isinstance(nodes[1], LazyNames) and nodes[1].has_any(CODES):
        nodes = None  # there are fewer names than rows, so this search is faster than one in the columns
    named, notes_on_names = (None, ()) if nodes else nominations(columns, source, targets)

    header = columns.header
    are_traders = (source, *targets) == find_traders(columns)
    if len(targets) > 1:
        notes_on_names = (neighbours.NOTE, *notes_on_names)
    elif not columns.asked.ends and not (header and known_ends(header)):
        if not are_traders:
            notes_on_names = (*_require_links(columns, source, targets[0], named), *notes_on_names)
        if header and columns.file is not FRAME and not columns.is_in_comment:
            ends = ", ".join(header[end] or "no name" for end in (source, *targets))
            notes = (*notes, f"first line read as column names ({ends:.80})")

    data = further(columns, (source, *targets))
    if has_arcs(columns.comments):
        data["arcs"] = True
    if named is None:
        ids, labels = nodes or _number_ends(columns, source, targets[0])
        edges = Edges(
            file=columns.file,
            n=int(ids.max()) + 1,
            sources=ids[0],
            targets=ids[1],
            labels=labels,
            place=columns.place,
            **data,
        )
    else:
        rows = named.index.to_numpy()
        data["columns"] = {name: column.iloc[rows] for name, column in data["columns"].items()}
        if not isinstance(data.get("arcs", True), bool):
            data["arcs"] = data["arcs"][rows]
        edges = replace(
            neighbours.edges_to(columns.file, texts(columns.table[source]), named, columns.place), **data
        )

    if not columns.asked.ends:
        is_guess = columns.width > 2 and not are_traders and not names_two_ends(header or ())
        reason = explain_unfit_ends(columns, source, targets[0]) if is_guess else None
        reason = reason or doubled_names(edges)
        if reason:
            reading = f"read as {count(edges.n, 'node')} from ({columns.called((source, *targets))})"
            raise columns.doubt(f"{reading}, but {reason}", (source, targets))

    # in the columns friend1 and friend2, neither person is the respondent
    asks = any(asks_for_names(columns.name(target)) for target in targets)
    is_survey = asks and not names_friends(columns.name(source))
    edges = replace(edges, are_nominations=is_survey, notes=(*notes, *notes_on_ends, *notes_on_names))
    if len(targets) > 1 and weight == "weight":  # the other columns describe the person, and not the links
        return replace(edges, notes=(*edges.notes, *edges.unused(None))).network(None, directed)
    edges, weight = only_ties(edges, weight)
    return edges.network(weight, directed)


def has_arcs(comments: Sequence[str]) -> bool:
    """Return whether the comments of KONECT or SNAP say that the edges have a direction."""
    return any(re.match(r"%+\s*asym\b|#\s*directed\b", line.lower()) for line in comments)


def _require_names(columns: Columns, ends: Sequence[int]) -> None:
    """Raise an InputError if an entry of these columns is empty."""
    for end in ends:
        column = columns.table[end]
        if column.dtype == np.int64:
            continue
        empty = column.isna() | (column == "")
        if empty.any():
            row = columns.place(int(np.argmax(empty)))
            other = "" if end == ends[0] else ", or use nobody='NA' if the row has a node without links"
            if columns.file is FRAME:
                raise InputError(
                    f"given: {row} has a node without a name (None or NaN); remove the row{other}; pandas keeps the "
                    "name NA with keep_default_na=False"
                )
            raise InputError(
                f"{columns.file}, {row}: {columns.name(end) or 'a node'} is empty; add it, or delete the line{other}"
            )


def _require_links(
    columns: Columns, source: int, target: int, named: "pd.Series[Any] | None"
) -> tuple[str, ...]:
    """Raise an InputError if two columns without the usual names cannot have the ends of edges. Return notes."""
    heads = columns.table[source]
    tails = columns.table[target] if named is None else named
    reading = (source, [target])
    if columns.header is None or columns.is_in_comment:
        are_whole = [columns.table[end].dtype == np.int64 for end in (source, target)]
        if named is None and any(are_whole) and not all(are_whole) and heads.is_unique:
            raise columns.doubt(LIST_OF_NODES, reading)  # numbers and words, such as 1,Anna
        return ()

    has_index = source == 1 and neighbours.counts_rows(columns.table[0])
    if (heads.is_unique or has_index) and not _have_common_name(heads, tails):
        if columns.file is not FRAME or (heads.dtype.kind in "iuf") != (tails.dtype.kind in "iuf"):
            raise columns.doubt(LIST_OF_NODES, reading)
        return (f"the columns {columns.called((source, target))} have no name in common",)
    if any(columns.name(end).lower() in WEIGHTS for end in (source, target)) and columns.file is not FRAME:
        raise columns.doubt(
            f"the columns {', '.join(columns.header):.80} have only one end of each edge", reading
        )
    return ()


def _have_common_name(heads: "pd.Series[Any]", tails: "pd.Series[Any]") -> bool:
    if heads.dtype == tails.dtype == np.int64:
        return bool(heads.isin(tails).any())
    return bool(texts(heads).isin(texts(tails)).any())


def _number_ends(
    columns: Columns, source: int, target: int
) -> tuple[NDArray[np.int64], Sequence[str] | None]:
    """Return the ids of the sources and the targets, and the names of the nodes."""
    import pandas as pd

    ends = [columns.table[source], columns.table[target]]
    if all(end.dtype == np.int64 and end.min() >= 0 for end in ends):
        written = np.stack([end.to_numpy() for end in ends])
        if re.match(r"%+\s*bip\b", "".join(columns.comments[:1]).lower()):
            # KONECT counts the nodes of both modes from 1
            written = written + np.array([[0], [written[0].max()]])
        return renumbered(written)

    ids, labels = numbered(pd.concat([end.astype(str) for end in ends], ignore_index=True), strip=True)
    begin_with_numbers = all(is_number(str(end.iloc[0])) for end in ends)
    if not begin_with_numbers or not labels or not all(map(is_number, labels)):
        return ids, labels
    if any(re.match(r"[+-]?0\d|\+", label) for label in labels):  # codes such as 007 or +49
        return ids, labels

    # spreadsheets write whole numbers as 1.0 or 1E+00
    numbers = np.array([*map(number_in, labels)], dtype=np.float64)
    is_whole = numbers == np.floor(numbers)
    if not is_whole.all():
        has_usual_names = columns.file is FRAME and known_ends(columns.header or ())
        if columns.asked.ends or has_usual_names:
            return ids, labels
        wrong = labels[int(np.argmin(is_whole))]
        raise columns.doubt(
            f"{wrong!r:.80} is not the name of a node, or a matrix has a wrong form", (source, [target])
        )
    is_exact = numbers.min() >= 0 and numbers.max() < 2**53
    return renumbered(numbers.astype(np.int64)[ids]) if is_exact else (ids, labels)
