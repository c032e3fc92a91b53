"""Quota: how many votes a proposal needs, as a number or as a word such as "majority"."""

from collections.abc import Callable, Mapping
from numbers import Integral
from typing import Annotated, Any

from pydantic import BeforeValidator

from ...core.errors import InputError, quote_value

__all__ = ["Quota", "read_quota", "votes_of"]

_WORDS: Mapping[str, Callable[[int], int]] = {
    "majority": lambda n: n // 2 + 1,
    "two-thirds": lambda n: -(-2 * n // 3),
    "unanimity": lambda n: n,
}


def read_quota(quota: Any) -> Any:
    """Read a word, a number, or a number as text."""
    if isinstance(quota, str) and quota in _WORDS:
        return quota
    number = isinstance(quota, Integral) or (isinstance(quota, str) and quota.isdecimal())
    if number and not isinstance(quota, bool) and int(quota) >= 1:
        return int(quota)
    raise InputError(
        f"{quote_value(quota)} is not a quota", f"use a number of votes from 1, or one of {', '.join(_WORDS)}"
    )


Quota = Annotated[int | str, BeforeValidator(read_quota)]
"""A number of votes from 1, or "majority" (more than half), "two-thirds" (at least two thirds) or "unanimity"."""


def votes_of(quota: int | str, n: int) -> int:
    """Return the number of votes that a quota requires among n parties.

    >>> votes_of("majority", 10), votes_of("two-thirds", 10), votes_of("unanimity", 10), votes_of(4, 10)
    (6, 7, 10, 4)
    """
    return _WORDS[quota](n) if isinstance(quota, str) else quota
