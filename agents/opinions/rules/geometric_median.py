"""Move to the point with the smallest sum of distances to all opinions, which are vectors.

**Rule.** x_i <- the point y that minimises |y - x_i| + sum_j |y - x_j|, where j runs over the neighbours that sent an
opinion, and |.| is the Euclidean distance. If several points do, the opinions lie on a line and their number is even.
The rule then takes the point halfway between the two middle opinions, as the rule `median`. Weights are not used.
**Guarantee.** Assume that a share a < 1/2 of the opinions that a party counts comes from traitors, and that the others
lie in a ball with the radius r. The new opinion is then at most (1 - a) r / sqrt(1 - 2a) from the centre of this ball.
If all opinions are rotated, the result rotates with them, unlike that of the coordinate-wise median (rule `median`).
The new opinion can leave the box of the honest opinions. Agreement is not guaranteed.
**Cost.** One vector per edge and direction in each step. A party compares its opinions with about ten places.
**Names.** Spatial median, L1 median, Fermat-Weber point, robust aggregation.

References
----------
.. [1] S. Minsker, "Geometric median and robust estimation in Banach spaces", Bernoulli 21 (2015) 2308-2335,
       doi:10.3150/14-BEJ645.
.. [2] Y. Vardi, C.-H. Zhang, "The multivariate L1-median and associated data depth", Proceedings of the
       National Academy of Sciences 97 (2000) 1423-1426, doi:10.1073/pnas.97.4.1423.

Examples
--------
The centre of a square is as good as any other point for its four corners. One distant lie moves it only a little.

>>> corners = [[1.0, 0.0], [0.0, 1.0], [1.0, 1.0]]
>>> GeometricMedian()([0.0, 0.0], corners, [0.2] * 3).round(6).tolist()
[0.5, 0.5]
>>> GeometricMedian()([0.0, 0.0], [*corners, [1e9, 0.0]], [0.2] * 4).round(3).tolist()
[0.812, 0.5]
"""

from typing import ClassVar, NamedTuple, Self

import numpy as np
from numpy.typing import ArrayLike, NDArray

from . import Coordinates, Rule
from .median import Median

__all__ = ["GeometricMedian"]

Values = NDArray[np.float64]

_STEPS = 100  # Newton's method needs far fewer steps, except for very flat cases
_ROUNDING = 4 * np.finfo(float).eps
_LARGEST = 1e305  # the distances of greater opinions could be infinite
# As shares of a place's greatest coordinate: the distance within which points can stop the search at this place, and
# the error that is worth correcting
_CLOSE = 1e-10
_NOTICEABLE = 1e-6


class GeometricMedian(Rule):
    """Move to the geometric median of vectors."""

    takes_arrays: ClassVar[bool] = True
    is_convex: ClassVar[bool] = True
    coordinates: ClassVar[Coordinates] = Coordinates.TOGETHER
    uses_weights: ClassVar[bool] = False

    def __call__(self, own: ArrayLike, heard: ArrayLike, weights: ArrayLike) -> Values:
        """Return the geometric medians. The last axis of all opinions has the coordinates."""
        own = np.asarray(own, dtype=float)
        points = np.concatenate([own[None], np.asarray(heard, dtype=float)]).clip(-_LARGEST, _LARGEST)
        parties = points.reshape(len(points), -1, own.shape[-1]).swapaxes(0, 1)
        spoken = ~np.isnan(parties).any(axis=2)

        medians = parties[:, 0].copy()
        some = np.flatnonzero(spoken.any(axis=1))
        some = some[np.argsort(spoken[some].sum(axis=1), kind="stable")]
        if len(some):
            sets = _Sets.of(parties[some], spoken[some])
            medians[some] = _correct_stalled_searches(sets, _find_medians(sets).T).T
        return medians.reshape(own.shape)


