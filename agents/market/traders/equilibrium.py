"""Bid what auction theory predicts for the auction and the distribution of values.

**Trader.** A buyer makes the bid of the symmetric equilibrium of risk-neutral bidders. A seller asks its cost. The
reserve price is this cost or the auction's `reserve`, whichever is higher. With the valuation `private-values`, the
trader knows first-price, Dutch, second-price, English and all-pay auctions of one unit, and uniform-price auctions of
any number of units. With `common-values`, it knows the same auctions except the all-pay auction, if `reserve` is not
above the lowest value. It refuses other markets. Among other traders or traitors, it bids as if everybody followed the
equilibrium, so its bid need not be a best response.
**Known.** With independent private values, these auctions have the same expected revenue if the same buyers take part
[1]_. At the same reserve price, fewer buyers take part in an all-pay auction than in the others. With a common value,
the trader takes into account that it wins only if the others have lower signals. It therefore avoids the winner's
curse [2]_.
**Names.** Bayes-Nash bidder, risk-neutral Nash equilibrium, RNNE, rational bidder.

References
----------
.. [1] R. B. Myerson, "Optimal auction design", Mathematics of Operations Research 6 (1981) 58-73,
       doi:10.1287/moor.6.1.58.
.. [2] P. R. Milgrom, R. J. Weber, "A theory of auctions and competitive bidding", Econometrica 50 (1982) 1089-1122,
       doi:10.2307/1911865.

Examples
--------
>>> from accord.models import Market
>>> market = Market(valuation="private-values(buyers=4)", institution="dutch", trader="equilibrium", rng=1).run()
>>> round(market.deals[0].outcome / float(market.schedules.demand[0]), 2)  # (n - 1) / n of the highest value
0.75
"""

from dataclasses import replace
from typing import ClassVar, Protocol, runtime_checkable

import numpy as np

from ....core.errors import InputError
from ..beliefs import Beliefs, Common, Format, Private
from . import ROUNDING, Asked, Mind, Seats, Shout, Trader, in_ticks, whole
from ._base import Values

__all__ = ["Equilibrium"]

_COMPANY = ("", "mix", "traders")  # these parameters change the opponents, but not the rules of the auction


@runtime_checkable
class _Auction(Protocol):
    """An institution that can name its format."""

    @property
    def format(self) -> Format | None: ...


@runtime_checkable
class _Distribution(Protocol):
    """A valuation that can say what bidders know."""

    @property
    def beliefs(self) -> Beliefs: ...


class Equilibrium(Trader):
    """Make the bids of the symmetric equilibrium."""

    learns: ClassVar[bool] = False

    def check(self, institution: object, valuation: object, *, disturbed: str = "") -> None:
        """Raise InputError unless the equilibrium of this market is known."""
        _identify_game(institution, valuation)
        if disturbed not in _COMPANY:
            raise InputError(
                f"trader=equilibrium knows no equilibrium of a market with the parameter {disturbed}",
                f"omit {disturbed}, or choose another trader, such as truthful or shaded",
            )

    def facing(self, institution: object, valuation: object, schedules: object) -> Trader:
        """Return the trader that knows the auction and the distribution of values."""
        auction, beliefs = _identify_game(institution, valuation)
        watches = auction is Format.ENGLISH and isinstance(beliefs, Common)
        return (_Watcher if watches else _Bidder)(auction=auction, beliefs=beliefs)

    def mind(self, seats: Seats, rng: np.random.Generator) -> Mind:
        """Raise InputError, because only the result of `facing` can bid."""
        raise InputError("trader=equilibrium must know its market", "use the trader that `facing` returns")


def _identify_game(institution: object, valuation: object) -> tuple[Format, Beliefs]:
    """Return the format of the auction and what bidders know. Raise InputError if no equilibrium is known."""
    auction = institution.format if isinstance(institution, _Auction) else None
    if auction is None:
        raise InputError(
            f"trader=equilibrium knows no equilibrium of institution={institution}",
            "use first-price, second-price, all-pay, uniform-price, english(step=1) or dutch(step=1), or choose "
            "another trader",
            changes=[("institution", "first-price"), ("trader", "truthful")],
        )

    if not isinstance(valuation, _Distribution):
        raise InputError(
            "trader=equilibrium needs an auction with one seller and a known distribution of values, but "
            f"valuation={valuation} is none",
            "use valuation=private-values or valuation=common-values",
            changes=[("valuation", "private-values"), ("valuation", "common-values")],
        )
    beliefs = valuation.beliefs
    if auction not in beliefs.formats:
        raise InputError(
            f"trader=equilibrium knows no equilibrium of institution={institution} with valuation={valuation}",
            f"use institution={' or '.join(beliefs.formats)}",
            changes=[("institution", beliefs.formats[0]), ("trader", "truthful")],
        )

    reserve = getattr(institution, "reserve_price", None)
    if reserve is None:
        return auction, beliefs
    if isinstance(beliefs, Private):
        return auction, replace(beliefs, reserve=max(beliefs.reserve, reserve))
    if reserve > beliefs.low:
        raise InputError(
            f"trader=equilibrium knows no equilibrium of valuation={valuation} with reserve={reserve:g}",
            f"use reserve <= {beliefs.low:g}, valuation=private-values, or another trader, such as truthful or "
            "shaded",
            changes=[("valuation", "private-values")],
        )
    return auction, beliefs


class _Bidder(Trader):
    """The equilibrium strategy of one auction."""

    learns: ClassVar[bool] = False

    auction: Format
    beliefs: Beliefs

    @property
    def is_constrained(self) -> bool:
        """False with a common value: a very low signal is below the lowest possible value, so the bid is above it."""
        return isinstance(self.beliefs, Private)

    def mind(self, seats: Seats, rng: np.random.Generator) -> Mind:
        return _Mind(self.auction, self.beliefs, seats)


class _Watcher(_Bidder):
    """The equilibrium strategy of an English auction with a common value, which depends on the exits of others."""

    learns: ClassVar[bool] = True


class _Mind:
    """The bidders of one auction, each with the price of the first exit that it saw."""

    takes_arrays = True

    def __init__(self, auction: Format, beliefs: Beliefs, seats: Seats) -> None:
        if isinstance(beliefs, Private):  # the reserve price is rounded up to a tick
            beliefs = replace(beliefs, reserve=np.ceil(beliefs.reserve / seats.tick - ROUNDING) * seats.tick)
        self._auction, self._beliefs, self._tick = auction, beliefs, seats.tick
        self._first_exit = np.full(seats.n, np.nan)

    def prices(self, asked: Asked) -> Values:
        known, beliefs = asked.limits * self._tick, self._beliefs
        bids = beliefs.bids(self._auction, known)
        if isinstance(beliefs, Private):
            return whole(np.where(asked.buys, bids / self._tick, asked.limits), asked)
        if self._auction is Format.ENGLISH:
            exits = self._first_exit[asked.parties]
            bids = np.where(np.isnan(exits), bids, beliefs.later_bids(known, exits))
        wanted = np.where(asked.buys, bids / self._tick, asked.limits)
        # a signal is no limit for a bid
        limits = np.where(asked.buys, asked.high, asked.limits)
        prices: Values = in_ticks(wanted, asked.buys, limits, asked.low, asked.high)
        return prices

    def hear(self, shout: Shout) -> None:
        if shout.bid and not shout.taken:
            seen = self._first_exit[shout.hearers]
            self._first_exit[shout.hearers] = np.where(np.isnan(seen), shout.price * self._tick, seen)
        else:  # a reserve price starts an auction, and a deal ends it
            self._first_exit[:] = np.nan
