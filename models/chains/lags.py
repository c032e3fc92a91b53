"""Lags: the times that blocks take from each miner to each other miner."""

from functools import lru_cache

import numpy as np
from numpy.typing import NDArray
from scipy.sparse.csgraph import shortest_path

from ...core.errors import InputError
from ..networks.network import Network
from ..networks.routes import is_complete

__all__ = ["MOST", "distances"]

MOST = 5_000
"""The greatest number of miners, because each pair of miners has a distance."""


def distances(network: Network) -> NDArray[np.float64]:
    """Return the number of links on the shortest route between each pair of nodes, (n, n); inf if there is no route.

    >>> distances(Network.from_edges(4, [0, 1], [1, 2])).tolist()[0]
    [0.0, 1.0, 2.0, inf]

    Raises
    ------
    InputError
        If the network has more than `MOST` nodes.
    """
    n = network.n
    if n > MOST:
        raise InputError(f"network={network.name} has {n} miners", f"use at most {MOST}")
    if is_complete(network):
        return 1 - np.eye(n)
    return _routes(network.indptr.tobytes(), network.indices.tobytes())


@lru_cache(maxsize=8)
def _routes(indptr: bytes, indices: bytes) -> NDArray[np.float64]:
    """Return the distances in a network with these links."""
    network = Network(np.frombuffer(indptr, np.int32), np.frombuffer(indices, np.int32))
    found: NDArray[np.float64] = shortest_path(network.adjacency, unweighted=True)
    return found
