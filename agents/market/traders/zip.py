"""Adapt a profit margin to the prices that others quote.

**Trader.** Each party has a profit margin. A seller quotes its cost plus the margin, and a buyer quotes its value minus
the margin. After each quote or deal that it hears, the party can change its margin. Its price then moves a little
towards a target price, which is near the price heard. Part of each movement repeats the previous one (momentum). The
margin grows if a deal was made at a price that is at least as good for the party as its own price. Otherwise, the
margin shrinks after a competing price: another seller asks a price at or below the seller's own price, or accepts a bid
at such a price. For buyers, it is a price at or above their own. A quote of the party itself has the same effect if
no party accepts it. Parties without units left do not reduce their margins. A margin never causes a loss. The learning
`rate`, the `momentum` and the initial `margin` are drawn at random for each party. The target price differs from the
price heard by a random amount: at most `spread` times the price heard, plus `nudge` ticks. Because the margin is a
share of the cost, a seller with a cost of 0 always asks 0, and never learns. If a value or cost is negative, the
margin is a share of its absolute value, and the party does not learn either.
**Known.** In the continuous double auction, prices converge to the equilibrium even with flat supply, excess demand or
excess supply. In these markets, the prices of zero-intelligence traders do not converge to it [1]_.
**Limits.** The default `nudge` is that of the Bristol Stock Exchange, whereas Cliff used 5 ticks. If the values span
few ticks, the default hardly moves a rounded price, and many trades are lost. At 50 ticks or fewer, accord warns. In
a call auction, a party hears only the deals, and learns nothing from the rejection of its own order. If all parties are
ZIP traders, their margins can therefore grow until trade stops for good, and accord warns. Posted prices and one-sided
auctions cause no warning, but margins can grow there too, so that fewer units trade in later periods. In a one-sided
auction with sealed bids or a falling clock, buyers hear no losing bid, so their bids drift downwards.
**Names.** ZIP, zero intelligence plus.

References
----------
.. [1] D. Cliff, "Minimal-intelligence agents for bargaining behaviors in market-based environments",
       Hewlett-Packard Laboratories technical report HPL-97-91, 1997.

Examples
--------
>>> import numpy as np
>>> from accord.agents.market.traders import Asked, Seats
>>> seats = Seats(np.array([True, False]), 0, 100)
>>> mind = Zip(margin=(0.1, 0.1)).mind(seats, np.random.default_rng(1))
>>> mind.prices(Asked(np.arange(2), seats.buys, np.array([80.0, 50.0]), 0, 100, np.zeros(2)))
array([72., 55.])
"""

from typing import Any

import numpy as np
from pydantic import Field, NonNegativeFloat, model_validator

from ....core.array_types import Values
from ....core.compiled import callable_in_loops, choose
from ....core.errors import InputError
from ..stream import skip, uniform
from . import ROUNDING, Asked, Form, Mind, Seats, Shout, Trader, compiled_hear, compiled_quote, in_ticks

__all__ = ["Zip"]


# the rows of the memory, which has a column for each party
_SIGN = 0  # -1 for buyers, 1 for sellers
_RATE, _MOMENTUM, _SPREAD, _NUDGE = 1, 2, 3, 4  # see `Zip`
_MARGIN = 5  # negative for buyers
_MOVING = 6  # the last movement of the price
_LIMIT = 7  # the last value or cost, because parties without units still learn
_TICKS = 8  # the party's price in whole ticks; negative for buyers, so that a greater number is better for the party


class Zip(Trader):
    """Learn a profit margin."""

    rate: tuple[float, float] = Field(
        (0.1, 0.5),
        title="Learning rate",
        description="range from which each party's learning rate is drawn uniformly",
    )
    momentum: tuple[float, float] = Field(
        (0.0, 0.1), title="Momentum", description="range from which each party's momentum is drawn uniformly"
    )
    margin: tuple[float, float] = Field(
        (0.05, 0.35),
        title="Initial margin (share of limit price)",
        description="range from which each party's first margin is drawn, as a share of the value or cost",
    )
    spread: float = Field(
        0.05,
        ge=0,
        lt=1,
        title="Relative target perturbation (share of price)",
        description="greatest difference between the target price and the price heard, as a share of the price heard",
    )
    nudge: NonNegativeFloat = Field(
        0.05,
        title="Absolute target perturbation (ticks)",
        description="greatest additional difference between the target price and the price heard, in ticks",
    )

    @model_validator(mode="after")
    def _ordered(self) -> Zip:
        for name in ("rate", "momentum", "margin"):
            low, high = getattr(self, name)
            if not 0 <= low <= high <= 1:
                raise InputError(
                    f"{name}=[{low:g}, {high:g}]: give two numbers from 0 to 1, the smaller first"
                )
        return self

    def mind(self, seats: Seats, rng: np.random.Generator) -> Mind:
        """Return the initial margins, drawn at random for each party."""
        return _Margins(self, seats, rng)


