"""The minds of a market: one for each strategy. They name the prices of their traders, and hear the quotes."""

from collections.abc import Sequence
from dataclasses import replace

import numpy as np
from numpy.typing import NDArray

from ...agents.market.traders import Asked, Form, Mind, OwnDeal, Report, Seats, Shout, Trader, Unlearning
from ...agents.market.traders.truthful import Truthful
from ...core.parameters import is_of_accord

__all__ = ["Minds", "follows_periods"]

Values = NDArray[np.float64]
Share = tuple[
    Mind, NDArray[np.intp], NDArray[np.bool_]
]  # a mind, the places of its requests, and their sides

_SHORT, _STORED = 8, 1_000  # the greatest length and number of stored requests


def follows_periods(mind: Mind) -> bool:
    """Return whether a mind must be told when a period begins or ends."""
    return hasattr(mind, "period_begins") or hasattr(mind, "period_ends")


class Minds:
    """The minds of all traders. Traders with equal strategies share a mind.

    Parameters
    ----------
    strategies, types
        Strategies, and for each trader the index of its strategy, (n,).
    seats
        The traders' sides and the permitted prices.
    rng
        The random numbers of the minds. Minds are created in the order of `strategies`.

    Attributes
    ----------
    all : list of Mind
    learns : bool
        Whether some trader learns from quotes.
    listen : bool
        Whether the minds must be told the quotes.
    take_reports : bool
        Whether some mind has the method `period_ends`.
    """

    def __init__(
        self, strategies: Sequence[Trader], types: NDArray[np.intp], seats: Seats, rng: np.random.Generator
    ) -> None:
        used: list[Trader] = []
        places = np.zeros(len(strategies), dtype=np.intp)
        for index in np.flatnonzero(np.bincount(types)).tolist():
            if strategies[index] not in used:
                used.append(strategies[index])
            places[index] = used.index(strategies[index])
        self._of, self._seats = places[types], seats
        self.all: list[Mind] = [each.mind(seats, rng) for each in used]
        self.learns = any(each.learns for each in used)
        self._listening = [
            mind for mind in self.all if getattr(type(mind), "hear", None) is not Unlearning.hear
        ]
        self.listen = self.learns and bool(self._listening)
        # A user's mind that is not told of periods may count its requests instead, so it also gets the empty ones.
        self._always = [mind for mind in self.all if not (is_of_accord(type(mind)) or follows_periods(mind))]
        self._nothing = Asked(self._of[:0], seats.buys[:0], np.empty(0), seats.low, seats.high, np.empty(0))
        self._splits: dict[tuple[int, ...] | None, list[Share]] = {}
        self._truthful: dict[int, tuple[float, float]] = {}  # the latest limit and price of each such trader
        self._beginning = [mind.period_begins for mind in self.all if hasattr(mind, "period_begins")]
        self._ending = [
            (mind.period_ends, np.flatnonzero(self._of == place).tolist())
            for place, mind in enumerate(self.all)
            if hasattr(mind, "period_ends")
        ]
        self.take_reports = bool(self._ending)

    def widen(self, low: float, high: float) -> None:
        """Tell the minds that more prices are permitted from now on. The prices are in ticks."""
        self._seats = replace(self._seats, low=low, high=high)
        self._nothing = replace(self._nothing, low=low, high=high)
        self._truthful.clear()
        for mind in self.all:
            if hasattr(mind, "range_widens"):
                mind.range_widens(low, high)

    def begin(self, period: int) -> None:
        """Tell the minds that a period begins."""
        for tell in self._beginning:
            tell(period)

    def end(self, period: int, gains: Sequence[float], deals: Sequence[OwnDeal]) -> None:
        """Tell each mind the gains and the deals of its own parties in the period that has ended."""
        for tell, parties in self._ending:
            own = {party: gains[party] for party in parties}
            tell(Report(period, own, [deal for deal in deals if deal.party in own]))

    def prices(self, parties: NDArray[np.intp], limits: Values, luck: Values) -> Values:
        """Return the prices that m traders name, in ticks, (m,). `Asked` describes the parameters."""
        low, high = self._seats.low, self._seats.high
        if len(self.all) == 1:
            return self.all[0].prices(Asked(parties, self._seats.buys[parties], limits, low, high, luck))
        shares = self._split(parties)
        if len(shares) == 1 and not self._always:
            mind, _, buys = shares[0]
            return np.asarray(mind.prices(Asked(parties, buys.copy(), limits, low, high, luck)), float)
        prices = np.empty(len(parties))
        for mind, own, buys in shares:
            if len(buys) == len(parties):
                prices[:] = mind.prices(Asked(parties, buys.copy(), limits, low, high, luck))
            elif len(buys):
                prices[own] = mind.prices(Asked(parties[own], buys.copy(), limits[own], low, high, luck[own]))
            else:
                mind.prices(self._nothing)
        return prices

    def _split(self, parties: NDArray[np.intp]) -> list[Share]:
        """Divide requests among the minds. Auctions repeat the same few requests, so short ones are stored."""
        key = tuple(parties.tolist()) if len(parties) <= _SHORT else None
        if stored := self._splits.get(key):
            return stored
        minds, shares = self._of[parties], []
        for place, mind in enumerate(self.all):
            own = np.flatnonzero(minds == place)
            if len(own) or any(mind is each for each in self._always):
                shares.append((mind, own, self._seats.buys[parties[own]]))
        if key is not None and len(self._splits) < _STORED:
            self._splits[key] = shares
        return shares

    def price(self, party: int, limit: float, luck: float) -> float:
        """Return the price that one trader names."""
        last = self._truthful.get(party)
        if last is not None and last[0] == limit:
            for mind in self._always:
                mind.prices(self._nothing)
            return last[1]
        price = float(self.prices(np.array([party]), np.array([limit]), np.array([luck]))[0])
        if type(self.all[self._of[party]]) is Truthful:
            self._truthful[party] = limit, price
        return price

    def hear(self, shout: Shout) -> None:
        """Let all minds learn from a quote."""
        for mind in self._listening:
            mind.hear(shout)

    def _by_side(self) -> list[Mind]:
        """Return the mind of the buyers and that of the sellers; empty if a side has several minds."""
        sides = self._of[self._seats.buys], self._of[~self._seats.buys]
        return [self.all[each[0]] for each in sides] if all((each == each[0]).all() for each in sides) else []

    def forms(self) -> tuple[Form, Form] | None:
        """Return the compiled forms of the buyers' and of the sellers' mind.

        The result is None if a side has several minds, or if a mind has no such form.
        """
        found = [mind.form() for mind in self._by_side() if hasattr(mind, "form")]
        return None if None in found or len(found) < 2 else (found[0], found[1])

    def remember(self, memories: Sequence[Values]) -> None:
        """Continue with the memories of the buyers and of the sellers that a compiled loop returns."""
        for mind, memory in zip(self._by_side(), memories, strict=True):
            mind.remember(memory)  # type: ignore[attr-defined]
