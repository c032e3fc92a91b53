"""The parameter `corruptible`, which names the parties that can be traitors.

Its value is a word or a list. A word is the name of a class, a role, or the value of a node attribute. A list can also
have nodes, and stands for all parties that its entries name. The texts ``among(...)``, ``role(...)`` and
``given(...)`` say which meaning of a word is wanted.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from numbers import Integral, Number
from typing import Annotated

import numpy as np
from pydantic import BaseModel, BeforeValidator, Field
from pydantic.fields import FieldInfo

from ...core.array_types import Indices
from ...core.errors import InputError, UnknownNameError, quote_value
from ...core.nodes import find_node, index_labels
from ...core.signatures import read_annotations
from ...core.text_form import text_to_value, written
from ..networks.network import Network
from . import Placement, placements
from .among import Among
from .given import Given

__all__ = [
    "CORRUPTIBLE",
    "EVERYBODY",
    "Group",
    "declare_corruptible",
    "find_corruptible_nodes",
    "format_group",
    "is_corruptible_field",
    "list_attributes_of_group",
    "read_corruptible",
]

CORRUPTIBLE = "corruptible"
_MEANING = (
    "parties among which every placement chooses: a class, a role, the value of a node attribute, or a list of "
    "nodes; by default all"
)
EVERYBODY = "all"
"""The value that lifts the restriction in the default of a user's class."""

type Group = str | tuple[int | str, ...]


def read_corruptible(given: object) -> Group | None:
    """Return the value of `corruptible` for what a user has typed.

    >>> read_corruptible([int, 3]), read_corruptible("[0, 4]"), read_corruptible("among(north, region)")
    (('int', 3), (0, 4), 'among(north, attribute=region)')
    """
    if given is None:
        return None
    if isinstance(given, str) and given.lstrip().startswith("["):
        given = text_to_value(given.strip())
    if isinstance(given, Number):
        raise ValueError(
            f"a single number could be a node or the value of an attribute; write [{given}] for a node, or "
            f"among({given}, attribute=NAME); in a sweep, a list of nodes needs its own brackets, as in [[0, 4, 8]]"
        )
    if isinstance(given, str | Placement | Mapping) or not isinstance(given, Iterable):
        return _read_word(given)

    entries = [int(entry) if isinstance(entry, Integral) else _read_word(entry) for entry in given]
    if not entries:
        raise ValueError("the list is empty; name at least one party, or use traitors=0")
    if isinstance(given, set | frozenset):
        entries.sort(key=str)
    return tuple(entries)


def _read_word(given: object) -> str:
    if isinstance(given, type):
        return given.__name__
    if isinstance(given, str):
        given = _read_long_form(given.strip()) or given.strip()
    if isinstance(given, str):
        return given
    if isinstance(given, Given):
        return str(given)
    if isinstance(given, Placement) and given.group is not None:
        return given.group
    raise ValueError(
        "give a class, a role, the value of an attribute, as in among(north, attribute=region), or a list of nodes"
    )


def _read_long_form(word: str) -> Placement | None:
    """Return the placement in a text such as "among(north, attribute=region)"; None for a plain word."""
    return placements.choose(word) if word.startswith(("among(", "given(")) else None


_Corruptible = Annotated[str | tuple[int | str, ...] | None, BeforeValidator(read_corruptible)]


def declare_corruptible(scenario_class: type[BaseModel]) -> None:
    """Add `corruptible` after the first `placement` in a new class, before pydantic collects its fields."""
    is_inherited = any("placement" in getattr(base, "model_fields", ()) for base in scenario_class.__bases__)
    if "placement" not in vars(scenario_class) or is_inherited:
        return
    annotations = {}
    for name, annotation in read_annotations(scenario_class).items():
        annotations[name] = annotation
        if name == "placement":
            annotations[CORRUPTIBLE] = _Corruptible
    scenario_class.__annotations__ = annotations
    setattr(scenario_class, CORRUPTIBLE, Field(None, title="Corruptible parties", description=_MEANING))


def is_corruptible_field(field: FieldInfo) -> bool:
    """Return whether a field is accord's `corruptible`, and not a user's parameter with this name."""
    return field.description == _MEANING


def format_group(group: Group) -> str:
    """Return the setting as it is typed, such as "corruptible=[0, 4]"."""
    return f"corruptible={group if isinstance(group, str) else written(group)}"