class _Margins:
    """Margins of all parties."""

    takes_arrays = True

    def __init__(self, trader: Zip, seats: Seats, rng: np.random.Generator) -> None:
        self._rng = rng
        n = seats.n
        self._memory = np.zeros((9, n))
        self._memory[_SIGN] = np.where(seats.buys, -1.0, 1.0)
        self._memory[_RATE] = rng.uniform(*trader.rate, n)
        self._memory[_MOMENTUM] = rng.uniform(*trader.momentum, n)
        self._memory[_SPREAD], self._memory[_NUDGE] = trader.spread, trader.nudge
        self._memory[_MARGIN] = rng.uniform(*trader.margin, n) * self._memory[_SIGN]

    def prices(self, asked: Asked) -> Values:
        # In a call auction, a party can trade its only unit before it hears anything, and must still learn.
        has_units = ~np.isnan(asked.limits)
        self._memory[_LIMIT, asked.parties[has_units]] = asked.limits[has_units]

        named: Values = _quote_price(
            self._memory, asked.parties, asked.buys, asked.limits, asked.low, asked.high, asked.luck
        )
        return named

    def hear(self, shout: Shout) -> None:
        memory, at = self._memory, shout.hearers
        has_units = ~np.isnan(shout.limits)
        np.copyto(memory[_LIMIT], shout.limits, where=has_units)
        memory[_TICKS] = _round_own_price(memory)

        heard = memory[:, at]
        up = _choose_direction(heard, has_units[at], shout.bid, shout.price, shout.taken)

        # Every hearer draws two numbers, even if it keeps its price. The compiled form skips the unused ones.
        luck = self._rng.random((2, len(up)))
        margins, moving = _adjust_margin(heard, shout.price, np.where(up == 0, 1.0, up), *luck)
        memory[_MARGIN, at] = np.where(up == 0, heard[_MARGIN], margins)
        memory[_MOVING, at] = np.where(up == 0, heard[_MOVING], moving)

    def form(self) -> Form:
        """Return the compiled form."""
        self._memory[_TICKS] = _round_own_price(self._memory)
        callable_in_loops(_quote_price, _round_own_price, _choose_direction, _adjust_margin, _note_limit)
        return Form(compiled_quote(_answer_request), compiled_hear(_hear_quote), self._memory)

    def remember(self, memory: Values) -> None:
        """Continue with the memory that a compiled loop returns."""
        self._memory = memory


# numpy calls the next four functions with the columns of many parties, and compiled loops with a single column


def _quote_price(memory: Any, party: Any, buys: Any, limit: Any, low: float, high: float, luck: Any) -> Any:
    """Return the price that a party quotes."""
    margin = np.sign(limit) * memory[_MARGIN, party]  # otherwise, a negative limit would turn it into a loss
    return in_ticks(limit * (1 + margin), buys, limit, low, high)


def _round_own_price(known: Any) -> Any:
    """Return the price of a party for the row `_TICKS`."""
    return np.ceil(known[_SIGN] * (known[_LIMIT] * (1 + known[_MARGIN])) - ROUNDING)


def _choose_direction(known: Any, has_units: Any, bid: bool, price: Any, taken: bool) -> Any:
    """Return whether a party moves its price up (1) or down (-1) after a quote, or not at all (0).

    `has_units` is true if the party has units left.
    """
    sign, limit = known[_SIGN], known[_LIMIT]
    # whole ticks by which the party's own price is better for itself than the price heard
    more = known[_TICKS] - sign * price
    raised = (more <= 0) & taken

    # a rival quoted a price that no party has accepted, or accepted a quote of the other side
    rivals = ((sign < 0) == bid) != taken
    lowered = rivals & (more >= 0) & has_units
    return choose(limit > 0, choose(raised, sign, choose(lowered, -sign, 0.0)), 0.0)


def _adjust_margin(known: Any, price: Any, up: Any, factor: Any, term: Any) -> Any:
    """Return the new margin of a party that moves its price, and the movement of the price.

    `factor` and `term` are random numbers in [0, 1), which determine the target price.
    """
    sign, limit, momentum = known[_SIGN], known[_LIMIT], known[_MOMENTUM]
    own = limit * (1 + known[_MARGIN])
    target = price * (1 + up * (known[_SPREAD] * factor)) + up * (known[_NUDGE] * term)

    # the Widrow-Hoff rule with momentum
    step = momentum * known[_MOVING] + (1 - momentum) * known[_RATE] * (target - own)
    margin = (own + step) / choose(limit > 0, limit, 1.0) - 1
    return choose(sign > 0, np.maximum(margin, 0.0), np.minimum(np.maximum(margin, -1.0), 0.0)), step


# Only compiled loops call the following functions.


def _note_limit(memory: Any, party: Any, limit: float) -> None:
    """Store the value or cost of a party's next unit. A party without units keeps that of its last one."""
    if not np.isnan(limit) and limit != memory[_LIMIT, party]:
        memory[_LIMIT, party] = limit
        memory[_TICKS, party] = _round_own_price(memory[:, party])


def _answer_request(
    memory: Any, party: int, buys: bool, limit: float, low: float, high: float, luck: float
) -> Any:
    """Return the price that a party quotes. A liar does not hear its own quote, so its limit is stored here."""
    _note_limit(memory, party, limit)
    return _quote_price(memory, party, buys, limit, low, high, luck)


def _hear_quote(
    memory: Any, stream: Any, party: int, bid: bool, prices: Any, taken: bool, hearers: Any, limits: Any
) -> Any:
    """Let the hearers learn from a quote. Only those that move their price need random numbers."""
    count = len(hearers)
    for at in range(count):
        hearer = np.uintp(hearers[at])  # numba would check each use of a signed index for a negative value
        has_units = not np.isnan(limits[hearer])
        if not (has_units or taken):  # a shortcut: such a party learns only from deals
            continue

        _note_limit(memory, hearer, limits[hearer])
        price = prices[at]
        up = _choose_direction(memory[:, hearer], has_units, bid, price, taken)
        if up != 0:
            factor, term = uniform(stream, 1 + at), uniform(stream, 1 + count + at)
            margin, step = _adjust_margin(memory[:, hearer], price, up, factor, term)
            memory[_MARGIN, hearer], memory[_MOVING, hearer] = margin, step
            memory[_TICKS, hearer] = _round_own_price(memory[:, hearer])
    skip(stream, 2 * count)
    return memory
