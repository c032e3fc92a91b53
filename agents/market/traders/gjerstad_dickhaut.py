"""Quote the price with the greatest expected gain, estimated from earlier quotes and deals.

**Trader.** The trader estimates how likely each price is to be accepted. It uses the quotes that led to the last
`memory` deals, and the quotes since then. For an ask at a price p, all bids at p or above and the accepted asks at p or
above are evidence for acceptance. Asks at p or below that were not accepted are evidence against it. For a bid at p,
all asks at p or below and the accepted bids at p or below are evidence for acceptance. Bids at p or above that were not
accepted are evidence against it. The estimate is the share of the evidence that is for acceptance. If a price meets a
standing offer of the other side, its estimate is 1. If a price does not improve on the best standing offer of its own
side, its estimate is 0. No offer stands after a deal or at the start of a period, but earlier offers remain evidence.
Between the prices that were quoted, the estimate is a smooth curve. The trader compares these prices and the whole
ticks between them, or seven evenly spaced ticks if there are more.
**Known.** In the continuous double auction, prices converge to the equilibrium within a few trading periods, and the
market realises nearly all gains from trade [1]_.
**Limits.** The trader assumes that a deal cancels all quotes, even with ``clear=false``. On a network, it misses the
cancellations by deals that it does not hear. In other institutions, it can miss most trades, so accord warns.
**Names.** GD, belief learning, heuristic belief learning.

References
----------
.. [1] S. Gjerstad, J. Dickhaut, "Price formation in double auctions", Games and Economic Behavior 22 (1998) 1-29,
       doi:10.1006/game.1997.0576.

Examples
--------
>>> import numpy as np
>>> from accord.agents.market.traders import Asked, Seats, Shout
>>> seats = Seats(np.array([True, False]), 0, 100)
>>> mind = GjerstadDickhaut().mind(seats, np.random.default_rng(1))
>>> limits = np.array([80.0, 20.0])
>>> mind.hear(Shout(party=1, bid=False, price=50.0, taken=False, hearers=slice(None), limits=limits))
>>> mind.prices(Asked(np.arange(1), seats.buys[:1], limits[:1], 0, 100, np.zeros(1)))  # below the last price
array([37.])
"""

from functools import cached_property
from typing import Any

import numpy as np
from pydantic import Field

from ....core.array_types import Values
from ....core.compiled import callable_in_loops
from . import Asked, Form, Mind, Seats, Shout, Trader, compiled_hear, compiled_quote, in_ticks, whole

__all__ = ["GjerstadDickhaut"]


_POINTS = np.linspace(0, 1, 9)  # positions from one quoted price to the next at which the belief is computed

# The rows of a memory. The first rows have a column for each quoted price, ascending, and for the ends of the range.
_PRICES = 0
# numbers of asks and bids at this price that were not accepted, and of accepted quotes
_ASKS, _BIDS, _TAKEN = 1, 2, 3
# The next rows have a column for each quote, in order of time.
_PARTY, _IS_BID, _PRICE, _IS_TAKEN = 4, 5, 6, 7
# The last row has single numbers in these columns:
_SINGLE = 8
_DIFFERENT = 0  # number of columns in use in the first rows
_FIRST, _END = 1, 2  # range of columns in use in the next rows
_MOST, _DEALS = 3, 4  # greatest and current number of remembered deals
_ASK, _BID = 5, 6  # the best standing ask and the best standing bid


class GjerstadDickhaut(Trader):
    """Quote the price with the greatest expected gain."""

    memory: int = Field(
        5,
        ge=1,
        title="Memory length (deals)",
        description="number of past deals that a trader remembers, with the quotes that led to them",
    )

    def mind(self, seats: Seats, rng: np.random.Generator) -> Mind:
        """Return empty memories."""
        return _Beliefs(self, seats)


class _Beliefs:
    """The memory of each party. In a public market all parties share one memory."""

    takes_arrays = True

    def __init__(self, trader: GjerstadDickhaut, seats: Seats) -> None:
        def empty() -> _Memory:
            return _Memory(trader.memory, seats.low, seats.high)

        self._memories = [empty()] * seats.n if seats.public else [empty() for _ in range(seats.n)]
        self._shared = seats.public

    def prices(self, asked: Asked) -> Values:
        requests = zip(asked.parties.tolist(), asked.limits.tolist(), asked.buys.tolist(), strict=True)
        named = [self._memories[party].best(limit, buys) for party, limit, buys in requests]
        return whole(np.array(named), asked)

    def hear(self, shout: Shout) -> None:
        if self._shared:
            self._memories[0].note(shout.party, shout.bid, float(shout.price), shout.taken)
            return
        prices = np.broadcast_to(shout.price, len(shout.hearers))
        for hearer, price in zip(shout.hearers, prices, strict=True):
            self._memories[hearer].note(shout.party, shout.bid, float(price), shout.taken)

    def period_begins(self, period: int) -> None:
        for memory in self._memories[:1] if self._shared else self._memories:
            memory.cancel_standing_quotes()

    def range_widens(self, low: float, high: float) -> None:
        for memory in self._memories[:1] if self._shared else self._memories:
            memory.widen(low, high)

    def form(self) -> Form | None:
        """Return the compiled form, or None if each party has its own memory."""
        if not self._shared:
            return None
        callable_in_loops(
            _make_room, _move_columns, _count_quote, _remember_quote, _compute_belief, _find_best_price
        )
        return Form(compiled_quote(_quote_price), compiled_hear(_hear_quote), self._memories[0].known)

    def remember(self, memory: Values) -> None:
        """Continue with the memory that a compiled loop returns."""
        self._memories[0].known = memory


