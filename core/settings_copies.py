"""Build a dataclass or a pydantic model again from its entries, without changing the user's objects.

The class can write to an inner object, as in ``self.graph.nodes = self.people``. It is not enough to pass all entries
through `own_copies`, which shares every object that the user's code can name. That is right for ``policy is LOW``, but
wrong for the graph inside a global default. A trial with copies therefore shows which objects the class writes to.
These are copied, and all other entries keep their identity.
"""

import dataclasses
from collections.abc import Mapping
from contextlib import suppress
from copy import copy
from inspect import unwrap
from types import GetSetDescriptorType, MemberDescriptorType
from typing import Any

from pydantic import BaseModel

from .cautions import Caution, CautionKind, issue_caution
from .copies import is_immutable, own_copies
from .fingerprints import take_fingerprint
from .named_objects import named_in
from .signatures import read_members

__all__ = [
    "SharedEntryError",
    "construct_from_copies",
    "copy_written_entries",
    "only_stores_entries",
    "rebuild_settings",
]


class SharedEntryError(Exception):
    """The class has stored a level in an entry that could not be copied. The argument is the name of this entry."""


def rebuild_settings(
    settings: Any, entries: Mapping[str, Any], wanted: Mapping[str, Any], model: type
) -> Any:
    """Return an object of the same class with the `wanted` arguments. The `entries` are those of the settings."""
    if only_stores_entries(type(settings)):
        return _construct_settings(settings, wanted)

    before = _fingerprint_mutable_values(wanted)
    copies = copy_written_entries(settings, wanted, model)
    rebuilt = _construct_settings(settings, {**wanted, **copies})

    shared = [key for key in before if take_fingerprint(wanted[key]) != before[key]]
    if shared:
        # The original entries undo a stored level, but not a line in a log, which the levels may share.
        with suppress(Exception):  # a default can be invalid until a factor replaces it
            construct_from_copies(settings, entries, model)
        for key in shared:
            if take_fingerprint(wanted[key]) == before[key]:
                raise SharedEntryError(key)
            issue_caution(
                Caution(
                    f"{type(settings).__name__} changes its field {key}, which accord cannot copy",
                    CautionKind.SHARED_STATE,
                    consequence="all levels share it",
                    fix="if your results depend on it, let the class create a new object instead",
                    plain="the compared settings share a value that the model changes, so one can affect another",
                )
            )
    return rebuilt


def construct_from_copies(settings: Any, entries: Mapping[str, Any], model: type = object) -> Any:
    """Return an object of the same class, which gets copies of the entries that it writes to."""
    return _construct_settings(settings, {**entries, **copy_written_entries(settings, entries, model)})


def copy_written_entries(settings: Any, entries: Mapping[str, Any], model: type) -> dict[str, Any]:
    """Return copies of the entries that the class of the settings changes in place when it receives them.

    The copies share the objects that the code of this class or of `model` names, unless the class changes these too.
    """
    if only_stores_entries(type(settings)) or all(map(is_immutable, entries.values())):
        return {}

    # the trial shares what the methods name, so that a test such as `self.policy is LOW` takes the right branch
    compared = named_in([*entries.values(), *_list_handwritten_methods(type(settings))], object)
    written = _find_written_values(settings, entries, watched=entries, named=compared)
    named = named_in([*written.values(), type(settings)], model) if written else {}
    if named:
        changed = _find_written_values(settings, entries, watched=named, named=compared)
        named = {address: value for address, value in named.items() if address not in changed}
    return _copy_values(written, named)


def _find_written_values(
    settings: Any, entries: Mapping[str, Any], *, watched: Mapping[Any, Any], named: Mapping[int, Any]
) -> dict[Any, Any]:
    """Build the settings from copies of the entries, and return the watched values whose copies have changed."""
    copies = _copy_values({**entries, **watched}, named)
    before = _fingerprint_mutable_values({key: copies[key] for key in watched})
    with suppress(Exception):  # a validator may accept only the originals
        _construct_settings(settings, {key: copies[key] for key in entries})
    return {key: watched[key] for key in before if take_fingerprint(copies[key]) != before[key]}


def _fingerprint_mutable_values(values: Mapping[Any, Any]) -> dict[Any, bytes]:
    return {key: take_fingerprint(value) for key, value in values.items() if not is_immutable(value)}


def _copy_values(values: Mapping[Any, Any], named: Mapping[int, Any]) -> dict[Any, Any]:
    """Return copies that share the named objects. Inner settings with a lock or an open file get a shallow copy."""
    copies, uncopied = own_copies(values, named=named)
    for key in uncopied:
        if isinstance(values[key], dict | BaseModel) or dataclasses.is_dataclass(values[key]):
            copies[key] = copy(values[key])
    return copies


def only_stores_entries(kind: type) -> bool:
    """Return whether a class is a dataclass without code of the user, and so needs no trial."""
    return not issubclass(kind, BaseModel) and not _list_handwritten_methods(kind)


def _list_handwritten_methods(kind: type) -> list[Any]:
    """Return the methods and other descriptors of a class, except those that Python or `dataclass` has generated."""
    bases = [base for base in kind.__mro__ if base not in (object, BaseModel)]
    return [member for base in bases for member in read_members(base).values() if _is_handwritten(member)]


def _is_handwritten(member: Any) -> bool:
    is_slot = isinstance(member, GetSetDescriptorType | MemberDescriptorType)
    if is_slot or not hasattr(type(member), "__get__") or getattr(member, "__module__", "") == "dataclasses":
        return False
    # `dataclass` compiles its methods inside a function of this name
    code = getattr(unwrap(member), "__code__", None)
    return code is None or not code.co_qualname.startswith("__create_fn__")


def _construct_settings(settings: Any, entries: Mapping[str, Any]) -> Any:
    """Return an object of the same class with these entries, which the class may change in place."""
    if isinstance(settings, BaseModel):
        return settings.model_validate(dict(entries), by_alias=False, by_name=True)
    return type(settings)(**entries)
