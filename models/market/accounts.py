"""The accounts of a market: the money, the units and the gain of each trader, and the tax of the state."""

from functools import lru_cache
from typing import NamedTuple

import numpy as np

from .ticks import digits

__all__ = ["Accounts", "Payment"]


class Payment(NamedTuple):
    """A payment for which the buyer gets no unit. The price is in ticks."""

    period: int
    buyer: int
    seller: int
    price: int


@lru_cache(maxsize=20_000)  # rounding is slow, and prices repeat
def _ticks_to_money(ticks: float, tick: float, digits: int) -> float:
    return round(ticks * tick, digits)


class Accounts:
    """The accounts of n traders. Money is counted in ticks, so its sums are exact.

    Parameters
    ----------
    n, tick
        The number of traders, and the tick.
    tax
        The tax for each unit, in ticks. The seller pays it out of the price.

    Attributes
    ----------
    money, goods : lists of n
        For each trader, the money received minus the money paid, in ticks, and the units bought minus the units sold.
    gains : (n,) array
        Gain of each trader, computed with its true values or costs.
    latest : list of n
        The part of `gains` since the last call of `open`.
    taxes : int
        The money that the state has received, in ticks.
    payments : list of Payment
        The money that buyers paid without getting a unit.
    fines : list of n
        For each trader, the deposits lost minus those received, in ticks. The operator of the market has their sum.
    """

    def __init__(self, n: int, tick: float, tax: int = 0) -> None:
        self.tax = tax
        self._tick = tick
        self._digits = digits(tick)

        self.money = [0] * n
        self.goods = [0] * n
        self.gains = np.zeros(n)
        self.fines = [0] * n
        self.taxes = 0
        self.payments: list[Payment] = []
        self.open()

    def open(self) -> None:
        """Start a period. Its gains are summed separately, because a difference of large totals is not exact."""
        self.latest = [0.0] * len(self.money)

    def _add_gain(self, node: int, amount: float) -> None:
        self.gains[node] = self.gains.item(node) + amount  # faster than +=
        self.latest[node] += amount

    def amount(self, ticks: float) -> float:
        """Return a number of ticks in money."""
        return _ticks_to_money(float(ticks), self._tick, self._digits) if ticks else float(ticks)

    def settle(self, buyer: int, seller: int, price: float, value: float, cost: float) -> float:
        """Move a unit with this value and cost to the buyer, and its price in ticks to the seller and the state.

        Return the price in money.
        """
        ticks = int(price)
        self.money[buyer] -= ticks
        self.money[seller] += ticks - self.tax
        self.taxes += self.tax
        self.goods[buyer] += 1
        self.goods[seller] -= 1

        paid = self.amount(price)
        received = self.amount(price - self.tax) if self.tax else paid
        self._add_gain(buyer, value - paid)
        self._add_gain(seller, received - cost)
        return paid

    def pay(self, payment: Payment) -> None:
        """Record and make a payment outside a deal."""
        self.payments.append(payment)
        self.transfer(payment.buyer, payment.seller, payment.price)

    def transfer(self, buyer: int, seller: int, ticks: int) -> None:
        """Move money from a buyer to a seller. There is no tax, because no unit is sold."""
        for node, sign in ((buyer, -1), (seller, 1)):
            self.money[node] += sign * ticks
            self._add_gain(node, sign * self.amount(ticks))

    def fine(self, trader: int, receiver: int | None, ticks: int) -> None:
        """Move a trader's deposit to another trader, or to the operator of the market if `receiver` is None."""
        for node, lost in ((trader, ticks), (receiver, -ticks)):
            if node is not None:
                self.fines[node] += lost
                self.money[node] -= lost
                self._add_gain(node, -self.amount(lost))

    def fined(self, trader: int) -> float:
        """Return the `fines` of a trader in money."""
        return self.amount(self.fines[trader])

    def deliver(self, buyer: int, seller: int, value: float, cost: float) -> None:
        """Move a unit to a buyer who does not pay. There is no tax, because the seller receives no money."""
        self.goods[buyer] += 1
        self.goods[seller] -= 1
        self._add_gain(buyer, value)
        self._add_gain(seller, -cost)
