"""Read values: everything that the user's code reads, each with a name and a checksum.

The search begins with the model and the levels. It follows the globals, closures and defaults of functions, the
attributes of classes, and the code inside these values. The bytecode shows how a function uses a name. Of
``args.rate``, only this attribute counts. ``log.append(x)`` reads nothing.
"""

import dis
import re
import sys
from collections import defaultdict, deque
from collections.abc import Callable, Collection, Iterable, Mapping
from contextlib import suppress
from dataclasses import replace
from functools import lru_cache, partial
from importlib.util import find_spec
from inspect import getattr_static, getsource
from io import IOBase
from pathlib import Path
from time import perf_counter
from types import CodeType, FunctionType, MemberDescriptorType, ModuleType
from typing import Any

from ...agents.parameters import Parameters, has_own_code, is_of_accord
from ...agents.permissions import has_file
from ...models.agreement import AgreementModel
from ...models.files import line_end_digests
from .level_contents import checksum, enclosed
from .provenance import CODE, FILE, VALUE, is_users, is_users_file, user_code
from .value_checksums import INCOMPLETE, value_checksum

__all__ = ["ReadValues", "Watch"]

_ATTRIBUTE = ("LOAD_ATTR", "LOAD_METHOD")
_ADDING = {"append", "appendleft", "extend", "add", "write", "flush", "clear"}
_STARTS = ("__init__", "setup", "begin_session")
_CACHE = re.compile(r"cache|memo(?!r)", re.IGNORECASE)
_INTERNAL = re.compile(r"_.*_|_abc_impl|model_config")
_GENERATED = re.compile("__create_fn__|.*__annotate__")  # by Python
_WRAPPED = ("__func__", "fget", "func", "__wrapped__")
_MISSING = object()

Use = tuple[str, str, tuple[str, ...]]
"""An instruction, its name, and what happens to the value: attributes, "[]" for an item, and "+=" for a count."""


class ReadValues:
    """The code, the values and the files that a model and its levels use.

    `parameters` are further values for parameters of the user's parts.

    Attributes
    ----------
    checksums : dict
        The checksum of each name. If several things have one name, blanks separate their checksums.
    """

    def __init__(self, model: Any, levels: Collection[Any], parameters: Collection[Any] = ()) -> None:
        self._uses: dict[str, set[str]] = defaultdict(set)
        self._states: set[str] = set()
        self._modules: dict[str, str] = {}
        self._search(model, levels, parameters)
        if any(map(self._is_unread, [*self._uses])):  # only now is it known which attributes no code reads
            self._search(model, levels, parameters)
        self.checksums = {key: " ".join(sorted(found)) for key, found in sorted(self._found.items())}

    def changed(self, later: "ReadValues") -> dict[str, bool]:
        """Return the keys whose values have changed since, and whether later runs can depend on each change."""
        found = {}
        for key in self.checksums.keys() & later.checksums.keys():
            if self.checksums[key] != later.checksums[key] and not key.startswith(CODE):
                name = key.rpartition(".")[2].removeprefix(VALUE)
                is_loaded = "." not in key and self.checksums[key] == value_checksum(None)
                is_reset = self._uses[name] & {"clear", "reset"} or key in self._states
                is_harmless = is_loaded or is_reset or self._is_unread(name) or _CACHE.search(name)
                found[key] = key.startswith(VALUE) and not is_harmless
        return found

    def _search(self, model: Any, levels: Collection[Any], parameters: Collection[Any]) -> None:
        self._found: dict[str, set[str]] = defaultdict(set)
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
        return bool(self._uses[name]) and self._uses[name] <= {"+=", *_ADDING}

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
        elif (is_own or callable(level)) and INCOMPLETE in value_checksum(level, self._waiting.append):
            self._found[f"{VALUE}{type(level).__qualname__}"].add(INCOMPLETE)

    def _value(self, name: str, value: Any) -> None:
        found = value_checksum(value, self._waiting.append, self._home, self._is_unread)
        self._found[f"{VALUE}{name}"].add(found)
        self._file(FILE, value)

    def _file(self, prefix: str, path: Any) -> None:
        if isinstance(path, str | Path):
            with suppress(OSError, ValueError):
                if has_file(str(path)):
                    key = f"{prefix}the file {Path(path).name}"
                    self._found[key].add(line_end_digests(Path(path).expanduser())[0][:16])
                    self._states.add(key)

    def _code(self, thing: Any) -> None:
        is_function = isinstance(thing, FunctionType)
        name = thing.__name__ if isinstance(thing, ModuleType) else thing.__module__
        name = str(thing.__globals__.get("__name__") if is_function else name)
        module = sys.modules.get(name)  # a worker can have a class without its module
        self._waiting += _code_in([vars(thing).get("__wrapped__")])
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
        members |= {
            name: field.default_factory or field.default for name, field in fields if name in declared
        }
        for name, value in members.items():
            if isinstance(value, type) or (
                hasattr(type(value), "__get__") and not isinstance(value, partial)
            ):
                parts = _code_in([value, *(getattr(value, part, None) for part in _WRAPPED)])
                self._waiting += parts
                value = [part.__name__ for part in parts if part.__name__ != name]  # it is defined elsewhere
                if not value:
                    continue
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
        uses = _uses(code)
        loaded = {name for instruction, name, _ in uses if instruction.startswith("LOAD")}
        for instruction, name, steps in sorted(uses):
            if instruction == "LOAD_CONST":
                self._file(FILE, name)
            elif instruction == "IMPORT_NAME":
                with suppress(ImportError, ValueError):
                    spec = find_spec(name.partition(".")[0])
                    if spec is not None and is_users_file(spec.name, spec.origin):
                        self._file(VALUE, spec.origin)
            elif instruction.startswith("STORE"):
                self._uses[name] |= {"reset"} if code.co_name in _STARTS and name not in loaded else set()
            else:
                self._uses[name].add(steps[-1] if steps else "")
                if instruction == "LOAD_GLOBAL" and name in function.__globals__ and name[:2] != "__":
                    self._read(name, function.__globals__[name], steps)
                elif instruction not in (*_ATTRIBUTE, "LOAD_GLOBAL") and name in own:
                    self._read(f"{function.__qualname__}.{name}", own[name], steps)

    def _read(self, name: str, value: Any, steps: tuple[str, ...]) -> None:
        """Add the part of a value that an expression reads."""
        for step in steps:
            if isinstance(value, ModuleType) and not is_users(value):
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


