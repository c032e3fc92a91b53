"""The base class of traders, and the definitions that they share."""

from abc import ABC, abstractmethod
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, ClassVar, NamedTuple, Protocol

import numpy as np
from numpy.typing import NDArray

from ....core.compiled import callable_in_loops, choose, compiled_argument
from ....core.parameters import Parameters
from ....core.party_calls import call_for_each_party, takes_arrays
from ...language.briefing import Briefing
from ..stream import enable

__all__ = [
    "ROUNDING",
    "Asked",
    "Form",
    "Formula",
    "Mind",
    "OwnDeal",
    "Report",
    "Seats",
    "Shout",
    "Trader",
    "Unlearning",
    "compiled_hear",
    "compiled_quote",
    "in_ticks",
    "whole",
]


Values = NDArray[np.float64]

ROUNDING = 1e-6  # in ticks: a price this close to a whole tick counts as that tick


@dataclass(frozen=True)
class Seats:
    """The parties of a market.

    Parameters
    ----------
    buys
        True for buyers, False for sellers, (n,).
    low, high
        The lowest and the highest price allowed in the first period, in ticks. A shock can widen this range.
    public
        True if every party hears every quote; False if each party hears only some quotes.
    tick
        The amount of money that one tick stands for.
    briefing
        The rules and the state of the market in words; None unless a trader or the conduct sets `needs_briefing`.
    """

    buys: NDArray[np.bool_]
    low: float
    high: float
    public: bool = True
    tick: float = 1.0
    briefing: Briefing | None = None

    @property
    def n(self) -> int:
        """Number of parties."""
        return len(self.buys)


@dataclass(frozen=True)
class Asked:
    """Requests for prices, in the order in which they are answered.

    A mind gets one request in each call, so m is 1. If its class sets `takes_arrays`, it gets the requests of many
    parties, also in advance, and a party can occur more than once.

    Parameters
    ----------
    parties
        The party of each request, (m,).
    buys
        True if this party is a buyer, (m,).
    limits
        The value of the buyer's next unit, or the cost of the seller's next unit, in ticks, (m,); NaN if the party has
        no units left.
    low, high
        The lowest and the highest price allowed, in ticks.
    luck
        Uniform random numbers in [0, 1), (m,).
    """

    parties: NDArray[np.intp]
    buys: NDArray[np.bool_]
    limits: Values
    low: float
    high: float
    luck: Values

    def __init__(
        self,
        parties: NDArray[np.intp],
        buys: NDArray[np.bool_],
        limits: Values,
        low: float,
        high: float,
        luck: Values,
    ) -> None:
        own = self.__dict__  # three times as fast as the method that a frozen dataclass gets
        own["parties"], own["buys"], own["limits"] = parties, buys, limits
        own["low"], own["high"], own["luck"] = low, high, luck


@dataclass(frozen=True)
class Shout:
    """A quote that parties heard. Either no party has accepted it yet, or it has just led to a deal.

    Parameters
    ----------
    party
        The party that made the quote.
    bid
        True for a bid, False for an ask.
    price
        The price in ticks: one number, or one for each hearer.
    taken
        True if a deal was just made at this price.
    hearers
        The parties that heard the quote, as an index for arrays with one entry for each party. If all parties heard it,
        this is a full slice.
    limits
        The current value or cost of each party's next unit, in ticks, (n,); NaN if the party has no units left.
    broken
        True if a party broke the deal that was just made, on purpose or by accident.
    """

    party: int
    bid: bool
    price: Any
    taken: bool
    hearers: Any
    limits: Values
    broken: bool = False

    def __init__(
        self,
        party: int,
        bid: bool,
        price: Any,
        taken: bool,
        hearers: Any,
        limits: Values,
        broken: bool = False,
    ) -> None:
        own = self.__dict__  # see `Asked`
        own["party"], own["bid"], own["price"], own["taken"] = party, bid, price, taken
        own["hearers"], own["limits"], own["broken"] = hearers, limits, broken


