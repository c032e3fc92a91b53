"""The population of a market: it passes requests for prices, quotes and reports to the traders' strategies.

A `Trader` has only the parameters of a strategy. Its `Mind` has the state in one run, such as the profit margins of
ZIP traders. All traders with equal strategies share one mind. It gets one request at a time, unless it takes arrays.
"""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...agents.market.traders import Asked, Form, Mind, OwnDeal, Report, Seats, Shout, Trader, Unlearning
from ...agents.market.traders.gjerstad_dickhaut import GjerstadDickhaut
from ...agents.market.traders.truthful import Truthful
from ...core.lazy_attribute import LazyAttribute
from ...core.loop_cache import Loops
from ...core.parameters import is_of_accord
from ...core.party_calls import call_for_each_party, takes_arrays

__all__ = ["TraderPopulation", "follows_periods", "list_local_loops", "list_needed_loops"]

Values = NDArray[np.float64]

_MAX_STORED_LENGTH = 8  # traders in a request whose split is stored
_MAX_STORED_SPLITS = 1_000
_MAX_LOCAL_TRADERS = 5_000  # the local loop reserves a number for each pair of traders, 200 MB in all

Share = tuple[Mind, NDArray[np.intp], NDArray[np.bool_]]
"""A mind, the positions of its traders in a request, and whether these traders buy."""


def follows_periods(mind: Mind) -> bool:
    """Return whether a mind must be told when a period begins or ends."""
    return hasattr(mind, "period_begins") or hasattr(mind, "period_ends")


def list_needed_loops(strategies: Sequence[Trader]) -> list[Loops]:
    """Return the loops that must be compiled for a continuous double auction with these strategies."""
    if any(isinstance(strategy, GjerstadDickhaut) for strategy in strategies):
        return [Loops.MARKETS, Loops.BELIEFS]
    return [Loops.MARKETS]


def list_local_loops(
    public_loops: list[Loops], *, traders: float, minds: int, is_whispered: bool, learns: bool
) -> list[Loops]:
    """Return the loops for a market that does not fit its `public_loops`; none if the local loop does not help."""
    if Loops.BELIEFS in public_loops or minds > 2 or traders > _MAX_LOCAL_TRADERS:
        return []
    # a public order book is fast enough for whole blocks of shouts
    return [Loops.LOCAL_MARKETS] if is_whispered or learns else []


def _compile_pair(one: Any, other: Any) -> tuple[Form, Form] | None:
    """Return the compiled forms of two minds, which can be the same; None if one of them has no such form."""
    if not (hasattr(one, "form") and hasattr(other, "form")):
        return None
    first = one.form()
    second = first if other is one else other.form()
    return None if first is None or second is None else (first, second)


def _takes_many_requests(mind: Mind) -> bool:
    return takes_arrays(mind, "prices", "quote")


def _answer_singly(mind: Mind, asked: Asked) -> Values:
    """Return the prices of a mind that gets one request at a time."""

    def answer(at: NDArray[np.intp]) -> Values:
        request = Asked(
            asked.parties[at], asked.buys[at], asked.limits[at], asked.low, asked.high, asked.luck[at]
        )
        return mind.prices(request)

    return call_for_each_party(mind.prices, np.arange(len(asked.parties)), answer, float)