class _Sets:
    """m sets of points, with the smaller sets first.

    The search treats all sets together, because each call of numpy takes longer than its arithmetic. The last axis of
    the arrays belongs to the sets, because numpy is slow if this axis is short.

    The result for a set must not depend on the other sets, not even in the last bit. Padding does not change a sum of
    vectors, which numpy adds one after another. But it would change the order of other sums, so the methods `sums` and
    `products` treat each size separately.

    Parameters
    ----------
    points : (d, k, m)
        Smaller sets are padded with copies of their first point.
    counts : (m,)
        The size of each set, ascending.
    """

    def __init__(self, points: Values, counts: NDArray[np.intp]) -> None:
        self.points, self.counts = np.ascontiguousarray(points[: counts[-1]]), counts
        self.is_point = np.arange(counts[-1])[:, None] < counts
        ends = {count: place + 1 for place, count in enumerate(counts.tolist())}
        self._groups = [
            (slice(start, end), slice(count))
            for start, (count, end) in zip([0, *ends.values()], ends.items(), strict=False)
        ]

    @classmethod
    def of(cls, points: Values, spoken: NDArray[np.bool_]) -> Self:
        """Return the sets of those points, (m, d, k), that were spoken, (m, d).

        The points are sorted, so that parties that hear the same opinions in another order get the same result.
        """
        order = np.lexsort([*points.transpose(2, 0, 1)[::-1], ~spoken])
        counts = spoken.sum(axis=1)
        order = np.where(np.arange(order.shape[1]) < counts[:, None], order, order[:, :1])
        return cls(np.take_along_axis(points, order[..., None], axis=1).transpose(1, 2, 0), counts)

    def only(self, kept: NDArray[np.bool_]) -> Self:
        """Return some of the sets, at least one."""
        return type(self)(self.points.compress(kept, axis=2), self.counts[kept])

    def sums(self, values: Values) -> Values:
        """Return the sum of each set's values, (m,), given one value for each point, (d, m)."""
        values = _by_set(values)
        return np.concatenate([np.add.reduce(values[group], axis=1) for group in self._groups])

    def products(self, left: Values, right: Values) -> Values:
        """Return the sum of the outer products of each set's vectors, (m, k, k), given two arrays (d, k, m)."""
        left, right = _by_set(left), _by_set(right)
        return np.concatenate([left[group].swapaxes(1, 2) @ right[group] for group in self._groups])


def _by_set(values: Values) -> Values:
    """Return an array with the axis of the sets first, so that the numbers of a set are next to each other."""
    return np.ascontiguousarray(values.T if values.ndim == 2 else values.transpose(2, 0, 1))


def _measure_lengths(vectors: Values) -> Values:
    """Return the lengths of vectors, (..., k, m)."""
    squares = np.square(vectors)
    # numpy adds fewer than 8 numbers one after another; for more, the order depends on their places in the memory
    if squares.shape[-2] >= 8:
        squares = np.ascontiguousarray(squares.swapaxes(-1, -2)).swapaxes(-1, -2)
    lengths: Values = np.sqrt(np.add.reduce(squares, axis=-2))
    return lengths


def _find_medians(sets: _Sets) -> Values:
    """Return the geometric medians of m sets of points, (m, k).

    If points lie on a line, their geometric median is the median of each coordinate. Otherwise, the function moves on
    from there, and each place has a smaller sum of distances than the one before.
    """
    points = np.where(sets.is_point[:, None], sets.points, np.nan)
    view = _View.of(sets, Median()(points[0], points[1:], ()))
    medians = view.places.copy()
    before = np.full_like(view.places, np.nan)
    left = np.arange(len(sets.counts))  # the sets whose search goes on

    for _ in range(_STEPS):
        medians[:, left] = view.places
        goes_on = ~view.are_optimal(sets) & (view.places != before).any(axis=0)
        if not goes_on.any():
            break
        if not goes_on.all():
            left, sets = left[goes_on], sets.only(goes_on)
            view = view.only(goes_on, len(sets.points))

        before = view.places
        view = _move_downhill(sets, view)
        # steps towards one of the points become ever smaller, and never arrive
        nearest = _View.of(sets, sets.points[view.distances.argmin(axis=0), :, np.arange(len(left))].T)
        view = nearest.where(view.are_worse(nearest), view)
    return medians.T


def _correct_stalled_searches(sets: _Sets, places: Values) -> Values:
    """Return the geometric medians, (k, m), given the places at which the searches have ended.

    A search can stall among points that differ only by rounding, because their directions are unreliable. A second
    search treats such points as equal.
    """
    sizes = np.abs(places).max(axis=0)
    offsets = np.abs(sets.points - places).max(axis=1)
    is_close = offsets <= _CLOSE * sizes
    is_suspect = (is_close & (offsets > 0)).any(axis=0) & ~is_close.all(axis=0)
    if not is_suspect.any():
        return places

    merged = _Sets(np.where(is_close[:, None], places, sets.points), sets.counts)
    others = places.copy()
    others[:, is_suspect] = _find_medians(merged.only(is_suspect)).T
    is_far = np.abs(others - places).max(axis=0) > _NOTICEABLE * sizes
    is_better = _View.of(sets, places).are_worse(_View.of(sets, others))
    return np.where(is_far & is_better, others, places)


