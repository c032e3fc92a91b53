"""Read values: everything that the user's code reads, each with a name and a checksum.

The search begins with the model and the levels. It follows the globals, closures and defaults of functions, the
attributes of classes, and the code inside these values. Of ``args.rate``, only this attribute counts.
``log.append(x)`` reads nothing.
"""

import os
import re
import sys
from collections import defaultdict, deque
from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress
from enum import Enum
from functools import cached_property
from importlib.util import find_spec
from inspect import getattr_static, getsource
from io import IOBase
from pathlib import Path
from random import Random
from types import FunctionType, GetSetDescriptorType, MemberDescriptorType, ModuleType
from typing import Any

import numpy as np

from ...core.parameters import Parameters, has_own_code, is_of_accord
from ...core.permissions import has_file
from ...models.agreement import AgreementModel
from ...models.files import line_end_digests
from .fingerprints import is_users, is_users_file, user_code
from .level_contents import checksum, enclosed
from .name_uses import ATTRIBUTE, name_uses
from .origins import CODE, INCOMPLETE, INPUT, VALUE
from .value_checksums import value_checksum

__all__ = ["ReadValues"]

_ADDING = {"append", "appendleft", "extend", "add", "update", "write", "flush", "clear", "+=", "[]="}
_STARTS = ("__init__", "setup", "begin_session")
_CACHE = re.compile(r"cache|memo(?!r)", re.IGNORECASE)
_INTERNAL = re.compile(r"__[a-z_]+__|_abc_impl|model_config")
_GENERATED = re.compile("__create_fn__|.*__annotate__")  # by Python
_MISSING = object()
_MOST_PATHS = 100  # of a value; a table can have millions of texts

_FIRST: dict[tuple[str, str], str] = {}
"""The checksum that a value had before the runs of this process, by its key and its checksum after them."""
_CHANGED: dict[int, Any] = {}
"""The objects that these runs have changed, by id. After a further change, their first state is unknown."""


