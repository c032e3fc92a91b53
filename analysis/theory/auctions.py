"""Auctions of one good: revenue with independent private values, and the winner's gain with a common value.

**Private values.** The values of the n bidders are drawn independently and uniformly from [0, 1]. In a second-price
auction, every bidder bids its value. In the symmetric equilibrium of a first-price auction, each bidder assumes that
its own value is the highest, and bids the expected highest value of the others. All auctions that give the units to the
highest values, and in which a bidder with value 0 pays nothing, have the same expected revenue [1]_, [2]_, [3]_.

**Common value.** Each bidder has a signal that is uniform from the value minus `error` to the value plus `error`. The
value itself is uniform on a wide interval [5]_. English auctions then bring the seller more than second-price
auctions, and these bring more than first-price auctions [4]_.

`accord.agents.market.beliefs` has the equilibrium bids for other intervals, and with signals.

References
----------
.. [1] W. Vickrey, "Counterspeculation, auctions, and competitive sealed tenders", Journal of Finance 16 (1961) 8-37,
       doi:10.1111/j.1540-6261.1961.tb02789.x.
.. [2] R. B. Myerson, "Optimal auction design", Mathematics of Operations Research 6 (1981) 58-73,
       doi:10.1287/moor.6.1.58.
.. [3] J. G. Riley, W. F. Samuelson, "Optimal auctions", American Economic Review 71 (1981) 381-392.
.. [4] P. R. Milgrom, R. J. Weber, "A theory of auctions and competitive bidding", Econometrica 50 (1982) 1089-1122,
       doi:10.2307/1911865.
.. [5] J. H. Kagel, D. Levin, "The winner's curse and public information in common value auctions", American Economic
       Review 76 (1986) 894-920.
"""

import numpy as np
from numpy.typing import ArrayLike, NDArray
lazy from scipy.stats import binom

from ...core.errors import InputError, UnknownNameError

__all__ = ["all_pay_bid", "common_value_gain", "first_price_bid", "revenue", "surplus", "winners_curse"]


def revenue(bidders: int, units: int = 1, reserve: float = 0.0) -> float:
    """Return the expected revenue in equilibrium. For n bidders and m <= n units, it is m (n - m) / (n + 1).

    Parameters
    ----------
    bidders
        Number of bidders. Each wants one unit.
    units
        Number of units for sale.
    reserve
        The reserve price, from 0 to 1. The reserve price 1/2 gives the greatest revenue. In an all-pay auction with the
        reserve price r, only values from r ** (1 / n) take part. Pass this value instead.

    Raises
    ------
    InputError
        If there are no bidders or no units, or the reserve price is not in [0, 1].

    Examples
    --------
    >>> round(revenue(2), 6), round(revenue(5), 6)
    (0.333333, 0.666667)
    >>> round(7 * revenue(6, units=3), 6), round(12 * revenue(2, reserve=0.5), 6)
    (9.0, 5.0)
    """
    _check_auction(bidders, units, reserve)
    if not reserve:
        return units * max(bidders - units, 0) / (bidders + 1)
    # The values above the reserve price are uniform, and the highest losing one is the price.
    above = np.arange(bidders + 1)
    price = reserve + (1 - reserve) * np.maximum(above - units, 0) / (above + 1)
    return float(binom.pmf(above, bidders, 1 - reserve) @ (np.minimum(above, units) * price))


def surplus(bidders: int, units: int = 1, reserve: float = 0.0) -> float:
    """Return the expected surplus in equilibrium, for a seller without costs. The parameters are those of `revenue`.

    The surplus is the sum of the winners' values. A reserve price lowers it, because some units stay unsold.

    Raises
    ------
    InputError
        If there are no bidders or no units, or the reserve price is not in [0, 1].

    Examples
    --------
    >>> round(surplus(2), 6), round(surplus(2, reserve=0.5) / surplus(2), 6)
    (0.666667, 0.875)
    """
    _check_auction(bidders, units, reserve)
    # Of k values above the reserve price, the mean of the m highest is (m + 1) / 2 of k + 1 equal gaps below 1.
    above = np.arange(bidders + 1)
    sold = np.minimum(above, units)
    value = 1 - (1 - reserve) * (sold + 1) / 2 / (above + 1)
    return float(binom.pmf(above, bidders, 1 - reserve) @ (sold * value))