class _View(NamedTuple):
    """What is seen from m places, one for each set of points.

    Parameters
    ----------
    places : (k, m)
    directions : (d, k, m)
        The directions of the points, as vectors of length 1. The direction of a point at the place itself is zero, and
        so is that of the padding.
    distances : (d, m)
        The padding has the distance of the first point.
    """

    places: Values
    directions: Values
    distances: Values

    @classmethod
    def of(cls, sets: _Sets, places: Values) -> Self:
        """Return what is seen of sets of points.

        The squares of very large or small differences would not be floating-point numbers, so each difference is first
        divided by its greatest coordinate.
        """
        differences = np.subtract(sets.points, places, order="C")
        sizes = np.maximum.reduce(np.abs(differences), axis=1)
        differences /= np.where(sizes > 0, sizes, 1.0)[:, None]
        lengths = _measure_lengths(differences)  # 0, or at least 1
        differences /= np.where(sets.is_point, np.maximum(lengths, 1.0), np.inf)[:, None]
        return cls(places, differences, sizes * lengths)

    def only(self, kept: NDArray[np.bool_], size: int) -> Self:
        """Return the views from some of the places, whose sets have at most the given size."""
        arrays = self.places, self.directions[:size], self.distances[:size]
        return type(self)(*(array.compress(kept, axis=-1) for array in arrays))

    def where(self, chosen: NDArray[np.bool_], other: Self) -> Self:
        """Return these views where they are chosen, and other views elsewhere."""
        if not chosen.any():
            return other
        return type(self)(*(np.where(chosen, *both) for both in zip(self, other, strict=True)))

    def are_optimal(self, sets: _Sets) -> NDArray[np.bool_]:
        """Return whether no other place has a smaller sum of distances, (m,).

        Each point pulls with the same force. At an optimal place, the forces cancel out, or the points at this place
        can hold the pull of the others [2]_. Coordinates have rounding errors, so directions have them, too.
        """
        here = self.distances == 0
        sizes = np.abs(self.places).max(axis=0)
        errors = sizes / np.where(here, np.inf, np.maximum(self.distances, _ROUNDING * sizes))
        held = (here & sets.is_point).sum(axis=0)
        pulls = _measure_lengths(self.directions.sum(axis=0))
        optimal: NDArray[np.bool_] = pulls <= held + _ROUNDING * sets.sums(1 + errors)
        return optimal

    def are_worse(self, other: Self) -> NDArray[np.bool_]:
        """Return whether other places have a smaller sum of distances, (m,).

        The difference of the two sums would be lost in rounding if one of the points is very far away.
        """
        both = self.distances + other.distances
        share = (self.distances / np.where(both > 0, both, 1.0))[:, None]
        pulls = np.add.reduce(share * self.directions + (1 - share) * other.directions)
        changes: Values = np.einsum("ij,ij->i", _by_set(other.places - self.places), _by_set(pulls))
        return changes > 0


def _move_downhill(sets: _Sets, view: _View) -> _View:
    """Return the views from places with a smaller sum of distances."""
    ways = _compute_descent_steps(sets, view.directions, view.distances)
    while True:
        after = _View.of(sets, view.places + ways)
        too_long = ~view.are_worse(after) & (after.places != view.places).any(axis=0)
        if not too_long.any():
            return after
        ways /= np.where(too_long, 2.0, 1.0)


def _compute_descent_steps(sets: _Sets, directions: Values, distances: Values) -> Values:
    """Return the ways from places that are not optimal towards the geometric medians, (k, m).

    Away from all points, this is the step of Newton's method. At a point, the sum of distances has no derivative, and
    the way is that of Vardi and Zhang [2]_.
    """
    pulls, here = directions.sum(axis=0), distances == 0
    others = np.where(here, np.inf, distances)
    nearest = others.min(axis=0)
    closeness = nearest / others
    total = sets.sums(closeness)

    # a little more than the curvature, which can be singular if the points are almost on a line
    curvatures = (1 + 10 * _ROUNDING) * total[:, None, None] * np.eye(len(pulls))
    curvatures -= sets.products(directions * closeness[:, None], directions)
    ways = nearest * np.linalg.solve(curvatures, pulls.T[..., None])[..., 0].T

    held = (here & sets.is_point).sum(axis=0)
    if held.any():
        free = 1 - held / _measure_lengths(pulls)
        ways = np.where(held > 0, nearest * pulls * (free / total), ways)
    return np.asarray(ways)