class OwnDeal(NamedTuple):
    """A deal of a party with a partner. The price is in ticks. `broken_by` has those of the two who broke the deal."""

    party: int
    partner: int
    price: float
    broken_by: tuple[int, ...] = ()

    @property
    def honoured(self) -> bool:
        """Whether both parties kept the deal."""
        return not self.broken_by


class Report(NamedTuple):
    """What the parties of one mind learn at the end of a period.

    Parameters
    ----------
    period
        The number of the period, from 1.
    gains
        The gain of each of these parties in this period, in money, by party. It is computed from the true values and
        costs, and includes taxes, thefts and the payments of losers.
    deals
        The deals of these parties in this period, in order of time. A deal between two of them occurs twice.
    """

    period: int
    gains: dict[int, float]
    deals: list[OwnDeal]


class Mind(Protocol):
    """The knowledge of all parties that trade by the same rule.

    A mind can also have the methods ``period_begins(period)`` and ``period_ends(report)``. The market calls them before
    and after each period, with its number and with a `Report`, even if `Trader.learns` is False. If a shock widens the
    range of allowed prices, the market calls ``range_widens(low, high)`` before the period, with the new ends in ticks.

    `prices` gets one request at a time, and can return a number. With ``takes_arrays = True``, it gets many at once.
    """

    def prices(self, asked: Asked) -> Values:
        """Return the prices that the parties quote, (m,), in whole ticks; NaN if a party quotes no price."""

    def hear(self, shout: Shout) -> None:
        """Learn from a quote."""


class Form(NamedTuple):
    """The compiled form of a `Mind`.

    A mind can have the method `form`, which returns its compiled form or None, and the method `remember`, which
    replaces its memory. Minds without these methods work as well, but are slower.

    Parameters
    ----------
    quote
        A function for one request, compiled by `compiled_quote`. Its parameters are the memory, the party, and the
        fields `buys`, `limits`, `low`, `high` and `luck` of `Asked`. It returns the price.
    hear
        A function that learns from a quote, compiled by `compiled_hear`. Its parameters are the memory, a stream of
        random numbers (see `accord.agents.market.stream`), and the fields `party`, `bid`, `price`, `taken`, `hearers`
        and `limits` of `Shout`. There is one price for each hearer. The stream has two numbers for each party. The
        function returns the memory, which can be a new array only if the mind needs a public market.
    memory
        What the parties know, as a matrix.
    """

    quote: Any
    hear: Any
    memory: Values


def compiled_quote(function: Callable[..., float]) -> Any:
    """Compile the function `quote` of a `Form`."""
    callable_in_loops(in_ticks)
    return compiled_argument(
        "float64(float64[:, ::1], intp, boolean, float64, float64, float64, float64)", function
    )


def compiled_hear(function: Callable[..., Values]) -> Any:
    """Compile the function `hear` of a `Form`."""
    enable()
    return compiled_argument(
        "float64[:, ::1]"
        "(float64[:, ::1], uint64[:, ::1], intp, boolean, float64[::1], boolean, intp[::1], float64[::1])",
        function,
    )


class Trader(Parameters, ABC):
    """A rule by which a party chooses its prices.

    Attributes
    ----------
    learns
        True if the rule learns from quotes, so that its `Mind` must receive all of them.
    needs_briefing
        True if the rule reads `Seats.briefing`.
    """

    learns: ClassVar[bool] = True
    needs_briefing: ClassVar[bool] = False

    @property
    def is_constrained(self) -> bool:
        """Whether the trader never quotes a price at which it would make a loss. True by default."""
        return True

    def check(self, institution: object, valuation: object, *, disturbed: str = "") -> None:
        """Raise InputError if the rule does not apply to this market. By default, it applies to every market.

        `disturbed` is empty, or the name of a parameter under which textbook equilibria do not apply, such as `tax`.
        """

    def facing(self, institution: object, valuation: object, schedules: object) -> Trader:
        """Return the trader that plays in this market. By default, a rule does not depend on the market."""
        return self

    @abstractmethod
    def mind(self, seats: Seats, rng: np.random.Generator) -> Mind:
        """Return the initial knowledge of the parties that use this rule in a market."""


