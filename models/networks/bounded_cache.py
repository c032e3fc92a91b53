"""A cache with a limit on its memory, for values that a sweep needs again and again in the same order."""

from collections.abc import Hashable
from typing import Any, NamedTuple

import numpy as np

__all__ = ["BoundedCache"]

_KEPT_SHARE = 0.95  # a full cache frees some more room than it needs, so that it rarely has to choose


class _Entry(NamedTuple):
    value: Any
    size: int


class BoundedCache:
    """A cache that drops random entries when their sizes exceed its capacity, in bytes.

    A sweep goes through the same replicates at each point. If their values do not all fit, the least recently used one
    is the next to be needed, so the usual rule would never find anything. A random choice keeps a part of them, and
    still makes room for the next sweep.
    """

    def __init__(self, capacity: int) -> None:
        self._capacity = capacity
        self._entries: dict[Hashable, _Entry] = {}
        self._size = 0
        self._rng = np.random.default_rng(0)

    def get(self, key: Hashable) -> Any:
        """Return the value of a key; None if the cache does not have it."""
        entry = self._entries.get(key)
        return None if entry is None else entry.value

    def add(self, key: Hashable, value: Any, size: int) -> None:
        """Store a value that takes `size` bytes. A value that exceeds the capacity becomes the only entry."""
        if self._size + size > self._capacity:
            self._shrink_to(_KEPT_SHARE * self._capacity - size)
        self._entries[key] = _Entry(value, size)
        self._size += size

    def _shrink_to(self, limit: float) -> None:
        entries = list(self._entries.copy().items())  # other threads of the browser can add some meanwhile
        self._size = sum(entry.size for _, entry in entries)

        for position in self._rng.permutation(len(entries)):
            if self._size <= limit:
                break
            key, entry = entries[position]
            self._entries.pop(key, None)
            self._size -= entry.size