def first_price_bid(value: ArrayLike, bidders: int, reserve: float = 0.0) -> NDArray[np.float64]:
    """Return the equilibrium bid in a first-price auction with n bidders; NaN for a value below the reserve price.

    The bid for the value v is v (n - 1) / n. A reserve price r adds r (r / v) ** (n - 1) / n.

    Raises
    ------
    InputError
        If there are no bidders, or the reserve price is not in [0, 1].

    Examples
    --------
    >>> first_price_bid([0.5, 1.0], bidders=5).tolist()
    [0.4, 0.8]
    >>> first_price_bid([0.25, 0.5, 1.0], bidders=2, reserve=0.5).tolist()
    [nan, 0.5, 0.625]
    """
    _check_auction(bidders, 1, reserve)
    values = np.asarray(value, dtype=np.float64)
    bids = values * (bidders - 1) / bidders
    if not reserve:
        return bids
    raised = bids + reserve * (reserve / np.maximum(values, reserve)) ** (bidders - 1) / bidders
    return np.where(values >= reserve, raised, np.nan)


def all_pay_bid(value: ArrayLike, bidders: int, reserve: float = 0.0) -> NDArray[np.float64]:
    """Return the equilibrium bid in an all-pay auction: the bid of a first-price auction times the chance to win.

    With the reserve price r, the first-price auction has the reserve price r ** (1 / n). Lower values get NaN.

    Raises
    ------
    InputError
        If there are no bidders, or the reserve price is not in [0, 1].

    Examples
    --------
    >>> all_pay_bid([0.5, 1.0], bidders=2).tolist()
    [0.125, 0.5]
    >>> all_pay_bid([0.25, 0.5, 1.0], bidders=2, reserve=0.25).tolist()
    [nan, 0.25, 0.625]
    """
    _check_auction(bidders, 1, reserve)
    return first_price_bid(value, bidders, reserve ** (1 / bidders)) * np.asarray(
        value, dtype=np.float64
    ) ** (bidders - 1)


def winners_curse(bidders: int, error: float) -> float:
    """Return the mean amount by which the highest of n signals exceeds the common value: error (n - 1) / (n + 1).

    The winner of a first-price auction loses this amount if all bidders bid their signals.

    Raises
    ------
    InputError
        If there are no bidders, or the error is negative.

    Examples
    --------
    >>> winners_curse(bidders=5, error=12)
    8.0
    """
    return _checked_error(error) * (_check_bidders(bidders) - 1) / (bidders + 1)


def common_value_gain(institution: str, bidders: int, error: float) -> float:
    """Return the winner's expected gain in equilibrium, for a common value far from the ends of its interval.

    Parameters
    ----------
    institution
        ``first-price``, ``dutch``, ``second-price``, ``uniform-price`` or ``english``.
    bidders
        Number of bidders, at least 2.
    error
        Greatest difference between a signal and the value.

    Raises
    ------
    InputError
        If the institution is another one, there are fewer than two bidders, or the error is negative.

    Examples
    --------
    >>> [common_value_gain(name, bidders=4, error=10) for name in ("first-price", "second-price", "english")]
    [4.0, 3.0, 2.0]
    """
    if bidders < 2:
        raise InputError(f"bidders={bidders}: this equilibrium needs competition", "use bidders >= 2")
    # The winner pays its signal minus the error (first price), the second signal minus (n - 2) / n errors (second
    # price), or the mean of the second and the lowest signal (English).
    second = 2 * (bidders - 1) / bidders
    factors = {"first-price": 2, "dutch": 2, "second-price": second, "uniform-price": second, "english": 1}
    if institution not in factors:
        raise UnknownNameError("auction of a common value", institution, factors)
    return factors[institution] * _checked_error(error) / (bidders + 1)


def _check_auction(bidders: int, units: int, reserve: float) -> None:
    _check_bidders(bidders)
    if units < 1:
        raise InputError(f"units={units}: an auction needs at least one unit", "use units >= 1")
    if not 0 <= reserve <= 1:
        raise InputError(f"reserve={reserve:g} is outside the values", "use a number from 0 to 1")


def _checked_error(error: float) -> float:
    if not error >= 0:
        raise InputError(f"error={error:g} is a distance", "use error >= 0")
    return error


def _check_bidders(bidders: int) -> int:
    if bidders < 1:
        raise InputError(f"bidders={bidders}: an auction needs at least one bidder", "use bidders >= 1")
    return bidders
