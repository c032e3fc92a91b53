"""Places of the labels on a network, so that they hide neither nodes nor each other, in figures and in the browser."""

from collections.abc import Sequence
from typing import Any, NamedTuple

import numpy as np

__all__ = ["Label", "label_places"]

_SIDES = np.array([(0, 0), (0, 1), (0, -1), (1, 0), (-1, 0), (1, 1), (-1, 1), (1, -1), (-1, -1)])
_LINKS = 150  # with more links, a label covers some of them on every side


class Label(NamedTuple):
    """A text at a point. With a `radius`, the point is a node, which no text may cover."""

    at: Any
    text: str
    radius: float = 0.0


def label_places(
    labels: Sequence[Label], extents: Any, links: Any, limits: Any, sizes: Any
) -> dict[int, Any]:
    """Return the offset from its point to the centre of each text that has room, by the index of its label.

    Earlier labels choose first: their point, or else the free side with the fewest links and later labels. The ends of
    `links` and the two corners `limits` of the panel are points of the data. The `extents` of the texts and the `sizes`
    of the panel are widths and heights, in the unit of the radii. The places suit all sizes between the given ones.
    """
    (low, high), sizes = np.asarray(limits), np.reshape(sizes, (-1, 1, 2))
    points, _, radii = map(np.array, zip(*labels, strict=True))
    spots, halves, radii = sizes * (points - low) / (high - low), np.divide(extents, 2), radii[:, None]
    offsets = _SIDES * (halves + radii + 1)[:, None]
    ends = (np.reshape(links if len(links) <= _LINKS else [], (-1, 2, 2)) - low) / (high - low)
    ink = sizes[:1] * np.linspace(ends[:, 0], ends[:, 1], 16).reshape(-1, 2)
    centres, is_node, places = spots.copy(), radii[:, 0] > 0, dict[int, Any]()
    for index, half in enumerate(halves):
        tried, taken = spots[:, index, None] + offsets[index], list(places)
        is_free = ((tried >= half) & (tried <= sizes - half)).all(axis=(0, 2))
        is_free &= _covered(tried, spots[:, is_node], half + radii[is_node]) == 0
        is_free &= _covered(tried, centres[:, taken], half + halves[taken]) == 0
        if is_free.any():
            later = ~is_node & (np.arange(len(labels)) > index)
            costs = 8 * _covered(tried, spots[:, later], half + halves[later]) + _covered(
                tried[:1], ink, half
            )
            side = 0 if is_free[0] else np.where(is_free, costs, np.inf).argmin()
            centres[:, index], places[index] = tried[:, side], offsets[index, side].round(1).tolist()
    return places


def _covered(tried: Any, others: Any, reach: Any) -> Any:
    """Return for each place how many others are within reach in both directions, at some size of the panel."""
    apart = tried[:, :, None] - others[:, None]
    is_near = (apart.min(axis=0) < reach) & (apart.max(axis=0) > -reach)
    return (is_near[..., 0] & is_near[..., 1]).sum(axis=1)
