"""Decide whether parties with the ids 0 to n-1 get the nodes with these ids.

A `Network` stores no names if its nodes are called 0 to n-1 in this order, so only its source shows what these numbers
mean. In a file of edges, they are the user's ids. In a matrix or a Python graph, they may only count the nodes, and
generators give similar numbers to neighbours. Seats by id would then put buyers beside buyers.
"""

from collections.abc import Sequence
from dataclasses import replace
from functools import lru_cache

from ...core.parameters import is_of_accord
from ..networks.built import Same, build
from ..networks.names import spelled_like
from ..networks.network import Network
from ..networks.phrases import MATRIX_WEIGHTS
from ..networks.routes import is_complete
from ..networks.topologies import Topology, find_innermost_topology
from ..networks.topologies._function import FromFunction
from ..networks.topologies.file import File
from ..networks.topologies.given import Given
from ..networks.topologies.shuffled import Shuffled
from ..seeds import UNUSED

__all__ = ["describe_ignored_ids", "is_users_network", "name_nodes_by_id"]


def name_nodes_by_id(network: Network, topology: Topology | None, names: Sequence[str]) -> Network:
    """Return the network with its ids as names, if they come from a file of edges and are the parties' `names` too.

    Any other network is returned unchanged. `topology` is the parameter from which the network was built.
    """
    if topology is not None and _could_ids_decide(network, topology, names) and _is_file_of_edges(topology):
        return replace(network, labels=tuple(network.node_labels))
    return network


def describe_ignored_ids(
    network: Network, topology: Topology, names: Sequence[str], *, has_random_seats: bool, accepts_table: bool
) -> list[str]:
    """Return a warning if the parties and the user's nodes have the same ids, but the seats do not follow them.

    `accepts_table` says whether a table of the ids as `parties` would seat the parties by id.
    """
    if not _could_ids_decide(network, topology, names) or _is_file_of_edges(topology):
        return []
    are_in_order = spelled_like(names, network.node_labels) == list(network.node_labels)
    if are_in_order and not has_random_seats:
        return []

    seats = "random nodes" if has_random_seats else "the nodes in the order in which they are listed"
    fix = "give the network as a file of edges, or use ids from 1 for both parties and nodes"
    if accepts_table:
        fix = (
            f'either add a table of the ids such as parties=pd.DataFrame({{"id": range({network.n})}}), {fix}'
        )
    return [
        f"the parties get {seats}, because the ids 0 to {network.n - 1} of a matrix or a Python network may only "
        f"count its nodes; to seat each party at the node with its id, {fix}"
    ]


def is_users_network(topology: Topology | None) -> bool:
    """Return whether the nodes come from the user's data or code, and not from one of accord's generators."""
    if topology is None:
        return False
    source = find_innermost_topology(topology)
    return isinstance(source, File | Given | FromFunction) or not is_of_accord(type(source))


def _could_ids_decide(network: Network, topology: Topology, names: Sequence[str]) -> bool:
    """Return whether the parties have the ids of nodes without names, and it matters who gets which node."""
    if network.labels is not None or len(names) != network.n:
        return False
    if set(spelled_like(names, network.node_labels)) != set(network.node_labels):
        return False
    if network.attributes:
        return True
    are_links_alike = is_complete(network) and network.edge_weights is None
    return not are_links_alike and not isinstance(topology, Shuffled)


def _is_file_of_edges(topology: Topology) -> bool:
    source = find_innermost_topology(topology)
    return isinstance(source, File) and not _was_read_as_matrix(Same(source))


@lru_cache(maxsize=16)
def _was_read_as_matrix(file: Same) -> bool:
    """Return whether the network of a file came from a matrix with zeros or weights."""
    unchanged = file.part.but(connected="any", reverse=False, undirected=None)
    network: Network = build(unchanged, UNUSED)
    return network.has_zero_entries or MATRIX_WEIGHTS in network.notes
