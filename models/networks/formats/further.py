"""The columns of a table of links that have no ends: weights, times, directions, and ties of 0 and 1.

Without a header, the first further column with numbers has the weights, unless it has Unix times or the numbers of the
edges. A header behind # can also name the weights.

A column that numbers the rows has ids if it starts at 0, starts at 1000 or more, or has at least 20 rows. A column of
0 and 1 says which pairs are linked. If many pairs are missing, it needs a name such as `tie`, or the user's `weight`.
"""

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from typing import Any, Final

import numpy as np
from numpy.typing import NDArray

from ....core.errors import InputError, quote_value
from ....core.frame_types import AnySeries
from ....core.notes import Note, NoteKind
from ...spreadsheets.choice import in_condition
from ...spreadsheets.decimals import is_missing
from ..phrases import count
from .columns import Columns, texts
from .edges import WEIGHTS, Edges, as_numbers, has_numbers
from .header import is_time, names_friends, plain

__all__ = ["are_times", "further", "only_ties"]

# These patterns match the names of columns with ids, such as "edgeid", and with ties, such as "isconnected".
_ID_NAMES: Final = re.compile(r"(?:edge|link|e)?(?:id|index|idx|key|label|no|nr)|edge|link")
_TIE_NAMES: Final = re.compile(
    r"(?:is|has)?(?:tied?|link(?:ed)?|edge|connected|connection|adjacent|nominated|knows)"
)
_DIGIT_OF_WORD: Final = {"true": "1", "yes": "1", "false": "0", "no": "0"}
_ZEROS: Final = frozenset({"0", "0.0", "0,0", "false", "no"})
_UNIX_TIMES: Final = ((1e8, 4e9), (1e11, 4e12))  # from 1973 to 2096, in seconds and in milliseconds
_MIN_SHARE_OF_PAIRS: Final = 0.75  # a survey of all pairs can lack some, because some people give no answers
_MIN_ROWS_FOR_IDS: Final = 20  # from this number of rows on, the numbers 1, 2, 3, ... are no weights


def further(columns: Columns, ends: Collection[int]) -> dict[str, Any]:
    """Return what the other columns say about weights, times and directions, as arguments of `Edges`."""
    by_name, name_by_number = _collect_columns(columns, ends)
    arguments: dict[str, Any] = {"columns": by_name, "numbers": name_by_number}

    # A column `type` can say for each edge whether it is directed.
    for name in [name for name in by_name if plain(name) == "type"]:
        kinds = by_name[name].astype(str).str.lower()
        if kinds.isin(["directed", "undirected"]).any():
            is_valid = kinds.isin(["directed", "undirected", ""])
            if not is_valid.all():
                unknown_kind = by_name[name][int(np.argmin(is_valid))]  # the first invalid entry
                raise InputError(
                    f"{name} is {quote_value(unknown_kind)}",
                    "write directed or undirected",
                    owners=[columns.file],
                )
            arguments["arcs"] = (kinds == "directed").to_numpy()
            del by_name[name]

    # If no header says where the weights are, the entries must show which columns have times and weights.
    header_names_weights = any(plain(name) in WEIGHTS for name in by_name)
    if columns.header is None or (columns.is_in_comment and not header_names_weights):
        times = frozenset(name for name, column in by_name.items() if is_time(name) or are_times(column))
        # A column before the ends has times or the numbers of the rows, so it cannot have the weights.
        after_first_end = [name for number, name in name_by_number.items() if int(number) > min(ends)]
        arguments["times"] = times
        arguments["weights"] = _find_weights(by_name, [name for name in after_first_end if name not in times])
    return arguments


def _collect_columns(columns: Columns, ends: Collection[int]) -> tuple[dict[str, Any], dict[str, str]]:
    """Return the columns that have data of the edges by their names, and these names by the columns' numbers."""
    by_name: dict[str, Any] = {}
    name_by_number: dict[str, str] = {}
    for position, (_, column) in enumerate(columns.table.items()):
        name = columns.name(position)
        # pandas writes the numbers of the rows into a first column without a name.
        is_index = position == 0 and columns.header and column.dtype == np.int64 and not name
        if position in ends or is_index:
            continue
        if name.lower() not in WEIGHTS and _is_empty(column):
            continue

        number = str(position + columns.first)
        name = name or f"column {number}"
        if name in by_name:
            name = f"{name} (column {number})"
        name_by_number[number] = name
        by_name[name] = column
    return by_name, name_by_number


def _find_weights(by_name: Mapping[str, Any], candidates: Sequence[str]) -> str | None:
    """Return the first of some columns that has other numbers than the ids of the edges; None if there is none."""
    for name in candidates:
        if name in by_name and not _are_ids(name, by_name[name]) and has_numbers(by_name[name]):
            return name
    return None


