"""Frozen values: the variables of the user that become constants when numba compiles a function."""

from collections.abc import Callable
from types import ModuleType
from typing import Any

from .calls import identify_call
from .code_owners import is_user_code
from .lazy_globals import resolve_global
from .parameters import is_of_accord
from .signatures import nested_code

__all__ = ["describe_frozen_values"]


def describe_frozen_values(function: Callable[..., Any]) -> tuple[str, ...]:
    """Return a key that changes with the user's variables that a function reads; empty if it reads none.

    Only numbers are compared. Any other value, such as an array or a module of the user, counts as new in each call.
    """
    if is_of_accord(function):
        return ()

    variables = function.__globals__
    names = [name for code in nested_code(function.__code__) for name in code.co_names]
    values = [resolve_global(variables, name) for name in names if name in variables]  # numba cannot do this
    values += [cell.cell_contents for cell in function.__closure__ or ()]
    own_values = [value for value in values if not _is_library_code(value)]
    return tuple(repr(value) if isinstance(value, int | float) else identify_call() for value in own_values)


def _is_library_code(value: Any) -> bool:
    if isinstance(value, ModuleType):
        return not is_user_code(value.__name__)
    return callable(value) and not is_user_code(str(getattr(value, "__module__", "__main__")))
