"""Named objects: the objects in levels that the user's code can also reach by a name, as in ``policy is LOW``.

A copy of such an object would be another object for this code, so the runs share it. The search follows globals,
closures and attributes of classes. It leaves out the defaults of the model, which are copied together with the levels.
"""

import dis
import gc
import sys
from collections import deque
from collections.abc import Callable, Collection, Iterable, Iterator
from contextlib import contextmanager
from enum import Enum
from functools import lru_cache
from types import BuiltinFunctionType, CodeType, FrameType, FunctionType, ModuleType
from typing import Any

import numpy as np

from .code_owners import is_user_code
from .lazy_globals import resolve_global
from .signatures import read_members

__all__ = ["named_in", "remembering", "search_with_cache"]

_ATOMS = {bool, int, float, complex, str, bytes, type(None), CodeType, FrameType, BuiltinFunctionType}
_CONTAINERS = list, tuple, dict, set, frozenset, deque
_CODE = type, FunctionType, ModuleType
_MOST = 16  # searches that are remembered
_memories: list[dict[Any, Any]] = []


def named_in(levels: Iterable[Any], model: type) -> dict[int, Any]:
    """Return the objects in some levels that the code of a model or of the levels can refer to, by their ids.

    Only objects that compare by identity count, and instances of the user's classes.
    """
    objects, code = search_with_cache(_contents, [level for level in levels if type(level) not in _ATOMS])
    if not objects:
        return {}
    reached = search_with_cache(_find_reachable_objects, [getattr(model, "mesa_class", model), *code])
    return {key: objects[key] for key in objects.keys() & reached.keys()}


@contextmanager
def remembering() -> Iterator[None]:
    """Repeat no search within the block, because the user's globals can be large."""
    _memories.append({})
    try:
        yield
    finally:
        _memories.pop()


def search_with_cache(search: Callable[[list[Any]], Any], roots: list[Any]) -> Any:
    """Return ``search(roots)``. Within `remembering`, the same objects are searched only once."""
    memory = next(iter(_memories), {})
    key = search, *map(id, roots)
    if (found := memory.get(key)) is None:
        if len(memory) >= _MOST:
            memory.clear()
        found = memory[key] = search(roots), roots  # it keeps the roots, so that their ids are not used again
    return found[0]


def _contents(values: list[Any], seen: dict[int, Any] | None = None) -> tuple[dict[int, Any], list[Any]]:
    """Return the objects in some values whose identity can matter, and the classes, functions and modules in them."""
    objects, code, seen = {}, [], {} if seen is None else seen
    while new := {
        id(value): value for value in values if type(value) not in _ATOMS and id(value) not in seen
    }:
        seen |= new
        values = gc.get_referents(*(value for value in new.values() if type(value) in _CONTAINERS))
        for value in (value for value in new.values() if type(value) not in _CONTAINERS):
            kind: Any = type(value)
            if issubclass(kind, _CODE):
                code.append(value)
            elif callable(value) and "__wrapped__" in getattr(value, "__dict__", ()):  # without its cache
                values += [kind, value.__wrapped__]
            elif issubclass(kind, np.ndarray):
                values += value.ravel().tolist() if value.dtype.hasobject else []
            else:
                values += [kind, *gc.get_referents(value)]
                has_identity = kind.__eq__ is object.__eq__ or is_user_code(str(kind.__module__))
                if has_identity and not issubclass(kind, (Enum, *_CONTAINERS)):
                    objects[id(value)] = value
    return objects, code


def _find_reachable_objects(roots: list[Any]) -> dict[int, Any]:
    """Return the objects that some code can refer to. It begins with the class of the model."""
    constructors = [vars(kind).get("__init__") for kind in roots[0].__mro__]

    reached, seen, names, modules, values = dict[int, Any](), dict[int, Any](), set[str](), [], roots
    while True:
        objects, code = _contents(values, seen)
        reached |= objects
        if not code:
            return reached
        values = []
        for thing in code:
            if isinstance(thing, ModuleType):
                modules += [thing] if is_user_code(thing.__name__) else []
            elif isinstance(thing, type):
                values += thing.__bases__
                if is_user_code(str(thing.__module__)):
                    values += _attributes(thing)
            elif is_user_code(str(thing.__globals__.get("__name__"))):
                uses = _uses(thing.__code__)
                names |= {name for _, name in uses}
                values += _variables(thing, uses)
                values += [] if thing in constructors else [thing.__defaults__, thing.__kwdefaults__]
            else:  # a decorator of a library can hold the user's code
                values.append(vars(thing).get("__wrapped__"))
        for variables in map(vars, modules):
            values += [resolve_global(variables, name) for name in sorted(names & variables.keys())]


def _attributes(kind: type) -> list[Any]:
    members = read_members(kind).items()
    return [value for name, value in members if name[:2] != "__" or isinstance(value, FunctionType)]


def _variables(function: FunctionType, uses: Collection[tuple[str, str]]) -> list[Any]:
    """Return the globals, the imported modules, the closure and the attributes of a function."""
    package = function.__globals__.get("__package__")
    imported = [name for operation, name in uses if operation == "IMPORT_NAME"]
    modules = [
        path for name in imported for path in (name, name.partition(".")[0], f"{package}.{name}".rstrip("."))
    ]
    loaded = [name for operation, name in uses if operation in ("LOAD_GLOBAL", "LOAD_NAME")]
    return [
        *(resolve_global(function.__globals__, name) for name in loaded),
        *map(sys.modules.get, modules),
        *gc.get_referents(*function.__closure__ or ()),
        vars(function),
    ]


@lru_cache(maxsize=4096)
def _uses(code: CodeType) -> list[tuple[str, str]]:
    """Return the names and texts in a function and in those inside it, each with its operation."""
    steps = [step for step in dis.get_instructions(code) if "FAST" not in step.opname]
    inner = [use for part in code.co_consts if isinstance(part, CodeType) for use in _uses(part)]
    return [(step.opname, step.argval) for step in steps if isinstance(step.argval, str)] + inner
