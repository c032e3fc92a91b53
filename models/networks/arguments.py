"""Networks as arguments of functions, in any form that `accord.models.networks.network` accepts."""

from typing import Any

from ...core.user_line import warn_at_user_line
from .network import Network
from .topologies import Undirected, topologies

__all__ = ["as_network", "without_directions"]


def as_network(given: Any) -> Network:
    """Return the network that a graph, a matrix, a list of edges, a file or a topology describes.

    In contrast to `accord.models.networks.network`, the network need not be connected.

    >>> as_network([("Ada", "Bob"), ("Cleo", "Dan")])
    <Network given: 4 nodes, 2 edges>
    """
    if isinstance(given, Network):
        return given
    topology = topologies.choose(given)
    if getattr(topology, "connected", None) == "required":
        topology = topology.but(connected="any")
    network: Network = topology.build()
    return network


def without_directions(network: Network, rule: Undirected, purpose: str) -> Network:
    """Return an undirected network for a computation that needs one.

    If the network is directed and `rule` is None, each arc counts as an edge, and a warning says so. `purpose` is the
    subject of this warning.
    """
    if network.directed and rule is None:
        warn_at_user_line(
            f"{purpose} needs an undirected network, and {network.name} is directed, so each arc counts as an edge; "
            "use undirected='either' to accept this, or undirected='both' to keep only the edges between nodes that "
            "hear each other"
        )
    return network.undirected(rule or "either")
