"""Places of the labels on a network, in figures and in the browser.

A label hides neither nodes nor other labels, and a name is nearer to its own node than to any other.
"""

from collections.abc import Sequence
from typing import Any, NamedTuple

import numpy as np

__all__ = ["Label", "label_places"]

_SIDES = np.array([(0, 0), (0, 1), (0, -1), (1, 0), (-1, 0), (1, 1), (-1, 1), (1, -1), (-1, -1)])
_CORNERS = slice(5, 9)  # the diagonal sides
# A name can also stand directly beside its node, but above or below a level link. It then has the place of a diagonal
# side, with the vertical distance of a point without a radius.
_FLAT_SIDES = _SIDES[_CORNERS]
_SIDE_COUNT = len(_SIDES) + len(_FLAT_SIDES)
_LINKS = 150  # with more links, a label covers some of them on every side
_MAX_LETTERS_ON_LINK = 5
_CLEAR_RATIO = 0.6  # a name is clear if its distance to its node is at most this share of that to any other
_DOUBT_COST = 6.0  # cost of a place that is equally far from two nodes; a covered point of a link costs 1
_CORNER_COST = 1.0  # cost of a diagonal side of a node, which is further from it than the other sides
_HABIT_GAIN = 1.5  # by this much, a side is cheaper if all earlier labels have it


class Label(NamedTuple):
    """A text at a point. With a `radius`, the point is a node, which no text may cover."""

    at: Any
    text: str
    radius: float = 0.0


def label_places(
    labels: Sequence[Label], extents: Any, links: Any, limits: Any, sizes: Any
) -> dict[int, Any]:
    """Return the offset from its point to the centre of each text that has room, by the index of its label.

    Earlier labels choose first: the free side with the fewest links, numbers and other nodes nearby, or for a short
    text its point. The ends of `links` and the two corners `limits` of the panel are points of the data. The `extents`
    of the texts and the `sizes` of the panel are widths and heights, in the unit of the radii. The places suit all
    sizes in between.
    """
    (low, high), sizes = np.asarray(limits), np.reshape(sizes, (-1, 1, 2))
    points, _, radii = map(np.array, zip(*labels, strict=True))
    spots, halves, is_node = sizes * (points - low) / (high - low), np.divide(extents, 2), radii > 0
    offsets, reach = _list_offsets(halves, radii), halves.repeat(_SIDE_COUNT, axis=0)
    tried = (spots[:, :, None] + offsets).reshape(len(sizes), -1, 2)

    costs = _rate_doubts(tried, reach, spots, radii)
    costs.reshape(len(labels), -1)[is_node, _CORNERS] += _CORNER_COST
    costs[_find_misleading_places(tried, reach, spots, radii)] = np.inf
    costs[((tried < reach) | (tried > sizes - reach)).any(axis=(0, 2))] = np.inf
    free = np.flatnonzero(costs < np.inf)  # rating the other places would only take time
    ends = (np.reshape(links if np.size(links) <= 4 * _LINKS else [], (-1, 2, 2)) - low) / (high - low)
    ink = sizes[:1] * np.linspace(ends[:, 0], ends[:, 1], 12).reshape(-1, 2)
    costs[free] += 6 * _covers(tried[:, free], reach[free], spots[:, ~is_node], halves[~is_node]).sum(axis=1)
    costs[free] += _covers(tried[:1, free], reach[free], ink, np.zeros((1, 2))).sum(axis=1)

    # the point itself is the best place for a short text, and the last resort for one that would hide its link
    is_short = [len(label.text) <= _MAX_LETTERS_ON_LINK for label in labels]
    on_point = np.where(is_short, -1, costs[free].max(initial=0) + 1)
    costs[::_SIDE_COUNT] = np.where(costs[::_SIDE_COUNT] < np.inf, on_point, np.inf)

    sides = _choose_sides(costs.reshape(len(labels), -1), tried, halves)
    return {index: offsets[index, side].round(1).tolist() for index, side in sides.items()}