class _Memory:
    """The remembered quotes, and the probabilities of acceptance that follow from them."""

    def __init__(self, deals: int, low: float, high: float) -> None:
        self._known = np.zeros((9, 16))
        self._known[_PRICES, :2] = low, high
        self._known[_SINGLE, :7] = 2, 0, 0, deals, 0, np.inf, -np.inf

    @property
    def known(self) -> Values:
        """The memory as a matrix, which compiled loops can change."""
        return self._known

    @known.setter
    def known(self, known: Values) -> None:
        self._known = known
        for name in ("_bids", "_asks"):
            self.__dict__.pop(name, None)

    def note(self, party: int, bid: bool, price: float, taken: bool) -> None:
        """Remember a quote. If it was accepted, it is no longer remembered as a standing quote."""
        self.known = _remember_quote(self._known, party, bid, price, taken)

    def cancel_standing_quotes(self) -> None:
        """Note that no quote stands. The quotes remain as evidence."""
        self._known[_SINGLE, [_ASK, _BID]] = np.inf, -np.inf
        self.known = self._known  # discards the cached beliefs

    def widen(self, low: float, high: float) -> None:
        """Move the ends of the range outwards. An old end stays as a price only if it was quoted."""
        counts = self._known[:_PARTY, : int(self._known[_SINGLE, _DIFFERENT])]
        columns = {low: [low, 0, 0, 0], high: [high, 0, 0, 0]}
        columns |= {column[_PRICES]: column for column in counts.T.tolist() if any(column[_ASKS:])}
        known = np.pad(self._known, ((0, 0), (0, 2)))
        known[:_PARTY, : len(columns)] = np.transpose(sorted(columns.values()))
        known[_SINGLE, _DIFFERENT] = len(columns)
        self.known = known if len(columns) > 1 else self._known

    def best(self, limit: float, buys: bool) -> float:
        """Return the price with the greatest expected gain; NaN if no price has a gain."""
        return _find_best_price(*(self._bids if buys else self._asks), limit, buys)

    @cached_property
    def _asks(self) -> tuple[Values, Values]:
        belief: tuple[Values, Values] = _compute_belief(self._known, False)
        return belief

    @cached_property
    def _bids(self) -> tuple[Values, Values]:
        belief: tuple[Values, Values] = _compute_belief(self._known, True)
        return belief


# Both numpy and compiled loops use the following functions. The memory counts the quotes at each price. The time for a
# probability then depends on the number of different prices, and not on the number of quotes.


def _remember_quote(memory: Any, party: int, bid: bool, price: float, taken: bool) -> Any:
    """Remember a quote, and return the memory, which is a new array if there was no room."""
    columns = memory.shape[1]
    single = memory[_SINGLE]
    first, end = int(single[_FIRST]), int(single[_END])
    if max(end, int(single[_DIFFERENT])) + 1 >= columns:
        memory = _make_room(memory, first, end)
        single = memory[_SINGLE]
        first, end = 0, end - first

    if taken:  # the accepted quote no longer counts as rejected
        for at in range(end - 1, first - 1, -1):
            if memory[_IS_TAKEN, at]:  # an earlier deal
                break
            if memory[_PARTY, at] == party and memory[_IS_BID, at] == bid and memory[_PRICE, at] == price:
                _count_quote(memory, bid, price, False, -1)
                memory[_PRICE, at] = np.nan
                break

    memory[_PARTY, end], memory[_IS_BID, end] = party, bid
    memory[_PRICE, end], memory[_IS_TAKEN, end] = price, taken
    end += 1
    _count_quote(memory, bid, price, taken, 1)

    if taken:
        single[_ASK], single[_BID] = np.inf, -np.inf
        single[_DEALS] += 1
        if single[_DEALS] > single[_MOST]:
            single[_DEALS] -= 1
            forgotten = False
            while not forgotten:  # the quotes until the oldest deal
                forgotten = memory[_IS_TAKEN, first] != 0
                if not np.isnan(memory[_PRICE, first]):
                    _count_quote(memory, memory[_IS_BID, first] != 0, memory[_PRICE, first], forgotten, -1)
                first += 1
    elif bid:
        single[_BID] = max(single[_BID], price)
    else:
        single[_ASK] = min(single[_ASK], price)
    single[_FIRST], single[_END] = first, end
    return memory


