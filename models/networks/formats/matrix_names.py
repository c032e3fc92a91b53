"""The names above a matrix and on its left, which often differ although they mean the same persons."""

import re
from collections.abc import Sequence
from typing import Any

import numpy as np

__all__ = ["as_in_r", "as_in_rows", "is_in_order", "numbers_places", "spelling"]


def as_in_r(name: str) -> str:
    """Return the name that R gives to a column.

    >>> as_in_r("Ann Lee"), as_in_r("17")
    ('Ann.Lee', 'X17')
    """
    return re.sub(r"\W", ".", name if re.match(r"[^\W\d_]|\.(?!\d)", name) else f"X{name}")


def spelling(name: str) -> str:
    """Return what remains of a name after programs have changed its capitals and its signs."""
    return re.sub(r"[._]+", ".", as_in_r(name)).strip(".").casefold()


def as_in_rows(above: Sequence[str], left: Sequence[str], *, by_ending: bool = False) -> list[str]:
    """Return the names above a matrix, with the spelling of the rows if it is clear which row they mean.

    With `by_ending`, all columns can also have the same text around the names, as in "Trust [Ann]".
    """
    rows = {spelling(name): name for name in left}
    if len(rows) < len({*left}):  # Ann and ANN are two persons
        rows = {}
    known = {*left}
    found = [name if name in known else rows.get(spelling(name), name) for name in above]
    if not by_ending or {*found} == known:
        return found
    start = _common(above) - _common(left)
    end = _common([name[::-1] for name in above]) - _common([name[::-1] for name in left])
    cut = as_in_rows([name[max(start, 0) : len(name) - end] for name in above], left)
    return cut if sorted(cut) == sorted(left) and not (cut == [*left] and numbers_places(left)) else found


def _common(names: Sequence[str]) -> int:
    """Return the length of the beginning that all names share."""
    return next((at for at, signs in enumerate(zip(*names, strict=False)) if len({*signs}) > 1), 0)


def numbers_places(names: Sequence[str]) -> bool:
    """Return whether names only count their places from 0 or 1, such as V1, V2, V3."""
    stem = names[0][:-1]
    return any([*names] == [f"{stem}{place + start}" for place in range(len(names))] for start in (0, 1))


def is_in_order(matrix: Any, above: Sequence[str], left: Sequence[str]) -> bool:
    """Return whether the entries or the initials show that each row belongs to the column at its place."""
    initials = [name[:1].lower() for name in left]
    if len({*initials}) > 2 and initials == [name[:1].lower() for name in above]:
        return True
    # in another order, the diagonal would have as many links as an average row
    is_dense = np.count_nonzero(matrix) >= 3 * len(matrix)
    return bool((matrix == matrix.T).all() or (is_dense and not matrix.diagonal().any()))
