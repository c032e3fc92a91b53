"""Room: the size of the largest networks.

A computer with 16 GB of memory can build them. The topology that needs most is a random geometric network with
5e7 nodes and 1e8 links. Afterwards, a network needs less than a fifth of this memory.
"""

from typing import Final

from ...core.errors import InputError

__all__ = ["MAX_EDGES", "MAX_NODES", "require_room"]

MAX_NODES: Final = 50_000_000
MAX_EDGES: Final = 100_000_000


def require_room(name: object, nodes: float, edges: float) -> None:
    """Raise an InputError if a network would be too large."""
    for count, limit, noun in ((nodes, MAX_NODES, "nodes"), (edges, MAX_EDGES, "edges")):
        if count > limit:
            raise InputError(
                f"about {count:.3g} {noun} exceed the limit of {limit:.0e} for a network",
                "use a smaller one",
                owners=[name],
            )