def _make_room(memory: Any, first: int, end: int) -> Any:
    """Return a memory with free columns, in which the quotes from `first` to `end` begin at column 0."""
    roomy = np.zeros((9, 2 * (end - first) + 16))
    different = int(memory[_SINGLE, _DIFFERENT])
    for row in range(_PARTY):
        roomy[row, :different] = memory[row, :different]
    for row in range(_PARTY, _SINGLE):
        roomy[row, : end - first] = memory[row, first:end]
    roomy[_SINGLE, :7] = memory[_SINGLE, :7]
    return roomy


def _count_quote(memory: Any, bid: bool, price: float, taken: bool, change: int) -> None:
    """Add a quote to the counts, or remove it."""
    different = int(memory[_SINGLE, _DIFFERENT])
    at = np.searchsorted(memory[_PRICES, :different], price)
    if memory[_PRICES, at] != price:
        _move_columns(memory, at, different, 1)
        memory[_PRICES, at] = price
        memory[_ASKS, at] = memory[_BIDS, at] = memory[_TAKEN, at] = 0
        different += 1

    if taken:
        memory[_TAKEN, at] += change
    elif bid:
        memory[_BIDS, at] += change
    else:
        memory[_ASKS, at] += change

    # A price without quotes loses its column, unless it is an end of the range.
    if 0 < at < different - 1 and memory[_ASKS, at] + memory[_BIDS, at] + memory[_TAKEN, at] == 0:
        _move_columns(memory, at + 1, different, -1)
        different -= 1
    memory[_SINGLE, _DIFFERENT] = different


def _move_columns(memory: Any, start: Any, end: int, by: int) -> None:
    """Move the entries for some prices to other columns."""
    for row in range(_PARTY):
        # without the copy, compiled loops would read entries that they have already replaced
        memory[row, start + by : end + by] = memory[row, start:end].copy()


def _compute_belief(memory: Any, bids: bool) -> Any:
    """Return prices for bids or for asks, and the probability that each price is accepted.

    Bids are treated as asks with negative prices, so the variables below have the names for asks.
    """
    different = int(memory[_SINGLE, _DIFFERENT])
    sign, side, other, order = (-1.0, _BIDS, _ASKS, -1) if bids else (1.0, _ASKS, _BIDS, 1)
    knots = sign * memory[_PRICES, :different][::order]
    taken = memory[_TAKEN, :different][::order]
    bid = sign * memory[_SINGLE, _ASK if bids else _BID]
    ask = sign * memory[_SINGLE, _BID if bids else _ASK]

    # Bids and deals at this price or above speak for an ask. Rejected asks at this price or below speak against it.
    for_it = (memory[other, :different][::order] + taken)[::-1].cumsum()[::-1]
    against = memory[side, :different][::order].cumsum()
    chances = for_it / np.maximum(for_it + against, 1.0)
    chances[0], chances[-1] = 1.0, 0.0
    chances = np.where(knots <= bid, 1.0, chances)  # the standing bid accepts these asks

    # Interpolate between the quoted prices. An ask that does not beat the standing ask has no chance.
    place = np.arange((different - 1) * len(_POINTS))
    at, part = place // len(_POINTS), place % len(_POINTS)
    gaps = knots[at + 1] - knots[at]
    between = np.ceil(knots[at] + gaps * _POINTS[part])  # only whole ticks can be quoted
    way = (between - knots[at]) / np.maximum(gaps, 1.0)
    rise = way * way * (3 - 2 * way)  # from 0 to 1, with slope 0 at both ends
    smooth = chances[at] + (chances[at + 1] - chances[at]) * rise
    return sign * between, np.where(between >= ask, 0.0, smooth)


def _find_best_price(prices: Any, chances: Any, limit: float, buys: bool) -> float:
    """Return the price with the greatest expected gain; NaN if no price has a gain."""
    gains = (limit - prices if buys else prices - limit) * chances
    at = np.argmax(gains)
    return float(prices[at]) if gains[at] > 0 else np.nan


# Compiled loops call the following functions.


def _quote_price(
    memory: Any, party: int, buys: bool, limit: float, low: float, high: float, luck: float
) -> float:
    """Return the price that a party quotes."""
    prices, chances = _compute_belief(memory, buys)
    price: float = in_ticks(_find_best_price(prices, chances, limit, buys), buys, limit, low, high)
    return price


def _hear_quote(
    memory: Any, stream: Any, party: int, bid: bool, prices: Any, taken: bool, hearers: Any, limits: Any
) -> Any:
    """Remember a quote that all parties heard at the same price."""
    return _remember_quote(memory, party, bid, prices[0], taken)
