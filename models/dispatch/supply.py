"""Supply: the power that each unit schedules at its price, round by round.

A unit with quadratic costs schedules its most profitable power. For a unit with linear or piecewise linear costs, this
power jumps when the price passes its marginal cost. The demand usually lies inside such a jump, so no price would meet
it, and prices would oscillate for ever.

Such a unit therefore changes its power gradually. It has a reference power, and schedules more than the reference in
proportion to the excess of the price over its marginal cost. The reference follows the scheduled power. This is a
proximal step: the unit maximises its profit minus a quadratic penalty for leaving the reference. At rest, the power
equals the reference. The penalty is then 0, and the power is the most profitable one for the true costs.
"""

import numpy as np

from ...core.array_types import Values
from .units import Units

__all__ = ["MEMORY", "Supply"]


MEMORY = 0.05
"""The share of the way to the scheduled power that a reference moves in each round."""
# A unit with linear costs reacts so steeply that a quarter of the range of all marginal costs, as a change of its
# price, would move the largest unit from its lowest to its highest power.
_STEEPNESS = 4


class Supply:
    """The reaction of units to prices in one run. It is created from the units at the start, with their true costs.

    Attributes
    ----------
    slopes : (n,)
        The power that each unit adds at once if its price rises by one, unless it is at a limit.
    reference : (n,)
        The reference powers. At the start, they are equal shares of the demand, within the limits of each unit.
    pull : float
        The greatest difference between price and marginal cost that moved a unit without curvature in the last round.

    Examples
    --------
    The price is above the marginal cost of the first unit, and below that of the second one:

    >>> units = Units.of([(0, 1, 0, 0, 50), (0, 5, 0, 0, 50)], demand=40)
    >>> Supply(units).schedule(units, np.array([1.25, 4.75]))
    array([32.5,  7.5])
    """

    def __init__(self, units: Units) -> None:
        # A unit costs a * power**2 + b * power plus a constant, so its best power rises by 1 / (2a) if its price rises
        # by one. Units with linear or piecewise linear costs have a = 0, and are called flat here.
        self._is_flat = units.a == 0
        self.slopes: Values = np.divide(0.5, units.a, out=np.zeros(units.n), where=~self._is_flat)
        if self._is_flat.any():
            costs_at_limits = units.marginal(np.array([units.low, units.high]))
            # Neither range may be 0. If all marginal costs are equal, their size replaces their range, or else 1 does.
            cost_range = float(np.ptp(costs_at_limits)) or float(np.abs(costs_at_limits).max()) or 1.0
            power_range = float((units.high - units.low).max()) or 1.0
            # The steepest unit limits how strongly prices may react to missing power. Flat units are at least as steep,
            # because a smaller slope would not raise this limit, and would only make them slower.
            self.slopes[self._is_flat] = max(_STEEPNESS * power_range / cost_range, self.slopes.max())
        self.reference: Values = np.clip(units.demand / units.n, units.low, units.high)
        self.pull = 0.0
        self._has_flat_units = bool(self._is_flat.any())

    def schedule(self, units: Units, prices: Values) -> Values:
        """Return the power of each unit at its price, (n,), and move the references.

        `units` has the present limits and the claimed costs.
        """
        powers = units.schedule(prices)
        if not self._has_flat_units:
            return powers

        self.reference = np.clip(self.reference, units.low, units.high)  # a unit may have failed
        wanted = self.reference + self.slopes * (prices - units.b)
        for unit, curve in units.curves.items():
            # A piecewise linear curve has a marginal cost for each piece in `slopes`, and the ends of the pieces in
            # `powers`. A dearer piece leads to a lower wanted power, so at most one piece is partly used. With each
            # wanted power capped at the end of its piece, the largest one is that of the last piece in use.
            wanted_by_piece = self.reference[unit] + self.slopes[unit] * (prices[unit] - curve.slopes)
            piece_ends = curve.powers[1:]
            wanted[unit] = np.minimum(wanted_by_piece, piece_ends).max()

        is_still_flat = self._is_flat & (units.a == 0)  # the claimed costs must be flat as well
        powers = np.where(is_still_flat, np.clip(wanted, units.low, units.high), powers)
        excess_over_reference = np.where(is_still_flat, powers - self.reference, 0.0)
        self.pull = float(np.abs(excess_over_reference / self.slopes).max())
        self.reference = self.reference + MEMORY * excess_over_reference
        return powers
