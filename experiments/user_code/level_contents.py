"""The contents of an object of the user: its checksum, and the classes and functions in it.

Pickle visits everything that belongs to an object, such as the entries of a dict or the function of a `partial`.
However, it stores classes and functions only by their names, and refuses those that cannot be imported, such as
lambdas.
"""

import io
import pickle
from contextlib import suppress
from functools import partial
from hashlib import sha256
from types import CodeType, FunctionType, ModuleType
from typing import Any

import numpy as np

from ...core.closures import read_closure_variables
from ...core.code_owners import find_definition
from ...core.errors import InputError, shorten_text
from ...core.recorded_paths import MOVED_AFTER_0_11, RecordingPickler, recorded_module
from ...core.signatures import read_members

__all__ = [
    "code_in",
    "compute_checksum_with_sorted_sets",
    "compute_object_checksum",
]

# Results folders store checksums of pickles. The protocol is fixed, because pickle's default can change.
_PROTOCOL = 4
_PLAIN_TYPES = (bool, int, float, complex, str, bytes, tuple, type(None))
# The pickle of an object with a set or a frozenset contains one of these byte sequences.
_SET_OPCODES = (pickle.EMPTY_SET + pickle.MEMOIZE + pickle.MARK, pickle.FROZENSET + pickle.MEMOIZE)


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
    may_have_set = any(opcodes in content for opcodes in _SET_OPCODES)
    if not may_have_set:  # this test spares the sorter, which is slow for a large graph
        return None

    sorter = _SetSorter()
    try:
        sorter.dump(thing)
    except Exception:  # objects can raise any error if they are pickled
        return None
    return sha256(sorter.file.getvalue()).hexdigest()[:16] if sorter.has_sorted else None


def _pickle_object(thing: Any) -> bytes:
    """Return the bytes from which the checksum of an object is computed."""
    file = io.BytesIO()
    try:
        _StablePickler(file, _PROTOCOL).dump(thing)
    except Exception:  # objects can raise any error if they are pickled
        return _pickle_with_described_code(thing)
    content = file.getvalue()

    # A pickle names the module of each class and function. If such a module of accord has moved, the checksum must
    # still use the old path, which `recorded_module` returns and `RecordingPickler` writes.
    if b"accord." not in content:
        return content
    moved_modules = [code.__module__ for code in code_in(thing) if recorded_module(code) != code.__module__]
    if not moved_modules:
        return content

    # Version 0.11.0 used `_StablePickler` for classes that had not yet moved, and `RecordingPickler` for the others.
    had_stable_form = all(module.startswith(MOVED_AFTER_0_11) for module in moved_modules)
    pickler_class = _StableRecordingPickler if had_stable_form else RecordingPickler
    file = io.BytesIO()
    pickler_class(file, _PROTOCOL).dump(thing)
    return file.getvalue()


def _pickle_with_described_code(thing: Any) -> bytes:
    """Return a pickle in which descriptions replace the code that pickle refuses, such as lambdas."""
    visitor = _CodeVisitor()
    try:
        visitor.dump(thing)
    except Exception as error:
        raise InputError(
            f"the level {shorten_text(thing)} cannot be stored ({error})",
            "create this object in the model, and give only its settings as levels",
        ) from None
    return visitor.file.getvalue()


def code_in(thing: Any) -> list[type | FunctionType]:
    """Return the classes and functions in an object, including the classes of the object and of its parts.

    >>> from functools import partial
    >>> [code.__name__ for code in code_in({"rules": [partial(compute_object_checksum, 1)]})]
    ['partial', 'compute_object_checksum']
    """
    visitor = _CodeVisitor(skips_numbers=True)
    with suppress(Exception):  # `compute_object_checksum` refuses such an object
        visitor.dump(thing)
    return visitor.code


