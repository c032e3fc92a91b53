"""A flat tax on wealth, whose revenue is distributed equally.

References
----------
.. [1] B. M. Boghosian, "Kinetics of wealth and the Pareto law", Physical Review E 89 (2014) 042804,
       doi:10.1103/PhysRevE.89.042804.
"""

import numpy as np

from ...agents.exchange.exchanges._base import Units

__all__ = ["redistribute"]


def redistribute(money: Units, rate: float) -> None:
    """Take the share `rate` of each party's money, and give all parties the same part of the revenue [1]_.

    The function changes `money`, (runs, n), which is counted in units. The total of each run stays exactly the same.
    Taxes are rounded down. If some units of the revenue are left over, the first parties get one each.

    >>> money = np.array([[0, 20, 100]])
    >>> redistribute(money, 0.5)
    >>> money.tolist()
    [[20, 30, 70]]
    """
    n = money.shape[1]
    paid = np.minimum((rate * money).astype(np.int64), money)  # floats can round a large holding up
    part, left = np.divmod(paid.sum(axis=1, keepdims=True), n)
    money += part - paid + (np.arange(n) < left)
