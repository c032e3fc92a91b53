"""Utilities, prices and the competitive equilibrium of an exchange economy with two goods and Cobb-Douglas utilities.

A party that holds x of the first good and y of the second has the utility x^a y^(1-a), with an exponent `a` between 0
and 1. Its marginal rate of substitution is a/(1-a) y/x. If the price of the first good, in units of the second, equals
this rate, the party wants neither to buy nor to sell. All functions take arrays with one row or entry for each party.

References
----------
.. [1] F. Y. Edgeworth, "Mathematical psychics", Kegan Paul, London 1881.
.. [2] A. Mas-Colell, M. D. Whinston, J. R. Green, "Microeconomic theory", Oxford University Press, 1995, sec. 15.B.
"""

import numpy as np

from ...core.array_types import Values

__all__ = ["marginal_rates", "utilities", "walras_allocation", "walras_price"]


def utilities(holdings: Values, exponents: Values) -> Values:
    """Return the utilities x^a y^(1-a), (n,), for holdings (n, 2) and exponents (n,).

    If all holdings of a party double, its utility doubles too.

    >>> utilities(np.array([[4.0, 1.0]]), np.array([0.5]))
    array([2.])
    """
    worth: Values = holdings[:, 0] ** exponents * holdings[:, 1] ** (1 - exponents)
    return worth


def marginal_rates(holdings: Values, exponents: Values) -> Values:
    """Return the marginal rates of substitution, (n,), for positive holdings (n, 2) and exponents (n,).

    >>> marginal_rates(np.array([[4.0, 1.0]]), np.array([0.5]))
    array([0.25])
    """
    rates: Values = exponents / (1 - exponents) * holdings[:, 1] / holdings[:, 0]
    return rates


def walras_price(holdings: Values, exponents: Values) -> float:
    """Return the price of the first good at which demand equals supply, if all parties trade at one price.

    At the price p, a party has the wealth p x + y, and spends the share `a` of it on the first good. Demand therefore
    equals supply if p = sum(a y) / sum((1-a) x).

    >>> walras_price(np.array([[1.0, 0.0], [0.0, 1.0]]), np.array([0.5, 0.5]))
    1.0
    """
    return float(exponents @ holdings[:, 1] / ((1 - exponents) @ holdings[:, 0]))


def walras_allocation(holdings: Values, exponents: Values) -> Values:
    """Return the parties' holdings, (n, 2), after trade at the price at which demand equals supply.

    >>> walras_allocation(np.array([[1.0, 0.0], [0.0, 1.0]]), np.array([0.5, 0.5]))
    array([[0.5, 0.5],
           [0.5, 0.5]])
    """
    price = walras_price(holdings, exponents)
    wealth = price * holdings[:, 0] + holdings[:, 1]
    return np.stack((exponents * wealth / price, (1 - exponents) * wealth), axis=1)
