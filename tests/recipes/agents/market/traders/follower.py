"""Quote the price of the latest deal, if this brings no loss.

**Trader.** The party remembers the price of the latest deal that it heard of, and quotes it. If it knows no deal, or
would make a loss at this price, it quotes its true value or cost.
**Names.** Price follower.
"""

import numpy as np
from accord.agents import Asked, Trader
from accord.agents.market.traders import Seats, Shout, whole
from numpy.typing import NDArray

__all__ = ["Follower"]


class Follower(Trader):
    """Follow the latest price."""

    def mind(self, seats: Seats, rng: np.random.Generator) -> _Latest:
        """Return the memory of parties that have not heard of a deal yet."""
        return _Latest(seats.n)


class _Latest:
    """The latest price that each party knows, in ticks."""

    def __init__(self, n: int) -> None:
        self.known = np.full(n, np.nan)

    def hear(self, shout: Shout) -> None:
        if shout.taken:
            self.known[shout.hearers] = shout.price

    def prices(self, asked: Asked) -> NDArray[np.float64]:
        known = self.known[asked.parties]
        wanted = np.where(asked.buys, np.fmin(known, asked.limits), np.fmax(known, asked.limits))
        return whole(np.where(np.isnan(asked.limits), np.nan, wanted), asked)