class _StablePartials:
    """Lets a pickler write a `partial` with an empty `__dict__` like one that has none.

    Python creates this dict when it is first read, which would otherwise change the checksum.
    """

    def reducer_override(self, thing: Any) -> Any:
        if type(thing) is not partial:
            return NotImplemented
        # `__reduce__` returns a constructor, its arguments, and the state that pickle then restores
        state: Any = thing.__reduce__()[2]
        function, arguments, keywords, attributes = state
        return partial, (function,), (function, arguments, keywords, attributes or None)


class _StablePickler(_StablePartials, pickle.Pickler):
    """The pickler for most checksums."""


class _StableRecordingPickler(_StablePartials, RecordingPickler):
    """The pickler that writes the same bytes after a class has moved."""


class _CodeVisitor(_StablePickler):
    """A pickler that lists classes and functions, and describes those that cannot be imported.

    The attribute `code` collects the classes and functions, and `file` receives the pickle. With `skips_numbers`, the
    pickler saves time by omitting arrays that cannot contain code.
    """

    def __init__(self, *, skips_numbers: bool = False) -> None:
        self.file = io.BytesIO()
        super().__init__(self.file, _PROTOCOL)
        self.code: list[type | FunctionType] = []
        self._skips_numbers = skips_numbers

    def persistent_id(self, thing: Any) -> Any:
        """Return a substitute that pickle writes instead of an object; None lets it write the object as usual.

        Pickle calls this method for each object that it visits, including the contents of substitutes.
        """
        if isinstance(thing, ModuleType):
            return thing.__name__
        if isinstance(thing, CodeType):
            # Omit the file and the line numbers. Sort sets, because their order differs between processes.
            constants = [
                sorted(map(repr, value)) if type(value) is frozenset else value for value in thing.co_consts
            ]
            return [thing.co_code, thing.co_names, constants]
        if isinstance(thing, np.ndarray):
            is_omitted = self._skips_numbers and thing.dtype != object
            return 0 if is_omitted else None  # 0 is only a placeholder
        if not isinstance(thing, type | FunctionType):
            # pickle would store only the name of a cached or compiled function, so visit the function inside it
            return [thing.__wrapped__] if callable(thing) and hasattr(thing, "__wrapped__") else None

        # The object is a class or a function. If it occurs again, as in a recursion, its index stands for it.
        if thing in self.code:
            return self.code.index(thing)
        self.code.append(thing)
        if find_definition(thing.__module__, thing.__qualname__) is thing:  # it can be imported by its name
            return [thing.__qualname__, recorded_module(thing)]
        return [thing.__qualname__, _describe_code(thing)]


class _SetSorter(_CodeVisitor):
    """A pickler that sorts sets. `has_sorted` says whether it has met a set that needed this."""

    has_sorted = False

    def persistent_id(self, thing: Any) -> Any:
        if not _needs_sorting(thing):
            return super().persistent_id(thing)
        self.has_sorted = True
        return [type(thing).__name__, sorted(thing, key=_describe_member)]


def _needs_sorting(thing: Any) -> bool:
    """Return whether an object is a set whose order can differ between processes. That of numbers does not."""
    if type(thing) not in (set, frozenset) or len(thing) <= 1:
        return False
    return any(type(member) not in (int, float) for member in thing)


def _describe_member(member: Any) -> str:
    """Return the text by which a member of a set is sorted."""
    return repr(sorted(map(_describe_member, member)) if type(member) is frozenset else member)


def _describe_code(thing: type | FunctionType) -> list[Any]:
    """Return what distinguishes a class or a function from others with the same name."""
    if isinstance(thing, type):
        # `__func__` is the function inside a static method or a class method
        members = {name: getattr(member, "__func__", member) for name, member in read_members(thing).items()}
        members.pop("__firstlineno__", None)  # the position in the file must not change the checksum
        stable_types = (*_PLAIN_TYPES, type, FunctionType)
        stable = {name: member for name, member in members.items() if isinstance(member, stable_types)}
        return [thing.__bases__, stable]
    closure = [*read_closure_variables(thing).values()]
    return [thing.__code__, thing.__defaults__, thing.__kwdefaults__, closure]
