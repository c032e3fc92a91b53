"""The state of the user's modules, which makes a worker compute what the main process computes.

A new worker imports the user's modules from their files. The main process can have other values and other code, for
example after ``config.RENT = 700``, or if a file was edited but not reloaded. It therefore sends a checksum and a
pickle of each member of these modules. The worker replaces the members that differ, and reports those that still
differ afterwards.

The modules are those of the model and the levels, and those that their members refer to or import.
"""

# A member is a global variable of a module, or an attribute of one of its classes. Its `Key` is a tuple of names, such
# as ("config", "RENT") or ("shop", "Buyer", "step"). Each class also has a member whose name is `DEFINITION`, an empty
# text. It stands for the bases and fields of the class, which a worker can compare but not replace.
#
# A named object is an object in a factor's level that the model's code can also reach, for example through a global
# variable. A worker must have only one copy of it. The argument `named` has the ids of these objects.

import os
import pickle
import sys
from collections.abc import Collection, Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from importlib import import_module
from io import BytesIO
from random import Random
from types import CodeType, FunctionType, ModuleType
from typing import Any

import numpy as np

from ...core.code_owners import is_user_code
from ...core.generator_places import list_first_members
from ...core.pickling import CACHED, Pickler, is_importable
from ...core.signatures import nested_code
from ..user_code.own_modules import FINDER
from ..user_code.value_checksums import compute_value_checksum
from .module_members import (
    DEFINITION,
    IMMUTABLE,
    Key,
    Search,
    is_shared,
    member_checksum,
    members_of,
    owner_of,
)

__all__ = ["ModuleState"]

_GENERATORS = (Random, np.random.Generator, np.random.RandomState)