def _list_entries(group: Group) -> tuple[int | str, ...]:
    """Return the entries of a list, or else the only word."""
    return (group,) if isinstance(group, str) else group


def find_corruptible_nodes(
    group: Group, network: Network, roles: Sequence[str] = (), classes: Sequence[type] | None = None
) -> Indices:
    """Return the nodes of a group, ascending, given any role and class of each node.

    Raises InputError if a word names nobody, or has several meanings that name different parties.
    """
    if group == EVERYBODY:
        return np.arange(network.n, dtype=np.intp)

    ids = index_labels(network.node_labels)
    nodes: set[int] = set()
    for entry in _list_entries(group):
        if isinstance(entry, int):
            nodes.add(find_node(entry, ids, "node in corruptible", among=network.n))
        else:
            nodes |= _find_nodes_of_word(entry, network, ids, roles, classes)

    is_name_of_node = isinstance(group, str) and nodes == {ids.get(group)} and group not in roles
    if is_name_of_node:  # a sweep would take a list of names for several levels
        raise InputError(
            f"{format_group(group)} is the name of one node",
            f"write corruptible={[group]}; in a sweep, a list of nodes needs its own brackets, as in {[[group]]}",
            setting="corruptible",
        )
    return np.array(sorted(nodes), dtype=np.intp)


def _find_nodes_of_word(
    word: str, network: Network, ids: Mapping[str, int], roles: Sequence[str], classes: Sequence[type] | None
) -> set[int]:
    long_form = _read_long_form(word)
    if isinstance(long_form, Given):
        return {find_node(node, ids, "node in corruptible", among=network.n) for node in long_form.nodes}
    if isinstance(long_form, Among):
        informed = long_form if classes is None else long_form.with_classes(classes)
        return {*informed.find_nodes(network, f"corruptible={word}").tolist()}

    meanings = {text: nodes for text, nodes in _list_meanings(word, network, ids, roles, classes) if nodes}
    if not meanings:
        known = _list_known_words(network, roles, classes)
        raise UnknownNameError("class, role, attribute's value or node in corruptible:", word, known)
    first, *others = meanings.values()
    if any(nodes != first for nodes in others):
        choices = " or ".join(f'corruptible="{text}"' for text in meanings)
        raise InputError(
            f"corruptible: {quote_value(word)} has several meanings",
            f"write {choices}",
            setting="corruptible",
        )
    return first


def _list_meanings(
    word: str, network: Network, ids: Mapping[str, int], roles: Sequence[str], classes: Sequence[type] | None
) -> Iterator[tuple[str, set[int]]]:
    """Yield each way to read a word, as a text that has only this meaning, with the nodes that it names."""
    role_form = re.fullmatch(r"role\((.+)\)", word)
    wanted_role = role_form[1] if role_form else word
    yield f"role({wanted_role})", {node for node, role in enumerate(roles) if role == wanted_role}

    by_class = Among(value=word)
    yield by_class.group, {*by_class.match_classes(classes or ()).tolist()}
    for attribute, entries in (network.attributes or {}).items():
        by_value = Among(value=word, attribute=attribute)
        yield by_value.group, {*by_value.match_entries(entries).tolist()}
    if word in ids:
        yield str(Given(nodes=(word,))), {ids[word]}


def _list_known_words(network: Network, roles: Sequence[str], classes: Sequence[type] | None) -> list[str]:
    words = [kind.__name__ for kind in classes or ()]
    words += filter(None, roles)
    for entries in (network.attributes or {}).values():
        words += [entry for entry in entries if isinstance(entry, str)]
    return list(dict.fromkeys([*words, *(network.labels or ()), EVERYBODY]))


def list_attributes_of_group(group: Group, network: Network) -> list[str]:
    """Return the node attributes whose values a group names."""
    attributes = []
    for word in _list_entries(group):
        if isinstance(word, int):
            continue
        long_form = _read_long_form(word)
        if long_form is None:
            by_value = Among(value=word)
            columns = (network.attributes or {}).items()
            attributes += [name for name, entries in columns if len(by_value.match_entries(entries))]
        elif isinstance(long_form, Among) and long_form.attribute is not None:
            attributes.append(long_form.attribute)
    return attributes