def only_ties(edges: Edges, weight: str | None) -> tuple[Edges, str | None]:
    """Return the edges without the pairs that have the value 0, if the table says for each pair whether it is linked.

    The second result is the `weight` that remains: a column of 0 and 1 has no weights. Raises InputError if several
    columns could say this, or if an unused column seems to say it.
    """
    # `weight` is None for no weights, "weight" for the default rule, or else the column that the user has chosen.
    weight_column = edges.weight_column(weight or "weight")
    # A column of ties says for each pair whether it is linked. Only a column with some zeros can do so.
    candidates = edges.columns if weight_column is None else {weight_column: edges.columns[weight_column]}
    columns_with_zeros = {}
    for name, column in candidates.items():
        numbers = _read_possible_ties(column)
        if numbers is not None:
            columns_with_zeros[name] = numbers

    # A column of 0 and 1 has ties if the user has chosen it, or if its name says so.
    binary_columns = [name for name, numbers in columns_with_zeros.items() if np.isin(numbers, (0, 1)).all()]
    is_chosen_by_user = weight not in (None, "weight")
    tie_columns = binary_columns if is_chosen_by_user else list(filter(_names_ties, binary_columns))

    # If the table lists nearly all pairs, a column can have ties without such a name.
    could_have_ties = bool(columns_with_zeros) if weight_column else bool(weight and edges.columns)
    if not tie_columns and could_have_ties and _has_all_pairs(edges):
        friend_columns = [name for name in binary_columns if names_friends(name)]
        if weight_column:
            tie_columns = [weight_column]
        elif friend_columns:
            tie_columns = friend_columns
        else:
            # No name points to a column. The columns of 0 and 1 count only if no other column has strengths of links.
            tie_columns = binary_columns
            link_columns = list(filter(_could_describe_links, edges.columns))
            has_strengths = any(
                name not in binary_columns and has_numbers(edges.columns[name]) for name in link_columns
            )
            if link_columns and (has_strengths or not binary_columns):
                return _warn_of_all_pairs(edges, link_columns), weight

    if len(tie_columns) > 1 and weight:
        example = _choose_name_or_number(tie_columns[0], edges.numbers)
        raise InputError(
            f"the columns {', '.join(tie_columns):.80} have 0 or 1 for each pair",
            f"choose the column that says which pairs are linked, such as weight={example}, or use weight=none to "
            "link all pairs",
            owners=[edges.file],
        )
    if len(tie_columns) != 1:
        return edges, weight
    (name,) = tie_columns
    if columns_with_zeros[name].min() < 0:  # a column with negative numbers has no ties
        return edges, weight

    is_binary = name in binary_columns
    # Without a remaining weight, `Edges.network` does not name the unused columns, so this note is added here.
    notes_on_unused = edges.unused(name) if weight and is_binary else ()
    linked = _drop_unlinked_pairs(edges, name, columns_with_zeros[name], notes_on_unused)
    return linked, None if is_binary else weight


def _drop_unlinked_pairs(edges: Edges, name: str, ties: NDArray[np.float64], notes: tuple[str, ...]) -> Edges:
    """Return the edges whose entry in `ties` is not 0, with further notes. `ties` has the numbers of column `name`."""
    linked_rows = np.flatnonzero(ties)
    columns = {
        key: ties[linked_rows] if key == name else column.iloc[linked_rows]
        for key, column in edges.columns.items()
    }
    dropped = count(len(edges.sources) - len(linked_rows), "pair")
    note_on_dropped = Note(f"{dropped} without a link in `{name}`", NoteKind.UNLINKED_PAIRS)
    return replace(
        edges,
        sources=edges.sources[linked_rows],
        targets=edges.targets[linked_rows],
        arcs=edges.arcs if isinstance(edges.arcs, bool) else edges.arcs[linked_rows],
        columns=columns,
        weights=name,
        column_use=edges.column_use.add_read([name]),
        notes=(*edges.notes, note_on_dropped, *notes),
        place=lambda edge: edges.place(int(linked_rows[edge])),
    )


def _names_ties(name: str) -> bool:
    return _TIE_NAMES.fullmatch(re.sub(r"[\W_]", "", name.lower())) is not None


def _could_describe_links(name: str) -> bool:
    """Return whether the name of a column stands neither for times nor for ids."""
    return not is_time(name) and not _ID_NAMES.fullmatch(name.lower())


