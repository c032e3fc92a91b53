"""Parameters that denote nodes by their names or ids.

A part, such as a partition, keeps its nodes as the user wrote them. A scenario knows the network, and replaces the part
by a copy that also knows the ids. The copy has the same text form, so stored runs keep the names.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Annotated, Any, ClassVar, Self

from pydantic import BeforeValidator, NonNegativeInt, TypeAdapter

from .by_party import PerParty
from .cautions import Caution, CautionKind
from .errors import UnknownNameError
from .parameters import Parameters, get_public_name

__all__ = [
    "Node",
    "WithNodes",
    "describe_ambiguity",
    "find_node",
    "find_parts_with_nodes",
    "index_labels",
    "resolve_node_names",
]

_ID = TypeAdapter(NonNegativeInt)


def _check_node(node: Any) -> int | str:
    return node if isinstance(node, str) else _ID.validate_python(node)


Node = Annotated[int | str, BeforeValidator(_check_node)]
"""Type of a field with the id or the name of a node."""


def index_labels(labels: Iterable[str]) -> dict[str, int]:
    """Return the id of the first node with each name."""
    ids: dict[str, int] = {}
    for node, label in enumerate(labels):
        ids.setdefault(label, node)
    return ids


def find_node(node: int | str, ids: Mapping[str, int], noun: str, *, among: int | None = None) -> int:
    """Return the id of a node that is given by its name or its id.

    Parameters
    ----------
    node
        A text is a name, and a number is an id. The caller checks its range, because clients follow the last node.
    ids
        The id of each name.
    noun
        The words for the node in an error, such as "unit in events".
    among
        The number of nodes, for parameters in which a number is first of all a name, such as placements. Any other
        number must then be the id of one of these nodes.

    Raises
    ------
    UnknownNameError
        If there is no such node.

    Examples
    --------
    >>> ids = index_labels(["1", "2", "3"])
    >>> find_node("1", ids, "node"), find_node(1, ids, "node"), find_node(1, ids, "node", among=3)
    (0, 1, 0)
    """
    can_be_name = isinstance(node, str) or among is not None
    if can_be_name and str(node) in ids:
        return ids[str(node)]

    if among is None:
        if isinstance(node, int) or node.isdecimal():
            return int(node)
        raise UnknownNameError(noun, node, ids)
    if isinstance(node, int) and 0 <= node < among:
        return node
    raise UnknownNameError(noun, node, ids or [f"0..{among - 1}"])


def describe_ambiguity(parameter: str, nodes: Iterable[int | str], labels: Sequence[str]) -> list[Caution]:
    """Return a warning about the first id that is also the name of another node; empty if there is no such id."""
    ids = index_labels(labels)
    for node in nodes:
        if isinstance(node, int) and ids.get(str(node), node) != node:
            meant = f"the node named {labels[node]!r}" if 0 <= node < len(labels) else "a client"
            return [
                Caution(
                    f"{parameter} counts the nodes from 0",
                    CautionKind.DECISIVE_SETTING,
                    consequence=f"{node} means {meant}, and not the node named '{node}'",
                    fix=f"write names in quotes, such as '{node}'",
                    plain="a node was chosen by its position, although another node has this number as its name",
                )
            ]
    return []


class WithNodes(Parameters):
    """Base of the parts whose parameter `node_field` has a list of nodes, a list of such lists, or None."""

    node_field: ClassVar[str]
    _node_ids: Mapping[str, int] | None = None

    def list_nodes(self) -> list[int | str]:
        """Return all nodes as the user wrote them."""
        entries = getattr(self, self.node_field) or ()
        groups = (entry if isinstance(entry, tuple) else (entry,) for entry in entries)
        return [node for group in groups for node in group]

    def list_names(self) -> list[str]:
        """Return the nodes that are given by name."""
        return [node for node in self.list_nodes() if isinstance(node, str)]

    def describe_node_field(self) -> str:
        """Return the parameter for messages, such as "partition(groups=...)"."""
        return f"{get_public_name(type(self))}({self.node_field}=...)"

    def describe_ambiguity(self, labels: Sequence[str]) -> list[Caution]:
        """Return a warning if the user gave an id that is also the name of another node."""
        nodes = self.list_nodes() if self.node_field in self.model_fields_set else []
        return describe_ambiguity(self.describe_node_field(), nodes, labels)

    def find_ids(self, nodes: Iterable[int | str]) -> tuple[int, ...]:
        """Return the ids of some nodes of this part. Only the result of `attach_ids` knows names."""
        ids = self._node_ids or {}
        return tuple(find_node(node, ids, f"node in {self.node_field}") for node in nodes)

    def attach_ids(self, ids: Mapping[str, int]) -> Self:
        """Return a copy that knows the ids of its names. Raise InputError if a name is not in `ids`."""
        noun = f"node in {self.describe_node_field()}"
        copy: Self = self.but()  # `model_copy` would keep cached properties with the ids of another network
        copy._node_ids = {name: find_node(name, ids, noun) for name in self.list_names()}
        return copy


def find_parts_with_nodes(value: Any) -> Iterator[WithNodes]:
    """Yield the parts of a parameter that list nodes, including joined parts and those of single parties."""
    bases = type(value).__mro__  # much faster than `isinstance` for abstract classes
    if WithNodes in bases:
        if value.list_nodes():
            yield value
    elif PerParty in bases:
        yield from find_parts_with_nodes(value.by_node)
    elif Parameters in bases:
        for field in type(value).__pydantic_fields__:
            yield from find_parts_with_nodes(vars(value)[field])
    elif tuple in bases:
        for entry in value:
            yield from find_parts_with_nodes(entry)


def resolve_node_names[T](value: T, labels: Sequence[str]) -> T:
    """Return the value of a parameter, in which all parts know the ids of the nodes that they name.

    `labels` has the name of each node. Raises InputError if a part has another name.
    """
    resolved: T = _attach_ids(value, index_labels(labels)) if _has_names(value) else value
    return resolved


def _has_names(value: Any) -> bool:
    return any(part.list_names() for part in find_parts_with_nodes(value))


def _attach_ids(value: Any, ids: Mapping[str, int]) -> Any:
    if not _has_names(value):
        return value
    if isinstance(value, WithNodes):
        return value.attach_ids(ids)
    if isinstance(value, PerParty):
        return value.among(value._names, _attach_ids(value.by_node, ids))
    if isinstance(value, tuple):
        return tuple(_attach_ids(entry, ids) for entry in value)
    fields = [field for field in type(value).model_fields if _has_names(vars(value)[field])]
    return value.but(**{field: _attach_ids(vars(value)[field], ids) for field in fields})
