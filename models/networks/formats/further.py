"""The columns of a table of links that have no ends: weights, times, directions, and ties of 0 and 1.

Without a header, the first further column with numbers has the weights, unless it has Unix times or the numbers of the
edges. A header behind # can also name the weights.

A column that numbers the rows has ids if it starts at 0, starts at 1000 or more, or has at least 20 rows. A column of
0 and 1 says which pairs are linked. If many pairs are missing, it needs a name such as `tie`, or the user's `weight`.
"""

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Any, Final

import numpy as np
from numpy.typing import NDArray

from ....core.errors import InputError, quote_value
from ...spreadsheets.choice import in_condition
from ...spreadsheets.decimals import is_missing
from ..phrases import count
from .columns import Columns, texts
from .edges import WEIGHTS, Edges, as_numbers, has_numbers
from .header import TIMES, is_time, names_friends, plain

if TYPE_CHECKING:
    import pandas as pd

__all__ = ["further", "only_ties"]

_IDS: Final = re.compile(r"(?:edge|link|e)?(?:id|index|idx|key|label|no|nr)|edge|link")
_TIES: Final = re.compile(
    r"(?:is|has)?(?:tied?|link(?:ed)?|edge|connected|connection|adjacent|nominated|knows)"
)
_TRUTHS: Final = {"true": "1", "yes": "1", "false": "0", "no": "0"}
_ZEROS: Final = frozenset({"0", "0.0", "0,0", "false", "no"})
_ALL: Final = 0.75  # smallest share of all pairs that a list of all pairs has; some people give no answers
_COUNTED: Final = 20  # from this number of rows on, the numbers 1, 2, 3, ... are no weights


def further(columns: Columns, ends: Collection[int]) -> dict[str, Any]:
    """Return what the other columns say about weights, times and directions, as arguments of `Edges`."""
    by_name, numbers = _collect_columns(columns, ends)
    data: dict[str, Any] = {"columns": by_name, "numbers": numbers}

    for name in [name for name in by_name if plain(name) == "type"]:
        kinds = by_name[name].astype(str).str.lower()
        if kinds.isin(["directed", "undirected"]).any():
            is_known = kinds.isin(["directed", "undirected", ""])
            if not is_known.all():
                wrong = by_name[name][int(np.argmin(is_known))]
                raise InputError(
                    f"{columns.file}: {name} is {quote_value(wrong)}; write directed or undirected"
                )
            data["arcs"] = (kinds == "directed").to_numpy()
            del by_name[name]

    names_weights = any(plain(name) in WEIGHTS for name in by_name)
    if columns.header is None or (columns.is_in_comment and not names_weights):
        times = frozenset(filter(lambda name: is_time(name) or _are_times(by_name[name]), by_name))
        # a column before the ends has times or the numbers of the rows
        later = [name for place, name in numbers.items() if int(place) > min(ends)]
        data["times"] = times
        data["weights"] = _find_weights(by_name, [name for name in later if name not in times])
    return data


def _collect_columns(columns: Columns, ends: Collection[int]) -> tuple[dict[str, Any], dict[str, str]]:
    """Return the columns that have data of the edges by their names, and these names by the columns' numbers."""
    by_name: dict[str, Any] = {}
    numbers: dict[str, str] = {}
    for place, (_, column) in enumerate(columns.table.items()):
        name = columns.name(place)
        is_index = place == 0 and columns.header and column.dtype == np.int64 and not name
        if place in ends or is_index or (name.lower() not in WEIGHTS and _is_empty(column)):
            continue

        number = str(place + columns.first)
        name = name or f"column {number}"
        if name in by_name:
            name = f"{name} (column {number})"
        numbers[number] = name
        by_name[name] = column
    return by_name, numbers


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
    chosen = edges.weight_column(weight or "weight")
    candidates = edges.columns if chosen is None else {chosen: edges.columns[chosen]}
    values = {}
    for name, column in candidates.items():
        numbers = _ties(column)
        if numbers is not None:
            values[name] = numbers

    binary = [name for name in values if np.isin(values[name], (0, 1)).all()]
    is_asked = weight not in (None, "weight")
    ties = binary if is_asked else list(filter(_names_ties, binary))
    could_have_ties = bool(values) if chosen else bool(weight and edges.columns)
    if not ties and could_have_ties and _has_all_pairs(edges):
        friends = [name for name in binary if names_friends(name)]
        ties = [chosen] if chosen else friends or binary
        others = list(filter(_could_describe_links, edges.columns))
        has_strengths = any(name not in binary and has_numbers(edges.columns[name]) for name in others)
        has_no_sure_ties = not chosen and not friends
        if others and has_no_sure_ties and (has_strengths or not binary):
            return _with_all_pairs(edges, others), weight

    if len(ties) > 1 and weight:
        raise InputError(
            f"{edges.file}: the columns {', '.join(ties):.80} have 0 or 1 for each pair; choose the column that says "
            f"which pairs are linked, such as weight={_key(ties[0], edges.numbers)}, or use weight=none to link all "
            "pairs"
        )
    if len(ties) != 1 or values[ties[0]].min() < 0:
        return edges, weight

    (name,) = ties
    kept = np.flatnonzero(values[name])
    columns = {
        key: values[name][kept] if key == name else column.iloc[kept] for key, column in edges.columns.items()
    }
    dropped = f"{count(len(edges.sources) - len(kept), 'pair')} without a link in `{name}`"
    unused = edges.unused(name) if weight and name in binary else ()
    linked = replace(
        edges,
        sources=edges.sources[kept],
        targets=edges.targets[kept],
        arcs=edges.arcs if isinstance(edges.arcs, bool) else edges.arcs[kept],
        columns=columns,
        weights=name,
        notes=(*edges.notes, dropped, *unused),
        place=lambda edge: edges.place(int(kept[edge])),
    )
    return linked, None if name in binary else weight


