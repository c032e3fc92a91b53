"""The geometric median: points whose median is known, exact coincidences, and the bound of Minsker (2015)."""

from itertools import permutations

import numpy as np
import pytest
from accord.agents.opinions.rules.geometric_median import GeometricMedian
from accord.agents.opinions.rules.median import Median
from hypothesis import given, settings
from hypothesis import strategies as st
from hypothesis.extra import numpy as hnp


def median(points: np.ndarray | list[list[float]]) -> np.ndarray:
    points = np.asarray(points, dtype=float)
    return GeometricMedian()(points[0], points[1:], np.full(len(points) - 1, 0.1))


@pytest.mark.parametrize(
    ("points", "expected"),
    [
        ([[0, 0], [2, 0], [1, 3**0.5]], [1, 3**-0.5]),  # the centre of an equilateral triangle
        ([[0, 0], [4, 0], [4, 4], [0, 4]], [2, 2]),  # where the diagonals of a quadrilateral cross
        ([[0, 0], [10, 0], [-10, 1]], [0, 0]),  # a corner with an angle of more than 120 degrees
        ([[0, 0], [1, 1], [5, 5]], [1, 1]),  # the middle of three points on a line
        ([[0, 0], [1, 1], [2, 2], [9, 9]], [1.5, 1.5]),
        ([[1, 2], [np.nan, np.nan], [1, 2]], [1, 2]),  # the silent are not counted
        ([[1, 2], [np.nan, 9], [3, 2]], [2, 2]),  # nor are those who leave out a coordinate
        (
            [[0.9, 0.3], [0.2, 0.7], [0.9, 0.1], [0.8, 0.4]],
            [139 / 170, 59 / 170],
        ),  # where the diagonals cross
        ([[0, 0], [0, 0], [3, 1], [1, 3]], [0, 0]),  # two equal points hold the pull of two others
        ([[0, 0], [0, 0], [3, 1], [1, 3], [1, 1]], [1, 1]),
        ([[0.1, 0.3]], [0.1, 0.3]),
        ([[0.1, 0.3], [0.7, 0.1]], [0.4, 0.2]),
        ([[0.1, 0.3], [0.2, 0.6], [0.3, 0.9], [0.7, 2.1]], [0.25, 0.75]),  # halfway between the middle two
        ([[0, 0], [1, 1], [1, 1], [2, 2], [3, 3], [4, 4]], [1.5, 1.5]),  # the same, with one of them twice
        ([[0.3, 0.3]] * 7, [0.3, 0.3]),
    ],
)
def test_known_medians(points: list[list[float]], expected: list[float]) -> None:
    assert median(points) == pytest.approx(expected, abs=1e-14)


def test_the_search_can_begin_at_a_point() -> None:
    angles = np.arange(5) * 2 * np.pi / 5  # five equal angles, so that the forces cancel out at any distances
    points = np.column_stack([np.cos(angles), np.sin(angles)]) * [[1], [10], [2], [2], [10]]
    assert Median()(points[0], points[1:], ()) == pytest.approx([1, 0])
    assert median(points) == pytest.approx([0, 0], abs=1e-14)


@pytest.mark.parametrize("twin", [0.3, 0.1 + 0.2, 0.3 + 1e-15])
def test_points_that_differ_only_by_rounding_do_not_stop_the_search(twin: float) -> None:
    # on the diagonal, the optimum sees the last two points at an angle of 120 degrees
    points = [[0.3, 0.3], [twin, 0.3], [1, 1], [2, 0], [0, 2]]
    assert median(points) == pytest.approx([1 - 3**-0.5] * 2, abs=1e-12)


def lattice(sides: int) -> st.SearchStrategy[np.ndarray]:
    """Return sets of points with small integer coordinates. Many of them are equal, on a line or symmetric."""
    shapes = st.tuples(st.integers(1, 7), st.just(sides))
    return shapes.flatmap(lambda shape: hnp.arrays(float, shape, elements=st.integers(0, 3)))


