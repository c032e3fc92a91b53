"""Predictions for chains with proof of work: double spending, selfish mining and stale blocks."""

from math import nan
from typing import NamedTuple

from ...models.declarations import Theory
from ..theory.mining import nakamoto, rosenfeld, selfish_revenue, stale_share
from . import prediction

__all__ = ["DoubleSpend", "double_spend", "revenue", "stale"]


class DoubleSpend(NamedTuple):
    """The probability that an attacker spends money twice; NaN if there is no such attack, or if blocks have delays."""

    rosenfeld: float = nan
    nakamoto: float = nan


@prediction(Theory.MINING, otherwise=DoubleSpend())
def double_spend(attack: str, share: float, confirmations: int, delay: float) -> DoubleSpend:
    """Return the exact probability of a double spend, and Nakamoto's approximation.

    >>> double_spend("none", 0.1, 1, 0)
    DoubleSpend(rosenfeld=nan, nakamoto=nan)
    """
    if attack != "double-spend" or delay > 0:
        return DoubleSpend()
    return DoubleSpend(rosenfeld(share, int(confirmations)), nakamoto(share, int(confirmations)))


@prediction(Theory.MINING, otherwise=nan)
def revenue(attack: str, share: float, gamma: float, delay: float) -> float:
    """Return the share of blocks that miner 0 gets; NaN if it spends money twice, or if blocks have delays.

    >>> revenue("none", 0.4, 0, 0)
    0.4
    """
    if attack == "double-spend" or delay > 0:
        return nan
    return selfish_revenue(share, gamma) if attack == "selfish" else share


@prediction(Theory.MINING, otherwise=nan)
def stale(attack: str, lag: float, interval: float, adjustment: int) -> float:
    """Return the share of stale blocks; NaN if a miner attacks, or if the difficulty adjusts.

    >>> stale("none", 1, 9, 0)
    0.1
    """
    return nan if attack != "none" or adjustment else stale_share(lag, interval)
