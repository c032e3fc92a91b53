"""Holdings are counted in whole units, so rounding can never create or destroy goods."""

import numpy as np

from ...agents.exchange.exchanges import ExchangeRule
from ...agents.exchange.exchanges._base import Units
from ...core.errors import InputError
from .endowments import Endowment

__all__ = ["counted"]

# Greatest number of bits for the total amount of a good. 62 bits are safe in sums of 64-bit integers. Floats represent
# integers of up to 53 bits exactly.
_DIVISIBLE, _COINS = 62, 53


def counted(
    rule: ExchangeRule, endowment: Endowment, n: int, rng: np.random.Generator, debt: float = 0.0
) -> tuple[Units, float]:
    """Return the initial holdings of n parties, (goods, n) in units, and the size of a unit.

    For indivisible goods, a unit is 1. For divisible goods, it is the smallest power of two with which the total
    amount, rounded to a float, still fits into 62 bits. This total includes the money that the parties may borrow,
    which is `debt` for each party. The returned holdings do not include it.

    Raises InputError if the total amount of a good is 0 or too large, an amount of coins is not a whole number, or a
    party has no price because it lacks a good.

    Examples
    --------
    >>> from accord.agents.exchange.exchanges.coin import Coin
    >>> from accord.models.exchange.endowments.equal import Equal
    >>> counted(Coin(), Equal(amount=3), 4, np.random.default_rng(1))
    (array([[3, 3, 3, 3]]), 1.0)
    """
    amounts = endowment.build(n, rule.goods, rng)
    with np.errstate(over="ignore"):
        total = float(amounts.sum(axis=0).max())
    if not total < np.inf or (rule.whole and total > 2.0**_COINS):
        raise InputError(
            f"endowment={endowment}: the total amount {total:g} of a good is too large", "use smaller amounts"
        )
    total += n * debt
    if not total < np.inf or (rule.whole and total > 2.0**_COINS):
        raise InputError(
            f"debt={debt:g}: {n} parties could borrow too much money in total", "use a smaller limit"
        )
    unit = 1.0 if rule.whole or not total else 2.0 ** (np.frexp(total)[1] - _DIVISIBLE)
    units = np.floor(amounts / unit)
    if rule.whole and not endowment.is_random and (units != amounts).any():
        part = amounts[units != amounts][0]
        raise InputError(
            f"endowment={endowment}: {part:g} is not a whole number of coins", "use whole numbers"
        )
    if debt and amounts.any() and not rule.whole and not units.any():
        raise InputError(
            f"debt={debt:g} is too large compared with endowment={endowment}", "use a smaller limit"
        )
    if not (units.sum(axis=0) > 0).all():
        raise InputError(f"endowment={endowment}: the total amount of a good is 0", "use an amount > 0")
    if rule.priced and not units.all():
        node = int(np.argmin(units.all(axis=1)))
        if amounts[node].all():
            raise InputError(
                f"endowment={endowment}: party {node} has too little of a good compared with the total",
                f"give it at least {unit:g}",
            )
        raise InputError(
            f"endowment={endowment}: party {node} lacks a good and therefore has no price for it",
            "give each party some of each good",
        )
    return units.T.astype(np.int64, order="C"), float(unit)
