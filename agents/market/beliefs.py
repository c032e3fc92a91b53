"""What bidders know about each other's values, and the equilibrium bids that follow from it.

All bidders are risk neutral, want one unit, and know the number of bidders and the distribution of values. The
equilibria are symmetric: all bidders use the same function from their value or signal to their bid. Prices are amounts
of money here, and not ticks.

References
----------
.. [1] J. G. Riley, W. F. Samuelson, "Optimal auctions", American Economic Review 71 (1981) 381-392.
.. [2] P. R. Milgrom, R. J. Weber, "A theory of auctions and competitive bidding", Econometrica 50 (1982) 1089-1122,
       doi:10.2307/1911865.
.. [3] J. H. Kagel, D. Levin, "The winner's curse and public information in common value auctions", American Economic
       Review 76 (1986) 894-920.
"""

from dataclasses import dataclass
from enum import StrEnum
from functools import lru_cache
from math import exp

import numpy as np

from ...core.array_types import Values

__all__ = ["Beliefs", "Common", "Format", "Private"]


_STEPS = 2_000  # of the numerical solution for the highest signals
_HALVINGS = 60  # enough for all digits of a float


class Format(StrEnum):
    """The auctions whose equilibria are known. A Dutch auction has the format of a first-price auction."""

    FIRST_PRICE = "first-price"
    SECOND_PRICE = "second-price"
    ENGLISH = "english"
    ALL_PAY = "all-pay"
    UNIFORM_PRICE = "uniform-price"


@dataclass(frozen=True)
class Private:
    """Each bidder knows its own value. The values are independent and uniform on an interval [1]_.

    Parameters
    ----------
    bidders
        Number of bidders, at least 2.
    low, high
        The interval of the values.
    units
        Number of units for sale.
    reserve
        The lowest bid that the seller accepts.

    Examples
    --------
    >>> Private(bidders=4, low=0, high=100).bids(Format.FIRST_PRICE, np.array([40.0, 80.0])).tolist()
    [30.0, 60.0]
    """

    bidders: int
    low: float
    high: float
    units: int = 1
    reserve: float = 0.0

    @property
    def formats(self) -> tuple[Format, ...]:
        """The formats for which `bids` is an equilibrium."""
        # The other formats sell units one after another, so a bidder can wait for a later unit.
        return tuple(Format) if self.units == 1 else (Format.UNIFORM_PRICE,)

    def bids(self, auction: Format, values: Values) -> Values:
        """Return the equilibrium bid for each value; NaN if the bidder does not take part."""
        n, width = self.bidders, self.high - self.low
        least = self.least_bidder(auction)
        bids = values
        if auction in (Format.FIRST_PRICE, Format.ALL_PAY):
            rank, lowest = self._rank(values), self._rank(np.array(least))
            ratio = np.divide(lowest, rank, out=np.ones_like(rank), where=rank > lowest)
            # In both formats, a bidder pays on average its chance to win times this price.
            price = np.minimum(values, self.high) - width * rank * (1 - ratio**n) / n
            bids = price * rank ** (n - 1) if auction is Format.ALL_PAY else price
        return np.where(values >= least, np.maximum(bids, self.reserve), np.nan)

    def _rank(self, values: Values) -> Values:
        """Return the probability that another bidder has a lower value."""
        return np.clip((values - self.low) / (self.high - self.low), 0, 1)

    def least_bidder(self, auction: Format) -> float:
        """Return the lowest value with which a bidder takes part.

        It is the reserve price, except in an all-pay auction, in which a bidder pays this price even if it loses.
        """
        if auction is not Format.ALL_PAY or not self.reserve:
            return self.reserve
        below, above = self.low, self.high
        for _ in range(_HALVINGS):
            value = (below + above) / 2
            chance = ((value - self.low) / (self.high - self.low)) ** (self.bidders - 1)
            below, above = (value, above) if value * chance < self.reserve else (below, value)
        return above