def _names_ties(name: str) -> bool:
    return _TIES.fullmatch(re.sub(r"[\W_]", "", name.lower())) is not None


def _could_describe_links(name: str) -> bool:
    """Return whether the name of a column stands neither for times nor for ids."""
    return not is_time(name) and not _IDS.fullmatch(name.lower())


def _with_all_pairs(edges: Edges, unused: Sequence[str]) -> Edges:
    """Return edges that link all pairs, with a note if a column denies some links. Refuse them if it denies many."""
    is_pair = edges.sources != edges.targets
    values = {name: _strengths(edges.columns[name])[is_pair] for name in unused}
    name = max(values, key=lambda name: (~(values[name] > 0)).sum())
    column = edges.columns[name]
    zeros = (values[name] == 0).sum()
    gaps = np.isnan(values[name]).sum()
    if (values[name] > 0).all() or gaps == is_pair.sum():
        return edges

    if (values[name] >= 0).all():
        kept = "with 1" if values[name].max() == 1 else "without 0"
        fix = f"weight={_key(name, edges.numbers)} links only those {kept}"
    else:
        mark = max(texts(column))
        test = "> 0" if has_numbers(column) or mark.lower() == "true" else f"== {mark!r}"
        fix = f'where="{in_condition(name)} {test}" keeps only the links'

    only_column_has_zeros = zeros and len(edges.columns) == 1
    if 5 * (zeros + gaps) >= is_pair.sum() and (zeros + gaps > 2 or only_column_has_zeros):
        raise InputError(
            f"{edges.file}: read as {count(edges.n, 'node')} with links in all {is_pair.sum()} rows, but the unused "
            f"column {quote_value(name)} has {'0 or nothing' if gaps else 0} in {zeros + gaps} of them; {fix}, and "
            "weight=none links all pairs"
        )
    return replace(edges, notes=(*edges.notes, f"all pairs are linked; {fix}"))


def _strengths(column: "pd.Series[Any]") -> NDArray[np.float64]:
    """Return a column as numbers, with NaN for an empty cell. Marks such as x are 1, and so are all cells of a text."""
    if column.dtype.kind in "biuf":
        return column.to_numpy(dtype=np.float64, na_value=np.nan)
    words = texts(column).str.lower().replace(_TRUTHS | {"x": "1"})
    numbers = as_numbers(words)
    is_empty = words.map(is_missing).to_numpy()
    return np.ones(len(column)) if np.isnan(numbers[~is_empty]).any() else numbers


def _key(name: str, numbers: Mapping[str, str]) -> str:
    """Return the name of a column if it is easy to type, and otherwise its number."""
    if name.isidentifier():
        return name
    return next(number for number, column in numbers.items() if column == name)


def _ties(column: "pd.Series[Any]") -> NDArray[np.float64] | None:
    """Return the numbers of a column if some are 0, but not all. A missing answer is 0."""
    if column.dtype.kind not in "biuf" and _ZEROS.isdisjoint(column.iloc[:1000].astype(str).str.lower()):
        return None
    numbers = _strengths(column)
    filled = np.nan_to_num(numbers, nan=0, posinf=np.inf)
    return filled if (numbers == 0).any() and filled.any() else None


def _has_all_pairs(edges: Edges) -> bool:
    """Return whether a table lists nearly all pairs of nodes, or of nodes from two modes."""
    one, other = edges.sources, edges.targets
    sources, targets = np.flatnonzero(np.bincount(one)), np.flatnonzero(np.bincount(other))
    has_two_modes = min(len(sources), len(targets)) > 1 and not np.isin(sources, targets).any()
    possible = len(sources) * len(targets) if has_two_modes else edges.n * (edges.n - 1) / 2
    if edges.n < 3 or len(one) < _ALL * possible:
        return False
    pairs = (np.minimum(one, other) * edges.n + np.maximum(one, other))[one != other]
    # most pairs of a few nodes can also be linked by chance
    return len(np.unique(pairs)) >= possible * (_ALL if possible > 20 else 1)


def _is_empty(column: "pd.Series[Any]") -> bool:
    return column.dtype.kind not in "biuf" and str(column.iloc[0]) == "" and bool((column == "").all())


def _are_ids(name: str, column: "pd.Series[Any]") -> bool:
    """Return whether a column has the ids of the edges. A few weights can also be 1, 2, 3."""
    if _IDS.fullmatch(re.sub(r"[\W_]", "", name.lower())):
        return True
    if column.dtype != np.int64 or len(column) < 3 or column.iloc[-1] - column.iloc[0] != len(column) - 1:
        return False
    is_unusual = column.iloc[0] == 0 or column.iloc[0] >= 1000 or len(column) >= _COUNTED
    return is_unusual and bool((np.diff(column) == 1).all())


def _are_times(column: "pd.Series[Any]") -> bool:
    """Return whether all numbers are whole and could be Unix times."""
    numbers = as_numbers(column)
    is_possible = any(low <= numbers.min() and numbers.max() <= high for low, high in TIMES)
    return is_possible and bool((numbers == np.floor(numbers)).all())
