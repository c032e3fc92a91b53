"""Frozen values: the variables of the user that become constants when numba compiles a function."""

from collections.abc import Callable, Iterator
from types import CodeType, ModuleType
from typing import Any

from .calls import identify_call
from .code_owners import is_user_code
from .parameters import is_of_accord

__all__ = ["describe_frozen_values"]


def describe_frozen_values(function: Callable[..., Any]) -> tuple[str, ...]:
    """Return a key that changes with the user's variables that a function reads; empty if it reads none.

    Only numbers are compared. Any other value, such as an array or a module of the user, counts as new in each call.
    """
    if is_of_accord(function):
        return ()

    variables = function.__globals__
    values = [variables[name] for name in _walk_names(function.__code__) if name in variables]
    values += [cell.cell_contents for cell in function.__closure__ or ()]
    own_values = [value for value in values if not _is_library_code(value)]
    return tuple(repr(value) if isinstance(value, int | float) else identify_call() for value in own_values)


def _walk_names(code: CodeType) -> Iterator[str]:
    yield from code.co_names
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield from _walk_names(constant)


def _is_library_code(value: Any) -> bool:
    if isinstance(value, ModuleType):
        return not is_user_code(value.__name__)
    return callable(value) and not is_user_code(str(getattr(value, "__module__", "__main__")))
