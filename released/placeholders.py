"""Add placeholders for old names to a module that Python has just executed."""

import inspect
import warnings
from collections.abc import Callable, Mapping
from functools import wraps
from importlib import import_module
from types import ModuleType
from typing import Any

from .entries import Alias, Arguments, Entry, Keywords, Removed, Wrapper

__all__ = ["OLD_KEYWORD", "add_placeholders"]


class _OldKeyword:
    def __repr__(self) -> str:
        return "<deprecated>"


OLD_KEYWORD = _OldKeyword()
"""The default that signatures show for an old keyword."""

_Served = Alias | Wrapper | Removed


def add_placeholders(module: ModuleType, entries: Mapping[str, Entry]) -> None:
    """Add the old names in the table of a module to this module and its classes."""
    names: dict[str, _Served] = {}
    members: dict[type, dict[str, _Member]] = {}
    for path, entry in entries.items():
        class_name, _, name = path.rpartition(".")
        owner = vars(module)[class_name] if class_name else module
        if isinstance(entry, Keywords | Arguments):
            _accept_old_calls(owner, name, path, entry)
        elif class_name:
            member = members.setdefault(owner, {})[name] = _Member(class_name, name, entry)
            setattr(owner, name, member)
        else:
            names[name] = entry
    if names:
        vars(module)["__getattr__"] = _with_old_names(module, names)
    for owner, old in members.items():
        _watch_subclasses(owner, old)


def _load(address: str, package: str = "accord") -> Any:
    module, _, name = address.partition(":")
    return getattr(import_module(f"{package}.{module}"), name)


def _wrapper(address: str) -> Any:
    return _load(address, f"{__package__}.wrappers")


def _warn(old: str, successor: str, *, stacklevel: int = 3) -> None:
    warnings.warn(f"{old} is deprecated; use {successor}", DeprecationWarning, stacklevel=stacklevel)


def _with_old_names(module: ModuleType, entries: Mapping[str, _Served]) -> Callable[[str], Any]:
    """Return the function ``__getattr__`` of a module (PEP 562)."""
    lazy_names = vars(module).get("__getattr__")

    def get(name: str) -> Any:
        old = f"{module.__name__}.{name}"
        match entries.get(name):
            case Alias(target):
                address = target if ":" in target else f"{module.__name__.partition('.')[2]}:{target}"
                _warn(old, f"accord.{address.replace(':', '.')}")
                return _load(address)
            case Wrapper(code, successor):
                _warn(old, successor)
                return _wrapper(code)
            case Removed(successor):
                # ``from module import name`` would replace the text of an AttributeError
                raise ImportError(f"{old} was removed; use {successor} instead")
        if lazy_names:
            return lazy_names(name)
        raise AttributeError(f"module {module.__name__!r} has no attribute {name!r}")

    return get


class _Member:
    """An old method or property. Instances can still have an attribute with its name."""

    def __init__(self, class_name: str, name: str, entry: _Served) -> None:
        self.name = name
        self.path = f"{class_name}.{name}"
        self.entry = entry
        self.successor = f"{class_name}.{entry.target}" if isinstance(entry, Alias) else entry.successor
        self.__doc__ = f"Deprecated; use {self.successor}."

    def __get__(self, instance: Any, owner: type) -> Any:
        if instance is not None:
            return self._bound(instance, owner)

        # `help` and other tools read all attributes of a class, so only a call may warn
        def call(*args: Any, **kwargs: Any) -> Any:
            return self._bound(None, owner)(*args, **kwargs)

        call.__doc__ = self.__doc__
        return call

    def _bound(self, instance: Any, owner: type) -> Any:
        if isinstance(self.entry, Removed):
            raise AttributeError(f"{self.path} was removed; use {self.successor} instead", name=self.name)
        _warn(self.path, self.successor, stacklevel=4)
        if isinstance(self.entry, Wrapper):
            return _wrapper(self.entry.code).__get__(instance, owner)
        # If a subclass overrides the old name, this override also has today's name. It calls us through `super`, so
        # we must skip it.
        overriding = [base for base in owner.__mro__ if self.is_overridden_in(base)]
        subject = owner if instance is None else instance
        return getattr(super(overriding[-1], subject) if overriding else subject, self.entry.target)

    def is_overridden_in(self, subclass: type) -> bool:
        """Return whether a class defines the old name itself."""
        return not isinstance(vars(subclass).get(self.name, self), _Member)


def _watch_subclasses(owner: type, members: Mapping[str, _Member]) -> None:
    """Let accord call a user's override of a renamed method, or warn that it does not."""
    original = vars(owner).get("__init_subclass__")

    def init_subclass(subclass: Any, /, **options: Any) -> None:
        for name, member in members.items():
            if not member.is_overridden_in(subclass) or subclass.__module__.startswith("accord."):
                continue
            if isinstance(member.entry, Alias) and member.entry.target not in vars(subclass):
                _warn(member.path, member.successor)
                setattr(subclass, member.entry.target, vars(subclass)[name])
            else:  # the results can differ from those that the user expects, so the warning is always shown
                warnings.warn(
                    f"accord no longer calls {subclass.__name__}.{name}; use {member.successor}",
                    FutureWarning,
                    stacklevel=2,
                )
        inherited: Any = super(owner, subclass)
        (original.__get__(None, subclass) if original else inherited.__init_subclass__)(**options)

    owner.__init_subclass__ = classmethod(init_subclass)  # type: ignore[assignment, method-assign]


def _accept_old_calls(owner: Any, name: str, path: str, entry: Keywords | Arguments) -> None:
    """Replace a function, a method or the constructor of a class with one that also accepts old calls."""
    if inspect.isclass(found := getattr(owner, name)):
        owner, name = found, "__new__" if issubclass(found, tuple) else "__init__"
    found = inspect.getattr_static(owner, name)
    if isinstance(found, classmethod | staticmethod):
        setattr(owner, name, type(found)(_translating(found.__func__, path, entry)))
    else:
        setattr(owner, name, _translating(found, path, entry))


def _translating(function: Callable[..., Any], path: str, entry: Keywords | Arguments) -> Callable[..., Any]:
    old_names = list(entry.renamed) if isinstance(entry, Keywords) else entry.keywords.split()
    old = frozenset(old_names)
    signature = inspect.signature(function)
    parameters = list(signature.parameters.values())
    positions = sum(parameter.kind <= parameter.POSITIONAL_OR_KEYWORD for parameter in parameters)

    @wraps(function)
    def call(*args: Any, **kwargs: Any) -> Any:
        if len(args) <= positions and (not kwargs or old.isdisjoint(kwargs)):
            return function(*args, **kwargs)
        if isinstance(entry, Keywords):
            for name in filter(kwargs.__contains__, old_names):
                new = entry.renamed[name]
                if new in kwargs:
                    raise TypeError(f"{path} got both {new} and its old name {name}; give only {new}")
                _warn(f"the parameter {name} of {path}", new)
                kwargs[new] = kwargs.pop(name)
            return function(*args, **kwargs)
        if entry.code is None:
            raise TypeError(f"this form of {path} was removed; use {entry.successor} instead")
        _warn(f"this form of {path}", entry.successor)
        return _wrapper(entry.code)(function, *args, **kwargs)

    shown = [
        inspect.Parameter(name, inspect.Parameter.KEYWORD_ONLY, default=OLD_KEYWORD) for name in old_names
    ]
    vars(call)["__signature__"] = signature.replace(
        parameters=sorted([*parameters, *shown], key=lambda parameter: parameter.kind)
    )
    return call
