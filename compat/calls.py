"""Let today's functions, methods and classes accept the calls of released versions."""

import inspect
from collections.abc import Callable
from functools import partial, wraps
from typing import Any

from ..core.signatures import read_signature
from .entries import Arguments, Keywords
from .successors import warn, wrapper

__all__ = ["OLD_KEYWORD", "accept_old_calls"]


class _OldKeyword:
    def __repr__(self) -> str:
        return "<deprecated>"


OLD_KEYWORD = _OldKeyword()
"""The default that signatures show for an old keyword."""


def accept_old_calls(owner: Any, name: str, path: str, entry: Keywords | Arguments) -> None:
    """Replace a function, a method or the constructor of a class with one that also accepts old calls."""
    if inspect.isclass(found := getattr(owner, name)):
        owner, name = found, "__new__" if issubclass(found, tuple) else "__init__"
    found = inspect.getattr_static(owner, name)
    if isinstance(found, classmethod | staticmethod):
        setattr(owner, name, type(found)(_translating(found.__func__, path, entry)))
    elif not inspect.isroutine(found):
        # a component or a prediction must keep its attributes and methods, so only its call is replaced
        call = _translating(wraps(found, updated=())(partial(type(found).__call__, found)), path, entry)
        found.__signature__ = read_signature(call)
        kind = type(found)
        found.__class__ = type(
            kind.__name__, (kind,), {"__call__": staticmethod(call), "__module__": kind.__module__}
        )
    else:
        setattr(owner, name, _translating(found, path, entry))


def _translating(function: Callable[..., Any], path: str, entry: Keywords | Arguments) -> Callable[..., Any]:
    old_names = list(entry.renamed) if isinstance(entry, Keywords) else entry.keywords.split()
    old = frozenset(old_names)
    signature = read_signature(function)
    parameters = list(signature.parameters.values())
    positions = sum(parameter.kind <= parameter.POSITIONAL_OR_KEYWORD for parameter in parameters)
    value, count = (entry.old_value, entry.old_count) if isinstance(entry, Arguments) else (None, 0)

    @wraps(function)
    def call(*args: Any, **kwargs: Any) -> Any:
        is_old = value is not None and len(args) > value[0] and value[1](args[value[0]])
        is_old = is_old or 0 < count == len(args) + len(kwargs)
        if not is_old and len(args) <= positions and (not kwargs or old.isdisjoint(kwargs)):
            return function(*args, **kwargs)
        if isinstance(entry, Keywords):
            for name in filter(kwargs.__contains__, old_names):
                new = entry.renamed[name]
                if new in kwargs:
                    raise TypeError(f"{path} got both {new} and its old name {name}; give only {new}")
                warn(f"the parameter {name} of {path}", new)
                kwargs[new] = kwargs.pop(name)
            return function(*args, **kwargs)
        if entry.code is None:
            raise TypeError(f"this form of {path} was removed; use {entry.successor} instead")
        warn(f"this form of {path}", entry.successor)
        return wrapper(entry.code)(function, *args, **kwargs)

    shown = [
        inspect.Parameter(name, inspect.Parameter.KEYWORD_ONLY, default=OLD_KEYWORD) for name in old_names
    ]
    vars(call)["__signature__"] = signature.replace(
        parameters=sorted([*parameters, *shown], key=lambda parameter: parameter.kind)
    )
    return call