def _warn_of_all_pairs(edges: Edges, unused: Sequence[str]) -> Edges:
    """Return edges that link all pairs, with a note if one of the `unused` columns denies some of these links.

    A column denies a link by a 0, a negative number or an empty cell. Raises InputError if many cells are 0 or empty.
    """
    joins_two_nodes = edges.sources != edges.targets
    strengths_by_name = {name: _read_strengths(edges.columns[name])[joins_two_nodes] for name in unused}
    # Examine the column that denies the most links, which is the one with the fewest positive entries.
    name = min(strengths_by_name, key=lambda name: (strengths_by_name[name] > 0).sum())
    column = edges.columns[name]
    strengths = strengths_by_name[name]
    zeros = (strengths == 0).sum()
    gaps = np.isnan(strengths).sum()
    pair_count = joins_two_nodes.sum()
    if (strengths > 0).all() or gaps == pair_count:
        return edges

    if (strengths >= 0).all():  # there are neither negative numbers nor empty cells
        condition = "with 1" if strengths.max() == 1 else "without 0"
        fix = f"weight={_choose_name_or_number(name, edges.numbers)} links only those {condition}"
    else:
        link_mark = max(texts(column))  # such as "yes" or "x", which sort after "no" and an empty cell
        test = "> 0" if has_numbers(column) or link_mark.lower() == "true" else f"== {link_mark!r}"
        fix = f'where="{in_condition(name)} {test}" keeps only the links'

    # Refuse the table if a fifth of the cells are 0 or empty. One or two such cells are not enough, unless there is
    # a 0, and the table has no other column with data.
    only_column_has_zeros = zeros and len(edges.columns) == 1
    denies_a_fifth = 5 * (zeros + gaps) >= pair_count
    if denies_a_fifth and (zeros + gaps > 2 or only_column_has_zeros):
        raise InputError(
            f"read as {count(edges.n, 'node')} with links in all {pair_count} rows, but the unused column "
            f"{quote_value(name)} has {'0 or nothing' if gaps else 0} in {zeros + gaps} of them",
            f"{fix}, and weight=none links all pairs",
            owners=[edges.file],
        )
    return replace(edges, notes=(*edges.notes, f"all pairs are linked; {fix}"))


def _read_strengths(column: AnySeries) -> NDArray[np.float64]:
    """Return a column as numbers, with NaN for an empty cell.

    The marks x, yes and true are 1, and no and false are 0. If the column has any other word, all its cells are 1.
    """
    if _is_numeric(column):
        return column.to_numpy(dtype=np.float64, na_value=np.nan)
    words = texts(column).str.lower().replace(_DIGIT_OF_WORD | {"x": "1"})
    numbers = as_numbers(words)
    is_empty = words.map(is_missing).to_numpy()
    return np.ones(len(column)) if np.isnan(numbers[~is_empty]).any() else numbers


def _choose_name_or_number(name: str, numbers: Mapping[str, str]) -> str:
    """Return the name of a column if it is easy to type, and otherwise its number."""
    if name.isidentifier():
        return name
    return next(number for number, column in numbers.items() if column == name)


def _read_possible_ties(column: AnySeries) -> NDArray[np.float64] | None:
    """Return the numbers of a column if some are 0, but not all. A missing answer is 0."""
    if not _is_numeric(column):  # a column of texts is converted only if its first entries have a word for 0
        first_entries = column.iloc[:1000].astype(str).str.lower()
        if _ZEROS.isdisjoint(first_entries):
            return None
    numbers = _read_strengths(column)
    filled = np.nan_to_num(numbers, nan=0, posinf=np.inf)
    return filled if (numbers == 0).any() and filled.any() else None


def _has_all_pairs(edges: Edges) -> bool:
    """Return whether a table lists nearly all pairs of nodes, or of nodes from two modes."""
    sources, targets = edges.sources, edges.targets
    source_nodes, target_nodes = np.flatnonzero(np.bincount(sources)), np.flatnonzero(np.bincount(targets))
    # With two modes, such as persons and clubs, no node is both a source and a target.
    has_two_modes = (
        min(len(source_nodes), len(target_nodes)) > 1 and not np.isin(source_nodes, target_nodes).any()
    )
    possible_pairs = len(source_nodes) * len(target_nodes) if has_two_modes else edges.n * (edges.n - 1) / 2
    if edges.n < 3 or len(sources) < _MIN_SHARE_OF_PAIRS * possible_pairs:
        return False
    # Both directions of a pair get the same key, and loops are left out.
    pair_keys = np.minimum(sources, targets) * edges.n + np.maximum(sources, targets)
    listed_pairs = len(np.unique(pair_keys[sources != targets]))
    # In a small network, most pairs can also be linked by chance, so the table must list all of them.
    required_share = _MIN_SHARE_OF_PAIRS if possible_pairs > 20 else 1
    return listed_pairs >= possible_pairs * required_share


def _is_numeric(column: AnySeries) -> bool:
    return column.dtype.kind in "biuf"  # booleans, integers, unsigned integers and floats


def _is_empty(column: AnySeries) -> bool:
    return not _is_numeric(column) and str(column.iloc[0]) == "" and bool((column == "").all())


def _are_ids(name: str, column: AnySeries) -> bool:
    """Return whether a column has the ids of the edges, by its name or because its numbers count the rows."""
    if _ID_NAMES.fullmatch(re.sub(r"[\W_]", "", name.lower())):
        return True
    if column.dtype != np.int64 or len(column) < 3:
        return False
    first, last = column.iloc[0], column.iloc[-1]
    if last - first != len(column) - 1:
        return False
    # In a short table, the numbers 1, 2, 3 could also be weights.
    is_unlike_weights = first == 0 or first >= 1000 or len(column) >= _MIN_ROWS_FOR_IDS
    return is_unlike_weights and bool((np.diff(column) == 1).all())


def are_times(column: AnySeries) -> bool:
    """Return whether all numbers are whole and could be Unix times."""
    numbers = as_numbers(column)
    is_possible = any(low <= numbers.min() and numbers.max() <= high for low, high in _UNIX_TIMES)
    return is_possible and bool((numbers == np.floor(numbers)).all())
