"""Whether the messages of a user's servers may need `data`, judged from their code without running it.

The search covers the methods of a class, and the user's functions and classes that they name. It reads
bytecode, because the source of a class from an interactive session is not available.
"""

from collections.abc import Iterable
from contextlib import suppress
from dis import get_instructions
from itertools import pairwise
from types import CodeType, FunctionType, ModuleType

from ....agents.messages.mail import Mail
from ....core.code_owners import is_user_code

__all__ = ["may_use_message_data"]


def may_use_message_data(classes: Iterable[type]) -> bool:
    """Return whether the code of these servers appears to attach data to a message, or to read it."""
    pending: list[object] = [*classes]
    seen: set[int] = set()
    while pending:
        part = pending.pop()
        if id(part) in seen:
            continue
        seen.add(id(part))

        if isinstance(part, type) and is_user_code(part.__module__):
            pending += [*part.__bases__, *vars(part).values()]
        elif isinstance(part, property):
            pending.append(part.fget)
        elif isinstance(part, staticmethod | classmethod):
            pending.append(part.__func__)
        elif isinstance(part, FunctionType) and is_user_code(part.__module__ or "__main__"):
            if any(map(_mentions_data, _list_nested_code(part.__code__))):
                return True
            pending += _list_named_values(part)
    return False


def _list_nested_code(code: CodeType) -> list[CodeType]:
    codes = [code]
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            codes += _list_nested_code(constant)
    return codes


def _list_named_values(function: FunctionType) -> list[object]:
    """Return the globals, members of modules and enclosed variables that a function names."""
    names = [name for code in _list_nested_code(function.__code__) for name in code.co_names]
    named = [function.__globals__.get(name) for name in names]
    modules = [value for value in named if isinstance(value, ModuleType)]
    for module in modules:
        named += [vars(module).get(name) for name in names]

    for cell in function.__closure__ or ():
        with suppress(ValueError):  # the variable has no value yet
            named.append(cell.cell_contents)
    return named


def _mentions_data(code: CodeType) -> bool:
    """Return whether code has the keyword or attribute `data`, or unpacks as many values as a message has."""
    for constant in code.co_consts:
        if "data" in (constant if isinstance(constant, tuple) else (constant,)):
            return True

    for previous, instruction in pairwise(get_instructions(code)):
        if instruction.opname == "UNPACK_SEQUENCE" and instruction.arg == len(Mail._fields):
            return True
        # `self.data` is the server's row in a table of people
        if instruction.opname == "LOAD_ATTR" and instruction.argval == "data" and previous.argval != "self":
            return True
    return False
