"""Build a dataclass or a pydantic model again from its entries, without changing the user's objects.

The class can write to an inner object, as in ``self.graph.nodes = self.people``. A trial with copies shows which
entries it writes to, and only these are copied for the new object. All other entries keep their identity, on which the
user's code can rely.
"""

import dataclasses
import pickle
from collections.abc import Mapping
from contextlib import suppress
from copy import copy
from hashlib import sha256
from io import BytesIO
from typing import Any

from pydantic import BaseModel

from .copies import is_immutable, own_copies

__all__ = ["SharedEntryError", "list_written_entries", "rebuild_settings", "take_fingerprint"]


class SharedEntryError(Exception):
    """The class has written to an entry that could not be copied. The argument is the name of this entry."""


def rebuild_settings(settings: Any, entries: Mapping[str, Any], model: type) -> Any:
    """Return an object of the same class with the given entries. `model` has the same meaning as in `own_copies`."""
    if _only_stores_entries(type(settings)):
        return _construct_settings(settings, entries)

    before = _fingerprint_mutable_entries(entries)
    written = {key: entries[key] for key in list_written_entries(settings, entries)}
    _check_entries_unchanged(written, before)

    copies = _copy_entries(settings, written, model)
    # `own_copies` shares an object that the model can reach, for example through a global default
    detached = {key: copy(value) for key, value in written.items() if copies[key] is value}
    copies |= _copy_entries(settings, detached, model)

    rebuilt = _construct_settings(settings, {**entries, **copies})
    _check_entries_unchanged(written, before)
    return rebuilt


def list_written_entries(settings: Any, entries: Mapping[str, Any]) -> list[str]:
    """Return the names of the entries that the class of the settings changes in place when it receives them."""
    if _only_stores_entries(type(settings)) or all(map(is_immutable, entries.values())):
        return []
    copies = _copy_entries(settings, entries, object)
    before = _fingerprint_mutable_entries(copies)
    with suppress(Exception):  # a validator may accept only the originals, so only their errors count
        _construct_settings(settings, copies)
    return [key for key in before if take_fingerprint(copies[key]) != before[key]]


def take_fingerprint(value: Any) -> bytes:
    """Return a checksum of a value's present state, which is valid only while the value exists.

    Unlike the checksums in results folders, it tells all functions, sentinels and locks apart, by their identity.

    >>> take_fingerprint([1, len]) == take_fingerprint([1, len]), take_fingerprint([1]) == take_fingerprint([2])
    (True, False)
    """
    content = BytesIO()
    try:
        _StatePickler(content, protocol=4).dump(value)
    except Exception:  # objects can raise any error if they are pickled
        return str(id(value)).encode()
    return sha256(content.getbuffer()).digest()


class _StatePickler(pickle.Pickler):
    """Writes only the identity of classes, functions, sentinels, and objects that cannot be pickled."""

    def reducer_override(self, value: Any) -> Any:
        if value is int:
            return NotImplemented
        identity = int, (id(value),)
        kind: Any = type(value)
        if kind.__eq__ is object.__eq__ and is_immutable(value):
            return identity
        try:
            return value.__reduce_ex__(4)
        except Exception:
            return identity


def _fingerprint_mutable_entries(entries: Mapping[str, Any]) -> dict[str, bytes]:
    return {key: take_fingerprint(value) for key, value in entries.items() if not is_immutable(value)}


def _check_entries_unchanged(entries: Mapping[str, Any], fingerprints: Mapping[str, bytes]) -> None:
    for key, value in entries.items():
        if take_fingerprint(value) != fingerprints[key]:
            raise SharedEntryError(key)


def _copy_entries(settings: Any, entries: Mapping[str, Any], model: type) -> dict[str, Any]:
    """Return copies of the entries. Inner settings with a lock or an open file get a shallow copy."""
    # the class is among the values, so that the objects which its methods name keep their identity
    copies, shared = own_copies({**entries, "__class__": type(settings)}, model)
    for key in shared:
        if isinstance(entries[key], dict | BaseModel) or dataclasses.is_dataclass(entries[key]):
            copies[key] = copy(entries[key])
    return {key: copies[key] for key in entries}


def _only_stores_entries(kind: type[Any]) -> bool:
    """Return whether a class is a dataclass whose constructor runs no code of the user, and so needs no trial."""
    if issubclass(kind, BaseModel) or hasattr(kind, "__post_init__"):
        return False
    if any(isinstance(getattr(kind, field.name, None), property) for field in dataclasses.fields(kind)):
        return False
    methods = [method for method in (kind.__init__, kind.__setattr__) if hasattr(method, "__code__")]
    return all(method.__code__.co_qualname.startswith("__create_fn__") for method in methods)


def _construct_settings(settings: Any, entries: Mapping[str, Any]) -> Any:
    if isinstance(settings, BaseModel):
        return settings.model_validate(dict(entries), by_alias=False, by_name=True)
    return dataclasses.replace(settings, **entries)
