"""Let a language model name the prices.

**Trader.** Each request states the rules of the institution, the period, the party's own values or costs, its role, and
the standing quotes and latest deals. The language model answers with a price, or with null for no price. In a
call auction, one request asks for the prices of all units of a party. A price must be a permitted multiple of the tick.
Other answers go back to the model with the reason. After `tries` invalid answers, the run has the status `invalid`.
accord does not stop the model from trading at a loss, but the verdict reports such deals.
**Cost.** A call auction needs one request for each party and period. A continuous double auction needs one for each
shout. Auctions with a clock are refused, because their bidders decide whether to stay, and name no price.
**Names.** LLM trader, generative agent.
"""

from collections import defaultdict, deque
from dataclasses import replace
from typing import ClassVar

import numpy as np

from ....core.errors import InputError
from ...language.briefing import Briefing, Numbers, listed
from ...language.records import asking_for
from ...language.speaker import Speaker
from . import Asked, Mind, Seats, Shout, Trader
from ._base import Values

__all__ = ["LanguageModel"]

_REMEMBERED = 20  # number of quotes in a request of the first set of prompts


class LanguageModel(Speaker, Trader):
    """Ask a language model for each price."""

    needs_briefing: ClassVar[bool] = True

    @property
    def is_constrained(self) -> bool:
        """False, because the model can name a price at which it makes a loss."""
        return False

    def check(self, institution: object, valuation: object, *, disturbed: str = "") -> None:
        """Raise InputError unless the institution states its rules in words."""
        if not getattr(institution, "wording", ""):
            raise InputError(
                f"trader={self}: institution={institution} has no rules in words for a language model",
                "use an "
                "institution in which traders name prices, such as call-auction, first-price or posted-prices",
            )

    def mind(self, seats: Seats, rng: np.random.Generator) -> Mind:
        """Return a mind that has heard no quote."""
        if seats.briefing is None:
            raise InputError(f"trader={self} needs the rules of the market", "use it in the model Market")
        return _Listener(self, seats, seats.briefing)


class _Listener:
    """The quotes that each party has heard."""

    takes_arrays = True

    def __init__(self, speaker: Speaker, seats: Seats, briefing: Briefing) -> None:
        self._speaker, self._seats, self._briefing = speaker, seats, briefing
        self._heard: dict[int, deque[str]] = defaultdict(lambda: deque(maxlen=_REMEMBERED))

    def range_widens(self, low: float, high: float) -> None:
        self._seats = replace(self._seats, low=low, high=high)

    def hear(self, shout: Shout) -> None:
        if shout.taken:  # the briefing lists the deals
            return
        hearers = np.arange(self._seats.n)[shout.hearers]
        prices = np.broadcast_to(shout.price, hearers.shape) * self._seats.tick
        for party, price in zip(hearers.tolist(), prices.tolist(), strict=True):
            who = "you" if party == shout.party else f"trader {shout.party}"
            what = f"{'bid' if shout.bid else 'asked'} {listed([price])}"
            self._heard[party].append(f"Period {self._briefing.round}: {who} {what}.")

    def prices(self, asked: Asked) -> Values:
        prices, has_unit = np.full(len(asked.parties), np.nan), ~np.isnan(asked.limits)
        for party in dict.fromkeys(asked.parties[has_unit].tolist()):
            own = has_unit & (asked.parties == party)
            prices[own] = self._named(party, asked.limits[own], float(asked.luck[own][0]))
        return prices

    def _named(self, party: int, limits: Values, luck: float) -> Values:
        """Return the prices of a party's units, in ticks."""
        seats, tick = self._seats, self._seats.tick
        briefing, is_first = self._briefing, self._speaker.wording.is_first
        low, high = seats.low * tick, seats.high * tick
        numbers = Numbers("prices", len(limits), low, high, tick, optional=True, is_exact=not is_first)
        worth, price = ("Value", "bid") if seats.buys[party] else ("Cost", "ask")
        heard, later = self._heard[party], briefing.left(party)[len(limits) :]
        quotes = "\n".join(["The latest quotes that you heard:", *heard]) if heard else ""
        facts = briefing.facts(party, is_first=is_first) | {
            "quotes": quotes if is_first else briefing.standing(party),
            "Worth": worth,
            "units": listed(limits * tick),
            "later": f"{worth} of each unit that you can trade after that: {listed(later)}." if later else "",
            "price": price,
            "form": numbers.form,
        }
        with asking_for(party):
            named = self._speaker.decide_on("trade", facts, numbers.schema, numbers.read, luck=luck)
        ticks: Values = np.array(named) / tick
        return np.round(ticks)
