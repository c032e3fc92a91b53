"""An attribute that is computed when it is first read."""

from collections.abc import Callable
from typing import Any

__all__ = ["LazyAttribute"]


class LazyAttribute[Value]:
    """A `cached_property` for the objects of inner loops.

    `cached_property` creates an object's `__dict__`, after which Python reads all its attributes more slowly.
    """

    def __init__(self, compute: Callable[[Any], Value]) -> None:
        self._compute = compute

    def __get__(self, instance: object, owner: type) -> Value:
        if instance is None:
            return self  # type: ignore[return-value]
        value = self._compute(instance)
        setattr(instance, self._compute.__name__, value)
        return value
