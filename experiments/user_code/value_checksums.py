"""Checksums of values that are equal in all processes.

A pickle is no such checksum. It depends on the order of sets, on which objects are shared, and on caches.
"""

import copyreg
import logging
import sys
from collections.abc import Callable, Iterator
from functools import cached_property
from hashlib import sha256
from itertools import islice
from pathlib import PurePath
from types import FunctionType, MappingProxyType, MethodType, ModuleType
from typing import Any

import numpy as np

from ...core.closures import read_closure_variables
from ...core.code_owners import is_local_module
from ...core.copies import GLOBAL_GENERATORS
from ...core.parameters import Parameters, is_of_accord
from .level_contents import compute_object_checksum
from .origins import INCOMPLETE

__all__ = ["MAX_REPORTED_STRINGS", "compute_value_checksum"]

_PLAIN = {bool, int, float, complex, bytes, type(None)}
_SCALARS = {*_PLAIN, str}

MAX_REPORTED_STRINGS = 100
"""The number of strings in a value that may name a file or an attribute. A table can have millions."""


def compute_value_checksum(value: Any, found: Callable[[Any], object] = id, home: str = "") -> str:
    """Return a checksum of a value. Classes, functions and modules in it count by their names.

    `found` gets all objects and strings in the value, but only the first strings of a long list. Paths in the folder
    `home` count without this folder, so that it can move.

    >>> compute_value_checksum({"a", "b"}) == compute_value_checksum({"b", "a"})
    True
    >>> compute_value_checksum([(k for k in "ab")])[-1]
    '?'
    """
    known: dict[int, tuple[str, Any]] = {}  # it keeps the objects, so that their ids are not used again
    gaps = []

    def text(part: Any) -> str:
        if type(part) in _PLAIN:
            return repr(part)
        if type(part) is str or isinstance(part, PurePath):
            found(part)
            return repr(str(part).removeprefix(home))
        if id(part) not in known:
            known[id(part)] = "cycle", part
            found(part)
            try:
                texts = describe_in_bulk(part) if _is_long_list(part) else [*map(text, _parts(part))]
            except Exception:  # objects can raise any error if they are pickled
                texts = []
                gaps.append(part)
            texts = sorted(texts) if isinstance(part, set | frozenset) else texts
            known[id(part)] = sha256(repr([type(part).__name__, texts]).encode()).hexdigest(), part
        return known[id(part)][0]

    def describe_in_bulk(cells: list[Any]) -> list[str]:
        for string in islice((cell for cell in cells if type(cell) is str), MAX_REPORTED_STRINGS):
            found(string)
        return [repr(cell.removeprefix(home) if type(cell) is str else cell) for cell in cells]

    checksum = sha256(text(value).encode()).hexdigest()[:16]
    return checksum + (INCOMPLETE if gaps else "")


def _is_long_list(value: Any) -> bool:
    """Return whether a value is a long list of only strings and numbers, such as a column of a table."""
    return (
        type(value) in (list, tuple) and len(value) > MAX_REPORTED_STRINGS and {*map(type, value)} <= _SCALARS
    )


def _parts(value: Any) -> Any:
    """Return the values of which a value consists."""
    kind = type(value)
    if kind in (list, tuple, set, frozenset):
        return value
    if kind.__module__ == "unittest.mock":
        raise TypeError("a mock invents attributes without end")
    if isinstance(value, set | frozenset):
        return [*value, getattr(value, "__dict__", None)]
    if kind in (dict, MappingProxyType):
        return [part for entry in value.items() for part in entry]
    if id(value) in GLOBAL_GENERATORS or isinstance(value, logging.Logger):
        return ()
    if isinstance(value, type | FunctionType | ModuleType):
        if isinstance(value, FunctionType) and "<" in value.__qualname__:  # several can have this name
            # other files count as a whole, and bytecode depends on the version of Python
            is_unnamed = (value.__module__, value.__name__) == ("__main__", "<lambda>")
            return [
                compute_object_checksum(value.__code__) if is_unnamed else value.__name__,
                value.__defaults__,
                *read_closure_variables(value).values(),
            ]
        return [value.__name__.rpartition(".")[2]]
    if isinstance(value, Parameters) and is_of_accord(kind):  # a later version can have more parameters
        return [kind, value.collect_given_parameters()]
    if kind is MethodType:
        return [value.__func__, value.__self__]
    is_wrapper = callable(value) and hasattr(value, "__wrapped__")
    if is_wrapper and not is_local_module(sys.modules[kind.__module__]):
        return [value.__wrapped__]  # of a cached or compiled function
    if hasattr(kind, "itertuples"):  # each column of a data frame has its own type
        return [value.attrs, value.axes, *(column.to_numpy() for _, column in value.items())]
    if hasattr(kind, "__array__") and kind.__module__.partition(".")[0] in ("numpy", "pandas", "torch"):
        array = np.asarray(value.detach().cpu() if hasattr(kind, "detach") else value)
        is_raw = array.dtype.kind in "biufcmMSU"
        axes = getattr(value, "axes", None) if hasattr(kind, "iloc") else None
        labels = [axes, getattr(value, "_mask", None)]
        content = sha256(array.tobytes()).digest() if is_raw else array.tolist()
        return [str(array.dtype), array.shape, content, labels]
    if hasattr(kind, "tocoo"):  # a sparse matrix notes what it has found out about itself
        return [value.shape, value.tocoo().coords, value.tocoo().data]
    reduced = (
        copyreg.dispatch_table[kind](value) if kind in copyreg.dispatch_table else value.__reduce_ex__(4)
    )
    if isinstance(reduced, str):
        return [reduced]
    parts = [[*part] if isinstance(part, Iterator) else part for part in reduced[1:]]
    if len(parts) > 1 and type(state := parts[1]) is dict:
        cached = {name for name in state if isinstance(getattr(kind, str(name), None), cached_property)}
        parts[1] = {
            name: state[name] for name in sorted(state.keys() - cached - {"__networkx_cache__"}, key=str)
        } or None
    return [kind, *parts]