@dataclass(frozen=True)
class ModuleState:
    """The members of the user's modules in the main process.

    Parameters
    ----------
    modules
        The names of the modules.
    checksums
        The checksum of each member.
    pickles
        The members that can be sent. They refer to other members by their keys, so shared objects stay shared.
    holders
        The members that contain a named object of a level. A worker always replaces them, so that it has only one.
    variables
        The checksums of the environment variables that the code names. Their values can be secret, and are not sent.
    caches
        The cached functions that have entries. These can be older than a value that a worker replaces. A function is
        marked as true if it reads variables of a script or a notebook, because their changes leave no trace.
    has_generators
        Whether a member is a random generator.
    finder
        It lets the worker find the modules beside a user's file.
    """

    modules: tuple[str, ...]
    checksums: Mapping[Key, str]
    pickles: Mapping[Key, bytes]
    holders: tuple[Key, ...]
    variables: Mapping[str, str]
    caches: Mapping[str, bool]
    has_generators: bool
    finder: object = FINDER

    @classmethod
    def of(cls, roots: Iterable[Any], largest: int, named: Collection[int] = ()) -> ModuleState:
        """Return the state that some objects need. Members of more than `largest` bytes are only compared."""
        # The search collects the user's modules that are met while values are pickled or their checksums computed.
        # The pickles of the roots serve only this purpose.
        search = Search()
        for root in roots:
            with suppress(Exception):  # the error is reported when the object itself is sent
                _NotingPickler(search).dumps(root)

        modules: list[str] = []
        members: dict[Key, Any] = {}
        checksums: dict[Key, str] = {}
        pickles: dict[Key, bytes] = {}
        # Members can lead to further modules, so repeat until no new one appears.
        while new_modules := sorted(search.modules().difference(modules)):
            modules += new_modules
            for name in new_modules:
                for key, value in members_of(sys.modules[name], (name,)):
                    members[key] = value
                    checksums[key] = member_checksum(value, search)
            # Pickles refer to other members by their keys, so they wait until all known modules are read.
            # If pickling then meets a further module, the loop continues, and all pickles are made again.
            has_unread_modules = bool(search.modules().difference(modules))
            if not has_unread_modules:
                pickles = _pickle_members(members, search, named, max_bytes=largest)

        holders: tuple[Key, ...] = ()
        if named:
            holders = tuple(
                key for key, value in members.items() if _contains_named_object(value, named, key)
            )
        variables = {name: _hash_environment_variable(name) for name in search.variables()}
        values = (value for member in members.values() for value in list_first_members(member))
        has_generators = any(issubclass(type(value), _GENERATORS) for value in values)
        return cls(tuple(modules), checksums, pickles, holders, variables, search.caches, has_generators)

    def adopt(self) -> tuple[str, ...]:
        """Give the modules of this worker the state. Return the names of the members that still differ."""
        local_members = self._import_members()
        changed = set()
        for key, checksum in self.checksums.items():
            if key not in local_members or member_checksum(local_members[key]) != checksum:
                changed.add(key)
        # a worker keeps its random generators, because all workers would otherwise draw the same numbers
        generators = {key for key in changed if isinstance(local_members.get(key), _GENERATORS)}
        outdated = changed - generators
        keys_to_replace = outdated.union(self.holders)
        keys_to_keep = self.checksums.keys() - keys_to_replace

        differing = [
            f"the environment variable {name}"
            for name, checksum in self.variables.items()
            if _hash_environment_variable(name) != checksum
        ]
        differing += [".".join(key) for key in sorted(generators)]
        stale_caches = self._list_stale_caches(outdated)
        differing += [f"the cache of {name} (call {name}.cache_clear())" for name in stale_caches]

        self._delete_extra_members(local_members)
        differing += self._replace_members({key: local_members[key] for key in keys_to_keep})
        return tuple(differing)

    def _import_members(self) -> dict[Key, Any]:
        """Import the modules in this worker, and return the members of those whose import works."""
        for name in self.modules:
            with suppress(Exception):  # if the runs need the module, they report the error
                import_module(name)

        members: dict[Key, Any] = {}
        for name in self.modules:
            if name in sys.modules:
                members.update(members_of(sys.modules[name], (name,)))
        return members

    def _list_stale_caches(self, outdated: Iterable[Key]) -> list[str]:
        """Return the cached functions whose entries in the main process may come from earlier values."""
        # if a module's member has changed, each cache may have entries from before the change
        if any(module in sys.modules for module, *_ in outdated):
            return sorted(self.caches)
        return sorted(name for name, reads_script in self.caches.items() if reads_script)

    def _delete_extra_members(self, local_members: Mapping[Key, Any]) -> None:
        """Delete the members that this worker has and the main process lacks, except modules."""
        for key in local_members.keys() - self.checksums.keys():
            with suppress(Exception):  # the member's class may have been deleted before it
                # an import adds a submodule to its package
                if not isinstance(local_members[key], ModuleType):
                    delattr(owner_of(key), key[-1])

    def _replace_members(self, members_to_keep: Mapping[Key, Any]) -> list[str]:
        """Replace all other members by those of the main process. Return the names of those for which this fails."""
        values = dict(members_to_keep)

        def load_member(key: Key) -> Any:
            if key not in values:
                values[key] = _MemberUnpickler(self.pickles[key], load_member).load()
            return values[key]

        failed = []
        for key, checksum in self.checksums.items():
            module, name = key[0], key[-1]
            if key in members_to_keep or module not in sys.modules:
                continue
            try:
                setattr(owner_of(key), name, load_member(key))
                is_equal_now = member_checksum(values[key]) == checksum
            except Exception:  # it was not sent, cannot be loaded, or is read-only
                is_equal_now = False
            if not is_equal_now:
                failed.append(".".join(piece for piece in key if piece != DEFINITION))
        return failed


def _pickle_members(
    members: dict[Key, Any], search: Search, named: Collection[int], max_bytes: int
) -> dict[Key, bytes]:
    """Return the pickle of each member that can be pickled and is not too large."""
    # if several members are the same object, the first key wins
    keys_by_id = {id(value): key for key, value in reversed(members.items())}
    pickles = {}
    for key, value in members.items():
        if key[-1] == DEFINITION:
            continue
        pickler = _MemberPickler(search, keys_by_id, key, named)
        with suppress(Exception):  # objects can raise any error if they are pickled
            pickled = pickler.dumps(value)
            if len(pickled) <= max_bytes:
                pickles[key] = pickled
    return pickles


