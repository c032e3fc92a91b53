"""Restoring: which of the user's objects accord can put back as they were before a repeat, and how."""

import sys
from collections import deque
from collections.abc import Callable, MappingView
from copy import copy
from functools import partial
from queue import Queue
from random import Random, SystemRandom
from struct import Struct
from threading import Lock, RLock
from types import BuiltinMethodType, CodeType, FunctionType, MappingProxyType, MethodType, ModuleType
from typing import Any
from weakref import ref

import numpy as np

__all__ = ["can_restore_contents", "is_outlet", "save_contents"]

_CONTAINERS = list, dict, set, deque, bytearray, np.ndarray
_GENERATORS = Random, np.random.Generator, np.random.BitGenerator, np.random.RandomState
# these change only with their parts or variables, which are judged separately
_HOLDERS = (
    tuple,
    frozenset,
    MappingProxyType,
    partial,
    MethodType,
    BuiltinMethodType,
    FunctionType,
    type,
    ModuleType,
)
# these have no checksum, but keep no trace of a run
_TRACELESS = type(Lock()), type(RLock()), SystemRandom, Struct, MappingView, CodeType, property, ref


def can_restore_contents(part: Any) -> bool:
    """Return whether `save_contents` covers all that can change in an object, apart from the objects inside it."""
    return issubclass(type(part), (_CONTAINERS, _GENERATORS, _HOLDERS))


def is_outlet(part: Any, *, has_checksum: bool) -> bool:
    """Return whether a run can leave a trace through an object without changing its checksum.

    Examples are an open file, a connection, and a queue that another thread empties.
    """
    kind = type(part)
    if issubclass(kind, Queue) or str(kind.__module__).startswith(("tqdm", "multiprocessing.managers")):
        return True
    return not (has_checksum or issubclass(kind, _TRACELESS) or part is sys.stdout or part is sys.stderr)


def save_contents(part: Any) -> Callable[[], object] | None:
    """Return a function that restores a container or a random generator; None for other objects."""
    kind = type(part)
    if issubclass(kind, _CONTAINERS):
        return partial(_refill_container, part, copy(part))
    if issubclass(kind, Random) and not issubclass(kind, SystemRandom):
        return partial(part.setstate, part.getstate())
    if issubclass(kind, np.random.RandomState):
        return partial(part.set_state, part.get_state(legacy=False))
    if issubclass(kind, np.random.Generator):
        return save_contents(part.bit_generator)
    if issubclass(kind, np.random.BitGenerator):
        return partial(setattr, part, "state", part.state)
    return None


def _refill_container(part: Any, earlier: Any) -> None:
    if isinstance(part, np.ndarray):
        if part.flags.writeable:
            part[...] = earlier
    elif isinstance(part, dict | set):
        part.clear()
        part.update(earlier)
    else:
        part.clear()
        part.extend(earlier)
