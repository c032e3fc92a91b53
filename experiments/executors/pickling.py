"""Pickles for worker processes. They contain the code that a worker cannot import, such as that of a notebook."""

import sys
from functools import cache, cached_property, lru_cache
from io import BytesIO
from typing import Any

import cloudpickle

__all__ = ["Pickler", "is_importable"]

_CACHED = type(cache(len))


class Pickler(cloudpickle.Pickler):  # type: ignore[misc]
    """A pickler of cloudpickle that also accepts cached functions and properties. Their copies have empty caches."""

    def __init__(self) -> None:
        self._file = BytesIO()
        super().__init__(self._file)

    def dumps(self, value: Any) -> bytes:
        """Return the pickle of a value. Each pickler makes only one."""
        self.dump(value)
        return self._file.getvalue()

    def reducer_override(self, value: Any) -> Any:
        """Return how to rebuild a value; NotImplemented if `pickle` knows it."""
        if type(value) is _CACHED and not self.imports(value):
            return _cached, (value.__wrapped__, value.cache_parameters())
        if type(value) is cached_property:  # in Python 3.11, it has a lock
            return cached_property, (value.func,), {"attrname": value.attrname}
        return super().reducer_override(value)

    def imports(self, cached: Any) -> bool:
        """Return whether a worker imports a cached function."""
        found: Any = sys.modules.get(cached.__module__)
        for name in getattr(cached, "__qualname__", "").split("."):
            found = getattr(found, name, None)
        return found is cached and is_importable(cached.__module__)


def is_importable(module: str) -> bool:
    """Return whether pickles name the functions and classes of a module, and do not contain their code."""
    by_value = cloudpickle.list_registry_pickle_by_value()
    return module != "__main__" and not any(f"{module}.".startswith(f"{name}.") for name in by_value)


def _cached(function: Any, parameters: dict[str, Any]) -> Any:
    return lru_cache(**parameters)(function)
