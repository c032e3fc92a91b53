"""Calls: the time for which a cache may keep a result of the user's code.

The user's code can read variables and files, and its methods can be replaced. Its results are therefore valid only
during one call of accord, such as a sweep, a search, a measure or the creation of a model. Each call has an id, and a
cache adds this id to the key of such a result. A call inside another one, such as a sweep of a search, keeps the id.
"""

from collections.abc import Callable
from contextlib import AbstractContextManager
from contextvars import ContextVar
from functools import wraps
from typing import ParamSpec, TypeVar
from uuid import uuid4

from .context_variables import set_in_block

__all__ = ["cache_on_part", "count_as_one_call", "enter_call", "identify_call"]

_Arguments = ParamSpec("_Arguments")
_Result = TypeVar("_Result")

_call_id: ContextVar[str] = ContextVar("call_id", default="")


def identify_call() -> str:
    """Return the id of the call in progress. Outside any call, the id is new each time, so that nothing is shared.

    >>> identify_call() == identify_call()
    False
    >>> with enter_call(identify_call()):
    ...     identify_call() == identify_call()
    True
    """
    return _call_id.get() or uuid4().hex


def enter_call(call_id: str) -> AbstractContextManager[None]:
    """Let a block belong to a call, which can have begun in another thread or process."""
    return set_in_block(_call_id, call_id)


def count_as_one_call(function: Callable[_Arguments, _Result]) -> Callable[_Arguments, _Result]:
    """Decorate a function during which the results of the user's code may be shared. It must not be a generator."""

    @wraps(function)
    def call(*values: _Arguments.args, **named: _Arguments.kwargs) -> _Result:
        if _call_id.get():
            return function(*values, **named)
        with enter_call(identify_call()):
            return function(*values, **named)

    return call


def cache_on_part(part: object, name: str, compute: Callable[[], _Result], *, has_user_code: bool) -> _Result:
    """Return ``compute()``, and keep the result in the part: with code of the user, only for the present call."""
    call_id = identify_call() if has_user_code else ""
    attribute = f"_{name}_of_call"
    known: tuple[str, _Result] | None = vars(part).get(attribute)
    if known is None or known[0] != call_id:
        known = vars(part)[attribute] = call_id, compute()
    return known[1]
