"""The rules and the state of a market in words, for traders and traitors that ask a language model.

The texts are part of the requests, under whose checksums the answers are recorded. If a text changes, earlier results
can no longer be repeated without a server.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from math import inf, isfinite
from typing import Any

import numpy as np

from ...agents.language.briefing import listed
from ..deals.deal import Ending

__all__ = ["MarketBriefing"]

_REMEMBERED = 20  # number of deals in a request


@dataclass
class MarketBriefing:
    """The `Briefing` of a market.

    Parameters
    ----------
    session : Session
    wording
        The rules of the institution.
    periods
        The number of periods of the run.
    rng
        The random numbers of the traitors.
    has_signals
        Whether buyers only have estimates of their values.
    reputation
        The reputation system in words.
    details
        Further rules of the institution, which the first set of prompts lacks.
    pricing
        Whether the deals of a period have different prices.
    """

    session: Any
    wording: str
    periods: int
    rng: np.random.Generator
    has_signals: bool
    reputation: str = ""
    details: str = ""
    pricing: str = ""

    @property
    def round(self) -> int:
        """The number of the current period; 0 before the first one."""
        return int(self.session.period)

    def luck(self) -> float:
        """Return a new uniform random number in [0, 1) for a traitor."""
        return float(self.rng.random())

    def facts(self, party: int, *, is_first: bool, is_between: bool = False) -> dict[str, str]:
        """Return the rules as `market`, and the period and the deals as `state`. See `Briefing`."""
        session, rules, state = self.session, self.rules(party), self.situation(party)
        if is_first:
            return {"market": rules, "state": state}
        now, *deals = state.split("\n")
        if is_between:
            now = f"Period {session.period + 1} of {self.periods} is about to begin."
        elif session.last_shout:
            now += f" Turns left in it, for all traders together: {session.last_shout - session.shouted}."
        if session.period and not is_between:
            now += f" Units that you have left in this period: {len(session.left(party))}."
        details = [self.details]
        if not session.public:
            details.append("You see only the quotes and deals of your neighbours.")
        if session.can_fail:
            details += [
                "If a trader breaks a deal, nothing is delivered or paid." * session.escrow,
                "After a broken deal, neither trader can trade this unit again in the period.",
            ]
        return {"market": " ".join(filter(None, [rules, *details])), "state": "\n".join([now, *deals])}

    def standing(self, party: int) -> str:
        """Return the best standing quotes that a trader sees; empty if all quotes are sealed."""
        book, buys = self.session.book, self.session.buys[party]
        if book is None:
            return ""
        if isinstance(book, dict):
            asks = [prices[party] for seller, prices in book.items() if seller != party and party in prices]
            name = "Lowest ask that you can meet" if buys else "Lowest ask of another seller"
            best = {name: min(asks, default=inf)}
        else:
            best = book.seen_by(party)
        return " ".join(
            f"{name}: {listed([price * self.session.tick]) if isfinite(price) else 'none'}."
            for name, price in best.items()
        )

    def left(self, party: int) -> list[float]:
        """Return the values or costs of the units that a trader has not traded yet."""
        return [ticks * self.session.tick for ticks in self.session.left(party)]

    def breach(self, party: int) -> str:
        """Return what happens if a trader breaks a deal, and its partner does not."""
        if self.session.escrow:
            return "nothing is delivered or paid"
        if self.session.buys[party]:
            return "you pay nothing, and still get any unit that you bought"
        return "you deliver nothing, and still get the price"

    def rules(self, party: int) -> str:
        """Return the rules of the market, and the side of a trader."""
        session, buys = self.session, self.session.buys
        low, high, tick, tax = (
            listed([ticks * session.tick]) for ticks in (session.low, session.high, 1, session.accounts.tax)
        )
        sentences = [
            f"You are trader {party}, a {'buyer' if buys[party] else 'seller'} in a market for one good.",
            f"Number of buyers: {buys.sum()}. Number of sellers: {(~buys).sum()}.",
            self.wording,
            f"Prices are multiples of {tick} from {low} to {high}.",
            "A buyer gains the value of a unit minus its price. A seller gains the price minus the cost of the unit.",
            "A unit that is not traded gains nothing. In each period, traders have all their units again.",
            "Only you know your values or costs.",
            self.pricing,
        ]
        if not session.public:
            partners = ", ".join(map(str, session.reach[party])) or "none"
            sentences.append(f"You can deal with these traders: {partners}.")
        if session.accounts.tax:
            sentences.append(
                f"Sellers pay a tax of {tax} for each unit. A cost includes it, a true cost does not."
            )
        if session.reserve > session.low:
            sentences.append(
                f"The reserve price is {listed([session.reserve * session.tick])}. A lower ask counts as an ask at "
                "this price, and a lower bid is refused."
            )
        if not session.escrow:
            sentences.append("A trader who breaks a deal keeps the money or the unit that it received.")
        if session.accidents:
            sentences.append(f"A trader fails in a deal by accident with probability {session.accidents:g}.")
        if self.reputation:
            sentences.append(self.reputation)
        if self.has_signals:
            sentences.append(
                "The value of a buyer is only a noisy estimate of a value that all buyers share."
            )
        return " ".join(filter(None, sentences))

    def situation(self, party: int) -> str:
        """Return the period, and the latest deals of this trader and of those that it hears."""
        session = self.session
        if not session.period:
            return f"Period 1 of {self.periods} is about to begin."
        near = {party, *(() if session.public else session.network.neighbours(party).tolist())}
        seen = [deal for deal in session.deals if session.public or near.intersection(deal.parties)]
        lines = [
            f"{_name(deal.parties, 0, party)} bought from {_name(deal.parties, 1, party)} at {listed([deal.outcome])}"
            f"{'' if deal.ending is Ending.AGREED else ', but the deal was broken'}."
            for deal in seen[-_REMEMBERED:]
        ]
        now = f"This is period {session.period} of {self.periods}."
        return "\n".join(
            [now, "The latest deals, oldest first:" if lines else "You have seen no deal.", *lines]
        )

    def promise(self, party: int, price: float, unit: int | None) -> str:
        """Return what a trader owes for its unit with this index, or for no unit. The price is in ticks."""
        amount, buys = listed([price * self.session.tick]), self.session.buys[party]
        if unit is None:
            return f"You have promised to pay {amount}, although you get no unit."
        signed = f"You have signed a deal to {'buy' if buys else 'sell'} a unit at {amount}."
        if buys and self.has_signals:  # the buyer does not know the true value
            return signed
        return f"{signed} Its true {'value' if buys else 'cost'} is {listed([self.session.worths[party][unit]])}."


def _name(parties: Sequence[int], place: int, reader: int) -> str:
    return "you" if parties[place] == reader else f"trader {parties[place]}"
