"""Number the nodes of a list of edges."""

import numpy as np
from numpy.typing import NDArray
lazy import pandas as pd

from ....core.frame_types import AnyIndex, AnySeries

__all__ = ["numbered", "renumbered"]


def numbered(names: AnySeries, *, strip: bool = False) -> tuple[NDArray[np.int64], tuple[str, ...] | None]:
    """Return the ids and the names of the nodes in a list of edges.

    If all names are whole numbers, the nodes are sorted by these numbers. Otherwise, they are in the order in which
    their names first occur. There are no names if they are equal to the ids.

    `names` has the sources of all edges and then their targets, (2m,). `strip` ignores blanks around names. The ids are
    those of the sources and the targets, (2, m). If there are no names, the second result is None.
    """
    codes, labels = pd.factorize(names)
    if strip and not labels.str.strip().equals(labels):
        stripped_codes, labels = pd.factorize(labels.str.strip())
        codes = stripped_codes[codes]

    # The nodes follow the order source, target, source, target, ... Reordering the texts beforehand would be slower.
    positions = np.arange(len(codes)).reshape(-1, 2).T.ravel()
    first_positions = np.full(len(labels), len(codes))
    np.minimum.at(first_positions, codes, positions)
    order = np.argsort(first_positions)
    labels = labels[order]
    ends = np.argsort(order)[codes].reshape(2, -1)

    numbers = _whole_numbers(labels)
    if numbers is None:
        return ends, tuple(labels.tolist())
    sorted_ids, sorted_labels = renumbered(numbers)
    return sorted_ids[ends], sorted_labels


def renumbered(ends: NDArray[np.int64]) -> tuple[NDArray[np.int64], tuple[str, ...] | None]:
    """Return the ids and the names of nodes that are whole numbers >= 0; no names if they are equal to the ids."""
    ids, numbers = pd.factorize(ends.ravel(), sort=True)
    has_gaps = numbers[-1] >= len(numbers)
    labels = tuple(map(str, numbers.tolist())) if has_gaps else None
    return ids.reshape(ends.shape), labels


def _whole_numbers(labels: AnyIndex) -> NDArray[np.int64] | None:
    """Return the labels as whole numbers, or None if some label is not a whole number.

    A label with leading zeros, such as "017", does not count as a number.
    """
    if not len(labels) or not labels[0].isdecimal():  # the check of all labels is slow
        return None
    texts = np.asarray(labels, dtype=np.str_)
    if not np.char.isdecimal(texts).all() or np.char.str_len(texts).max() > 18:
        return None
    numbers = texts.astype(np.int64)
    return numbers if (numbers.astype(np.str_) == texts).all() else None
