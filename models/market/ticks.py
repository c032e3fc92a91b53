"""Prices in ticks. A tick is the smallest difference between two prices, and prices are whole numbers of ticks."""

from collections.abc import Sequence
from math import floor, log10, nan

import numpy as np
from numpy.typing import NDArray

from ...agents.market.traders import ROUNDING

__all__ = ["digits", "fine_tick", "limits", "padded", "permitted"]

Values = NDArray[np.float64]


def digits(tick: float) -> int:
    """Return the number of decimal places of a price from which the number of ticks can be recovered."""
    return max(12, 3 - floor(log10(tick)))


def fine_tick(amounts: Sequence[float]) -> float:
    """Return a power of ten that is about a millionth of the median amount, or of their spread if this is less.

    >>> fine_tick([0.031, 0.039]), fine_tick([0, 250_000, 310_000])
    (1e-09, 0.1)
    """
    sizes = sorted(abs(amount) for amount in amounts if amount) or [1.0]
    scale = min(sizes[(len(sizes) - 1) // 2], (max(amounts) - min(amounts)) or sizes[0])
    scale = max(scale, 1e-8 * sizes[-1])  # the greatest number of ticks must remain an exact float
    return float(f"1e{floor(log10(scale) + ROUNDING) - 6}")


def permitted(low: float, high: float, tick: float) -> tuple[float, float]:
    """Return the lowest and the highest whole number of ticks between two prices.

    >>> permitted(0.25, 1, 0.1)
    (3.0, 10.0)
    """
    return float(np.ceil(low / tick - ROUNDING)), float(np.floor(high / tick + ROUNDING))


def limits(worths: Values, buys: NDArray[np.bool_], tick: float) -> Values:
    """Return the highest bids for units with these values, and the lowest asks for units with these costs, in ticks.

    Parameters
    ----------
    worths : (..., n, u)
        The values or costs of the units of each trader.
    buys : (n,)
        True for buyers, False for sellers.
    tick
        The tick.
    """
    ticks = worths / tick
    return np.where(buys[:, None], np.floor(ticks + ROUNDING), np.ceil(ticks - ROUNDING))


def padded(units: Sequence[Sequence[float]]) -> Values:
    """Return the values or costs of the units of each trader as a matrix, (n, u + 1).

    After the last unit of a trader, its row has only NaN. Each row therefore ends with NaN.
    """
    most = [nan] * (max(map(len, units)) + 1)
    return np.array([[*row, *most[len(row) :]] for row in units])