def unheld(points: np.ndarray, place: np.ndarray) -> float:
    """Return how much more strongly the points pull a place away than the points at this place hold it."""
    ways = points - place
    distances = np.linalg.norm(ways, axis=1)
    pull = (ways[distances > 0] / distances[distances > 0, None]).sum(axis=0)
    return float(np.linalg.norm(pull) - np.sum(distances == 0))


@pytest.mark.heavy
@settings(deadline=None, max_examples=200)
@given(lattice(2) | lattice(3), st.sampled_from([1.0, 0.1, 1e300, 1e-290]))
def test_no_place_is_better_whatever_coincides(points: np.ndarray, scale: float) -> None:
    found = median(points * scale) / scale
    near = np.abs(points - found).max(axis=1) < 1e-14  # rounding of the scaled points
    assert unheld(points, points[near][0] if near.any() else found) < 1e-9


@settings(deadline=None, max_examples=100)
@given(lattice(1))
def test_with_one_coordinate_it_is_the_median(points: np.ndarray) -> None:
    assert np.array_equal(median(points / 10), Median()(points[0] / 10, points[1:] / 10, ()))


def test_a_distant_lie_does_not_make_the_others_equal() -> None:
    corners = [[0, 0], [4, 0], [4, 4], [0, 4], [2, 9]]
    far, further = (median([*corners, [-size, 0]]) for size in (1e12, 1e300))
    assert far == pytest.approx(further, abs=1e-9)
    assert np.abs(further - np.mean(corners, axis=0)).max() > 0.1


def test_the_order_of_the_neighbours_changes_no_bit() -> None:
    points = np.random.default_rng(1).random((5, 2))
    points[4] = (points[0] + points[1]) / 2
    assert len({tuple(median(each)) for each in permutations(points)}) == 1


def test_many_parties_together_are_many_alone_to_the_last_bit() -> None:
    rng = np.random.default_rng(2)
    own, heard = rng.integers(4, size=(60, 2)) / 10, rng.integers(4, size=(6, 60, 2)) / 10
    heard[rng.random((6, 60)) < 0.3] = np.nan
    together = GeometricMedian()(own, heard, ())
    assert np.array_equal(together, [GeometricMedian()(own[i], heard[:, i], ()) for i in range(60)])


def test_weights_do_not_count() -> None:
    own, heard = np.array([0.0, 0.0]), np.array([[1.0, 0.0], [0.0, 2.0]])
    assert np.array_equal(GeometricMedian()(own, heard, [0, 0]), GeometricMedian()(own, heard, [0.3, 0.6]))


@pytest.mark.parametrize("f", [1, 2, 3])
def test_liars_cannot_move_it_beyond_the_proven_distance(f: int) -> None:
    rng, n = np.random.default_rng(f), 9
    farthest = 0.0
    for _ in range(60):
        honest = rng.normal(size=(n - f, 3))
        honest /= np.maximum(np.linalg.norm(honest, axis=1, keepdims=True), 1)  # in the ball with radius 1
        lies = np.tile(rng.normal(size=3), (f, 1)) * rng.choice([2, 10, 1e6])
        farthest = max(farthest, float(np.linalg.norm(median(np.concatenate([honest, lies])))))
    share = f / n
    assert 0.1 < farthest <= (1 - share) / np.sqrt(1 - 2 * share)


@pytest.mark.parametrize("coordinates", [1, 2, 3, 9])
def test_a_median_does_not_depend_on_the_other_parties_in_any_bit(coordinates: int) -> None:
    rng = np.random.default_rng(coordinates)
    points = rng.random((40, 30, coordinates))
    points[:, ::3] = np.round(points[:, ::3] * 2)  # many of these coincide
    points[1:][rng.random((39, 30)) < np.linspace(0, 1, 30)] = np.nan
    together = GeometricMedian()(points[0], points[1:], ())
    alone = [median(each[~np.isnan(each[:, 0])]) for each in points.swapaxes(0, 1)]
    assert together.tolist() == np.array(alone).tolist()
