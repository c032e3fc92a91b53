"""The order of a traitor's listeners if they belong to several classes.

An equivocating traitor tells its first listeners low values, and its last listeners high ones. Classes are often
numbered in blocks, so in the order of the nodes, a whole class could hear the same vote.
"""

from collections import Counter
from collections.abc import Hashable, Sequence

import numpy as np
from numpy.typing import NDArray

__all__ = ["interleave_classes"]


def interleave_classes(classes: Sequence[Hashable], speaker: int = 0) -> NDArray[np.intp]:
    """Return the place of each listener in an order that spreads each class evenly, given the listeners' classes.

    The listeners are sorted by (rank within their class + 1/2) / (size of their class). Ties keep their order if the
    node of the `speaker` is even, and reverse it otherwise. This keeps one class on a ring from hearing only high
    values.

    >>> interleave_classes("aaabb").tolist()
    [0, 2, 4, 1, 3]
    >>> interleave_classes("ab", speaker=4).tolist(), interleave_classes("ab", speaker=7).tolist()
    ([0, 1], [1, 0])
    """
    sizes = Counter(classes)
    if len(sizes) == 1:
        return np.arange(len(classes))

    ranks: Counter[Hashable] = Counter()
    quantiles = []
    for name in classes:
        quantiles.append((ranks[name] + 0.5) / sizes[name])
        ranks[name] += 1

    positions = np.arange(len(classes))
    order = np.lexsort((-positions if speaker % 2 else positions, np.array(quantiles)))
    return np.argsort(order)