@dataclass(frozen=True)
class Common:
    """One unit has the same value for all bidders, and each bidder knows only its own signal of this value [2]_, [3]_.

    Parameters
    ----------
    bidders
        Number of bidders, at least 2.
    low, high
        The value is uniform on this interval.
    error
        The signals are independent and uniform from the value minus `error` to the value plus `error`. It is positive,
        and at most half of the interval's width.

    Examples
    --------
    >>> Common(bidders=4, low=25, high=225, error=12).bids(Format.SECOND_PRICE, np.array([100.0])).tolist()
    [94.0]
    """

    bidders: int
    low: float
    high: float
    error: float

    @property
    def formats(self) -> tuple[Format, ...]:
        """The formats for which `bids` is an equilibrium."""
        return tuple(auction for auction in Format if auction is not Format.ALL_PAY)

    def bids(self, auction: Format, signals: Values) -> Values:
        """Return the equilibrium bid for each signal.

        In an English auction, this is the price up to which a bidder stays as long as no other bidder has left.
        """
        signals = self._possible(signals)
        if auction is Format.ENGLISH:
            return self._estimate(signals, signals)
        return self._first_price(signals) if auction is Format.FIRST_PRICE else self._tied(signals)

    def later_bids(self, signals: Values, first_exit: Values) -> Values:
        """Return the prices up to which bidders stay in an English auction after the first bidder has left.

        The price of the first exit reveals the lowest signal. Each bidder assumes that its own signal is the highest.
        The signals between these two say nothing more about the value, so later exits change nothing.
        """
        corners = np.array([self.low, self.low, self.high, self.high]) + self.error * np.array([-1, 1, -1, 1])
        lowest = np.interp(first_exit, self._estimate(corners, corners), corners)
        return self._estimate(lowest, self._possible(signals))

    def _possible(self, signals: Values) -> Values:
        return np.clip(signals, self.low - self.error, self.high + self.error)

    def _estimate(self, lowest: Values, highest: Values) -> Values:
        """Return the expected value, given the lowest and the highest signal."""
        least: Values = np.maximum(highest - self.error, self.low)
        most: Values = np.minimum(lowest + self.error, self.high)
        return (least + most) / 2

    def _tied(self, signals: Values) -> Values:
        """Return the expected value, given that the best signal of the others equals the bidder's own signal."""
        n, width = self.bidders, 2 * self.error
        # The probability that another signal is lower depends on the value. It lies between `least` and `most`.
        least = np.clip((signals + self.error - self.high) / width, 0, 1)
        most = np.clip((signals + self.error - self.low) / width, 0, 1)
        tied: Values = signals + self.error - width * most * _mean_chance(least, n)
        return tied

    def _first_price(self, signals: Values) -> Values:
        n, width = self.bidders, 2 * self.error
        above = signals + self.error - self.low
        lower = self.low + above / (n + 1)
        middle = signals - self.error + width / (n + 1) * np.exp(-n * np.maximum(above / width - 1, 0))
        edge = self.high - self.error
        upper = (
            edge
            - self.error
            + width * np.interp((signals - edge) / width, *_upper_bids(n, (self.high - self.low) / width))
        )
        return np.where(above < width, lower, np.where(signals <= edge, middle, upper))


def _mean_chance(least: Values, n: int) -> Values:
    """Return the mean of u on [least, 1], if the density of u is proportional to u ** (n - 2)."""
    ratio: Values = np.divide(
        1 - least**n, 1 - least ** (n - 1), out=np.full_like(least, n / (n - 1)), where=least < 1
    )
    return ratio * (n - 1) / n


@lru_cache(maxsize=64)
def _upper_bids(n: int, length: float) -> tuple[Values, Values]:
    """Return a table of signals and first-price bids for the highest signals, where there is no closed form.

    The unit is twice the error, and `length` is the width of the interval of values in this unit. Signals count from
    the highest value minus the error, and bids from the highest value minus twice the error. The bid approaches the
    result of `Common._tied` at a rate that depends on the signal. Each step solves this differential equation exactly,
    with the rate and the target of the middle of the step.
    """
    signals = np.linspace(0, 1, _STEPS + 1)
    middles = (signals[1:] + signals[:-1]) / 2
    chances = _mean_chance(middles, n)
    targets, decays = middles + 1 - chances, np.exp(-(n - 1) / chances / _STEPS)
    bids = [exp(-n * (length - 1)) / (n + 1)]
    for target, decay in zip(targets.tolist(), decays.tolist(), strict=True):
        bids.append(target + (bids[-1] - target) * decay)
    return signals, np.array(bids)


Beliefs = Private | Common
