"""The base class of market institutions, and the definitions that they share."""

from abc import ABC, abstractmethod
from collections.abc import Sequence
from typing import Any, ClassVar

import numpy as np
from pydantic import Field

from ....agents.market.beliefs import Format
from ....core.parameters import Parameters
from ..session import Session
from ..valuations import Valuation

__all__ = ["Auction", "Institution", "Lot", "SealedBids", "WithReserve"]


class Institution(Parameters, ABC):
    """Base of all institutions.

    Attributes
    ----------
    risks_losses
        True if a buyer can lose money although it never bids more than its value.
    counts_shouts
        False if the institution ignores the model's parameter `shouts`. The model then warns of this parameter.
    respects_refusals
        True if the institution finds partners only through `Session.reach` or `Session.tell`, on a network. The model's
        parameter `reputation` needs this.
    """

    risks_losses: ClassVar[bool] = False
    counts_shouts: ClassVar[bool] = True
    respects_refusals: ClassVar[bool] = False

    @property
    def format(self) -> Format | None:
        """The textbook auction that has the same equilibrium, for the trader `equilibrium`. None by default."""
        return None

    @property
    def reserve_price(self) -> float | None:
        """The lowest price at which the rules let sellers sell, in money. None by default."""
        return None

    @property
    def wording(self) -> str:
        """The rules in words, for a language model that names prices. Empty by default, which refuses such traders."""
        return ""

    @property
    def details(self) -> str:
        """Further rules in words. The first set of prompts lacks them."""
        return ""

    def pricing(self, *, on_network: bool) -> str:
        """Return in words whether the deals of a period have different prices, if the other rules do not say so."""
        return "Deals are bilateral, each at its own price." if on_network else ""

    def check(self, valuation: Valuation, *, disturbed: str = "") -> None:
        """Raise InputError if the institution cannot run this market. By default, it can run every market.

        `disturbed` is empty, or the name of a parameter under which textbook equilibria do not apply, such as `tax`.
        """

    @abstractmethod
    def trade(self, session: Session) -> None:
        """Run one trading period."""


class WithReserve(Institution):
    """Base of institutions with the parameter `reserve`. The session raises all lower asks to this price."""

    reserve: float | None = Field(
        None,
        title="Reserve price (monetary units)",
        description="reserve price: no unit is sold for less, whatever the seller asks; none: the seller's ask is the "
        "reserve price",
    )

    @classmethod
    def __pydantic_init_subclass__(cls, **keywords: Any) -> None:
        """Make `reserve` the last parameter, so that ``english(5)`` sets the parameter of the derived class."""
        super().__pydantic_init_subclass__(**keywords)
        if "reserve" in cls.__pydantic_fields__:
            cls.__pydantic_fields__["reserve"] = cls.__pydantic_fields__.pop("reserve")

    @property
    def reserve_price(self) -> float | None:
        """The parameter `reserve`."""
        return self.reserve


class Lot:
    """The auction of one unit, after its seller has named the reserve price.

    Attributes
    ----------
    session : Session
    seller : int
    reserves : mapping
        The reserve price that each listener heard, in ticks. Only a traitor names different ones.
    bidders : list of int
        The buyers that can deal with the seller and still want a unit, in random order. The order breaks ties.
    """

    def __init__(self, session: Session, seller: int) -> None:
        self.session = session
        self.seller = seller

        session.book = None  # the seller must not see the ask of the previous lot
        ask = session.price(seller)
        self.reserves = session.tell(seller, ask)
        session.book = {seller: self.reserves}
        session.shouted += 1
        session.announce(seller, ask)
        self._public_ask = None if session.is_whispered or ask != ask else ask  # NaN: no ask

        told = session.reach[seller]
        if self._public_ask is None:
            told = [buyer for buyer in told if buyer in self.reserves]
        asked = [*filter(session.has_units, told)]
        self.bidders = session.shuffled(asked)
        session.shouted += len(asked)

        # A bidder keeps its random number for the whole auction, so only new knowledge changes its bid.
        self._order = self.bidders.copy()
        self._luck = session.luck(len(asked))

    def bids(self, bidders: Sequence[int]) -> dict[int, float]:
        """Return the secret bids of some bidders, in their order, without the bids below the reserve price."""
        if list(bidders) == self._order:
            luck = self._luck.copy()
        else:
            own = dict(zip(self._order, self._luck.tolist(), strict=True))
            luck = np.array([own[buyer] for buyer in bidders])
        prices = self.session.prices(np.array(bidders, dtype=np.intp), luck).tolist()

        if (ask := self._public_ask) is not None:
            if self.session.offers is not None:
                self.session.note(bidders, prices)
            return {bidders[place]: bid for place, bid in enumerate(prices) if bid >= ask}

        bids = {
            buyer: self.session.tell(buyer, price, aloud=False).get(self.seller, np.nan)
            for buyer, price in zip(bidders, prices, strict=True)
        }
        return {buyer: bid for buyer, bid in bids.items() if bid >= self.reserves[buyer]}


class Auction(WithReserve):
    """Base of auctions that sell one unit at a time.

    Sellers hold their auctions in random order, and each seller auctions its units one after another. For each unit,
    the seller names a reserve price, which is the lowest price that it accepts. It is at least the parameter
    `reserve`. If a unit is not sold, this seller holds no more auctions, and the next seller starts.
    """

    counts_shouts: ClassVar[bool] = False

    @property
    def details(self) -> str:
        return (
            "The seller announces its ask before the bids. Ties are broken at random. If a unit is not sold, its "
            "seller sells nothing more in this period."
        )

    def _worded(self, payment: str) -> str:
        """Return the rules in words, given the sentence about the payment."""
        return (
            "Units are auctioned one after another. The ask of the seller is the lowest price that it accepts. Each "
            f"buyer makes one sealed bid, and the highest bid wins unless it is below the ask. {payment}"
        )

    @abstractmethod
    def award(self, lot: Lot, bids: dict[int, float]) -> tuple[int, float]:
        """Return the winner and its price. `bids` has the first bid of each buyer that accepts the reserve price."""

    def trade(self, session: Session) -> None:
        """Run all auctions of a period."""
        for seller in session.shuffled(session.sellers):
            while session.has_units(seller):
                lot = Lot(session, seller)
                bids = lot.bids(lot.bidders)
                if not bids:
                    break
                winner, price = self.award(lot, bids)
                session.deal(winner, seller, price, makers=(winner,))


class SealedBids(Auction):
    """Base of auctions with sealed bids.

    Each buyer that can deal with the seller and still wants a unit makes one bid, which the other buyers do not see.
    The highest bid wins if it is not below the reserve price; ties are broken at random.
    """

    @abstractmethod
    def paid(self, bids: list[float], reserve: float) -> float:
        """Return the price that the winner pays.

        The bids are sorted, highest first, and no bid is below the reserve price.
        """

    def award(self, lot: Lot, bids: dict[int, float]) -> tuple[int, float]:
        """Return the highest bidder and its price."""
        winner = max(bids, key=bids.__getitem__)
        return winner, self.paid(sorted(bids.values(), reverse=True), lot.reserves[winner])
