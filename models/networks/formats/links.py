"""The step from the columns of a table to its network. It is the same for files and for data frames."""

import re
from collections.abc import Container, Sequence
from dataclasses import replace

import numpy as np
from numpy.typing import NDArray
lazy import pandas as pd

from ....core.errors import InputError
from ....core.frame_types import AnySeries
from ...spreadsheets.column_use import ColumnUse
from ...spreadsheets.decimals import is_number, number_in
from ..network import Network
from ..phrases import count
from . import neighbours
from .checks import doubled_names, explain_counts_as_edge
from .column_names import names_party
from .columns import FRAME, Columns, advice, texts
from .edges import WEIGHTS, Edges, of_ids
from .ends import ends_of, find_traders
from .entries import counts_rows
from .further import further, only_ties
from .header import LIST_OF_NODES, asks_for_names, known_ends, names_friends, plain
from .nominations import CODES, nominations, seems_plain
from .numbering import numbered, renumbered
from .scores import refuse_scores

__all__ = ["network_of"]

_NumberedEnds = tuple[NDArray[np.int64], Sequence[str] | None]
"""The ids of the sources and the targets, (2, m), and the names of the nodes; None if these equal the ids."""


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
    # `source` and `targets` are indices of columns. A survey can have several target columns, such as friend1 and
    # friend2. `columns.asked` has the user's settings: `ends` are the columns that the user has named, and `nobody`
    # are the entries that stand for no node.
    source, targets = ends_of(columns, guess)
    may_lack_targets = len(targets) > 1 or columns.asked.nobody or names_friends(columns.name(targets[0]))
    _require_names(columns, [source] if may_lack_targets else [source, *targets])

    # In most tables, each row is one link, and `nominees` is None. In a survey, a row can name several persons or
    # nobody. `nominees` then has the target of each link, with its row as the index.
    numbered_ends = _number_plain_ends(columns, source, targets)
    nominees: AnySeries | None = None
    notes_on_names: tuple[str, ...] = ()
    if numbered_ends is None:
        nominees, notes_on_names = nominations(columns, source, targets)

    header = columns.header
    are_traders = (source, *targets) == find_traders(columns)  # columns such as buyer and seller
    are_ends_named = columns.asked.ends or (header and known_ends(header))
    if len(targets) > 1:
        notes_on_names = (neighbours.NOTE, *notes_on_names)
    elif not are_ends_named:
        if not are_traders:
            notes_on_links = _require_links(columns, source, targets[0], nominees)
            notes_on_names = (*notes_on_links, *notes_on_names)
        # `FRAME` stands in place of the file if the table is a data frame.
        is_first_line_header = columns.file is not FRAME and not columns.is_in_comment
        if header and is_first_line_header:
            end_names = ", ".join(header[end] or "no name" for end in (source, *targets))
            notes = (*notes, f"first line read as column names ({end_names:.80})")

    edges = _build_edges(columns, source, targets, numbered_ends, nominees)
    if not columns.asked.ends:
        _refuse_doubled_names(columns, source, targets, edges)
        if header is None and (reason := explain_counts_as_edge(edges)):
            as_edge = advice(
                columns.file, columns.asked, source + columns.first, [targets[0] + columns.first]
            )
            raise InputError(reason, f"delete it, or use {as_edge} if it is an edge", owners=[columns.file])

    # A table with only the columns friend1 and friend2 is no survey, because neither person is the respondent.
    targets_are_answers = any(asks_for_names(columns.name(target)) for target in targets)
    is_survey = targets_are_answers and not names_friends(columns.name(source))
    edges = replace(edges, are_nominations=is_survey, notes=(*notes, *notes_on_names))
    if len(targets) > 1 and weight == "weight":
        # "weight" is the default. The other columns describe the person and not the links, so none gives weights.
        notes_on_unused_columns = edges.unused(chosen=None)
        edges = replace(edges, notes=(*edges.notes, *notes_on_unused_columns))
        return edges.network(None, directed)

    # If a column says with 0 or 1 whether each pair is linked, `only_ties` drops the pairs with 0.
    edges, weight = only_ties(edges, weight)
    return edges.network(weight, directed)


