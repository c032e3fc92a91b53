"""What the traders share that learn from their own gain.

In each period, a party chooses one of `prices` evenly spaced shares. A bid lies this share of the way from the lowest
allowed price to the unit's value. An ask lies this share of the way from the highest allowed price to the unit's cost.
The same choices therefore suit all units, values and ticks.
"""

from abc import ABC, abstractmethod
from math import ceil, floor, nan
from typing import ClassVar

import numpy as np
from pydantic import Field

from . import ROUNDING, Asked, Report, Seats, Shout, Trader
from ._base import Values

__all__ = ["Choices", "Reinforced"]


class Reinforced(Trader):
    """A trader that chooses among prices, and learns only from its own gain."""

    learns: ClassVar[bool] = False  # it ignores quotes

    prices: int = Field(
        19,
        ge=2,
        le=1000,
        title="Number of price levels",
        description="number of prices to choose from; they are evenly spaced between the value or cost and the best "
        "allowed price, without these two",
    )


class Choices(ABC):
    """The mind of such traders. It computes with plain numbers, which are faster than arrays for few parties.

    Attributes
    ----------
    scores : dict
        For each party that was asked for a price, one number for each choice. The first choice claims most.
    """

    takes_arrays = True

    def __init__(self, count: int, initial: float, seats: Seats) -> None:
        self._count = count
        self._initial = initial
        self._tick = seats.tick
        self.range_widens(seats.low, seats.high)
        self.scores: dict[int, list[float]] = {}
        self._chosen: dict[int, int] = {}  # the choices of this period

    @abstractmethod
    def choose(self, scores: list[float], luck: float) -> int:
        """Return a party's choice, given a uniform random number in [0, 1)."""

    @abstractmethod
    def learn(self, party: int, choice: int, gain: float) -> None:
        """Change a party's scores. The gain is a share of the range of allowed prices, so money has no unit."""

    def prices(self, asked: Asked) -> Values:
        """Return the price of each request. A party keeps its choice until the period ends."""
        low, high = asked.low, asked.high
        chosen = self._chosen

        named = []
        columns = asked.parties.tolist(), asked.buys.tolist(), asked.limits.tolist(), asked.luck.tolist()
        for party, buys, limit, luck in zip(*columns, strict=True):
            if not (limit >= low if buys else limit <= high):  # no unit is left, or each price is a loss
                named.append(nan)
                continue

            if party not in chosen:
                if party not in self.scores:
                    self.scores[party] = [self._initial] * self._count
                chosen[party] = self.choose(self.scores[party], luck)

            share = (chosen[party] + 1) / (self._count + 1)
            if buys:
                named.append(min(floor(low + share * (limit - low) + ROUNDING), high))
            else:
                named.append(max(ceil(high - share * (high - limit) - ROUNDING), low))
        return np.array(named, dtype=float)

    def hear(self, shout: Shout) -> None:  # noqa: B027
        """Learn nothing from quotes."""

    def range_widens(self, low: float, high: float) -> None:
        """Measure gains by this price range, which is in ticks."""
        self._range = max(high - low, 1) * self._tick

    def period_ends(self, report: Report) -> None:
        """Let each party that made a choice learn from its gain."""
        for party, choice in self._chosen.items():
            self.learn(party, choice, report.gains[party] / self._range)
        self._chosen.clear()
