"""Choose each price with a probability that grows with the gains that it has brought.

**Trader.** In each period, a party chooses one of `prices` prices between its value or cost and the best allowed price.
The probability of a choice is proportional to its propensity. At first, the propensities are equal, and their sum is
`strength` times the range of allowed prices. After the period, all propensities shrink by the share `forgetting`. The
reward is the party's gain, plus its greatest loss so far, so it is never negative. The other choices share the part
`experimentation` of the reward equally, and the choice that was made gets the rest.
**Known.** The rule was made to describe how people learn in repeated games [1]_ [2]_. With `experimentation`, choices
stay random for ever. A reward of 0 leaves the probabilities unchanged.
**Names.** Roth-Erev, Erev-Roth, reinforcement learning with propensities.

References
----------
.. [1] A. E. Roth, I. Erev, "Learning in extensive-form games: experimental data and simple dynamic models in the
       intermediate term", Games and Economic Behavior 8 (1995) 164-212.
.. [2] I. Erev, A. E. Roth, "Predicting how people play games: reinforcement learning in experimental games with unique,
       mixed strategy equilibria", American Economic Review 88 (1998) 848-881.

Examples
--------
>>> import numpy as np
>>> from accord.agents.market.traders import Asked
>>> seats = Seats(np.array([True, False]), 0, 100)
>>> mind = RothErev(prices=3).mind(seats, np.random.default_rng(1))
>>> mind.prices(Asked(np.arange(2), seats.buys, np.array([80.0, 60.0]), 0, 100, np.array([0.5, 0.9])))
array([40., 70.])
"""

from bisect import bisect
from itertools import accumulate

import numpy as np
from pydantic import Field

from . import Mind, Seats
from ._reinforced import Choices, Reinforced

__all__ = ["RothErev"]

_FADED = 1e-100  # propensities below this sum shrink no further, because they would be rounded to 0


class RothErev(Reinforced):
    """Repeat the prices that brought gains. This needs hundreds of periods."""

    forgetting: float = Field(
        0.1,
        ge=0,
        lt=1,
        title="Forgetting rate (per period)",
        description="share by which all propensities shrink in each period",
    )
    experimentation: float = Field(
        0.2,
        ge=0,
        lt=1,
        title="Experimentation parameter",
        description="part of a reward that goes to the choices that were not made",
    )
    strength: float = Field(
        1.0,
        ge=1e-9,
        le=1e9,
        title="Sum of initial propensities (price ranges)",
        description="sum of the first propensities, as a multiple of the range of allowed prices",
    )

    def mind(self, seats: Seats, rng: np.random.Generator) -> Mind:
        """Return equal propensities for all choices."""
        return _Propensities(self, seats)


class _Propensities(Choices):
    """The propensities of all parties."""

    def __init__(self, trader: RothErev, seats: Seats) -> None:
        super().__init__(trader.prices, trader.strength / trader.prices, seats)
        self._trader = trader
        self._lowest = [0.0] * seats.n  # the lowest gain of each party so far, or 0

    def choose(self, scores: list[float], luck: float) -> int:
        sums = list(accumulate(scores))
        return bisect(sums, luck * sums[-1], hi=len(sums) - 1)

    def learn(self, party: int, choice: int, gain: float) -> None:
        scores, trader = self.scores[party], self._trader
        self._lowest[party] = min(self._lowest[party], gain)
        reward = gain - self._lowest[party]
        kept = 1 - trader.forgetting if sum(scores) > _FADED else 1
        spilled = reward * trader.experimentation / (len(scores) - 1)
        own = kept * scores[choice] + reward * (1 - trader.experimentation)
        scores[:] = [kept * score + spilled for score in scores]
        scores[choice] = own
