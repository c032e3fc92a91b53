"""Wrappers: the topologies that give another network delays, changes or new numbers, and begin with its shape."""

from ...core.by_party import walk_named_parts
from ...core.parameters import Parameters
from .changing import ChangingTopology
from .network import Network
from .topologies import Topology
from .topologies.delayed import Delayed
from .topologies.given import Given
from .topologies.shuffled import Shuffled

__all__ = ["list_delay_wrappers", "list_given_networks", "remove_wrappers"]


def remove_wrappers(topology: Topology) -> Topology:
    """Return the topology inside all wrappers.

    Unlike `find_innermost_topology`, this stops at any other topology with a parameter `of`, which may alter links.

    >>> remove_wrappers(Delayed(of="ring(n=5)"))
    <ring(n=5)>
    """
    while isinstance(topology, Delayed | ChangingTopology | Shuffled):
        topology = topology.of
    return topology


def list_delay_wrappers(topology: Topology) -> list[Delayed]:
    """Return the wrappers that add delays, from the outside in. The links have the delays of the first one."""
    inner = getattr(topology, "of", None)
    wrappers = list_delay_wrappers(inner) if isinstance(inner, Topology) else []
    return [topology, *wrappers] if isinstance(topology, Delayed) else wrappers


def list_given_networks(owner: Parameters) -> list[Network]:
    """Return the networks from Python in a scenario or a part, including those inside a wrapper such as `shuffled`."""
    inner_parts = [part for _, part in walk_named_parts(owner)]
    return [part.linked for part in (owner, *inner_parts) if isinstance(part, Given)]
