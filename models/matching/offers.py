"""Offers: what a party offers to a neighbour, given the alternatives that both claim to have."""

from typing import Any

import numpy as np

__all__ = ["offer", "share"]


def offer(worth: Any, own: Any, other: Any) -> Any:
    """Return the offers of parties to their neighbours.

    `worth` is the value of their link. `own` and `other` are the alternatives that the party and its neighbour claim to
    have. If one of them is NaN, the offer is 0.
    """
    offered = share(worth, own, other)
    return np.where(np.isnan(offered), 0.0, offered)


def share(worth: Any, own: Any, other: Any) -> Any:
    """Return the same for alternatives without NaN. Compiled loops call this function with single numbers."""
    return np.maximum(worth - own, 0.0) - np.maximum(worth - own - other, 0.0) / 2
