"""Weights that change over time, as in GEXF files and in the graphs that networkx reads from them.

Each value counts as one parallel edge, like a row in a table with times. The values are therefore added, or averaged if
they are delays. The lengths of their intervals do not matter.
"""

from collections.abc import Sequence
from contextlib import suppress
from typing import Any, Final

__all__ = ["NOTE", "drop_zeros", "is_timeline"]


NOTE: Final = "weights over time read as parallel edges"


def is_timeline(attribute: Any) -> bool:
    """Return whether an attribute is a list of (value, start, end), in which networkx keeps values over time.

    >>> is_timeline([(50, 0, 1), (70, 1, None)]), is_timeline([50, 70, 1])
    (True, False)
    """
    if not isinstance(attribute, list | tuple) or not attribute:
        return False
    return all(isinstance(entry, list | tuple) and len(entry) == 3 for entry in attribute)


def drop_zeros[Value](values: Sequence[Value]) -> Sequence[Value]:
    """Return the weights of an edge without the periods in which it is absent.

    If all weights are 0, they stay, so that the edge is refused like any other with the weight 0.

    >>> drop_zeros(["5", "0.0", "2"])
    ['5', '2']
    """
    return [value for value in values if not _is_zero(value)] or values


def _is_zero(value: Any) -> bool:
    with suppress(TypeError, ValueError, OverflowError):
        return float(value) == 0
    return False