class Watch:
    """Finds the values that the runs of a worker change. It skips blocks if it needs more than 2 % of the time."""

    def __init__(self) -> None:
        self._next = 0.0

    def perform(self, perform: Callable[[Any, Any], Any], job: Any, block: Any) -> Any:
        """Return the packet of a block, with the keys of the changed values that later runs read."""
        start = perf_counter()
        if start < self._next or not isinstance(block.values, Mapping):  # a scenario has no code of the user
            return perform(job, block)
        before = ReadValues(job.model, block.values.values())
        seconds = perf_counter() - start
        packet = perform(job, block)
        changed = before.changed(ReadValues(job.model, block.values.values()))
        self._next = max(self._next, start - 2) + 100 * seconds
        return packet and replace(packet, changed=tuple(key for key in changed if changed[key]))


def _code_in(values: Iterable[Any]) -> list[Any]:
    return [value for value in values if isinstance(value, type | FunctionType | ModuleType)]


def _is_log(value: Any, uses: Collection[str]) -> bool:
    """Return whether code only adds to a value."""
    return isinstance(value, list | set | dict | deque | IOBase) and bool(uses) and _ADDING.issuperset(uses)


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


@lru_cache(maxsize=4096)
def _uses(code: CodeType) -> frozenset[Use]:
    """Return the uses of names and texts in a function, and in the functions inside it."""
    found = {use for inner in code.co_consts if isinstance(inner, CodeType) for use in _uses(inner)}
    instructions = [
        instruction for instruction in dis.get_instructions(code) if instruction.opname != "EXTENDED_ARG"
    ]
    for place, first in enumerate(instructions):
        if first.opname == "LOAD_CLOSURE" or not re.match(
            "LOAD|STORE_(ATTR|GLOBAL)|IMPORT_NAME|STORE_FAST_LOAD", first.opname
        ):
            continue
        steps, depth = [], 0  # the number of values above this one on the stack
        for later in instructions[place + 1 : place + 30]:
            if depth == 0 and later.opname in _ATTRIBUTE:
                steps.append(later.argval)
                if later.opname == "LOAD_METHOD" or dis.stack_effect(later.opcode, later.arg):
                    break
            elif depth == 1 and (later.opname == "BINARY_SUBSCR" or later.argrepr == "[]"):
                steps.append("[]")
                depth = 0
            elif (depth := depth + dis.stack_effect(later.opcode, later.arg)) <= 0:
                steps += ["+="] if depth == 0 and later.argrepr == "+=" else []
                break
        # since Python 3.13, one instruction can load two variables
        *others, last = (
            first.argval if "FAST" in first.opname and isinstance(first.argval, tuple) else [first.argval]
        )
        found |= {("LOAD_FAST", name, ()) for name in others}
        if isinstance(last, str):
            found.add((first.opname.replace("STORE_FAST_", ""), last, tuple(steps)))
    return frozenset(found)
