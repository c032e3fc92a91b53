"""The choice among several relations in one file, such as trust and avoidance. `weight` names the one to read."""

import json
from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from ....core.errors import InputError
from ....core.text_form import written
from ...spreadsheets.column_use import ColumnUse
from .edges import Edges

__all__ = ["choose_relation", "describe_relation_use", "find_relation", "select_edges"]


def find_relation(names: Mapping[int, str], weight: str | None) -> int | None:
    """Return the number of the relation that `weight` names by its name or its number; None if it names none.

    A name overrides a number, unless several relations have it.

    >>> find_relation({1: "trusts", 4: "avoids"}, "avoids"), find_relation({1: "weight", 4: "avoids"}, "weight")
    (4, None)
    """
    if weight in (None, "weight", "none"):  # the parameter has its own meanings for these
        return None
    with_name = [number for number, name in names.items() if name == weight]
    if len(with_name) == 1:
        return with_name[0]
    return next((number for number in names if str(number) == weight), None)


def choose_relation(
    file: Path, names: Mapping[int, str], weight: str | None, directed: bool | None, kind: str = "relations"
) -> int:
    """Return the number of the relation to read. `names` has the names by number, and `kind` says what they name.

    Raises InputError if there are several, and `weight` names none of them.
    """
    if len(names) == 1:
        return next(iter(names))
    number = find_relation(names, weight)
    if number is not None:
        return number

    problem = f"the file has {len(names)} {kind} ({', '.join(names.values()):.500})"
    if weight not in (None, "weight"):
        problem += f", and {weight!r:.80} does not identify one"
    fix = f"choose one by its name or its number, as in {_write_choice(file, names, directed)}"
    if weight is None:
        fix += ", which also reads its weights; weight=none needs a file with only one"
    raise InputError(problem, fix, owners=[file])


def describe_relation_use(titles: Mapping[int, str], number: int) -> ColumnUse:
    """Return which relations are read, if the one with this number is chosen."""
    others = tuple(title for other, title in titles.items() if other != number)
    return ColumnUse(read=(titles[number],), unread=others)


def select_edges(edges: Edges, is_kept: NDArray[np.bool_]) -> Edges:
    """Return all nodes with the edges that `is_kept` marks, (m,). The columns of the edges must be arrays."""
    kept = np.flatnonzero(is_kept)
    return replace(
        edges,
        sources=edges.sources[kept],
        targets=edges.targets[kept],
        arcs=np.broadcast_to(edges.arcs, edges.sources.shape)[kept],
        columns={name: values[kept] for name, values in edges.columns.items()},
        place=lambda edge: edges.place(int(kept[edge])),
    )


def _write_choice(file: Path, names: Mapping[int, str], directed: bool | None) -> str:
    """Return the setting that reads the first relation, as the user types it.

    >>> _write_choice(Path("class.dl"), {1: "advice", 2: "trust"}, directed=True)
    'network="file(path=class.dl, weight=advice, directed=true)"'
    """
    number, name = next(iter(names.items()))
    is_name_usable = name != str(number) and find_relation(names, name) == number
    choice = written(name) if is_name_usable else number
    parameters = [f"path={written(file.as_posix())}", f"weight={choice}"]
    if directed is not None:
        parameters.append(f"directed={str(directed).lower()}")
    text_form = f"file({', '.join(parameters)})"
    return f"network={json.dumps(text_form, ensure_ascii=False)}"  # this escapes inner quotes and backslashes
