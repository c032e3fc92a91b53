"""Wrappers: the topologies that give another network delays, changes or new numbers, and begin with its shape."""

from .changing import ChangingTopology
from .topologies import Topology
from .topologies.delayed import Delayed
from .topologies.shuffled import Shuffled

__all__ = ["list_delay_wrappers", "remove_wrappers"]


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
