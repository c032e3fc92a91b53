"""The sealed-bid double auction between one buyer and one seller, whose value and cost are private.

Value and cost are drawn independently and uniformly from [0, 1]. Each party names a price without seeing the other
party's price. If the bid is not below the ask, they trade at the price k bid + (1 - k) ask. In the linear equilibrium
of Chatterjee and Samuelson [1]_, at least one party does not name its true value or cost, so some profitable trades are
lost. Myerson and Satterthwaite [2]_ show that no voluntary mechanism without subsidies can avoid such losses, or reach
more than 27/32 of the possible gains. This auction reaches this limit with k = 1/2.

References
----------
.. [1] K. Chatterjee, W. Samuelson, "Bargaining under incomplete information", Operations Research 31 (1983) 835-851,
       doi:10.1287/opre.31.5.835.
.. [2] R. B. Myerson, M. A. Satterthwaite, "Efficient mechanisms for bilateral trading", Journal of Economic Theory 29
       (1983) 265-281, doi:10.1016/0022-0531(83)90048-0.
"""

import numpy as np
from numpy.typing import ArrayLike, NDArray

from ...core.errors import InputError

__all__ = ["ask", "bid", "efficiency", "gains", "trade_probability"]

Floats = NDArray[np.float64]


def bid(value: ArrayLike, k: float = 0.5) -> Floats:
    """Return the buyer's equilibrium bid: v / (1 + k) + k (1 - k) / (2 (1 + k)).

    Parameters
    ----------
    value
        Value of the good to the buyer, in [0, 1]. Below (1 - k) / 2 the buyer never trades.
    k
        Weight of the bid in the price, in [0, 1].

    Returns
    -------
    Bids, in the shape of `value`.

    Examples
    --------
    >>> bid([0.25, 0.5, 1.0]).round(4).tolist()
    [0.25, 0.4167, 0.75]
    """
    value = _check_unit_range("value", value)
    _check_unit_range("k", k)
    return value / (1 + k) + k * (1 - k) / (2 * (1 + k))


def ask(cost: ArrayLike, k: float = 0.5) -> Floats:
    """Return the seller's equilibrium ask: c / (2 - k) + (1 - k) / 2.

    Parameters
    ----------
    cost
        Cost of the good to the seller, in [0, 1]. Above 1 - k / 2 the seller never trades.
    k
        Weight of the bid in the price, in [0, 1].

    Returns
    -------
    Asks, in the shape of `cost`.

    Examples
    --------
    >>> ask([0.0, 0.5, 0.75]).round(4).tolist()
    [0.25, 0.5833, 0.75]
    """
    cost = _check_unit_range("cost", cost)
    _check_unit_range("k", k)
    return cost / (2 - k) + (1 - k) / 2


def trade_probability(k: float = 0.5) -> float:
    """Return the probability of a trade, (1 + k)(2 - k) / 8.

    With k = 1/2, the parties trade if the value exceeds the cost by at least 1/4.

    >>> trade_probability()
    0.28125
    """
    _check_unit_range("k", k)
    return (1 + k) * (2 - k) / 8


def gains(k: float = 0.5) -> float:
    """Return the expected gain from trade (value minus cost). For every k, it is half the probability of a trade.

    >>> gains()
    0.140625
    """
    return trade_probability(k) / 2


def efficiency(k: float = 0.5) -> float:
    """Return the expected gain as a share of the greatest possible expected gain, which is 1/6.

    >>> efficiency(), efficiency(0), efficiency(1)
    (0.84375, 0.75, 0.75)
    """
    return 6 * gains(k)


def _check_unit_range(name: str, given: ArrayLike) -> Floats:
    values = np.asarray(given, dtype=float)
    outside = ~((values >= 0) & (values <= 1))  # written so that NaN counts as outside
    if outside.any():
        raise InputError(
            f"{name}={values[outside].flat[0]:g} must be from 0 to 1", "scale values and costs to this range"
        )
    return values
