"""Supply and demand for one good, and the competitive equilibrium.

The demand schedule lists the values of the buyers' units, highest first. The supply schedule lists the costs of the
sellers' units, lowest first. Both are step functions, and they cross at the competitive equilibrium. At the equilibrium
price, no trader wants to trade more or fewer units. The equilibrium has the greatest possible surplus, which is the
value of the units bought minus the cost of the units sold. Smith's alpha [1]_ measures the distance of actual prices
from the equilibrium price.

References
----------
.. [1] V. L. Smith, "An experimental study of competitive market behavior", Journal of Political Economy 70 (1962)
       111-137, doi:10.1086/258609.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from functools import cached_property, lru_cache
from hashlib import sha256
from itertools import chain
from math import fsum, isfinite, nan

import numpy as np
from numpy.typing import ArrayLike, NDArray

from ...core.errors import InputError
from .groups import means, sums
from .ticks import padded

__all__ = [
    "Equilibrium",
    "Schedules",
    "Units",
    "all_dues",
    "alpha",
    "alphas",
    "crossings",
    "dues",
    "equilibrium",
]

Values = NDArray[np.float64]
Units = tuple[tuple[float, ...], ...]
"""For each trader, the value or cost of each of its units."""


@dataclass(frozen=True)
class Schedules:
    """The values of the buyers' units and the costs of the sellers' units.

    The traders are numbered from 0, buyers first.

    Parameters
    ----------
    values
        The values of each buyer's units. They are sorted, highest first, because a buyer starts with its best unit.
    costs
        The costs of each seller's units. They are sorted, lowest first.
    low, high
        The lowest and the highest permitted price. All values and costs lie between them.
    name
        Name of the market.
    labels
        Names of the traders, buyers first. The default is buyer 1, buyer 2, ..., seller 1, ...
    signals
        What each buyer knows of its values, in the shape and order of `values`. Buyers then quote from their signals,
        but gains, surplus and equilibrium use the true values. By default, buyers know their values.
    shocks
        Pairs of a period and the schedules that apply from this period on. `with_shocks` creates and checks them. All
        other fields describe the first period.
    redrawn
        Function that draws the schedules of a later period, or returns None if the period has no new draw. A market
        sets it for a valuation with `redraw=true`.

    Raises
    ------
    InputError
        If there is no buyer or no seller, a trader has no units, a value or cost is not a number in [low, high], two
        traders have the same label, a label is missing, `low` is not less than `high`, or a unit lacks its signal.

    Examples
    --------
    >>> schedules = Schedules(values=((5, 8), (6,)), costs=((4,), (7, 3)), low=0, high=10)
    >>> schedules.values, schedules.costs, schedules.n
    (((8.0, 5.0), (6.0,)), ((4.0,), (3.0, 7.0)), 4)
    >>> schedules.demand.tolist(), schedules.supply.tolist()
    ([8.0, 6.0, 5.0], [3.0, 4.0, 7.0])
    """

    values: Units
    costs: Units
    low: float
    high: float
    name: str = "schedules"
    labels: tuple[str, ...] = ()
    signals: Units = ()
    shocks: tuple[tuple[int, Schedules], ...] = ()
    redrawn: Callable[[int], Schedules | None] | None = field(default=None, repr=False, compare=False)

    def __post_init__(self) -> None:
        if not (isfinite(self.low) and isfinite(self.high) and self.low < self.high):
            raise InputError(
                f"prices from low={self.low:g} to high={self.high:g}: use low < high, both finite"
            )
        if self.signals:
            self._sort_signals()
        for side, word in (("values", "buyer"), ("costs", "seller")):
            units = getattr(self, side)
            if not units:
                raise InputError(
                    f"{side} is empty, but a market needs a {word}", f"give the {side} of at least one {word}"
                )
            amounts = np.array([*chain.from_iterable(units)], dtype=np.float64)
            if not (all(units) and ((amounts >= self.low) & (amounts <= self.high)).all()):
                for number, worths in enumerate(units, 1):
                    self._check(f"{word} {number}", worths)
            kept: Units
            if len(amounts) == len(units):  # one unit each
                kept = tuple((amount,) for amount in amounts.tolist())
            else:
                kept = tuple(
                    [tuple(sorted(map(float, worths), reverse=side == "values")) for worths in units]
                )
            object.__setattr__(self, side, kept)
        labels = self.labels or self._numbered
        if len(labels) != self.n or len(set(labels)) != self.n:
            raise InputError(
                f"labels has {len(labels)} entries ({len(set(labels))} different) for {self.n} traders",
                "give each trader its own label",
            )
        object.__setattr__(self, "labels", tuple(labels))

    def _sort_signals(self) -> None:
        """Check the signals, and put them in the order that the values will have."""
        if list(map(len, self.signals)) != list(map(len, self.values)):
            raise InputError("signals and values have different shapes", "give one signal for each value")
        if not all(map(isfinite, chain.from_iterable(self.signals))):
            raise InputError(
                "signals has an entry that is not a finite number", "give one number for each value"
            )
        signals = tuple(
            tuple(float(signal) for _, signal in sorted(zip(*buyer, strict=True), reverse=True))
            for buyer in zip(self.values, self.signals, strict=True)
        )
        object.__setattr__(self, "signals", signals)

    def _check(self, who: str, units: tuple[float, ...]) -> None:
        if not units:
            raise InputError(f"{who} has no units", "give it at least one, or omit this trader")
        for amount in units:
            if not self.low <= amount <= self.high:  # also true for NaN
                raise InputError(
                    f"{who} has a unit at {amount:g}, outside the permitted prices",
                    f"use numbers from low={self.low:g} to high={self.high:g}",
                )

    @property
    def buyers(self) -> int:
        """Number of buyers."""
        return len(self.values)

    @property
    def sellers(self) -> int:
        """Number of sellers."""
        return len(self.costs)

    def sides(self, traders: NDArray[np.intp]) -> list[str]:
        """Return "buyer" or "seller" for each of these traders. The buyers have the first numbers."""
        return ["buyer" if trader < self.buyers else "seller" for trader in traders]

    @property
    def summary(self) -> str:
        """One line with the name of the market, the traders and their units."""
        sides = []
        for side, traders in (("buyer", self.values), ("seller", self.costs)):
            units = sum(map(len, traders))
            trader_noun = side if len(traders) == 1 else f"{side}s"
            unit_noun = "unit" if units == 1 else "units"
            sides.append(f"{len(traders)} {trader_noun} with {units} {unit_noun}")
        return f"{self.name}: {', '.join(sides)}"

    @cached_property
    def names(self) -> tuple[str, ...]:
        """The labels, if the traders have their own names; empty if they are only numbered."""
        return () if self.labels == self._numbered else self.labels

    @property
    def _numbered(self) -> tuple[str, ...]:
        return _numbers("buyer", self.buyers) + _numbers("seller", self.sellers)

    @property
    def n(self) -> int:
        """Number of traders."""
        return self.buyers + self.sellers

    @cached_property
    def demand(self) -> Values:
        """The values of all units, highest first."""
        return np.sort([*chain.from_iterable(self.values)])[::-1]

    @cached_property
    def supply(self) -> Values:
        """The costs of all units, lowest first."""
        return np.sort([*chain.from_iterable(self.costs)])

    @cached_property
    def digest(self) -> str:
        """SHA-256 of all parameters, in hexadecimal digits."""
        content = (self.values, self.costs, float(self.low), float(self.high), self.name, self.labels)
        shocks = tuple((period, shock.digest) for period, shock in self.shocks)
        # empty fields are left out, as in the digests that results folders have stored
        return sha256(repr((*content, *filter(None, (self.signals, shocks)))).encode()).hexdigest()

    @property
    def changes(self) -> bool:
        """Whether later periods can have other values and costs than the first."""
        return bool(self.shocks or self.redrawn)

    @property
    def stages(self) -> tuple[Schedules, ...]:
        """These schedules and those of all shocks, in order of time. The last ones have the widest price range."""
        return (self, *(shocked for _, shocked in self.shocks))

    @property
    def most_units(self) -> int:
        """The greatest number of units that buyers and sellers together have in a period."""
        return max(len(stage.demand) + len(stage.supply) for stage in self.stages)

    def at(self, period: int) -> Schedules:
        """Return the schedules that apply in a period; the first period is 1."""
        if self.redrawn and period > 1 and (drawn := self.redrawn(period)):
            return drawn
        return next((shock for start, shock in reversed(self.shocks) if start <= period), self)

    def with_shocks(self, shocks: Mapping[int, Schedules]) -> Schedules:
        """Return a market that begins with these schedules, and changes to other schedules in the given periods.

        Each period permits all prices of the schedules that have begun, so a shock does not change earlier periods.

        Raises
        ------
        InputError
            If a shock is not after the first period, the traders differ, or some schedules already have shocks.

        Examples
        --------
        >>> calm, boom = (Schedules(values=((value,),), costs=((2,),), low=0, high=10) for value in (4, 8))
        >>> market = calm.with_shocks({3: boom})
        >>> [equilibrium(market.at(period)).price for period in (1, 2, 3, 4)]
        [3.0, 3.0, 5.0, 5.0]
        """
        every = (self, *shocks.values())
        if any(stage.changes for stage in every):
            raise InputError(
                "a valuation with shocks cannot be part of another one", "put all periods in one list"
            )
        for period, shock in shocks.items():
            if period < 2:
                raise InputError(
                    f"a shock in period {period} leaves no period before it", "use period 2 or later"
                )
            if (shock.buyers, shock.sellers) != (self.buyers, self.sellers):
                raise InputError(
                    f"the numbers of buyers and sellers are {self.buyers} and {self.sellers} in period 1, but "
                    f"{shock.buyers} and {shock.sellers} in period {period}",
                    "use the same traders in all periods",
                )
            if shock.names and shock.names != self.names:
                raise InputError(
                    f"the traders have other labels in period {period} than in period 1",
                    "use the same labels in the same order",
                )
        low, high, later = self.low, self.high, []
        for period, shock in sorted(shocks.items()):
            low, high = min(low, shock.low), max(high, shock.high)
            later.append((period, replace(shock, low=low, high=high, labels=self.labels)))
        return replace(self, shocks=tuple(later))


@lru_cache(maxsize=32)
def _numbers(word: str, count: int) -> tuple[str, ...]:
    return tuple(f"{word} {number}" for number in range(1, count + 1))


@dataclass(frozen=True)
class Equilibrium:
    """The competitive equilibrium, where supply meets demand.

    Parameters
    ----------
    low, high
        The lowest and the highest equilibrium price.
    quantity
        The greatest number of units that can trade at an equilibrium price. Some of these units may bring no gain.
    gainful
        The smallest number of traded units with which the surplus is greatest. If the highest values are matched with
        the lowest costs, it is the number of pairs whose value exceeds the cost.
    surplus
        The greatest possible surplus.
    """

    low: float
    high: float
    quantity: int
    gainful: int
    surplus: float

    @property
    def price(self) -> float:
        """The midpoint of the equilibrium prices."""
        return (self.low + self.high) / 2


def equilibrium(schedules: Schedules) -> Equilibrium:
    """Return the competitive equilibrium.

    Examples
    --------
    >>> found = equilibrium(Schedules(values=((8,), (6,), (5,)), costs=((3,), (5,), (7,)), low=0, high=10))
    >>> found.low, found.high, found.quantity, found.surplus
    (5.0, 6.0, 2, 6.0)
    """
    low, high, quantity, gainful, surplus = crossings(
        schedules.demand[None], schedules.supply[None], schedules.low, schedules.high
    )
    return Equilibrium(low.item(), high.item(), quantity.item(), gainful.item(), surplus.item())


def crossings(
    demand: Values, supply: Values, low: float, high: float
) -> tuple[Values, Values, NDArray[np.intp], NDArray[np.intp], Values]:
    """Return the fields of `Equilibrium` for several markets, each as an array with one entry for each market.

    Parameters
    ----------
    demand : (markets, d)
        The values of all units, highest first. If a market has fewer units, the last values are -infinity.
    supply : (markets, s)
        The costs of all units, lowest first. If a market has fewer units, the last costs are infinity.
    low, high
        The lowest and the highest permitted price.
    """
    most = min(demand.shape[1], supply.shape[1])
    gains = demand[:, :most] - supply[:, :most]
    gainful = (gains > 0).sum(axis=1)
    # At an equilibrium price, the last unit with a gain is worth trading, and the next unit is not.
    lows, highs = np.full((len(demand), 1), low), np.full((len(demand), 1), high)
    values = np.concatenate((highs, demand, lows), axis=1)
    costs = np.concatenate((lows, supply, highs), axis=1)
    last = np.arange(len(demand)), gainful
    following = np.arange(len(demand)), gainful + 1
    return (
        np.maximum(values[following], costs[last]),
        np.minimum(values[last], costs[following]),
        (gains >= 0).sum(axis=1),
        gainful,
        sums(gains[gains > 0], gainful),
    )


def dues(schedules: Schedules, price: float | None = None) -> Values:
    """Return the gain of each trader if it trades all its profitable units at one price, (n,); buyers first.

    Parameters
    ----------
    schedules
        Supply and demand.
    price
        The price. None means the equilibrium price, at which the gains sum to the greatest surplus.

    Examples
    --------
    >>> schedules = Schedules(values=((8,), (6,), (5,)), costs=((3,), (5,), (7,)), low=0, high=10)
    >>> dues(schedules).tolist()
    [2.5, 0.5, 0.0, 2.5, 0.5, 0.0]
    """
    at = equilibrium(schedules).price if price is None else price
    worths = padded((*schedules.values, *schedules.costs))
    found: Values = all_dues(worths[None], np.arange(schedules.n) < schedules.buyers, np.array([at]))[0]
    return found


def all_dues(worths: Values, buys: NDArray[np.bool_], prices: Values) -> Values:
    """Return the result of `dues` for several markets, (markets, n).

    Parameters
    ----------
    worths : (markets, n, u)
        The values or costs of the units of each trader; NaN if it has fewer units.
    buys : (n,)
        True for buyers, False for sellers.
    prices : (markets,)
        The price in each market.
    """
    at = prices[:, None, None]
    gains: Values = np.fmax(np.where(buys[:, None], worths - at, at - worths), 0)  # also replaces NaN
    if not gains[..., 1:].any():
        first: Values = gains[..., 0]
        return first
    # fsum, because the sums of numpy and of Python's versions differ in the last bit
    return np.array([[fsum(units) for units in market] for market in gains.tolist()])


def alpha(prices: ArrayLike, price: float) -> float:
    """Return Smith's coefficient of convergence: the distance of prices from the equilibrium price, in percent [1]_.

    Parameters
    ----------
    prices
        The prices paid.
    price
        The equilibrium price, positive.

    Returns
    -------
    float
        Root mean squared difference between the prices and the equilibrium price, in percent of the equilibrium price;
        NaN without prices.

    Raises
    ------
    InputError
        If the equilibrium price is not positive.

    Examples
    --------
    >>> alpha([190, 210, 200, 200], 200)
    3.5355...
    """
    if not price > 0:
        raise InputError(
            f"price={price:g}, but alpha is a percentage of the equilibrium price", "use a positive price"
        )
    paid = np.asarray(prices, dtype=np.float64).ravel()
    return float(alphas(paid, np.array([len(paid)]), np.array([price]))[0])


def alphas(paid: Values, counts: NDArray[np.intp], prices: Values) -> Values:
    """Return the result of `alpha` for several groups of prices; NaN also if the equilibrium price is not positive.

    Parameters
    ----------
    paid : (d,)
        The prices paid, one group after the other.
    counts, prices : (groups,)
        The size of each group, and its equilibrium price.
    """
    squares = means((paid - np.repeat(prices, counts)) ** 2, counts)
    found: Values = np.divide(100 * np.sqrt(squares), prices, out=np.full(len(prices), nan), where=prices > 0)
    return found
