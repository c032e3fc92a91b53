"""The columns of a table of links that have no ends: weights, times, directions, and ties of 0 and 1.

Without a header, the first further column with numbers has the weights, unless it has Unix times or the numbers of the
edges. A header behind # can also name the weights.
"""

import re
from collections.abc import Collection, Mapping
from dataclasses import replace
from typing import TYPE_CHECKING, Any, Final

import numpy as np
from numpy.typing import NDArray

from ....agents.errors import InputError, quoted
from ...spreadsheets.decimals import is_missing
from ..phrases import count
from .columns import Columns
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
_ALL: Final = 0.75  # smallest share of all pairs that a list of all pairs has; some people give no answers
_COUNTED: Final = 20  # from this number of rows on, the numbers 1, 2, 3, ... are no weights


def further(columns: Columns, ends: Collection[int]) -> dict[str, Any]:
    """Return what the other columns say about weights, times and directions, as arguments of `Edges`."""
    found: dict[str, Any] = {}
    numbers: dict[str, str] = {}
    for place, (_, column) in enumerate(columns.table.items()):
        name = columns.name(place)
        is_index = place == 0 and columns.header and column.dtype == np.int64
        if place in ends or (not name and is_index) or (name.lower() not in WEIGHTS and _is_empty(column)):
            continue
        number = str(place + columns.first)
        name = name or f"column {number}"
        numbers[number] = name = f"{name} (column {number})" if name in found else name
        found[name] = column
    data: dict[str, Any] = {"columns": found, "numbers": numbers}
    for name in [name for name in found if plain(name) == "type"]:
        kinds = found[name].astype(str).str.lower()
        if kinds.isin(["directed", "undirected"]).any():
            if not (known := kinds.isin(["directed", "undirected", ""])).all():
                raise InputError(
                    f"{columns.file}: {name} is {quoted(found[name][int(np.argmin(known))])}; write directed or "
                    "undirected"
                )
            data["arcs"] = (kinds == "directed").to_numpy()
            del found[name]
    if columns.header is None or (
        columns.is_in_comment and not any(plain(each) in WEIGHTS for each in found)
    ):
        data["times"] = frozenset(name for name in found if is_time(name) or _are_times(found[name]))
        # a column before the ends has times or the numbers of the rows
        later = [name for place, name in numbers.items() if int(place) > min(ends) and name in found]
        free = (name for name in later if name not in data["times"] and not _are_ids(name, found[name]))
        data["weights"] = next((name for name in free if has_numbers(found[name])), None)
    return data


def only_ties(edges: Edges, weight: str | None) -> tuple[Edges, str | None]:
    """Return the edges without the pairs that have the value 0, if the table says for each pair whether it is linked.

    The second result is the `weight` that remains: a column of 0 and 1 has no weights.

    Raises
    ------
    InputError
        If several columns could say this, or if an unused column seems to say it.
    """
    chosen = edges.weight_column(weight or "weight")
    candidates = edges.columns if chosen is None else {chosen: edges.columns[chosen]}
    values = {name: found for name, column in candidates.items() if (found := _ties(column)) is not None}
    binary = [name for name in values if np.isin(values[name], (0, 1)).all()]
    is_asked = weight not in (None, "weight")
    ties = [name for name in binary if is_asked or _TIES.fullmatch(re.sub(r"[\W_]", "", name.lower()))]
    if not ties and values and (chosen or weight) and _has_all_pairs(edges):
        friends = [name for name in binary if names_friends(name)]
        ties = [chosen] if chosen else friends or binary
        others = [name for name in edges.columns if name not in binary and not _IDS.fullmatch(name.lower())]
        if not (chosen or friends) and any(
            has_numbers(edges.columns[name]) and not is_time(name) for name in others
        ):
            return _with_all_pairs(edges, values), weight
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
    linked = replace(
        edges,
        sources=edges.sources[kept],
        targets=edges.targets[kept],
        arcs=edges.arcs if isinstance(edges.arcs, bool) else edges.arcs[kept],
        columns=columns,
        weights=name,
        notes=(*edges.notes, dropped, *(edges.unused(name) if weight and name in binary else ())),
        place=lambda edge: edges.place(int(kept[edge])),
    )
    return linked, None if name in binary else weight


def _with_all_pairs(edges: Edges, values: Mapping[str, NDArray[np.float64]]) -> Edges:
    """Return edges that link all pairs, with a note if a column has zeros. Raise an InputError if it has many."""
    is_pair = edges.sources != edges.targets
    zeros = {name: int((numbers[is_pair] == 0).sum()) for name, numbers in values.items()}
    name = max(zeros, key=zeros.__getitem__)
    fix = f"weight={_key(name, edges.numbers)} links only those {'with 1' if values[name].max() == 1 else 'without 0'}"
    if 5 * zeros[name] >= is_pair.sum() and (zeros[name] > 2 or len(edges.columns) == 1):
        raise InputError(
            f"{edges.file}: read as {count(edges.n, 'node')} with links in all {is_pair.sum()} rows, but the unused "
            f"column {quoted(name)} has 0 in {zeros[name]} of them; {fix}, and weight=none links all pairs"
        )
    return replace(edges, notes=(*edges.notes, f"all pairs are linked; {fix}")) if zeros[name] else edges


def _key(name: str, numbers: Mapping[str, str]) -> str:
    """Return the name of a column if it is easy to type, and otherwise its number."""
    return name if name.isidentifier() else next(key for key, each in numbers.items() if each == name)


def _ties(column: "pd.Series[Any]") -> NDArray[np.float64] | None:
    """Return the numbers of a column if some are 0, but not all. A missing answer is 0."""
    if column.dtype.kind in "biuf":
        numbers = column.to_numpy(dtype=np.float64, na_value=np.nan)
        has_zeros, numbers = (numbers == 0).any(), np.nan_to_num(numbers, nan=0, posinf=np.inf)
    elif not any(str(each).lower() in ("0", "0.0", "0,0", "false", "no") for each in column.iloc[:1000]):
        return None
    else:
        words = column.astype(str).fillna("").str.lower().replace(_TRUTHS)
        has_zeros, numbers = True, as_numbers(words.mask(words.map(is_missing), "0"))
    return numbers if has_zeros and not np.isnan(numbers).any() and numbers.any() else None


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
