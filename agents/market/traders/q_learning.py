"""Estimate the worth of each price from one's own gain, and mostly choose the best one.

**Trader.** In each period, a party chooses one of `prices` prices between its value or cost and the best allowed price.
It has an estimate Q for each choice, and takes the greatest one; ties are broken at random. With the probability
``explore * exp(-decay * t)``, it makes a random choice instead, where t is the number of earlier periods. After the
period, the estimate of its choice moves by the share `rate` towards ``gain + discount * max(Q)``. The party has no
states, so it cannot react to what others did. All estimates start at `optimism` times the worth of gaining the whole
range of allowed prices in every period. A party with several units can gain more. All its estimates then rise by what
the start lacked, so that it still tries every choice.
**Known.** Two such bidders with equal values learn low bids in a first-price auction, but not in a second-price auction
[1]_. The default rates are those of this paper. They need about 100,000 periods in the first case, and up to a million
in the second. The low bids need high initial Q-values: with ``optimism=0``, bids stay high. ``discount=0`` is no
shortcut, because most such runs also end at high bids.
**Names.** Stateless Q-learning, epsilon-greedy bandit with optimistic initial values.

References
----------
.. [1] M. Banchio, A. Skrzypacz, "Artificial intelligence and auction design", Proceedings of the 23rd ACM Conference on
       Economics and Computation (2022), doi:10.1145/3490486.3538244.

Examples
--------
>>> from accord.agents.market.traders import Asked, Report
>>> seats = Seats(np.array([True]), 0, 100)
>>> mind = QLearning(prices=3, rate=0.5, discount=0, explore=0).mind(seats, np.random.default_rng(1))
>>> mind.prices(Asked(np.arange(1), seats.buys, np.array([80.0]), 0, 100, np.array([0.5])))
array([40.])
>>> mind.period_ends(Report(1, {0: 40.0}, []))
>>> mind.scores
{0: [1.0, 0.7, 1.0]}
"""

from math import exp

import numpy as np
from pydantic import Field, NonNegativeFloat

from ....core.fields import Proportion
from . import Mind, Seats
from ._reinforced import Choices, Reinforced

__all__ = ["QLearning"]


class QLearning(Reinforced):
    """Learn the worth of each price. This needs thousands of periods."""

    rate: float = Field(
        0.05,
        gt=0,
        le=1,
        title="Learning rate",
        description="share by which an estimate moves towards its target",
    )
    discount: float = Field(
        0.99,
        ge=0,
        lt=1,
        title="Discount factor",
        description="weight of the next period's gain; a lower one also lowers the initial Q-values",
    )
    explore: Proportion = Field(
        0.025,
        title="Initial exploration probability",
        description="probability of a random choice in the first period",
    )
    decay: NonNegativeFloat = Field(
        0.0002,
        title="Decay rate of exploration (per period)",
        description="rate for each period at which this probability falls; 0: it is constant",
    )
    optimism: float = Field(
        1.0,
        ge=0,
        le=1000,
        title="Initially expected gain (share of price range)",
        description="gain for each period that a party expects at first, as a share of the range of allowed prices",
    )

    def mind(self, seats: Seats, rng: np.random.Generator) -> Mind:
        """Return equal estimates for all choices."""
        return _Estimates(self, seats)


class _Estimates(Choices):
    """The estimates of all parties."""

    def __init__(self, trader: QLearning, seats: Seats) -> None:
        super().__init__(trader.prices, trader.optimism / (1 - trader.discount), seats)
        self._trader, self._explore = trader, trader.explore
        self._greatest: dict[int, float] = {}  # of the parties that have gained more than the price range

    def period_begins(self, period: int) -> None:
        """Lower the probability of a random choice."""
        self._explore = self._trader.explore * exp(-self._trader.decay * (period - 1))

    def choose(self, scores: list[float], luck: float) -> int:
        if luck < self._explore:
            return int(luck / self._explore * len(scores))
        best = max(scores)
        if scores.count(best) == 1:
            return scores.index(best)
        ties = [choice for choice, score in enumerate(scores) if score == best]
        return ties[min(int((luck - self._explore) / (1 - self._explore) * len(ties)), len(ties) - 1)]

    def learn(self, party: int, choice: int, gain: float) -> None:
        scores, trader = self.scores[party], self._trader
        if gain > 1 and (more := gain - self._greatest.get(party, 1)) > 0:
            self._greatest[party] = gain
            scores[:] = [score + more * self._initial for score in scores]
        scores[choice] += trader.rate * (gain + trader.discount * max(scores) - scores[choice])
