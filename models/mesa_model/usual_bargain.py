"""The result of `bargain` for two agents with the default tactic, found without playing the rounds.

Bids only rise and asks only fall, so an offer is accepted as soon as they cross. Bisection finds this round. The
arithmetic is that of `TimeDependent.plan`, so the price is exactly that of a `Table`. An agent that misreports
bargains like an honest one with another value or cost.
"""

from bisect import bisect_left, bisect_right
from collections.abc import Sequence
from functools import lru_cache
from operator import neg

import numpy as np

from ...agents.bargaining.tactics.time_dependent import TimeDependent
from ...agents.conducts import Claims, Conduct
from ...agents.conducts.honest import Honest
from ...agents.conducts.misreport import Misreport

__all__ = ["find_claimed_limits", "usual_result"]

_ROUNDING = 1e-12  # as in `Profile`


def find_claimed_limits(
    conducts: Sequence[Conduct], limits: Sequence[float], low: float, high: float
) -> list[float] | None:
    """Return the value and the cost that the buyer and the seller claim, given the true ones and the price range.

    Return None if only a `Table` can play the bargain. This is the case for conducts other than `honest` and
    `misreport`, for a true limit outside the range, and for a lie that could be a rounding error.
    """
    if min(limits) < low or max(limits) > high:
        return None

    claimed = list(limits)
    blur = 1000 * _ROUNDING * max(abs(low), abs(high))
    for seat, conduct in enumerate(conducts):
        if type(conduct) is Honest:
            continue
        if type(conduct) is not Misreport or 0 < limits[seat] - low <= blur:
            return None

        truth = low + (limits[seat] - low)  # with the rounding error of `Trade.limit`
        claims = Claims(
            truth=np.array([truth]),
            buys=np.array([seat == 0]),
            low=np.array([low]),
            high=np.array([max(truth, high)]),
        )
        claimed[seat] = float(conduct.claim(claims)[0])
        if abs(claimed[seat] - truth) <= blur:
            return None
    return claimed


def usual_result(
    prices: Sequence[float], value: float, cost: float, deadline: int
) -> tuple[float | None, int] | None:
    """Return the price, or None at the deadline, and the last round. `prices` are evenly spaced, and ascend.

    Return None if an agent can afford no price, or if rounding errors could blur two prices.
    """
    low, high, last = prices[0], prices[-1], len(prices) - 1
    buyer_best, seller_best = value - low, high - cost
    buyer_slack = _ROUNDING * max(buyer_best, abs(value - high))
    seller_slack = _ROUNDING * max(seller_best, abs(low - cost))
    blur = 10 * max(buyer_slack, seller_slack, _ROUNDING * abs(low))
    if buyer_best < 0 or seller_best < 0 or prices[1] - low <= blur:
        return None
    shares, minus_value, minus_cost = _shares(deadline), (-value).__add__, (-cost).__add__

    def offer(number: int) -> int:
        if number % 2:
            return bisect_left(prices, seller_best * shares[number] - seller_slack, hi=last, key=minus_cost)
        return bisect_right(prices, buyer_slack - buyer_best * shares[number], lo=1, key=minus_value) - 1

    def is_accepted(number: int) -> bool:
        offered, planned = offer(number), offer(number + 1)
        return offered <= planned if number % 2 else offered >= planned

    # there is no deal while the two demands add up to more than the whole gain
    feasible = (value - cost + 2 * blur) / (buyer_best + seller_best + blur)
    earliest = bisect_left(shares, -feasible, lo=1, key=neg) - 1
    number = bisect_left(range(deadline), True, lo=earliest, key=is_accepted)
    return (prices[offer(number)], number) if number < deadline else (None, deadline - 1)


@lru_cache(maxsize=16)
def _shares(deadline: int) -> list[float]:
    """Return the share of its greatest gain that an agent demands in each round, and at the deadline."""
    shares: list[float] = (1 - TimeDependent().conceded(np.arange(deadline + 1) / deadline)).tolist()
    return shares