def _refuse_doubled_names(columns: Columns, source: int, targets: Sequence[int], edges: Edges) -> None:
    """Raise an InputError if persons have one spelling as a source, and another as a target."""
    if reason := doubled_names(edges):
        reading = f"read as {count(edges.n, 'node')} from ({columns.called((source, *targets))})"
        raise columns.doubt(f"{reading}, but {reason}", (source, targets))


def _number_plain_ends(columns: Columns, source: int, targets: Sequence[int]) -> _NumberedEnds | None:
    """Return the numbered ends if each row is clearly one link; None if the cells need a closer look."""
    if len(targets) != 1 or not seems_plain(columns, source, targets[0]):
        return None
    ids, labels = _number_ends(columns, source, targets[0])
    # `seems_plain` has seen only the first rows, so a later one can still have a code for nobody. There are fewer names
    # than rows, so it is faster to search the names than the columns.
    if labels is not None and not CODES.isdisjoint(labels):
        return None
    return ids, labels


def _build_edges(
    columns: Columns,
    source: int,
    targets: Sequence[int],
    numbered_ends: _NumberedEnds | None,
    nominees: AnySeries | None,
) -> Edges:
    """Return the edges of a table with the data of its other columns: one for each nominee, or else for each row."""
    # `further` reads weights, times and directions from the other columns, as keyword arguments of `Edges`.
    edge_data = further(columns, (source, *targets))
    if _has_arcs(columns.comments):
        edge_data["arcs"] = True
    edge_data["column_use"] = _describe_use_of_ends(columns, (source, *targets), edge_data["columns"])

    if nominees is None:
        ids, labels = numbered_ends or _number_ends(columns, source, targets[0])
        return replace(of_ids(columns.file, ids, labels, columns.place), **edge_data)

    # Each link gets the data of its row. The entry "arcs" says which links are directed. It can be missing, one
    # value for all rows, or an array with one value for each row.
    rows = nominees.index.to_numpy()
    edge_data["columns"] = {name: column.iloc[rows] for name, column in edge_data["columns"].items()}
    if "arcs" in edge_data and not isinstance(edge_data["arcs"], bool):
        edge_data["arcs"] = edge_data["arcs"][rows]
    edges = neighbours.edges_to(columns.file, texts(columns.table[source]), nominees, columns.place)
    return replace(edges, **edge_data)


def _describe_use_of_ends(columns: Columns, ends: Sequence[int], further_names: Container[str]) -> ColumnUse:
    """Return the columns with the ends as read, unless a further column has the same name."""
    names = [columns.name(end) for end in ends]
    return ColumnUse(read=tuple(name for name in names if name and name not in further_names))


def _has_arcs(comments: Sequence[str]) -> bool:
    """Return whether the comments of KONECT or SNAP say that the edges have a direction."""
    # These collections of networks write "% asym" and "# Directed".
    return any(re.match(r"%+\s*asym\b|#\s*directed\b", line.lower()) for line in comments)


def _require_names(columns: Columns, ends: Sequence[int]) -> None:
    """Raise an InputError if an entry of these columns is empty."""
    for end in ends:
        column = columns.table[end]
        if column.dtype == np.int64:
            continue
        is_empty = column.isna() | (column == "")
        if is_empty.any():
            row_label = columns.place(int(np.argmax(is_empty)))  # such as "line 5"
            is_source = end == ends[0]
            other_advice = "" if is_source else ", or use nobody='NA' if the row has a node without links"
            if columns.file is FRAME:
                raise InputError(
                    f"{row_label} has a node without a name (None or NaN)",
                    f"remove the row{other_advice}; pandas keeps the name NA with keep_default_na=False",
                    owners=["given"],
                )
            raise InputError(
                f"{columns.file}, {row_label}: {columns.name(end) or 'a node'} is empty",
                f"add it, or delete the line{other_advice}",
            )