class _NotingPickler(Pickler):
    """A pickler that tells a search about the classes, functions and modules that it meets."""

    def __init__(self, search: Search, named: Collection[int] = ()) -> None:
        super().__init__(named)
        self._search = search

    def reducer_override(self, value: Any) -> Any:
        # `CACHED` is the type of the functions that `functools.cache` returns
        has_cache_entries = type(value) is CACHED and value.cache_info().currsize > 0
        if has_cache_entries and is_user_code(str(value.__module__)):
            name = getattr(value, "__qualname__", "a function")
            self._search.caches[name] = _reads_script(value)

        reduced = super().reducer_override(value)
        # NotImplemented selects standard pickling, which stores only the name of a class or a function. The worker
        # then needs its module, and that of the function behind a decorator.
        if reduced is NotImplemented:
            self._search.add(getattr(value, "__wrapped__", value) if callable(value) else value)
            self._search.add(value)
        return reduced


class _MemberPickler(_NotingPickler):
    """Pickles a member with the code of its functions, because their files may have changed."""

    def __init__(
        self, search: Search, keys_by_id: Mapping[int, Key], key: Key, named: Collection[int]
    ) -> None:
        super().__init__(search, named)
        self._keys_by_id = keys_by_id
        self._key = key

    def persistent_id(self, value: Any) -> Key | None:
        """Return the key that the pickle has in place of another mutable member; None for all other values."""
        key = self._keys_by_id.get(id(value))
        return None if key is None or key == self._key or isinstance(value, IMMUTABLE) else key

    def imports(self, cached: Any) -> bool:
        """Return whether a worker imports a cached function. Those of the user's modules are sent instead."""
        return not is_shared(cached.__module__) and super().imports(cached)

    def reducer_override(self, value: Any) -> Any:
        module = value.__globals__.get("__name__", "") if isinstance(value, FunctionType) else None
        # `is_shared` means that the module is the user's, and that workers import it too
        if module is not None and is_shared(module):
            self._search.add(sys.modules[module])
            names = ("__name__", "__qualname__", "__module__", "__defaults__", "__kwdefaults__")
            # pickle restores a pair as the object's `__dict__` and as attributes that it sets one by one
            state = vars(value), {name: getattr(value, name) for name in names}
            return _rebuild_function, (value.__code__, module, value.__closure__), state
        return super().reducer_override(value)


class _MemberUnpickler(pickle.Unpickler):
    """Loads a member, and calls `load_member` with the key of each other member that it refers to."""

    def __init__(self, pickled: bytes, load_member: Any) -> None:
        super().__init__(BytesIO(pickled))
        self._load_member = load_member

    def persistent_load(self, key: Key) -> Any:
        return self._load_member(key)


def _contains_named_object(member: Any, named: Collection[int], key: Key) -> bool:
    """Return whether a member contains a named object, perhaps inside another member."""
    pickler = _MemberPickler(Search(), {}, key, named)
    with suppress(Exception):  # objects can raise any error if they are pickled
        pickler.dumps(member)
    return pickler.has_named and key[-1] != DEFINITION


def _reads_script(cached: Any) -> bool:
    """Return whether a cached function uses other variables or functions of a script or a notebook."""
    function = cached.__wrapped__
    if not isinstance(function, FunctionType) or is_importable(function.__module__):
        return False
    names = {name for code in nested_code(function.__code__) for name in code.co_names}
    used = [function.__globals__[name] for name in names & function.__globals__.keys()]
    return any(value is not cached and not isinstance(value, ModuleType) for value in used)


def _rebuild_function(code: CodeType, module: str, closure: Any) -> FunctionType:
    return FunctionType(code, vars(import_module(module)), closure=closure)


def _hash_environment_variable(name: str) -> str:
    return compute_value_checksum(os.environ.get(name))
