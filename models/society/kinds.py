"""The argument `kind` of a `Society`, which gives the class of each node's agent."""

from collections.abc import Iterable, Mapping, Sequence
from typing import TypeGuard

import mesa

from ...agents.party.parts import check_agent_constructor
from ...agents.traitor import Traitor
from ...core.errors import InputError, quote_value
from ...core.signatures import read_signature
from ..placements import Placement
from ..placements.among import Among
from ..placements.worst import Worst

__all__ = [
    "check_traitor_fits_node",
    "choose_kinds",
    "find_placement_by_class",
    "is_agent_class",
    "is_name_of_agent_class",
]

_EXAMPLE = "lambda node, data: Notary if node < 7 else Trader"


def choose_kinds(kind: object, node_data: Sequence[Mapping[str, object]]) -> list[type[mesa.Agent]]:
    """Return the class of each node, given the attributes of each node.

    Raises
    ------
    InputError
        If `kind` is neither a class of agents nor a function that returns one for each node.
    """
    if is_agent_class(kind):
        check_agent_constructor(kind)
        return [kind] * len(node_data)

    if isinstance(kind, type) or not callable(kind):
        given = (
            f"a {type(kind).__name__}" if isinstance(kind, list | tuple | set | dict) else quote_value(kind)
        )
        raise InputError(
            f"{given} is not a class of agents",
            f"give a subclass of mesa.Agent first, or for several classes a function such as {_EXAMPLE}",
            owners=["kind"],
        )
    try:
        read_signature(kind).bind(0, {})
    except TypeError, ValueError:
        raise InputError(
            f"the function must take a node and its attributes, as in {_EXAMPLE}", owners=["kind"]
        ) from None

    kinds = [kind(node, data) for node, data in enumerate(node_data)]
    for node, chosen in enumerate(kinds):
        if not is_agent_class(chosen):
            raise InputError(
                f"the function returned {quote_value(chosen)} for node {node}",
                f"return a subclass of mesa.Agent for every node, as in {_EXAMPLE}",
                owners=["kind"],
            )
    for chosen in dict.fromkeys(kinds):
        check_agent_constructor(chosen)
    return kinds


def check_traitor_fits_node(traitor: type, kind: type, all_kinds: Iterable[type]) -> None:
    """Raise InputError if a traitor on a node of one kind would also be an agent of another kind."""
    shared = {*kind.__mro__, *Traitor.__mro__}
    for other in all_kinds:
        if issubclass(traitor, other) and other not in shared:
            raise InputError(
                f"conduct={traitor.__name__} derives from {other.__name__}, but is placed on a node of "
                f"{kind.__name__}",
                "derive it only from accord.Traitor, or choose the traitors' nodes with placement",
            )


def find_placement_by_class(placement: Placement) -> Among | None:
    """Return the placement, or the one inside `worst`, if it needs the class of each node."""
    if isinstance(placement, Worst):
        return find_placement_by_class(placement.of)
    return placement if isinstance(placement, Among) and placement.attribute is None else None


def is_name_of_agent_class(name: object, base: type[mesa.Agent] = mesa.Agent) -> bool:
    """Return whether this process has defined a class of agents with a name, or with a base of this name."""
    if any(owner.__name__ == name for owner in base.__mro__):
        return True
    return any(is_name_of_agent_class(name, subclass) for subclass in base.__subclasses__())


def is_agent_class(kind: object) -> TypeGuard[type[mesa.Agent]]:
    """Return whether an object is a class of Mesa agents."""
    return isinstance(kind, type) and issubclass(kind, mesa.Agent)
