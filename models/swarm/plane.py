"""The plane in which robots move: who sees whom, how robots avoid collisions, and which robots form groups."""

from typing import Any

import numpy as np
from numpy.typing import NDArray
from scipy.sparse import coo_array
from scipy.sparse.csgraph import connected_components
from scipy.spatial import cKDTree

from ...core.errors import InputError
from ..limits import SEEN

__all__ = ["Plane", "keep_apart"]

Values = NDArray[np.float64]
Pairs = NDArray[np.intp]

_ATTEMPTS = 1000
_SAMPLE = 100  # robots whose neighbours are counted to estimate the number of pairs


class Plane:
    """A square. If it `wraps`, it is a torus. Otherwise, robots can leave it."""

    def __init__(self, side: float, *, wraps: bool) -> None:
        self.side, self.wraps = side, wraps

    def inside(self, positions: Values) -> Values:
        """Return the positions on the torus, or the same positions if the square is none."""
        if not self.wraps:
            return positions
        inside = positions % self.side
        return np.where(inside < self.side, inside, 0.0)  # a tiny negative number modulo the side is the side

    def pairs(self, positions: Values, distance: float) -> Pairs:
        """Return all pairs of robots that are not farther away from each other than a distance, (p, 2).

        Raises
        ------
        InputError
            If there are too many pairs, for example because many robots have met.
        """
        box: Any = self.side if self.wraps else None  # the types of scipy allow only None
        tree = cKDTree(positions, boxsize=box)
        if (n := len(positions)) * (n - 1) / 2 > SEEN.in_browser:
            near = tree.query_ball_point(positions[:: max(n // _SAMPLE, 1)], distance, return_length=True)
            SEEN.require(n * (float(np.mean(near)) - 1) / 2)
        found: Pairs = tree.query_pairs(distance, output_type="ndarray")
        return found

    def groups(self, positions: Values, pairs: Pairs) -> NDArray[np.int32]:
        """Return the group of each robot, (n,). Two robots are in the same group if pairs connect them."""
        n = len(positions)
        links = coo_array((np.ones(len(pairs), dtype=np.int8), pairs.T), shape=(n, n))
        numbers: NDArray[np.int32] = connected_components(links, directed=False)[1]
        return numbers

    def scatter(self, robots: int, clearance: float, rng: np.random.Generator) -> Values:
        """Return random positions with at least a given distance between any two robots, (n, 2).

        Raises
        ------
        InputError
            If the robots do not fit into the square.
        """
        positions = rng.uniform(0, self.side, (robots, 2))
        for _ in range(_ATTEMPTS if clearance else 0):
            near = self.pairs(positions, clearance)
            if not len(near):
                return positions
            again = np.unique(near[:, 1])
            positions[again] = rng.uniform(0, self.side, (len(again), 2))
        if clearance:
            raise InputError(
                f"clearance={clearance:g}: {robots} robots with this distance do not fit into a square with "
                f"side={self.side:g}",
                "use a smaller clearance, fewer robots or a larger side",
            )
        return positions


def keep_apart(moves: Values, pairs: Pairs, gaps: Values, clearance: float) -> Values:
    """Return shorter moves, after which no two robots are nearer to each other than the clearance.

    Each robot of a pair may use half of the distance between them, minus half of the clearance. This is a guarantee if
    both robots keep to it, and if each robot sees all robots within the clearance plus twice the greatest speed.
    `moves` has the shape (n, 2). `pairs` are the robots that see each other, and `gaps` the ways from the first to the
    second one, both (p, 2).

    Examples
    --------
    Two robots with the distance 2 move towards each other. Each one may move 0.5.

    >>> moves, gap = np.array([[1.0, 0.0], [-0.2, 0.0]]), np.array([[2.0, 0.0]])
    >>> keep_apart(moves, np.array([[0, 1]]), gap, clearance=1).tolist()
    [[0.5, 0.0], [-0.2, 0.0]]
    """
    distances = np.sqrt(np.einsum("ij,ij->i", gaps, gaps))
    shares = np.ones(len(moves))
    for robots, sign in ((pairs[:, 0], 1), (pairs[:, 1], -1)):
        closer = sign * np.einsum("ij,ij->i", moves[robots], gaps)  # multiplied by the distance
        room = np.maximum(distances - clearance, 0) / 2 * distances
        np.minimum.at(shares, robots, np.divide(room, closer, out=np.ones_like(room), where=closer > room))
    return moves * shares[:, None]
