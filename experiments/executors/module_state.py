"""The state of the user's modules, which makes a worker compute what the main process computes.

A new worker imports the user's modules from their files. The main process can have other values and other code, for
example after ``config.RENT = 700``, or if a file was edited but not reloaded. It therefore sends a checksum and a
pickle of each *member*: a global of such a module, or an attribute of one of its classes. The worker replaces the
members that differ, and reports those that still differ afterwards.

The modules are those of the model and the levels, and those that their members refer to or import.
"""

import dis
import os
import pickle
import sys
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property
from importlib import import_module
from io import BytesIO
from random import Random
from types import CodeType, FunctionType, GetSetDescriptorType, MemberDescriptorType, ModuleType
from typing import Any

import numpy as np

from ..user_code.own_modules import FINDER
from ..user_code.user_modules import is_users, is_users_file
from ..user_code.value_checksums import value_checksum
from .pickling import Pickler, is_importable

__all__ = ["ModuleState"]

_Key = tuple[str, ...]  # a module, perhaps classes, and the name of a member
_DEFINITION = ""  # the name of the member that has the bases and fields of a class; it cannot be replaced
_IMMUTABLE = (str, bytes, int, float, complex, tuple, frozenset, type(None), type, ModuleType)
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
    variables
        The checksums of the environment variables that the code names. Their values can be secret, and are not sent.
    finder
        It lets the worker find the modules beside a user's file.
    """

    modules: tuple[str, ...]
    checksums: Mapping[_Key, str]
    pickles: Mapping[_Key, bytes]
    variables: Mapping[str, str]
    finder: object = FINDER

    @classmethod
    def of(cls, roots: Iterable[Any], largest: int) -> "ModuleState":
        """Return the state that some objects need. Members of more than `largest` bytes are only compared."""
        search = _Search()
        for root in roots:
            with suppress(Exception):  # the error is reported when the object itself is sent
                _NotingPickler(search).dumps(root)
        modules: list[str] = []
        members, checksums, pickles = dict[_Key, Any](), dict[_Key, str](), dict[_Key, bytes]()
        while new := sorted(search.modules().difference(modules)):
            modules += new
            for key, value in (member for name in new for member in _members(sys.modules[name], (name,))):
                members[key], checksums[key] = value, _checksum(value, search)
            if search.modules().difference(modules):  # pickles can refer to their members
                continue
            shared = {id(value): key for key, value in reversed(members.items())}
            pickles = {}
            for key, value in members.items():
                with suppress(Exception):  # objects can raise any error if they are pickled
                    if (
                        key[-1] != _DEFINITION
                        and len(sent := _MemberPickler(search, shared, key).dumps(value)) <= largest
                    ):
                        pickles[key] = sent
        return cls(tuple(modules), checksums, pickles, {name: _variable(name) for name in search.variables()})

    def adopt(self) -> tuple[str, ...]:
        """Give the modules of this worker the state. Return the names of the members that still differ."""
        for name in self.modules:
            with suppress(Exception):  # if the runs need the module, they report the error
                import_module(name)
        own = {
            key: value
            for name in self.modules
            if name in sys.modules
            for key, value in _members(sys.modules[name], (name,))
        }
        # a worker keeps its generators, because all workers would otherwise draw the same numbers
        equal = {
            key
            for key, checksum in self.checksums.items()
            if key in own and (isinstance(own[key], _GENERATORS) or _checksum(own[key]) == checksum)
        }
        values = {key: own[key] for key in equal}

        def loaded(key: _Key) -> Any:
            if key not in values:
                values[key] = _MemberUnpickler(self.pickles[key], loaded).load()
            return values[key]

        differing = [
            f"the environment variable {name}"
            for name, sent in self.variables.items()
            if _variable(name) != sent
        ]
        for key in own.keys() - self.checksums.keys():
            with suppress(Exception):  # its class is gone already
                if not isinstance(own[key], ModuleType):  # such as a module of a package
                    delattr(_owner(key), key[-1])
        for key in (key for key in self.checksums if key not in equal and key[0] in sys.modules):
            with suppress(Exception):  # it was not sent, cannot be loaded, or is read-only
                setattr(_owner(key), key[-1], loaded(key))
                if _checksum(values[key]) == self.checksums[key]:
                    continue
            differing.append(".".join(filter(None, key)))
        return tuple(differing)


class _Search:
    """Collects the modules that some code needs."""

    def __init__(self) -> None:
        self._modules: set[str] = set()
        self._names: set[str] = set()
        self._texts: set[str] = set()
        self._seen: set[CodeType] = set()

    def add(self, thing: Any) -> None:
        """Note the module of a class or a function, a module itself, or the imports of a code object."""
        if isinstance(thing, ModuleType):
            self._modules.add(thing.__name__)
        elif isinstance(thing, type | FunctionType):
            self._modules.add(str(thing.__module__))
        elif isinstance(thing, CodeType) and thing not in self._seen:
            self._seen.add(thing)
            texts = {part for part in thing.co_consts if isinstance(part, str)}
            self._names.update(thing.co_names)
            self._texts |= texts if {"environ", "getenv"} & {*thing.co_names} else set()
            self._modules |= texts if "import_module" in thing.co_names else set()
            self._modules |= {
                step.argval for step in dis.get_instructions(thing) if step.opname == "IMPORT_NAME"
            }
            for part in thing.co_consts:
                self.add(part)

    def modules(self) -> set[str]:
        """Return the user's modules among them, with their packages, and the modules in these that the code names."""
        found, waiting = set(), [*self._modules]
        while waiting:
            name = waiting.pop()
            if name not in found and _is_shared(name):
                found.add(name)
                waiting.append(name.rpartition(".")[0])
                if hasattr(sys.modules[name], "__path__"):
                    waiting += [f"{name}.{part}" for part in self._names]
        return found

    def variables(self) -> list[str]:
        """Return the texts that can name environment variables. Workers have their own numbers of threads."""
        return sorted(text for text in self._texts if text.isupper() and not text.endswith("_NUM_THREADS"))