def _choose_sides(costs: Any, tried: Any, halves: Any) -> dict[int, int]:
    """Return the side of each label that finds a free one. Of similar sides, it takes the one that most labels have."""
    centres = tried.transpose(0, 2, 1).reshape(len(tried), 2, *costs.shape)  # by size, axis, label and side
    halves = halves.T[:, :, None]
    sides: dict[int, int] = {}
    counts = np.zeros(_SIDE_COUNT)
    for index, own in enumerate(costs):
        side = int((own - _HABIT_GAIN * counts / max(len(sides), 1)).argmin())
        if own[side] == np.inf:
            continue
        sides[index] = side
        counts[side] += 1
        apart = centres[:, :, index + 1 :] - centres[:, :, index, side, None, None]
        overlaps = _find_least_distance(apart) < halves[:, index + 1 :] + halves[:, index, None]
        costs[index + 1 :][overlaps[0] & overlaps[1]] = np.inf
    return sides


def _list_offsets(halves: Any, radii: Any) -> Any:
    """Return the offsets from each point to the centres of its possible texts, (labels, sides, 2)."""
    around = halves + radii[:, None] + 1
    flat = halves + np.outer(radii, (1, 0)) + 1
    return np.concatenate([_SIDES * around[:, None], _FLAT_SIDES * flat[:, None]], axis=1)


def _find_misleading_places(tried: Any, reach: Any, spots: Any, radii: Any) -> Any:
    """Return whether each text covers a node at some size of the panel, or is as near to another node as to its own."""
    gaps = _measure_gaps(tried, reach, spots[:, radii > 0])
    covers_node = (np.maximum(*gaps) < radii[radii > 0]).any(axis=1)
    return covers_node | (_compare_distances(gaps, radii) >= 1)


def _rate_doubts(tried: Any, reach: Any, spots: Any, radii: Any) -> Any:
    """Return the cost of each text for the other nodes near it, at the middle size of the panel."""
    middle_spots = spots[:, radii > 0].mean(axis=0, keepdims=True)
    gaps = _measure_gaps(tried.mean(axis=0, keepdims=True), reach, middle_spots)
    return _DOUBT_COST * np.maximum(_compare_distances(gaps, radii) - _CLEAR_RATIO, 0) / (1 - _CLEAR_RATIO)


def _compare_distances(gaps: list[Any], radii: Any) -> Any:
    """Return the distance of each text to its own node, divided by that to the nearest other node; 0 on a link."""
    across, upwards = np.maximum(gaps, 0)
    squares = across**2 + upwards**2  # from the border of each text to the centre of each node
    nodes = np.flatnonzero(radii)
    own_squares = np.zeros((len(radii), _SIDE_COUNT))
    by_label = squares.reshape(len(radii), _SIDE_COUNT, len(nodes))
    own_squares[nodes] = by_label[nodes, :, np.arange(len(nodes))]
    by_label[nodes, :, np.arange(len(nodes))] = np.inf
    other_squares = by_label.min(axis=2, initial=np.inf)
    return np.sqrt(own_squares / np.maximum(other_squares, 1e-9)).ravel()


def _covers(centres: Any, halves: Any, others: Any, other_halves: Any) -> Any:
    """Return whether each box covers each other box at some size of the panel. `halves` are half of their extents."""
    across, upwards = _measure_gaps(centres, halves, others)
    return (across < other_halves[:, 0]) & (upwards < other_halves[:, 1])


def _measure_gaps(centres: Any, halves: Any, points: Any) -> list[Any]:
    """Return for both axes the least gap between each box and each point, over all sizes. Inside, it is negative."""
    return [
        _find_least_distance(centres[:, :, None, axis] - points[:, None, :, axis]) - halves[:, None, axis]
        for axis in (0, 1)
    ]


def _find_least_distance(apart: Any) -> Any:
    """Return the least absolute value between the differences at the first and the last size of the panel."""
    if len(apart) == 1:
        return np.abs(apart[0])
    first, last = apart[0], apart[-1]
    return np.where(first * last > 0, np.minimum(np.abs(first), np.abs(last)), 0)