class TraderPopulation:
    """The minds of all traders. Traders with equal strategies share a mind.

    Parameters
    ----------
    strategies, types
        Strategies, and for each trader the index of its strategy, (n,).
    seats
        The traders' sides and the permitted prices.
    rng
        The random numbers of the minds. TraderPopulation are created in the order of `strategies`.

    Attributes
    ----------
    all : list of Mind
    learns : bool
        Whether some trader learns from quotes.
    listen : bool
        Whether the minds must be told the quotes.
    needed_loops : list of Loops
        See `list_needed_loops`.
    take_reports : bool
        Whether some mind has the method `period_ends`.
    takes_arrays : bool
        Whether all minds take many requests at once, and may be asked in advance.
    """

    takes_arrays = True  # for pickles that lack the attribute

    def __init__(
        self, strategies: Sequence[Trader], types: NDArray[np.intp], seats: Seats, rng: np.random.Generator
    ) -> None:
        used: list[Trader] = []
        places = np.zeros(len(strategies), dtype=np.intp)
        for index in np.flatnonzero(np.bincount(types)).tolist():
            if strategies[index] not in used:
                used.append(strategies[index])
            places[index] = used.index(strategies[index])
        self._mind_index = places[types]  # for each trader, an index into `all`
        self._seats = seats
        self.all: list[Mind] = [strategy.mind(seats, rng) for strategy in used]

        self.needed_loops = list_needed_loops(used)
        self.learns = any(strategy.learns for strategy in used)
        self._listening = [
            mind for mind in self.all if getattr(type(mind), "hear", None) is not Unlearning.hear
        ]
        self.listen = self.learns and bool(self._listening)

        taking_many = list(filter(_takes_many_requests, self.all))
        self.takes_arrays = len(taking_many) == len(self.all)
        # If such a mind of the user is not told of periods, it may count its calls instead, so it gets empty ones, too.
        self._always_asked = [
            mind for mind in taking_many if not (is_of_accord(type(mind)) or follows_periods(mind))
        ]
        self._empty_request = Asked(
            self._mind_index[:0], seats.buys[:0], np.empty(0), seats.low, seats.high, np.empty(0)
        )
        self._splits: dict[tuple[int, ...] | None, list[Share]] = {}
        self._truthful_quotes: dict[int, tuple[float, float]] = {}  # the latest limit and price

        self._begin_hooks = [mind.period_begins for mind in self.all if hasattr(mind, "period_begins")]
        self._end_hooks = [
            (mind.period_ends, np.flatnonzero(self._mind_index == place).tolist())
            for place, mind in enumerate(self.all)
            if hasattr(mind, "period_ends")
        ]
        self.take_reports = bool(self._end_hooks)

    @property
    def mind_index(self) -> NDArray[np.intp]:
        """For each trader, the index of its mind in `all`, (n,)."""
        return self._mind_index

    @property
    def is_built_in(self) -> bool:
        """Whether no mind has code of the user."""
        return all(is_of_accord(type(mind)) for mind in self.all)

    def widen_range(self, low: float, high: float) -> None:
        """Tell the minds that more prices are permitted from now on. The prices are in ticks."""
        self._seats = replace(self._seats, low=low, high=high)
        self._empty_request = replace(self._empty_request, low=low, high=high)
        self._truthful_quotes.clear()
        for mind in self.all:
            if hasattr(mind, "range_widens"):
                mind.range_widens(low, high)

    def begin_period(self, period: int) -> None:
        """Tell the minds that a period begins."""
        for tell in self._begin_hooks:
            tell(period)

    def end_period(self, period: int, gains: Sequence[float], deals: Sequence[OwnDeal]) -> None:
        """Tell each mind the gains and the deals of its own parties in the period that has ended."""
        for tell, parties in self._end_hooks:
            own = {party: gains[party] for party in parties}
            tell(Report(period, own, [deal for deal in deals if deal.party in own]))

    def prices(self, parties: NDArray[np.intp], limits: Values, luck: Values) -> Values:
        """Return the prices that m traders name, in ticks, (m,). `Asked` describes the parameters."""
        low, high = self._seats.low, self._seats.high
        if len(self.all) == 1:
            return self._ask(self.all[0], Asked(parties, self._seats.buys[parties], limits, low, high, luck))

        # Splits are stored, so each mind gets a copy of `buys` that it may change.
        shares = self._split_request(parties)
        if len(shares) == 1 and not self._always_asked:
            mind, _, buys = shares[0]
            return np.asarray(self._ask(mind, Asked(parties, buys.copy(), limits, low, high, luck)), float)

        prices = np.empty(len(parties))
        for mind, own, buys in shares:
            if len(buys) == len(parties):
                prices[:] = self._ask(mind, Asked(parties, buys.copy(), limits, low, high, luck))
            elif len(buys):
                prices[own] = self._ask(
                    mind, Asked(parties[own], buys.copy(), limits[own], low, high, luck[own])
                )
            else:
                mind.prices(self._empty_request)
        return prices

    def _ask(self, mind: Mind, asked: Asked) -> Values:
        if self.takes_arrays or _takes_many_requests(mind):
            return mind.prices(asked)
        return _answer_singly(mind, asked)

    def _split_request(self, parties: NDArray[np.intp]) -> list[Share]:
        """Divide requests among the minds. Auctions repeat the same few requests, so short ones are stored."""
        key = tuple(parties.tolist()) if len(parties) <= _MAX_STORED_LENGTH else None
        if stored := self._splits.get(key):
            return stored

        minds = self._mind_index[parties]
        shares = []
        for place, mind in enumerate(self.all):
            own = np.flatnonzero(minds == place)
            if len(own) or any(mind is counting for counting in self._always_asked):
                shares.append((mind, own, self._seats.buys[parties[own]]))

        if key is not None and len(self._splits) < _MAX_STORED_SPLITS:
            self._splits[key] = shares
        return shares

    def price(self, party: int, limit: float, luck: float) -> float:
        """Return the price that one trader names."""
        if party in self._truthful_quotes:  # its price changes only with its limit
            last_limit, last_price = self._truthful_quotes[party]
            if last_limit == limit:
                for mind in self._always_asked:
                    mind.prices(self._empty_request)
                return last_price

        price = float(self.prices(np.array([party]), np.array([limit]), np.array([luck]))[0])
        if type(self.all[self._mind_index[party]]) is Truthful:
            self._truthful_quotes[party] = limit, price
        return price

    def hear(self, shout: Shout) -> None:
        """Let all minds learn from a quote."""
        for mind in self._listening:
            mind.hear(shout)

    @LazyAttribute
    def _minds_of_sides(self) -> list[Mind]:
        """Return the mind of the buyers and that of the sellers; empty if a side has several minds."""
        buying = self._mind_index[self._seats.buys]
        selling = self._mind_index[~self._seats.buys]
        if (buying != buying[0]).any() or (selling != selling[0]).any():
            return []
        return [self.all[buying[0]], self.all[selling[0]]]

    @property
    def fits_public_loop(self) -> bool:
        """Whether each side has one mind, and the buyers' mind is the first to hear a quote and to draw its numbers."""
        minds = self._minds_of_sides
        return bool(minds) and (len(self._listening) < 2 or self._listening[0] is minds[0])

    def compile_strategies(self) -> tuple[Form, Form] | None:
        """Return the compiled forms of the buyers' and of the sellers' mind; None unless both fit the public loop."""
        return _compile_pair(*self._minds_of_sides) if self.fits_public_loop else None

    def compile_first_and_last(self) -> tuple[Form, Form] | None:
        """Return the compiled forms of the first and of the last mind; None if one of them has no such form."""
        return _compile_pair(self.all[0], self.all[-1])

    def restore_memories(self, memories: Sequence[Values]) -> None:
        """Continue with the memories of the buyers and of the sellers that a compiled loop returns."""
        for mind, memory in zip(self._minds_of_sides, memories, strict=True):
            mind.remember(memory)  # type: ignore[attr-defined]
