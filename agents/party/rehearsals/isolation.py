"""Keep the copies of a rehearsal from leaving traces that the real agents or the user could see."""

import random
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack, contextmanager, redirect_stdout, suppress
from functools import partial
from inspect import isfunction
from operator import is_
from typing import Any

import numpy as np

from ....core.code_owners import is_own_definition
from ....core.debugging import DebuggerOutput

__all__ = ["undo_side_effects"]


@contextmanager
def undo_side_effects(classes: Iterable[type], model: object) -> Iterator[None]:
    """Hide the output of a block, and then restore what agents of these classes can share.

    These are the global random generators, the class attributes and global variables, and the lists, dicts and sets in
    them, in closures and in the model.
    """
    own_classes = {base for kind in classes for base in kind.__mro__ if is_own_definition(base)}
    methods = [method for kind in own_classes for method in vars(kind).values() if isfunction(method)]
    modules = {id(method.__globals__): method.__globals__ for method in methods}.values()

    shared = [*modules, *_list_enclosed_values(methods)]
    for names in (*modules, *map(vars, own_classes), vars(model)):
        shared += [value for name, value in names.items() if not name.startswith("__")]

    with ExitStack() as stack:
        stack.callback(random.setstate, random.getstate())
        stack.callback(np.random.set_state, np.random.get_state())  # noqa: NPY002
        for kind in own_classes:
            stack.callback(_restore_class, kind, dict(vars(kind)))
        for value in shared:
            if isinstance(value, dict | list | set):
                stack.callback(_prepare_restoring(value))
        stack.enter_context(redirect_stdout(DebuggerOutput()))
        yield


def _list_enclosed_values(methods: Iterable[Any]) -> list[object]:
    values = []
    for method in methods:
        for cell in method.__closure__ or ():
            with suppress(ValueError):  # the variable has no value yet
                values.append(cell.cell_contents)
    return values


def _prepare_restoring(container: dict[Any, Any] | list[Any] | set[Any]) -> Callable[[], None]:
    """Return a function that gives a container its present content again."""
    if isinstance(container, dict):
        return partial(_restore_dict, container, dict(container))
    return partial(_restore_items, container, list(container))


def _restore_dict(container: dict[Any, Any], before: dict[Any, Any]) -> None:
    for key in container.keys() - before.keys():
        del container[key]
    for key, value in before.items():
        if key not in container or container[key] is not value:
            container[key] = value


def _restore_items(container: list[Any] | set[Any], before: list[Any]) -> None:
    if len(container) == len(before) and all(map(is_, container, before)):
        return
    container.clear()
    if isinstance(container, list):
        container.extend(before)
    else:
        container.update(before)


def _restore_class(kind: type, before: dict[str, Any]) -> None:
    for name in vars(kind).keys() - before.keys():
        delattr(kind, name)
    for name, value in before.items():
        if name not in vars(kind) or vars(kind)[name] is not value:
            setattr(kind, name, value)
