"""Setting a context variable for one ``with`` block, which Python itself offers only since version 3.14."""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import TypeVar

__all__ = ["set_in_block"]

_Value = TypeVar("_Value")


@contextmanager
def set_in_block(variable: ContextVar[_Value], value: _Value) -> Iterator[None]:
    """Give a context variable a value until the block ends."""
    token = variable.set(value)
    try:
        yield
    finally:
        variable.reset(token)
