"""The variables of a closure. `inspect.getclosurevars` disassembles the function, which is too slow for each run."""

from contextlib import suppress
from types import FunctionType
from typing import Any

__all__ = ["read_closure_variables"]


def read_closure_variables(function: FunctionType) -> dict[str, Any]:
    """Return the variables that a function has from the functions around it."""
    variables = {}
    for name, cell in zip(function.__code__.co_freevars, function.__closure__ or (), strict=True):
        with suppress(ValueError):  # the variable has no value yet
            variables[name] = cell.cell_contents
    return variables
