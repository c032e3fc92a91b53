"""Places of the labels on a network, so that they hide neither nodes nor each other, in figures and in the browser."""

from collections.abc import Sequence
from typing import Any, NamedTuple

import numpy as np

__all__ = ["Label", "label_places"]

_SIDES = np.array([(0, 0), (0, 1), (0, -1), (1, 0), (-1, 0), (1, 1), (-1, 1), (1, -1), (-1, -1)])
_LINKS = 150  # with more links, a label covers some of them on every side
_MAX_LETTERS_ON_LINK = 5


class Label(NamedTuple):
    """A text at a point. With a `radius`, the point is a node, which no text may cover."""

    at: Any
    text: str
    radius: float = 0.0


def label_places(
    labels: Sequence[Label], extents: Any, links: Any, limits: Any, sizes: Any
) -> dict[int, Any]:
    """Return the offset from its point to the centre of each text that has room, by the index of its label.

    Earlier labels choose first: the free side with the fewest links and numbers, or for a short text its point. The
    ends of `links` and the two corners `limits` of the panel are points of the data. The `extents` of the texts and the
    `sizes` of the panel are widths and heights, in the unit of the radii. The places suit all sizes in between.
    """
    (low, high), sizes = np.asarray(limits), np.reshape(sizes, (-1, 1, 2))
    points, _, radii = map(np.array, zip(*labels, strict=True))
    spots, halves, is_node = sizes * (points - low) / (high - low), np.divide(extents, 2), radii > 0
    offsets, reach = _SIDES * (halves + radii[:, None] + 1)[:, None], halves.repeat(len(_SIDES), axis=0)
    tried = (spots[:, :, None] + offsets).reshape(len(sizes), -1, 2)
    ends = (np.reshape(links if np.size(links) <= 4 * _LINKS else [], (-1, 2, 2)) - low) / (high - low)
    ink = sizes[:1] * np.linspace(ends[:, 0], ends[:, 1], 12).reshape(-1, 2)
    costs = 6.0 * _covers(tried, reach, spots[:, ~is_node], halves[~is_node]).sum(axis=1)
    costs += _covers(tried[:1], reach, ink, np.zeros((1, 2))).sum(axis=1)
    # the point itself is the best place for a short text, and the last resort for one that would hide its link
    is_short = [len(label.text) <= _MAX_LETTERS_ON_LINK for label in labels]
    costs[:: len(_SIDES)] = np.where(is_short, -1, costs.max() + 1)
    costs[((tried < reach) | (tried > sizes - reach)).any(axis=(0, 2))] = np.inf
    costs[_covers(tried, reach, spots[:, is_node], np.outer(radii[is_node], (1, 1))).any(axis=1)] = np.inf
    places = {}
    for index, own in enumerate(costs.reshape(len(labels), -1)):
        if own[side := own.argmin()] < np.inf:
            places[index] = offsets[index, side].round(1).tolist()
            costs[_covers(tried, reach, tried[:, [index * len(own) + side]], halves[[index]])[:, 0]] = np.inf
    return places


def _covers(centres: Any, halves: Any, others: Any, other_halves: Any) -> Any:
    """Return whether each box covers each other box at some size of the panel. `halves` are half of their extents."""
    covers = True
    for axis in (0, 1):
        apart = centres[:, :, None, axis] - others[:, None, :, axis]
        reach = halves[:, None, axis] + other_halves[:, axis]
        covers &= (np.minimum(apart[0], apart[-1]) < reach) & (np.maximum(apart[0], apart[-1]) > -reach)
    return covers
