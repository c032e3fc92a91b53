"""Efficient exchange of two goods between parties with Cobb-Douglas utilities x^a y^(1-a).

An allocation is efficient if all parties have the same marginal rate of substitution. Let X and Y be the total
quantities of the goods. If all parties have the same exponent a, the rate is a/(1-a) Y/X in every efficient allocation.
If two parties have different exponents, the rate depends on the point that they reach on the contract curve.

References
----------
.. [1] F. Y. Edgeworth, "Mathematical psychics", Kegan Paul, London 1881.
.. [2] A. Mas-Colell, M. D. Whinston, J. R. Green, "Microeconomic theory", Oxford University Press, 1995, sec. 15.B.
"""

import numpy as np
from numpy.typing import ArrayLike, NDArray

from ...agents.exchange.edgeworth import marginal_rates, utilities, walras_allocation, walras_price
from ...core.errors import InputError

__all__ = [
    "contract_curve",
    "efficient_rate",
    "marginal_rates",
    "utilities",
    "walras_allocation",
    "walras_price",
]

Floats = NDArray[np.float64]


def efficient_rate(exponent: float, first: float, second: float) -> float:
    """Return the marginal rate of substitution a/(1-a) Y/X of efficient allocations if all parties have the exponent a.

    >>> efficient_rate(0.5, 20, 10)
    0.5
    """
    _check(exponent, first, second)
    return exponent / (1 - exponent) * second / first


def contract_curve(
    held: ArrayLike, exponent: float, other: float, first: float = 1.0, second: float = 1.0
) -> Floats:
    """Return a party's quantity of the second good at which both parties have the same marginal rate of substitution.

    Parameters
    ----------
    held
        The party's quantity of the first good, between 0 and X.
    exponent, other
        Exponents of this party and of the other one, which holds the rest of the goods.
    first, second
        X and Y, the total quantities of the goods.

    Examples
    --------
    >>> contract_curve([0.0, 0.5, 1.0], 0.5, 0.5), contract_curve([0.5], 0.75, 0.5)
    (array([0. , 0.5, 1. ]), array([0.25]))
    """
    _check(exponent, first, second)
    _check(other, first, second)
    x = np.asarray(held, dtype=np.float64)
    odds, others = exponent / (1 - exponent), other / (1 - other)
    curve: Floats = others * x * second / (odds * (first - x) + others * x)
    return curve


def _check(exponent: float, first: float, second: float) -> None:
    if not 0 < exponent < 1 or not 0 < first < np.inf or not 0 < second < np.inf:
        raise InputError(
            f"exponent={exponent:g}, first={first:g}, second={second:g}: an exponent must be in (0, 1), and the "
            "quantities of both goods must be finite and greater than 0"
        )
