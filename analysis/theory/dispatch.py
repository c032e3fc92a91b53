"""Lies about costs in economic dispatch: the gain of a unit that claims a multiple of its costs.

If all units get the same price, a unit can gain by overstating its costs a little: it produces less, but the price
rises. The dispatch then costs more than necessary. With the payments of Vickrey, Clarke and Groves, a true claim is
best, whatever the others claim [1]_.

References
----------
.. [1] E. H. Clarke, "Multipart pricing of public goods", Public Choice 11 (1971) 17-33, doi:10.1007/BF01726210.
"""

from collections.abc import Iterable
from typing import NamedTuple

from ...models.dispatch.economic_dispatch import Payment, Units, optimum, payments

__all__ = ["Lie", "best_lie", "lie"]


class Lie(NamedTuple):
    """The effects of a unit's claim that its costs are a multiple of the true costs.

    Parameters
    ----------
    factor
        The claimed multiple of the true costs.
    gain
        Payment to the lying unit, minus its true running costs.
    excess_cost
        Total cost above the minimum, as a share of the minimum.
    """

    factor: float
    gain: float
    excess_cost: float


def lie(units: Units, unit: int, factor: float, payment: Payment = "uniform") -> Lie:
    """Return the effects if one unit claims a multiple of its costs and all others tell the truth.

    Examples
    --------
    >>> duopoly = Units.of([(0.5, 0, 0, 0, 10), (0.5, 0, 0, 0, 10)], demand=10)
    >>> lie(duopoly, 0, 1.0), lie(duopoly, 0, 2.0).gain > lie(duopoly, 0, 1.0).gain
    (Lie(factor=1.0, gain=12.5, excess_cost=0.0), True)
    """
    # A claim consists of the marginal costs at the unit's lowest and highest power.
    marginal_costs = units.marginal(units.low)[unit], units.marginal(units.high)[unit]
    claimed_units = units.claiming(unit, [factor * cost for cost in marginal_costs])
    price, powers, _ = optimum(claimed_units)
    gain = payments(claimed_units, powers, price, payment)[unit] - units.running_costs(powers)[unit]
    return Lie(factor, float(gain), units.cost(powers) / optimum(units).cost - 1)


def best_lie(units: Units, unit: int, factors: Iterable[float], payment: Payment = "uniform") -> Lie:
    """Return the lie with the greatest gain for a unit; the first such lie if several have the same gain.

    Examples
    --------
    >>> duopoly = Units.of([(0.5, 0, 0, 0, 10), (0.5, 0, 0, 0, 10)], demand=10)
    >>> [best_lie(duopoly, 0, [1, 1.5, 2, 3, 5], payment).factor for payment in ("uniform", "vcg")]
    [2, 1]
    """
    lies = (lie(units, unit, factor, payment) for factor in factors)
    return max(lies, key=lambda candidate: candidate.gain)
