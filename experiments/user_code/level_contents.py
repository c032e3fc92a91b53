"""The contents of an object of the user: its checksum, and the classes and functions in it.

Pickle visits everything that belongs to an object, such as the entries of a dict or the function of a `partial`.
However, it stores classes and functions only by their names, and refuses those that cannot be imported, such as
lambdas.
"""

import io
import pickle
import sys
from contextlib import suppress
from functools import partial
from hashlib import sha256
from types import CodeType, FunctionType, ModuleType
from typing import Any

import numpy as np

from ...core.errors import InputError, shorten_text
from ...core.recorded_paths import RecordingPickler, recorded_module
from ...core.signatures import read_members

__all__ = [
    "code_in",
    "compute_checksum_with_sorted_sets",
    "compute_object_checksum",
    "read_closure_variables",
]

# Folders store the checksums, so these must not follow the default protocol, which changed in Python 3.14.
_PROTOCOL = 4
_PLAIN = (bool, int, float, complex, str, bytes, tuple, type(None))
_MARKS_OF_SETS = pickle.EMPTY_SET + pickle.MEMOIZE + pickle.MARK, pickle.FROZENSET + pickle.MEMOIZE


def compute_object_checksum(thing: Any) -> str:
    """Return a checksum of an object, in 16 hexadecimal digits.

    Raises InputError if a part of the object cannot be stored, such as an open file.

    >>> len({compute_object_checksum(lambda x, k=k: x + k) for k in (1, 2, 1)})
    2
    """
    return sha256(_pickle_object(thing)).hexdigest()[:16]


def compute_checksum_with_sorted_sets(thing: Any) -> str | None:
    """Return a checksum of an object with a set whose order differs between processes; None if it has no such set.

    Each pydantic object has a set with the names of its given fields. Errors are those of `compute_object_checksum`.
    """
    content = _pickle_object(thing)
    if not any(mark in content for mark in _MARKS_OF_SETS):  # the search below is slow for a large graph
        return None

    sorter = _SetSorter()
    try:
        sorter.dump(thing)
    except Exception:  # objects can raise any error if they are pickled
        return None
    return sha256(sorter.file.getvalue()).hexdigest()[:16] if sorter.has_sorted else None


def _pickle_object(thing: Any) -> bytes:
    try:
        file = io.BytesIO()
        _Stable(file, _PROTOCOL).dump(thing)
        content = file.getvalue()
    except Exception:  # objects can raise any error if they are pickled
        visitor = _Visitor()
        try:
            visitor.dump(thing)
        except Exception as error:
            raise InputError(
                f"the level {shorten_text(thing)} cannot be stored ({error}); "
                "create this object in the model, and give "
                "only its settings as levels"
            ) from None
        content = visitor.file.getvalue()
    else:
        if b"accord." in content and any(recorded_module(code) != code.__module__ for code in code_in(thing)):
            file = io.BytesIO()
            RecordingPickler(file, _PROTOCOL).dump(thing)
            content = file.getvalue()
    return content


def code_in(thing: Any) -> list[type | FunctionType]:
    """Return the classes and functions in an object, including the classes of the object and of its parts.

    >>> from functools import partial
    >>> [code.__name__ for code in code_in({"rules": [partial(compute_object_checksum, 1)]})]
    ['partial', 'compute_object_checksum']
    """
    visitor = _Visitor(skips_numbers=True)
    with suppress(Exception):  # `compute_object_checksum` refuses such an object
        visitor.dump(thing)
    return visitor.code


class _Stable(pickle.Pickler):
    """A pickler for which a `partial` stays the same if its attributes are read, although this gives it a dict."""

    def reducer_override(self, thing: Any) -> Any:
        state: Any = thing.__reduce__()[2] if type(thing) is partial else None
        return (partial, state[:1], (*state[:3], state[3] or None)) if state else NotImplemented


class _Visitor(_Stable):
    """A pickler that lists classes and functions, and describes those that cannot be imported."""

    def __init__(self, *, skips_numbers: bool = False) -> None:
        self.file = io.BytesIO()
        super().__init__(self.file, _PROTOCOL)
        self.code: list[type | FunctionType] = []
        self._skips_numbers = skips_numbers

    def persistent_id(self, thing: Any) -> Any:
        """Return what replaces an object in the pickle; None if nothing does."""
        if isinstance(thing, ModuleType):
            return thing.__name__
        if isinstance(thing, CodeType):
            # without its place in the file; the order of a set differs between processes
            constants = [
                sorted(map(repr, value)) if type(value) is frozenset else value for value in thing.co_consts
            ]
            return [thing.co_code, thing.co_names, constants]
        if isinstance(thing, np.ndarray):
            return 0 if self._skips_numbers and thing.dtype != object else None
        if not isinstance(thing, type | FunctionType):
            # a cached or compiled function is pickled by its name
            return [thing.__wrapped__] if callable(thing) and hasattr(thing, "__wrapped__") else None
        if thing in self.code:
            return self.code.index(thing)
        self.code.append(thing)
        return [thing.__qualname__, recorded_module(thing) if _has_name(thing) else _parts(thing)]


class _SetSorter(_Visitor):
    """A pickler that sorts sets. A set of numbers already has the same order in all processes."""

    has_sorted = False

    def persistent_id(self, thing: Any) -> Any:
        if type(thing) not in (set, frozenset) or len(thing) < 2 or {*map(type, thing)} <= {int, float}:
            return super().persistent_id(thing)
        self.has_sorted = True
        return [type(thing).__name__, sorted(thing, key=_describe_member)]


def _describe_member(member: Any) -> str:
    return repr(sorted(map(_describe_member, member)) if type(member) is frozenset else member)


def _has_name(thing: type | FunctionType) -> bool:
    """Return whether a class or a function can be imported by its name."""
    target: Any = sys.modules.get(thing.__module__)
    for name in thing.__qualname__.split("."):
        target = getattr(target, name, None)
    return target is thing


def _parts(thing: type | FunctionType) -> list[Any]:
    """Return what distinguishes a class or a function from others with the same name."""
    if isinstance(thing, type):
        members = {name: getattr(member, "__func__", member) for name, member in read_members(thing).items()}
        members.pop("__firstlineno__", None)
        stable_types = (*_PLAIN, type, FunctionType)
        stable = {name: member for name, member in members.items() if isinstance(member, stable_types)}
        return [thing.__bases__, stable]
    return [
        thing.__code__,
        thing.__defaults__,
        thing.__kwdefaults__,
        [*read_closure_variables(thing).values()],
    ]


def read_closure_variables(function: FunctionType) -> dict[str, Any]:
    """Return the variables that a function has from the functions around it."""
    variables = {}
    for name, cell in zip(function.__code__.co_freevars, function.__closure__ or (), strict=True):
        with suppress(ValueError):  # the variable has no value yet
            variables[name] = cell.cell_contents
    return variables