class Unlearning(Trader):
    """A trader that learns nothing. It is its own `Mind`.

    Attributes
    ----------
    takes_arrays
        True if `prices`, or the `quote` of a `Formula`, takes many requests at once, which is faster. A subclass that
        overrides the method does not inherit this.
    """

    learns: ClassVar[bool] = False
    takes_arrays: ClassVar[bool] = False

    @abstractmethod
    def prices(self, asked: Asked) -> Values:
        """Return the prices that the parties quote, (m,), in whole ticks; NaN if a party quotes no price."""

    def hear(self, shout: Shout) -> None:
        """Learn nothing."""

    def mind(self, seats: Seats, rng: np.random.Generator) -> Mind:
        """Return itself."""
        return self


class Formula(Unlearning):
    """A trader that computes its prices with one formula. With `takes_arrays`, compiled loops can use it as well."""

    @staticmethod
    @abstractmethod
    def quote(memory: Any, party: Any, buys: Any, limit: Any, low: float, high: float, luck: Any) -> Any:
        """Return the price that a party quotes.

        `memory` is the matrix ``[numbers]``. The other parameters are the fields of `Asked`, as single numbers. With
        `takes_arrays`, they can be arrays, too. Then use only arithmetic, functions of numpy such as `numpy.floor`,
        `choose` and `in_ticks`.
        """

    @property
    def numbers(self) -> tuple[float, ...]:
        """The parameters of the trader that `quote` needs."""
        return ()

    def prices(self, asked: Asked) -> Values:
        memory = self._memory
        if takes_arrays(self, "quote"):
            named: Values = self.quote(
                memory, asked.parties, asked.buys, asked.limits, asked.low, asked.high, asked.luck
            )
            return named

        def quote(request: NDArray[np.intp]) -> Any:
            [at] = request
            party, buys, limit, luck = asked.parties[at], asked.buys[at], asked.limits[at], asked.luck[at]
            return self.quote(memory, party, buys, limit, asked.low, asked.high, luck)

        return call_for_each_party(self.quote, np.arange(len(asked.parties)), quote, float)

    @property
    def _memory(self) -> Values:
        return np.array([[*self.numbers, 0.0]])

    def form(self) -> Form | None:
        """Return the compiled form; None without `takes_arrays`, or if a subclass has its own `prices` or `hear`."""
        has_own_methods = type(self).prices is not Formula.prices or type(self).hear is not Unlearning.hear
        if has_own_methods or not takes_arrays(self, "quote"):
            return None
        return Form(compiled_quote(type(self).quote), compiled_hear(_learned_nothing), self._memory)

    def remember(self, memory: Values) -> None:
        """Remember nothing."""


def _learned_nothing(
    memory: Any, stream: Any, party: int, bid: bool, prices: Any, taken: bool, hearers: Any, limits: Any
) -> Any:
    return memory


def whole(prices: Values, asked: Asked) -> Values:
    """Return prices in whole ticks, rounded in the party's favour and limited to the allowed range.

    NaN replaces a price at which the party would make a loss.
    """
    rounded: Values = in_ticks(prices, asked.buys, asked.limits, asked.low, asked.high)
    return rounded


def in_ticks(price: Any, buys: Any, limit: Any, low: float, high: float) -> Any:
    """Return the same as `whole`, for arrays, or for single numbers in compiled loops."""
    rounded = choose(buys, np.floor(price + ROUNDING), np.ceil(price - ROUNDING))
    # `np.clip` is slow for a single price, and numba's `maximum` chooses between 0 and -0 differently from numpy's
    rounded = np.minimum(choose(rounded <= low, low, rounded), high)
    beyond = choose(buys, rounded > limit, rounded < limit)
    return choose(beyond, np.nan, rounded)
