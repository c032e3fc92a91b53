"""Sort large arrays of whole numbers."""

import numpy as np
from numpy.typing import NDArray

__all__ = ["stable_order"]


def stable_order(values: NDArray[np.int64], end: int) -> NDArray[np.int64]:
    """Return the order that sorts values in 0..end-1. Equal values stay in their order."""
    bits = len(values).bit_length()
    if end.bit_length() + bits > 63:
        return np.argsort(values, kind="stable")
    # numpy sorts numbers much faster than their places, so each number gets its place as its last bits
    places = values << bits
    places |= np.arange(len(values))
    places.sort()
    places &= (1 << bits) - 1
    return places
