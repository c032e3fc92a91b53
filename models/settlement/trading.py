"""Deals between neighbours: who trades with whom, and at which price.

Each deal is about one unit. Its price is the mean of the prices that buyer and seller hold, rounded to the smallest
unit of money. A trader agrees if the unit is worth the price to it. If the price misses its value or cost only by the
error of the search, the price is its value or cost. The buyers of the most valuable units choose first, and choose the
neighbour with the lowest cost.
"""

from collections.abc import Collection, Mapping, Sequence
from math import ceil, floor
from typing import NamedTuple

__all__ = ["Agreed", "strike"]

_ROUNDING = 1e-9  # a value or cost this close to a whole number of money units counts as this number


class Agreed(NamedTuple):
    """A deal: the nodes of buyer and seller, and the price in the smallest units of money."""

    buyer: int
    seller: int
    price: int


def strike(
    sellers: Mapping[int, Sequence[int]],
    worths: Sequence[Sequence[float]],
    prices: Sequence[float],
    apart: Collection[tuple[int, int]] = (),
    error: float = 0.0,
) -> list[Agreed]:
    """Return the deals of a period.

    Parameters
    ----------
    sellers
        For each buyer, the sellers that it can deal with: its neighbours.
    worths
        For each trader, the values or costs of the units that it wants to trade, best first, in the smallest units of
        money.
    prices : (n,)
        The price that each trader holds, in the smallest units of money.
    apart
        Pairs of a buyer and a seller that do not deal with each other.
    error
        Greatest error of the prices, in the smallest units of money.

    Examples
    --------
    >>> strike({0: [2], 1: [2]}, worths=[[9.0], [7.0], [2.0, 6.0]], prices=[6.0, 6.4, 6.0])
    [Agreed(buyer=0, seller=2, price=6), Agreed(buyer=1, seller=2, price=6)]
    """
    units_sold = [0] * len(worths)
    wanted_units = [(worth, buyer) for buyer in sellers for worth in worths[buyer]]
    wanted_units.sort(key=lambda unit: -unit[0])  # by their worth, the most valuable units first

    deals = []
    for worth, buyer in wanted_units:
        best_deal: Agreed | None = None
        best_cost = 0.0  # matters only if there is a best deal
        highest_price = floor(worth + _ROUNDING)
        for seller in sellers[buyer]:
            next_unit = units_sold[seller]
            if next_unit == len(worths[seller]) or (buyer, seller) in apart:
                continue
            cost = worths[seller][next_unit]
            is_too_expensive = cost - _ROUNDING > highest_price
            has_better_seller = best_deal is not None and cost >= best_cost
            if is_too_expensive or has_better_seller:
                continue

            # Move the mean price into the range that both accept. The deal is possible if it moves by at most `error`.
            mean_price = round((prices[buyer] + prices[seller]) / 2)
            lowest_price = ceil(cost - _ROUNDING)
            price = min(max(mean_price, lowest_price), highest_price)
            if abs(price - mean_price) <= error:
                best_deal = Agreed(buyer, seller, price)
                best_cost = cost

        if best_deal is not None:
            deals.append(best_deal)
            units_sold[best_deal.seller] += 1
    return deals
