"""Add the old names to a module that Python has just executed."""

import copyreg
from collections.abc import Callable, Mapping
from importlib import import_module
from types import ModuleType
from typing import Any

from .calls import accept_old_calls
from .entries import Alias, Arguments, Entry, Keywords, Removed, Served, Wrapper
from .members import add_members
from .successors import load, warn, wrapper

__all__ = ["add_old_names"]


def add_old_names(module: ModuleType, entries: Mapping[str, Entry]) -> None:
    """Add the old names in the table of a module to this module and its classes."""
    served: dict[str, dict[str, Served]] = {}  # by the name of the class; the module itself has an empty name
    for path, entry in entries.items():
        class_name, _, name = path.rpartition(".")
        if isinstance(entry, Keywords | Arguments):
            accept_old_calls(vars(module)[class_name] if class_name else module, name, path, entry)
        else:
            served.setdefault(class_name, {})[name] = entry
    for class_name, names in served.items():
        if not class_name:
            vars(module)["__getattr__"] = _with_old_names(module, names)
        elif "__call__" in names:
            add_members(_own_class(import_module(f"{module.__name__}.{class_name}")), class_name, names)
        else:
            add_members(vars(module)[class_name], class_name, names)


def _own_class(module: ModuleType) -> type:
    """Give a module a class of its own, and return this class. Workers still get the module by its name."""
    kind = module.__class__ = type("module", (ModuleType,), {})
    copyreg.pickle(kind, lambda _: (import_module, (module.__name__,)))
    return kind


def _with_old_names(module: ModuleType, entries: Mapping[str, Served]) -> Callable[..., Any]:
    """Return the function ``__getattr__`` of a module (PEP 562)."""
    lazy_names = vars(module).get("__getattr__")

    def get(name: str) -> Any:
        old = f"{module.__name__}.{name}"
        match entries.get(name):
            case Alias(target):
                address = target if ":" in target else f"{module.__name__.partition('.')[2]}:{target}"
                warn(old, f"accord.{address.replace(':', '.')}")
                return load(address)
            case Wrapper(code, successor):
                warn(old, successor)
                return wrapper(code)
            case Removed(successor):
                # ``from module import name`` would replace the text of an AttributeError
                raise ImportError(f"{old} was removed; use {successor} instead")
        if lazy_names:
            return lazy_names(name)
        raise AttributeError(f"module {module.__name__!r} has no attribute {name!r}")

    return get
