"""Decide whether parties with the ids 0 to n-1 get the nodes with these ids.

A `Network` stores no names if its nodes are called 0 to n-1 in this order, so only its source shows what these numbers
mean. In a file or a DataFrame of edges, they are the user's ids. In a matrix or a Python graph, they may only count the
nodes, and generators give similar numbers to neighbours. Seats by id would then put buyers beside buyers, so the user
must say what they mean.
"""

from collections.abc import Sequence
from dataclasses import replace
from functools import lru_cache
from typing import Any

from pydantic import Field

from ...core.errors import InputError
from ...core.parameters import is_of_accord
from ..networks.built import Same, build
from ..networks.names import spelled_like
from ..networks.network import Network
from ..networks.routes import is_complete
from ..networks.topologies import Topology, find_innermost_topology
from ..networks.topologies._function import FromFunction
from ..networks.topologies.file import File
from ..networks.topologies.given import Given
from ..networks.topologies.shuffled import Shuffled
from ..seeds import UNUSED

__all__ = [
    "are_numbered_alike",
    "check_meaning_of_numbers",
    "declare_node_ids_field",
    "is_users_network",
    "name_nodes_by_id",
]


def declare_node_ids_field() -> Any:
    """Return the field `node_ids`."""
    return Field(
        None,
        title="Node numbers are ids",
        description="whether the numbers 0 to n-1 of a matrix or a Python network are the ids of the parties, as they "
        "always are in a file of edges; none: they are in a DataFrame of edges, and otherwise you must choose if the "
        "parties have the same ids",
    )


def name_nodes_by_id(
    network: Network, topology: Topology | None, names: Sequence[str], node_ids: bool | None
) -> Network:
    """Return the network with its numbers as names if they are the ids of the parties, and otherwise unchanged.

    `topology` is the parameter from which the network was built, and `names` are those of the parties.
    """
    if topology is None or not names or network.labels is not None:
        return network
    if node_ids or (_could_ids_decide(network, topology, names) and _has_ids(topology, node_ids)):
        return replace(network, labels=tuple(network.node_labels))
    return network


def check_meaning_of_numbers(
    network: Network, topology: Topology, names: Sequence[str], *, has_random_seats: bool
) -> None:
    """Raise InputError if the numbers of the user's nodes may or may not be the parties' ids, and the seats differ."""
    if isinstance(topology, Shuffled) or not _could_ids_decide(network, topology, names):
        return
    are_in_order = spelled_like(names, network.node_labels) == list(network.node_labels)
    if _has_ids(topology, None) or (are_in_order and not has_random_seats):
        return

    other_seats = "at random" if has_random_seats else "in the order in which they are listed"
    raise InputError(
        f"the parties and the nodes of network={topology} are both numbered 0 to {network.n - 1}, but a graph or a "
        "matrix may only count its nodes",
        f"if these numbers are ids, add node_ids=True; if not, add node_ids=False to "
        f"seat the parties {other_seats}, or use a shuffled network",
    )


def is_users_network(topology: Topology | None) -> bool:
    """Return whether the nodes come from the user's data or code, and not from one of accord's generators."""
    if topology is None:
        return False
    source = find_innermost_topology(topology)
    return isinstance(source, File | Given | FromFunction) or not is_of_accord(type(source))


def are_numbered_alike(network: Network, names: Sequence[str]) -> bool:
    """Return whether the nodes have no names, and the parties with these names have the ids 0 to n-1."""
    if network.labels is not None or len(names) != network.n:
        return False
    return set(spelled_like(names, network.node_labels)) == set(network.node_labels)


def _could_ids_decide(network: Network, topology: Topology, names: Sequence[str]) -> bool:
    """Return whether the parties have the ids of nodes without names, and it matters who gets which node."""
    if not are_numbered_alike(network, names):
        return False
    if network.attributes:
        return True
    are_links_alike = is_complete(network) and network.edge_weights is None
    return not are_links_alike and not isinstance(topology, Shuffled)


def _has_ids(topology: Topology, node_ids: bool | None) -> bool:
    """Return whether the source is a file of edges, or a DataFrame of edges whose ids the user has not denied."""
    source = find_innermost_topology(topology)
    if isinstance(source, Given):
        return source.network.has_ids and node_ids is None
    return isinstance(source, File) and not _was_read_as_matrix(Same(source))


@lru_cache(maxsize=16)
def _was_read_as_matrix(file: Same) -> bool:
    """Return whether the network of a file came from a matrix with zeros or weights."""
    unchanged = file.part.but(connected="any", reverse=False, undirected=None)
    network: Network = build(unchanged, UNUSED)
    return network.is_from_matrix
