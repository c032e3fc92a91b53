"""The plane: distances on a torus, groups, random positions and collisions."""

import numpy as np
import pytest
from accord.core.errors import InputError
from accord.models.swarm.plane import Plane, keep_apart


def test_robots_see_each_other_across_the_edge_of_a_torus() -> None:
    positions = np.array([[0.1, 1.0], [9.9, 1.0], [5.0, 5.0]])
    assert Plane(10, wraps=True).pairs(positions, 0.3).tolist() == [[0, 1]]
    assert len(Plane(10, wraps=False).pairs(positions, 0.3)) == 0


def test_robots_that_leave_a_torus_enter_it_again() -> None:
    positions = np.array([[-1.0, 12.0], [-1e-20, 10.0]])
    assert Plane(10, wraps=True).inside(positions).tolist() == [[9, 2], [0, 0]]
    assert Plane(10, wraps=False).inside(positions) is positions


def test_chains_of_pairs_are_groups() -> None:
    groups = Plane(1, wraps=False).groups(np.zeros((5, 2)), np.array([[0, 1], [1, 4]]))
    assert groups[0] == groups[1] == groups[4]
    assert len({*groups.tolist()}) == 3


def test_random_positions_keep_the_clearance() -> None:
    plane = Plane(1, wraps=False)
    assert not len(plane.pairs(plane.scatter(30, 0.05, np.random.default_rng(1)), 0.05))
    with pytest.raises(InputError, match="do not fit into a square"):
        plane.scatter(30, 0.5, np.random.default_rng(1))


def test_robots_never_come_nearer_than_the_clearance() -> None:
    rng = np.random.default_rng(1)
    plane = Plane(1, wraps=False)
    positions = plane.scatter(40, 0.05, rng)
    pairs = plane.pairs(positions, 1.5)
    moves = rng.uniform(-0.2, 0.2, positions.shape)
    assert len(plane.pairs(positions + moves, 0.05))  # without the rule, some robots would collide
    kept = keep_apart(moves, pairs, positions[pairs[:, 1]] - positions[pairs[:, 0]], 0.05)
    assert not len(plane.pairs(positions + kept, 0.05 - 1e-9))