class _NotingPickler(Pickler):
    """Tells a search about the code in a value."""

    def __init__(self, search: _Search) -> None:
        super().__init__()
        self._search = search

    def reducer_override(self, value: Any) -> Any:
        reduced = super().reducer_override(value)
        if reduced is NotImplemented:  # otherwise, the pickle has the code, and the worker needs no module
            self._search.add(getattr(value, "__wrapped__", value) if callable(value) else value)
            self._search.add(value)
        return reduced


class _MemberPickler(_NotingPickler):
    """Pickles a member with the code of its functions, because their files may have changed."""

    def __init__(self, search: _Search, shared: Mapping[int, _Key], key: _Key) -> None:
        super().__init__(search)
        self._shared = shared
        self._key = key

    def persistent_id(self, value: Any) -> _Key | None:
        key = self._shared.get(id(value))
        return None if key is None or key == self._key or isinstance(value, _IMMUTABLE) else key

    def imports(self, cached: Any) -> bool:
        return not _is_shared(cached.__module__) and super().imports(cached)

    def reducer_override(self, value: Any) -> Any:
        if isinstance(value, FunctionType) and _is_shared(home := value.__globals__.get("__name__", "")):
            self._search.add(sys.modules[home])
            names = ("__name__", "__qualname__", "__module__", "__defaults__", "__kwdefaults__")
            state = vars(value), {name: getattr(value, name) for name in names}
            return _function, (value.__code__, home, value.__closure__), state
        return super().reducer_override(value)


class _MemberUnpickler(pickle.Unpickler):
    def __init__(self, sent: bytes, loaded: Any) -> None:
        super().__init__(BytesIO(sent))
        self._loaded = loaded

    def persistent_load(self, key: _Key) -> Any:
        return self._loaded(key)


def _function(code: CodeType, module: str, closure: Any) -> FunctionType:
    return FunctionType(code, vars(import_module(module)), closure=closure)


def _is_shared(name: str) -> bool:
    """Return whether a module is the user's, and is imported by this process and by workers."""
    module = sys.modules.get(name)
    if module is None or not is_importable(name):
        return False
    if getattr(getattr(module, "__spec__", None), "_initializing", False):  # its import starts the sweep
        return False
    # a package without `__init__.py` has no file
    return is_users(module) or any(is_users_file(name, folder) for folder in vars(module).get("__path__", ()))


