"""Economic dispatch: how generating units meet a demand at the lowest cost, and how they are paid.

A unit that produces P megawatts has the cost ``a P^2 + b P + c`` per hour. The model ignores the grid and its losses,
and all units are always on. In the least-cost dispatch, all units that are not at a limit have the same marginal cost,
which is called lambda. Lambda is the price of electricity. Supply is a piecewise linear function of the price. Its
slope changes only at prices at which a unit leaves its lower limit or reaches its upper limit. The function `optimum`
finds the two such prices around lambda by bisection and interpolates between them, so lambda is exact. Costs can also
be piecewise linear. The supply then jumps at the marginal cost of each piece.

References
----------
.. [1] A. J. Wood, B. F. Wollenberg, G. B. Sheble, Power Generation, Operation, and Control, 3rd ed., Wiley 2013, ch. 3.
.. [2] E. H. Clarke, "Multipart pricing of public goods", Public Choice 11 (1971) 17-33, doi:10.1007/BF01726210.
"""

from bisect import bisect_left
from dataclasses import replace
from math import inf, nan
from typing import Literal, NamedTuple

import numpy as np
from numpy.typing import NDArray

from ..deals.clarke import clarke
from .units import Units

__all__ = ["Optimum", "Payment", "Units", "misallocation", "optimal_prices", "optimum", "payments"]

Values = NDArray[np.float64]

Payment = Literal["uniform", "vcg"]

_ROUNDING = 1e-9
_NEAR = 1e-7  # distance in MW at which a power counts as a limit, or as the end of a piece


class Optimum(NamedTuple):
    """The least-cost dispatch.

    Parameters
    ----------
    price
        Lambda: the marginal cost of meeting the demand, in money per MWh. If the units would produce the same powers at
        several prices, lambda is the lowest of these prices, or the highest if all units are at their lower limits.
    powers : (n,)
        Power of each unit, in MW. Units with linear costs and the same marginal cost all produce the same share of the
        range between their limits.
    cost
        Total cost of all units, in money per hour.
    """

    price: float
    powers: Values
    cost: float


def optimum(units: Units) -> Optimum:
    """Return the dispatch that meets the demand at the lowest cost.

    Examples
    --------
    The second of these two units is more expensive, and produces only the last 10 MW:

    >>> optimum(Units.of([(0.01, 1, 0, 0, 50), (0, 5, 0, 0, 100)], demand=60))
    Optimum(price=5.0, powers=array([50., 10.]), cost=125.0)
    """
    slopes = [curve.slopes for curve in units.curves.values()]
    turns = np.unique(np.concatenate([units.marginal(np.array([units.low, units.high])).ravel(), *slopes]))
    enough = units.demand - _ROUNDING
    turn = min(bisect_left(turns, enough, key=lambda price: units.schedule(price).sum()), len(turns) - 1)
    dearer = units.schedule(turns[turn])
    # The supply of units with linear costs jumps at their marginal cost. `cheaper` is the supply just below the jump.
    cheaper = np.where(units.a > 0, dearer, units.schedule(np.nextafter(turns[turn], -np.inf)))
    if cheaper.sum() <= units.demand or turn == 0:
        before, after, start = cheaper, dearer, turns[turn]
    else:
        before, after, start = units.schedule(turns[turn - 1]), cheaper, turns[turn - 1]
    missing, step = units.demand - before.sum(), after.sum() - before.sum()
    share = float(np.clip(missing / step, 0, 1)) if step > 0 else 0.0
    powers = before + share * (after - before)
    return Optimum(float(start + share * (turns[turn] - start)), powers, units.cost(powers))


def optimal_prices(units: Units) -> tuple[float, float]:
    """Return the lowest and the highest price at which all units want their powers of the least-cost dispatch.

    Examples
    --------
    The first unit meets the demand at its limit, so every price between the two marginal costs is optimal:

    >>> optimal_prices(Units.of([(0, 1, 0, 0, 50), (0, 5, 0, 0, 100)], demand=50))
    (1.0, 5.0)
    """
    powers = optimum(units).powers
    # only piecewise linear costs have another slope on each side of a power
    below, above = (units.marginal(powers + np.where(units.a > 0, 0, side)) for side in (-_NEAR, _NEAR))
    lowest = below[powers > units.low + _NEAR].max(initial=-inf)
    return float(lowest), float(above[powers < units.high - _NEAR].min(initial=inf))


def misallocation(units: Units, powers: Values) -> float:
    """Return the cost of some powers above the least cost of the same total power, divided by this least cost.

    The result is NaN if the units cannot produce the total power within their limits, or if its least cost is 0.

    Examples
    --------
    Both units produce 30 MW, although the first one is cheaper for all 50 MW that it can produce:

    >>> units = Units.of([(0, 1, 0, 0, 50), (0, 5, 0, 0, 100)], demand=40)
    >>> misallocation(units, np.array([30.0, 30.0])), misallocation(units, np.array([50.0, 10.0]))
    (0.8, 0.0)
    """
    total = float(powers.sum())
    rounding = _ROUNDING * max(1.0, abs(total))
    if not units.low.sum() - rounding <= total <= units.high.sum() + rounding:
        return nan
    least = optimum(replace(units, demand=total)).cost
    return (units.cost(powers) - least) / abs(least) if least else nan


def payments(units: Units, powers: Values, price: float, payment: Payment) -> Values:
    """Return the payment of each unit for its power, (n,), in money per hour.

    Parameters
    ----------
    units
        Units with the costs that they claim.
    payment
        ``uniform``: a unit receives the uniform price for every megawatt. ``vcg``: it receives the cost that the other
        units would have without it, minus their cost in this dispatch (Vickrey, Clarke and Groves, with Clarke's pivot
        rule). Under ``vcg``, true claims are a dominant strategy.

    Raises
    ------
    InputError
        If the payment is ``vcg`` and the demand cannot be met without one of the units. The payment of that unit would
        have no upper bound.
    """
    if payment == "uniform":
        return price * powers

    def least_cost(without: int | None) -> tuple[Values, Values]:
        if without is None:
            return powers, -units.running_costs(powers)
        others = units.without(without)
        best = optimum(others).powers
        return best, np.insert(-others.running_costs(best), without, 0.0)

    paid: Values = 0.0 - clarke(least_cost).payments  # a unary minus would turn 0.0 into -0.0
    return paid
