"""Topologies: descriptions of networks, with the parameters that the literature uses. Each file defines one topology.

The method `build` returns the network that a topology describes. The catalogue also accepts the path of a user's own
file, and a graph, matrix or list of edges made in Python.
"""

from ....core.catalogue import Catalogue, FileCatalogue
from ..files import SUFFIXES
from ._base import (
    Connected,
    Directed,
    Held,
    RandomTopology,
    Reverse,
    Seed,
    Topology,
    Undirected,
    held_connected,
    innermost,
    rectangles,
)

__all__ = [
    "Connected",
    "Directed",
    "Held",
    "RandomTopology",
    "Reverse",
    "Seed",
    "Topology",
    "Undirected",
    "held_connected",
    "innermost",
    "rectangles",
    "topologies",
]


topologies: Catalogue[type[Topology]] = FileCatalogue(
    __name__,
    "network",
    SUFFIXES,
    "network",
    synonyms={"scale-free": "barabasi-albert", "small-world": "watts-strogatz"},
)
