"""Convert a number of nodes to the parameters of a topology, such as the rows and columns of a grid."""

from collections.abc import Iterator
from contextlib import suppress
from numbers import Real
from typing import Any

from ....core.errors import InputError, quote_value
from ....core.parameters import Parameters, get_public_name
from ..room import require_room

__all__ = ["MOST_NODES", "resize_topology", "with_nodes"]

MOST_NODES = 10**9  # no memory holds a larger network
# The largest distance between an impossible size and a size that the error suggests.
_MAX_SUGGESTION_DISTANCE = 64


def resize_topology(topology: Any, nodes: int) -> Iterator[Any]:
    """Yield the copies that have a number of nodes, and keep the parameters that the user gave."""
    # `ways_to` proposes values of the parameters, such as rows and columns. Proposals that are invalid are skipped.
    for parameters in topology.ways_to(nodes):
        with suppress(InputError):
            unset_names = parameters.keys() - topology.model_fields_set  # those that the user did not give
            resized = topology.but(**{name: parameters[name] for name in unset_names})
            if resized.size is None:  # the size is unknown
                continue
            n_nodes, _n_links = resized.size
            if n_nodes == nodes:
                yield resized


def with_nodes(topology: Any, nodes: Any) -> Any:
    """Return the topology that `n` stands for, or raise an InputError that says which sizes are possible."""
    name = get_public_name(type(topology))
    inner = vars(topology).get("of")  # a topology such as switching(of=ring) has the size of the inner one
    if isinstance(inner, Parameters):
        if "n" in inner.model_fields_set and vars(inner)["n"] != nodes:
            raise InputError(f"{topology} already states its size", "give the size in one place")
        return topology.but(of=inner.but(n=nodes))

    if not topology.size_parameters:
        raise InputError(f"{topology} has a fixed size", "omit n, or use a network such as ring or grid")
    if not isinstance(nodes, Real) or not 2 <= nodes <= MOST_NODES or nodes % 1 != 0:  # type: ignore[operator]
        raise InputError(f"n={quote_value(nodes)} must be an integer from 2 to {MOST_NODES}", owners=[name])

    count = int(float(nodes))
    require_room(f"{name}(n={count})", nodes=count, edges=0)
    if resized := _find_resized_copy(topology, count):
        return resized

    if topology.model_fields_set.issuperset(topology.size_parameters):
        raise InputError(
            f"{topology} already states its size",
            f"give either n or {' and '.join(topology.size_parameters)}",
        )

    # No copy has this size, so suggest the nearest possible size on each side.
    below = range(count - 1, max(1, count - _MAX_SUGGESTION_DISTANCE), -1)
    above = range(count + 1, count + _MAX_SUGGESTION_DISTANCE)
    suggestions = []
    for side in (below, above):
        nearest_size = next((size for size in side if _find_resized_copy(topology, size)), None)
        if nearest_size:
            suggestions.append(f"n={nearest_size}")
    fix = " or ".join(suggestions) or "such a size"
    raise InputError(f"{topology} cannot have {count} nodes, because {topology.possible_sizes}", f"use {fix}")


def _find_resized_copy(topology: Any, nodes: int) -> Any:
    """Return the first copy with a number of nodes, or None. It may be degenerate only if the topology already is."""
    for resized in resize_topology(topology, nodes):
        if not resized.is_degenerate or topology.is_degenerate:
            return resized
    return None
