"""Add placeholders for old names to a module that Python has just executed."""

import inspect
import sys
import warnings
from collections.abc import Callable, Mapping
from functools import partial, wraps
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
        if name == "__call__":
            owner: Any = _own_class(import_module(f"{module.__name__}.{class_name}"))
        else:
            owner = vars(module)[class_name] if class_name else module
        if isinstance(entry, Keywords | Arguments):
            _accept_old_calls(owner, name, path, entry)
        elif class_name:
            is_field = isinstance(entry, Alias) and entry.target in getattr(owner, "__dataclass_fields__", ())
            member = (_Field if is_field else _Member)(class_name, name, entry)
            members.setdefault(owner, {})[name] = member
            setattr(owner, name, member)
        else:
            names[name] = entry
    if names:
        get = vars(module)["__getattr__"] = _with_old_names(module, names)
        if taken := names.keys() & vars(module).keys():
            _shadow(module, taken, get)
    for owner, old in members.items():
        _watch_subclasses(owner, old)


def _own_class(module: ModuleType, **members: Any) -> type:
    """Give a module a class of its own, and return this class."""
    module.__class__ = type("module", (type(module),), members)
    return type(module)


def _shadow(module: ModuleType, names: set[str], get: Callable[..., Any]) -> None:
    """Serve old names that the module uses for something else. Its own code does not see these properties."""
    _own_class(
        module,
        __dir__=lambda _: vars(module).keys() - names,
        **{name: property(partial(get, name)) for name in names},
    )


def _load(address: str, package: str = "accord") -> Any:
    module, _, name = address.partition(":")
    return getattr(import_module(f"{package}.{module}"), name)


def _wrapper(address: str) -> Any:
    return _load(address, f"{__package__}.wrappers")


def _warn(old: str, successor: str, *, stacklevel: int = 3) -> None:
    warnings.warn(f"{old} is deprecated; use {successor}", DeprecationWarning, stacklevel=stacklevel)


def _with_old_names(module: ModuleType, entries: Mapping[str, _Served]) -> Callable[..., Any]:
    """Return the function ``__getattr__`` of a module (PEP 562)."""
    lazy_names = vars(module).get("__getattr__")

    def get(name: str, _: ModuleType = module) -> Any:  # a property also passes the module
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
        self.path = f"{class_name}.{name}".removesuffix(".__call__")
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


class _Field(_Member):
    """An old field of a dataclass. An assignment changes today's field."""

    def __set__(self, instance: Any, value: Any) -> None:
        assert isinstance(self.entry, Alias)
        _warn(self.path, self.successor)
        setattr(instance, self.entry.target, value)


def _watch_subclasses(owner: type, members: Mapping[str, _Member]) -> None:
    """Let accord call a user's override of a renamed method, or warn that it does not."""
    original = vars(owner).get("__init_subclass__")

    def init_subclass(subclass: Any, /, **options: Any) -> None:
        for name, member in members.items():
            source = next(base for base in subclass.__mro__ if name in vars(base))
            if not member.is_overridden_in(source) or source.__module__.startswith("accord."):
                continue
            if any({source, owner} <= {*base.__mro__} for base in subclass.__bases__):
                continue  # a base class already had this override; otherwise it is new, or comes from a mixin
            target = member.entry.target if isinstance(member.entry, Alias) else ""
            if hasattr(owner, target) and target not in vars(subclass) | vars(source):
                _warn(member.path, member.successor, stacklevel=_class_statement() + 1)
                setattr(subclass, target, vars(source)[name])
            else:  # the results can differ from those that the user expects, so the warning is always shown
                warnings.warn(
                    f"accord no longer calls {subclass.__name__}.{name}; use {member.successor}",
                    FutureWarning,
                    stacklevel=_class_statement(),
                )
        inherited: Any = super(owner, subclass)
        (original.__get__(None, subclass) if original else inherited.__init_subclass__)(**options)

    owner.__init_subclass__ = classmethod(init_subclass)  # type: ignore[assignment, method-assign]


def _class_statement() -> int:
    """Return the stack level of the statement that creates a subclass. Metaclasses and other hooks are skipped."""
    level = 2
    while sys._getframe(level).f_code.co_name in ("__new__", "__init_subclass__", "init_subclass"):
        level += 1
    return level


def _accept_old_calls(owner: Any, name: str, path: str, entry: Keywords | Arguments) -> None:
    """Replace a function, a method or the constructor of a class with one that also accepts old calls."""
    if inspect.isclass(found := getattr(owner, name)):
        owner, name = found, "__new__" if issubclass(found, tuple) else "__init__"
    found = inspect.getattr_static(owner, name)
    if isinstance(found, classmethod | staticmethod):
        setattr(owner, name, type(found)(_translating(found.__func__, path, entry)))
    elif not inspect.isroutine(found):
        # a component or a prediction must keep its attributes and methods, so only its call is replaced
        call = _translating(wraps(found, updated=())(partial(type(found).__call__, found)), path, entry)
        found.__signature__ = inspect.signature(call)
        found.__class__ = type(type(found).__name__, (type(found),), {"__call__": staticmethod(call)})
    else:
        setattr(owner, name, _translating(found, path, entry))


def _translating(function: Callable[..., Any], path: str, entry: Keywords | Arguments) -> Callable[..., Any]:
    old_names = list(entry.renamed) if isinstance(entry, Keywords) else entry.keywords.split()
    old = frozenset(old_names)
    signature = inspect.signature(function)
    parameters = list(signature.parameters.values())
    positions = sum(parameter.kind <= parameter.POSITIONAL_OR_KEYWORD for parameter in parameters)
    mark, size = (entry.mark, entry.size) if isinstance(entry, Arguments) else (None, 0)

    @wraps(function)
    def call(*args: Any, **kwargs: Any) -> Any:
        is_marked = mark and len(args) > mark[0] and mark[1](args[mark[0]])
        is_marked = is_marked or (size and size == len(args) + len(kwargs))
        if not is_marked and len(args) <= positions and (not kwargs or old.isdisjoint(kwargs)):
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