def _require_links(columns: Columns, source: int, target: int, nominees: AnySeries | None) -> tuple[str, ...]:
    """Raise an InputError if two columns seem to describe nodes instead of edges. Return notes on weaker doubts."""
    sources = columns.table[source]
    targets = columns.table[target] if nominees is None else nominees
    reading = (source, [target])
    if columns.header is None or columns.is_in_comment:
        are_whole = [columns.table[end].dtype == np.int64 for end in (source, target)]
        has_one_whole_column = any(are_whole) and not all(are_whole)
        if nominees is None and has_one_whole_column and sources.is_unique:
            raise columns.doubt(LIST_OF_NODES, reading)  # numbers and words, such as 1,Anna
        return ()

    # A table of nodes has one row for each node, and no name of its first column occurs in the second one.
    follows_ids = source == 1 and plain(columns.name(0)) == "id" and counts_rows(columns.table[0])
    # Two names of parties, such as farmer and trader, show links even then.
    names = [columns.name(source), columns.name(target)]
    have_party_names = all(names_party(name) and plain(name) not in ("id", "name") for name in names)
    are_parties = have_party_names and plain(names[0]) != plain(names[1])  # unlike firm_id and firm_name
    if not are_parties and (sources.is_unique or follows_ids) and not _have_common_name(sources, targets):
        # A data frame gets only a note, unless one column has numbers and the other has words.
        have_different_kinds = (sources.dtype.kind in "iuf") != (targets.dtype.kind in "iuf")
        if columns.file is not FRAME or have_different_kinds:
            raise columns.doubt(LIST_OF_NODES, reading)
        return (f"the columns {columns.called((source, target))} have no name in common",)

    is_weight_column = any(columns.name(end).lower() in WEIGHTS for end in (source, target))
    if is_weight_column and columns.file is not FRAME:
        raise columns.doubt(
            f"the columns {', '.join(columns.header):.80} have only one end of each edge", reading
        )
    return ()


def _have_common_name(sources: AnySeries, targets: AnySeries) -> bool:
    if sources.dtype == targets.dtype == np.int64:
        return bool(sources.isin(targets).any())
    return bool(texts(sources).isin(texts(targets)).any())


def _number_ends(columns: Columns, source: int, target: int) -> _NumberedEnds:
    """Return the ids of the sources and the targets, and the names of the nodes."""
    ends = [columns.table[source], columns.table[target]]
    if all(end.dtype == np.int64 and end.min() >= 0 for end in ends):
        node_numbers = np.stack([end.to_numpy() for end in ends])
        if re.match(r"%+\s*bip\b", "".join(columns.comments[:1]).lower()):
            # KONECT marks a network with two modes by "% bip", and counts the nodes of each mode from 1. The targets
            # are therefore shifted past the largest source.
            largest_source = node_numbers[0].max()
            node_numbers = node_numbers + np.array([[0], [largest_source]])
        return renumbered(node_numbers)

    sources_then_targets = pd.concat([end.astype(str) for end in ends], ignore_index=True)
    ids, labels = numbered(sources_then_targets, strip=True)
    begin_with_numbers = all(is_number(str(end.iloc[0])) for end in ends)
    if not begin_with_numbers or not labels or not all(map(is_number, labels)):
        return ids, labels
    if any(re.match(r"[+-]?0\d|\+", label) for label in labels):  # codes such as 007 or +49
        return ids, labels

    # All names are numbers. Spreadsheets can write whole numbers as 1.0 or 1E+00, so compare their values.
    numbers = np.array([*map(number_in, labels)], dtype=np.float64)
    is_whole = numbers == np.floor(numbers)
    if not is_whole.all():
        has_usual_names = columns.file is FRAME and known_ends(columns.header or ())
        if columns.asked.ends or has_usual_names:
            return ids, labels
        fractional_label = labels[int(np.argmin(is_whole))]
        raise columns.doubt(
            f"{fractional_label!r:.80} is not the name of a node, or a matrix has a wrong form",
            (source, [target]),
        )
    is_exact = numbers.min() >= 0 and numbers.max() < 2**53  # floats cannot express all greater integers
    if not is_exact:
        return ids, labels
    node_numbers = numbers.astype(np.int64)[ids]
    return renumbered(node_numbers)
