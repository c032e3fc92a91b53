"""The test for a network with two sides, such as buyers and sellers."""

import numpy as np
from scipy.sparse import bmat, csr_array
from scipy.sparse.csgraph import connected_components

from .network import Network

__all__ = ["is_bipartite"]


def is_bipartite(network: Network) -> bool:
    """Return whether a network has links and is bipartite."""
    links = csr_array(
        (np.ones(len(network.indices)), network.indices, network.indptr), shape=(network.n, network.n)
    )
    # If each link switches between two copies of the nodes, only an odd cycle leads from a node to its own copy.
    _, components = connected_components(bmat([[None, links], [links, None]]), directed=False)
    return bool(network.m and (components[: network.n] != components[network.n :]).all())