def _members(owner: Any, key: _Key) -> Iterator[tuple[_Key, Any]]:
    """Yield the members of a module or a class, and of the classes that it defines."""
    if isinstance(owner, type):
        fields = vars(owner).get("__pydantic_fields__", {}).items()
        defaults = [(name, field.default, field.default_factory) for name, field in fields]
        hooks = vars(owner).get("__pydantic_decorators__")
        kinds = getattr(hooks, "__slots__", ())
        validators = [hook.func for kind in kinds for hook in getattr(hooks, kind).values()]
        yield (*key, _DEFINITION), [owner.__bases__, defaults, validators]
    for name, value in [*vars(owner).items()]:
        is_internal = name == "_abc_impl" or (name.startswith("__") and name.endswith("__"))
        is_slot = isinstance(value, MemberDescriptorType | GetSetDescriptorType)
        if isinstance(value, FunctionType) or not (
            is_internal or is_slot or _is_imported(key[0], name, value)
        ):
            yield (*key, name), value
            if isinstance(value, type) and (value.__module__, value.__qualname__) == (
                key[0],
                ".".join((*key[1:], name)),
            ):
                yield from _members(value, (*key, name))


def _is_imported(module: str, name: str, value: Any) -> bool:
    """Return whether a value is a module of its package, or an object of a library, such as `os.environ`."""
    if isinstance(value, _IMMUTABLE):
        return isinstance(value, ModuleType) and value.__name__ == f"{module}.{name}"
    # `vars` would load lazy modules
    plain = [other for other in sys.modules.copy().values() if type(other) is ModuleType]
    return any(vars(other).get(name) is value and not is_users(other) for other in plain)


def _owner(key: _Key) -> Any:
    """Return the module or the class that has a member."""
    owner = sys.modules.get(key[0])
    for name in key[1:-1]:
        owner = getattr(owner, name, None)
    return owner


def _checksum(member: Any, search: _Search | None = None) -> str:
    """Return a checksum of a member that includes the loaded code of the user's functions in it."""
    checksums, seen, waiting = [], dict[int, Any](), [member]
    while waiting:
        found: list[Any] = []
        checksums.append(value_checksum(_content(waiting.pop()), found.append))
        for thing in found:
            if isinstance(thing, type | FunctionType | ModuleType) and id(thing) not in seen:
                seen[id(thing)] = thing
                if search is not None:
                    search.add(thing)
                waiting.append(_identity(thing))
    return value_checksum([checksums[0], {*checksums}])


def _content(member: Any) -> Any:
    """Return the functions in a descriptor, and other members as they are."""
    if isinstance(member, property):
        return [member.fget, member.fset]
    if isinstance(member, cached_property):
        return member.func
    return member.__func__ if isinstance(member, classmethod) else member


def _identity(thing: type | FunctionType | ModuleType) -> Any:
    """Return what distinguishes a class, a function or a module from others with its name."""
    if isinstance(thing, ModuleType):
        return thing.__name__
    if isinstance(thing, type):  # after a reload, its module has another class with this name
        key = (str(thing.__module__), *thing.__qualname__.split("."))
        return [key, _owner((*key, "")) is thing]
    home = sys.modules.get(thing.__globals__.get("__name__", ""))
    if home is not None and not is_users(home):
        return [thing.__module__, vars(thing).get("__wrapped__")]
    cells = []
    for cell in thing.__closure__ or ():
        with suppress(ValueError):  # it is empty
            cells.append(cell.cell_contents)
    return [
        thing.__name__,
        _instructions(thing.__code__),
        thing.__defaults__,
        thing.__kwdefaults__,
        cells,
        vars(thing),
    ]


def _instructions(code: CodeType) -> list[Any]:
    """Return code without its file and its line numbers."""
    constants = [_instructions(part) if isinstance(part, CodeType) else part for part in code.co_consts]
    return [code.co_code, code.co_exceptiontable, code.co_names, code.co_varnames, constants]


def _variable(name: str) -> str:
    return value_checksum(os.environ.get(name))
