"""Pairs: random neighbours that meet, one pair after another.

Encounters that have no party in common can be computed together. A long list of encounters is therefore split into a
few groups (waves), in which each party occurs at most once. The result is exactly the same as if the encounters were
computed one by one.
"""

from collections.abc import Iterator

import numpy as np
from numpy.typing import NDArray

from ...core.errors import InputError
from ..networks.network import Network
from ..networks.routes import is_complete

__all__ = ["Pairs", "waves"]

Nodes = NDArray[np.int64]

_AT_ONCE = 2000  # minimum size of the blocks of encounters that are split into waves


class Pairs:
    """Draws random pairs of neighbours.

    Each pair is a link of the network, in a random direction. All links are equally likely. A party without a neighbour
    raises InputError.
    """

    def __init__(self, network: Network) -> None:
        self.network = network
        self.all_meet = is_complete(network)
        if not network.degrees.all():
            node = int(np.argmin(network.degrees))
            raise InputError(
                f"{network.name}: node {network.node_labels[node]} has no neighbour, so it cannot meet anybody",
                "remove the node, or use connected='giant' for random networks",
            )
        if not self.all_meet:
            self._speakers = network.rows.astype(np.int64)
            self._links = self._speakers * network.n + network.indices  # ascending

    def draw(self, rng: np.random.Generator, pairs: int, steps: int = 1) -> tuple[Nodes, Nodes]:
        """Draw the pairs of each step, and return their first and their second parties, each (steps, pairs)."""
        n = self.network.n
        if self.all_meet:
            if steps == 1:  # faster for many pairs, and the same numbers
                first, second = rng.integers(n, size=(1, pairs)), rng.integers(n - 1, size=(1, pairs))
            else:
                both = rng.integers([[n], [n - 1]], size=(steps, 2, pairs))
                first, second = both[:, 0], both[:, 1]
            return first, second + (second >= first)
        link = rng.integers(len(self._links), size=(steps, pairs))
        return self._speakers[link], self.network.indices[link].astype(np.int64)

    def linked(self, first: Nodes, second: Nodes) -> NDArray[np.bool_]:
        """Return whether the parties of each pair are neighbours."""
        linked: NDArray[np.bool_] = first != second
        if not self.all_meet:
            link = first * self.network.n + second
            linked = self._links[self._place(link) % len(self._links)] == link
        return linked

    def turn(self, speaker: Nodes, listener: Nodes) -> NDArray[np.float64]:
        """Return the listener's position among the speaker's neighbours, sorted by id, from 0 (first) to 1 (last)."""
        n = self.network.n
        if self.all_meet:
            place, others = listener - (listener > speaker), np.full(len(speaker), n - 2)
        else:
            place = self._place(speaker * n + listener) - self.network.indptr[speaker]
            others = self.network.degrees[speaker].astype(np.int64) - 1
        turn: NDArray[np.float64] = place / np.maximum(others, 1)
        return turn

    def _place(self, link: Nodes) -> NDArray[np.intp]:
        return np.searchsorted(self._links, link)


def waves(first: Nodes, second: Nodes, n: int, runs: int = 1) -> Iterator[NDArray[np.intp]]:
    """Yield waves: the indices of encounters that can be computed together.

    The encounters of each party keep their order. `first` and `second` have the two parties of each encounter. The `n`
    parties belong to `runs` runs. The encounters of a run do not wait for those of another run.

    Examples
    --------
    >>> [wave.tolist() for wave in waves(np.array([0, 2, 1]), np.array([1, 3, 2]), 4)]
    [[1, 0], [2]]
    """
    # In larger blocks, most encounters would wait for earlier ones, and would be checked repeatedly.
    at_once = max(n // 10, _AT_ONCE * runs)
    earliest = np.empty(n, dtype=np.intp)  # each party's first remaining encounter
    for start in range(0, len(first), at_once):
        backwards = slice(start, start + at_once)
        one, two = first[backwards][::-1], second[backwards][::-1]
        left = np.arange(start, start + len(one))[::-1]
        while len(left):
            ends, numbers = np.empty((2, 2 * len(left)), dtype=np.intp)
            ends[::2], ends[1::2] = one, two
            numbers[::2] = numbers[1::2] = left
            earliest[ends] = numbers  # for a repeated index, the last value stays: the earliest encounter
            now = (earliest.take(one) == left) & (earliest.take(two) == left)
            yield left[now]
            later = np.flatnonzero(~now)
            left, one, two = left[later], one[later], two[later]
