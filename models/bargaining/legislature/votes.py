"""Votes as people state them: a quota can be a share of all votes, and weights can have decimals."""

from collections.abc import Sequence
from decimal import Decimal
from fractions import Fraction
from math import ceil
from numbers import Integral
from typing import Annotated, Any, Final

from pydantic import BeforeValidator

from ....agents.messages.quota import read_quota, votes_of
from ....core.errors import InputError, quote_value
from ...spreadsheets.decimals import number_in

__all__ = ["QuotaOrShare", "needed_votes", "scale_of"]

_DECIMALS: Final = 8


def _read(quota: Any) -> Any:
    """Read a share from above 0 to 1, or another quota. The share 1.0 must not be equal to one vote."""
    is_count = isinstance(quota, Integral) or (isinstance(quota, str) and quota.isdecimal())
    share = None if is_count else number_in(str(quota))
    if share is not None and 0 < share <= 1:
        return "unanimity" if share == 1 else share
    try:
        return read_quota(quota)
    except InputError as error:
        raise InputError(f"{error}, or a share such as 0.65 or 65%") from None


QuotaOrShare = Annotated[int | float | str, BeforeValidator(_read)]
"""A number of votes, a word such as "majority", or the least share of all votes, such as 0.65 or "65%"."""


def needed_votes(quota: float | str, total: int, scale: int = 1) -> int:
    """Return the number of votes that a quota requires. A number of votes is multiplied by the `scale` of the weights.

    >>> needed_votes(0.55, 100), needed_votes(5 / 6, 6), needed_votes(0.65, 27), needed_votes(65, 1000, 10)
    (55, 5, 18, 650)
    """
    if isinstance(quota, str):
        return votes_of(quota, total)
    if isinstance(quota, int):
        return quota * scale
    # the float 0.55 is a little more than 55/100, which must not cost a further vote
    simple = Fraction(quota).limit_denominator(10**6)
    return ceil((simple if float(simple) == quota else Fraction(repr(quota))) * total)


def scale_of(weights: Sequence[float]) -> int:
    """Return the least power of ten that turns all weights into whole numbers.

    >>> scale_of([40, 60]), scale_of([40.5, 0.25]), scale_of([0.1 + 0.2, 0.7])
    (1, 100, 10)

    Raises
    ------
    InputError
        If a weight has too many decimals.
    """
    most = 0
    for weight in (weight for weight in weights if not isinstance(weight, int)):
        decimals = -int(Decimal(f"{weight:.14g}").normalize().as_tuple().exponent)
        if decimals > _DECIMALS:
            raise InputError(
                f"the weight {quote_value(weight)} has more than {_DECIMALS} decimals",
                "round the weights, or give whole numbers, such as numbers of shares",
            )
        most = max(most, decimals)
    return int(10**most)