class ReadValues:
    """The code, the values and the files that a model and its levels use.

    `parameters` are further values for parameters of the user's parts. `checksums` has the checksum of each name,
    without the changes by earlier runs of this process. If several things have one name, blanks separate their
    checksums.
    """

    def __init__(self, model: Any, levels: Collection[Any], parameters: Collection[Any] = ()) -> None:
        self._uses: dict[str, set[str]] = defaultdict(set)
        self._states: set[str] = set()
        self._files: set[str] = set()
        self._modules: dict[str, str] = {}
        self._search(model, levels, parameters)
        if any(map(self._is_unread, [*self._uses])):  # only now is it known which attributes no code reads
            self._search(model, levels, parameters)
        self.checksums = {key: " ".join(sorted(found)) for key, found in sorted(self._found.items())}

    def carried(self, later: "ReadValues") -> set[str]:
        """Return the names of the values that have changed since, if later runs can depend on the change."""
        found = set()
        for key, before, _, _ in self._changes(later):
            name = key.rpartition(".")[2].removeprefix(VALUE)
            is_loaded = "." not in key and before == value_checksum(None)
            is_reset = "reset" in self._uses[name] or key in self._states
            if not (is_loaded or is_reset or self._is_unread(name) or _CACHE.search(name)):
                found.add(key.removeprefix(VALUE))
        return found

    def remember_changes(self, later: "ReadValues") -> None:
        """Let later searches report the values that runs have changed as they were at first."""
        for key, before, after, value in self._changes(later):
            _FIRST[key, after] = _FIRST.setdefault((key, before), before)
            if any(value is earlier for earlier, _ in self._values[key]):
                _CHANGED[id(value)] = value

    def written_files(self, later: "ReadValues") -> set[str]:
        """Return the keys of the files that have changed since."""
        return {key for key in later._files if self.checksums.get(key) != later.checksums[key]}

    def _changes(self, later: "ReadValues") -> Iterator[tuple[str, str, str, Any]]:
        """Yield the key, the two checksums and the later state of each value that has changed since."""
        for key, values in self._values.items():
            for (_, before), (value, after) in zip(values, later._values.get(key, ()), strict=False):
                if before != after:
                    yield key, before, after, value

    def _search(self, model: Any, levels: Collection[Any], parameters: Collection[Any]) -> None:
        self._found: dict[str, set[str]] = defaultdict(set)
        self._values: dict[str, list[tuple[Any, str]]] = defaultdict(list)
        self._waiting = [model.mesa_class] if hasattr(model, "mesa_class") else [model, model.Scenario]
        self._attributes: list[tuple[str, Any]] = []
        self._home = ""
        self._level([*levels], is_own=not is_of_accord(model))
        self._level([*parameters], is_own=True)
        seen: dict[int, Any] = {}
        while self._waiting or self._attributes:
            if not self._waiting:
                name, value = self._attributes.pop()
                if not _is_log(value, self._uses[name.rpartition(".")[2]]):
                    self._value(name, value)
            elif id(thing := self._waiting.pop()) not in seen:
                seen[id(thing)] = thing
                self._code(thing)

    def _is_unread(self, name: str) -> bool:
        """Return whether the code only adds to the values with a name."""
        return bool(self._uses[name]) and self._uses[name] - {"reset"} <= _ADDING

    def _level(self, level: Any, *, is_own: bool) -> None:
        """Add the code in a level, and the files that parameters of the user's code name."""
        if isinstance(level, str | Path | int | float | None):
            if is_own:
                self._file(VALUE, level)
        elif isinstance(level, list | tuple | dict):
            for part in level.values() if isinstance(level, dict) else level:
                self._level(part, is_own=is_own)
        elif isinstance(level, Parameters):
            kind, is_own = type(level), not is_of_accord(type(level))
            self._waiting.append(kind)
            fields = [vars(level)[name] for name in kind.model_fields]
            self._level(fields if has_own_code(level) else [*filter(callable, fields)], is_own=is_own)
            for name, value in (level.__pydantic_private__ or {}).items() if is_own else ():
                self._states.add(f"{VALUE}{kind.__qualname__}.{name}")
                self._value(f"{kind.__qualname__}.{name}", value)
        # the identity of the sweep has the checksum of the level
        elif (is_own or callable(level)) and INCOMPLETE in self._checksum(level, VALUE):
            self._found[f"{VALUE}{type(level).__qualname__}"].add(INCOMPLETE)

    def _value(self, name: str, value: Any) -> None:
        key, now = f"{VALUE}{name}", self._checksum(value, INPUT)
        self._values[key].append((value, now))
        if isinstance(value, Random | np.random.Generator | np.random.RandomState):  # it may have no seed
            self._found[key].add(INCOMPLETE)
        else:
            self._found[key].add(_FIRST.get((key, now), INCOMPLETE if id(value) in _CHANGED else now))

    def _checksum(self, value: Any, prefix: str) -> str:
        """Return the checksum of a value, and add the code and the files in it."""
        parts: list[Any] = []
        found = value_checksum(value, parts.append, self._home, self._is_unread)
        self._waiting += _code_in(parts)
        for path in [part for part in parts if isinstance(part, str | Path)][:_MOST_PATHS]:
            self._file(prefix, path)
        return found

    def _file(self, prefix: str, path: Any) -> None:
        if isinstance(path, str | Path):
            with suppress(OSError, ValueError):
                if has_file(str(path)):
                    key = f"{prefix}the file {Path(path).name}"
                    self._found[key].add(line_end_digests(Path(path).expanduser())[0][:16])
                    self._files.add(key)

    def _code(self, thing: Any) -> None:
        is_function = isinstance(thing, FunctionType)
        name = thing.__name__ if isinstance(thing, ModuleType) else thing.__module__
        name = str(thing.__globals__.get("__name__") if is_function else name)
        module = sys.modules.get(name)  # a worker can have a class without its module
        if is_function:  # a decorator of a library can hold the user's code
            self._waiting += _code_in(
                [vars(thing).get("__wrapped__"), *vars(thing).get("registry", {}).values()]
            )
        if (module and not is_users(module)) or (
            is_function and _GENERATED.match(thing.__code__.co_qualname)
        ):
            return
        if module and name != "__main__" and name not in self._modules:
            self._modules[name] = str(user_code([module], portable=True))
        if name == "__main__" and thing is module:
            return
        key = CODE + getattr(thing, "__qualname__", name.rpartition(".")[2])
        self._found[key].add(self._modules.get(name) or _definition(thing))
        if is_function:
            self._function(thing)
        elif isinstance(thing, type):
            self._class(thing)

    def _class(self, kind: type) -> None:
        self._waiting += kind.__bases__
        members, declared = dict(vars(kind)), getattr(kind, "__annotations__", ())
        fields = members.get("__pydantic_fields__", {}).items()
        for name, field in (*fields, *members.get("__dataclass_fields__", {}).items()):
            if name in declared:
                members[name] = field.default_factory if callable(field.default_factory) else field.default
        if issubclass(kind, Enum):
            members = {name: value for name, value in members.items() if name[0] != "_"}
            members |= {name: member.value for name, member in kind.__members__.items()}
        for name, member in members.items():
            value = member.__func__ if isinstance(member, staticmethod | classmethod) else member
            value = value.func if isinstance(value, cached_property) else value
            parts = _code_in([value.fget, value.fset] if isinstance(value, property) else [value])
            parts += _code_in([getattr_static(value, "__wrapped__", None)])
            self._waiting += parts
            if isinstance(value, MemberDescriptorType | GetSetDescriptorType) or (
                parts and parts[0].__name__ == name
            ):
                continue
            value = parts if isinstance(value, property) else value
            is_declaration = (issubclass(kind, AgreementModel) and hasattr(AgreementModel, name)) or (
                "agent_class" in members and name in ("agent_class", "only")
            )
            if not _INTERNAL.fullmatch(name) and not is_declaration:
                self._attributes.append((f"{kind.__qualname__}.{name}", value))

    def _function(self, function: FunctionType) -> None:
        code, file = function.__code__, function.__globals__.get("__file__")
        self._home = str(Path(file).parent) if file else self._home
        arguments = reversed(code.co_varnames[: code.co_argcount])
        own = dict(zip(arguments, reversed(function.__defaults__ or ()), strict=False))
        own |= (function.__kwdefaults__ or {}) | enclosed(function)
        self._attributes += [
            (f"{function.__qualname__}.{name}", value)
            for name, value in vars(function).items()
            if name[0] != "_"
        ]
        uses = name_uses(code)
        loaded = {name for instruction, name, _ in uses if instruction.startswith("LOAD")}
        is_start = code.co_name in _STARTS
        for instruction, name, steps in sorted(uses):
            if instruction == "LOAD_CONST":
                self._file(INPUT, name)
                if loaded & {"environ", "getenv"} and name.isupper():
                    self._found[f"{INPUT}the variable {name}"].add(value_checksum(os.getenv(name)))
            elif instruction == "IMPORT_NAME":
                with suppress(ImportError, ValueError):
                    spec = find_spec(name.partition(".")[0])
                    if spec is not None and is_users_file(spec.name, spec.origin):
                        self._file(VALUE, spec.origin)
            elif instruction.startswith("STORE"):
                self._uses[name] |= {"reset"} if is_start and name not in loaded else set()
            else:
                self._uses[name].add(steps[-1] if steps else "")
                self._uses[name] |= {"reset"} if is_start and "clear" in steps else set()
                if instruction == "LOAD_GLOBAL" and name in ("globals", "eval"):
                    self._found[f"{VALUE}the values of {name}()"].add(INCOMPLETE)
                elif instruction == "LOAD_GLOBAL" and name in function.__globals__:
                    if not _INTERNAL.fullmatch(name):
                        self._read(name, function.__globals__[name], steps)
                elif instruction not in (*ATTRIBUTE, "LOAD_GLOBAL") and name in own:
                    self._read(f"{function.__qualname__}.{name}", own[name], steps)

    def _read(self, name: str, value: Any, steps: tuple[str, ...]) -> None:
        """Add the part of a value that an expression reads."""
        for step in steps:
            if isinstance(value, ModuleType) and not is_users(value):  # the name can hold another package
                self._found[f"{CODE}{name}"].add(value_checksum(value.__name__))
                return
            self._waiting += _code_in([value])
            part = getattr_static(value, step, _MISSING)
            if isinstance(part, MemberDescriptorType) and not isinstance(value, type):
                part = getattr(value, step, _MISSING)
            is_method = hasattr(type(part), "__get__") and not isinstance(value, ModuleType)
            if part is _MISSING or is_method or isinstance(value, type):
                break
            name, value = f"{name}.{step}", part
        if isinstance(value, ModuleType) and is_users(value) and not steps:  # as in getattr(settings, name)
            self._waiting.append(value)
            self._attributes += [
                (f"{name}.{key}", part) for key, part in vars(value).items() if key[:2] != "__"
            ]
        if not isinstance(value, ModuleType) and not _is_log(value, steps[-1:]):
            self._value(name, value)


def _code_in(values: Iterable[Any]) -> list[Any]:
    return [value for value in values if isinstance(value, type | FunctionType | ModuleType)]


def _is_log(value: Any, uses: Collection[str]) -> bool:
    """Return whether code only adds to a value."""
    return (
        isinstance(value, list | set | dict | deque | IOBase)
        and bool(uses)
        and {*uses} <= {"reset", *_ADDING}
    )


def _definition(thing: type | FunctionType) -> str:
    """Return a checksum of a class or a function in a script or notebook, without its values."""
    with suppress(OSError, TypeError, SyntaxError):
        if thing.__name__ != "<lambda>":  # the source of a lambda is its whole line
            return value_checksum(getsource(thing))
    if isinstance(thing, FunctionType):
        return checksum(thing.__code__)
    names = [
        name
        for name in vars(thing)
        if not _INTERNAL.fullmatch(name) or isinstance(vars(thing)[name], FunctionType)
    ]
    return value_checksum(
        [thing.__bases__, {*names} - {"__annotate_func__"}, [*getattr(thing, "__annotations__", ())]]
    )
