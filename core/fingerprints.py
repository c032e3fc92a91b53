"""Fingerprints show whether an object has changed, or has the same state as another one, within one process.

They are much faster than the checksums in results folders, and tell functions, sentinels and locks apart by identity.
"""

import pickle
from functools import cached_property
from hashlib import sha256
from io import BytesIO
from typing import Any

from .copies import is_immutable

__all__ = ["take_fingerprint"]

_GRAPH_CACHE = "__networkx_cache__"


def take_fingerprint(value: Any) -> bytes:
    """Return a checksum of a value's present state, which is valid only while the value exists.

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
        if _GRAPH_CACHE in getattr(value, "__dict__", ()):
            return kind, (), _read_graph_without_caches(value)
        try:
            return value.__reduce_ex__(4)
        except Exception:
            return identity


def _read_graph_without_caches(graph: Any) -> dict[str, Any]:
    """Return the attributes of a networkx graph, except those that appear when the graph is merely read."""
    return {
        name: value
        for name, value in vars(graph).items()
        if name != _GRAPH_CACHE and not isinstance(getattr(type(graph), name, None), cached_property)
    }
