"""Generating units: their costs, their limits, and the demand that they must meet.

A unit that produces P megawatts has the cost ``a P^2 + b P + c`` per hour, or piecewise linear costs.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from pathlib import PurePath
from typing import NamedTuple, Self

import numpy as np

from ...core.array_types import Values
from ...core.errors import InputError

__all__ = ["Curve", "Units"]


_NO_UNIT = "there is no unit; give a, b, c, low and high of at least one unit"
_ROUNDING = 1e-9


class Curve(NamedTuple):
    """Piecewise linear costs of a unit, from its lower to its upper limit.

    Parameters
    ----------
    powers, costs : (k,)
        Power and running cost at the ends of the pieces, in ascending order. Running costs leave out the constant c.
    """

    powers: Values
    costs: Values

    @property
    def slopes(self) -> Values:
        """The marginal cost of each piece, (k - 1,)."""
        slopes: Values = np.diff(self.costs) / np.diff(self.powers)
        return slopes


@dataclass(frozen=True, eq=False)
class Units:
    """The generating units of a case, and the demand that they must meet.

    Parameters
    ----------
    a, b, c : (n,)
        Coefficients of the cost of P megawatts, ``a P^2 + b P + c``, in money per hour.
    low, high : (n,)
        Limits of P, in MW.
    demand
        Demand, in MW.
    name
        Name of the case.
    names
        Names of the units; empty if they have no names.
    curves
        Piecewise linear costs, by the number of the unit. They replace ``a P^2 + b P``, and `a` and `b` of the unit
        are 0.

    See Also
    --------
    Units.of : Checks the values before it creates the units. The constructor does not check them.
    """

    a: Values
    b: Values
    c: Values
    low: Values
    high: Values
    demand: float
    name: str = "case"
    names: tuple[str, ...] = ()
    curves: Mapping[int, Curve] = field(default_factory=dict)

    @classmethod
    def of(
        cls,
        rows: Iterable[Sequence[float]],
        demand: float,
        name: str = "case",
        names: Iterable[str] = (),
        curves: Mapping[int, Curve] | None = None,
    ) -> Self:
        """Return units, given one row with a, b, c, low and high for each unit.

        Raises
        ------
        InputError
            If there is no unit, a number is not finite, costs are not convex, a lower limit exceeds the upper one, or
            the units cannot meet the demand.
        """
        table, names = [tuple(row) for row in rows], tuple(names)
        if not table:
            raise InputError(f"{name}: {_NO_UNIT}")
        for unit, row in zip(names or range(len(table)), table, strict=True):
            where = f"{name}: unit {unit!s:.40}"
            if len(row) != 5 or not np.isfinite(row).all():
                raise InputError(f"{where} is {row}", "give five finite numbers: a, b, c, low and high")
            curvature, _, _, least, most = row
            if curvature < 0:
                raise InputError(
                    f"{where}: a={curvature:g}, but costs (a P^2 + b P + c) must be convex", "use a >= 0"
                )
            if least > most:
                raise InputError(f"{where}: low={least:g} must not exceed high={most:g}")
        a, b, c, low, high = np.array(table, dtype=float).T
        units = cls(a, b, c, low, high, float(demand), name, names, curves or {})
        units._check_demand()
        return units

    def _check_demand(self) -> None:
        least, most = self.low.sum(), self.high.sum()
        if not least - _ROUNDING <= self.demand <= most + _ROUNDING:  # also true for NaN
            raise InputError(
                f"{self.name}: demand={self.demand:g} MW cannot be met",
                f"use {least:g} to {most:g} MW, which these units can produce together",
            )

    @property
    def n(self) -> int:
        """Number of units."""
        return len(self.a)

    @property
    def summary(self) -> str:
        """One line with the name of the case, the number of units, the demand and the form of the costs."""
        curves = f", {len(self.curves)} with piecewise linear costs" if self.curves else ""
        noun = "unit" if self.n == 1 else "units"
        return f"{PurePath(self.name).name}: {self.n} {noun}{curves}, a demand of {self.demand:g} MW"

    def label(self, unit: int) -> str:
        """Return the name of a unit; its number if the units have no names."""
        return self.names[unit] if self.names else str(unit)

    def marginal(self, powers: Values) -> Values:
        """Return the marginal cost of each unit at its power, (n,)."""
        slope: Values = 2 * self.a * powers + self.b
        for unit, curve in self.curves.items():
            piece = np.searchsorted(curve.powers[1:-1], powers[..., unit], side="right")
            slope[..., unit] = curve.slopes[piece]
        return slope

    def schedule(self, prices: Values | float) -> Values:
        """Return the power at which each unit's profit is greatest at the given price, (n,).

        A unit with linear costs produces its maximum if the price equals its marginal cost.
        """
        short = prices - self.b
        if self.is_quadratic:
            powers: Values = (short / (2 * self.a)).clip(self.low, self.high)
            return powers
        linear = np.where(short < 0, -np.inf, np.inf)
        wanted = np.divide(short, 2 * self.a, out=linear, where=self.a > 0)
        for unit, curve in self.curves.items():
            price = np.broadcast_to(prices, self.n)[unit]
            wanted[unit] = curve.powers[np.searchsorted(curve.slopes, price, side="right")]
        return np.clip(wanted, self.low, self.high)

    @cached_property
    def is_quadratic(self) -> bool:
        """Whether no unit has linear or piecewise linear costs."""
        return bool((self.a > 0).all()) and not self.curves

    def running_costs(self, powers: Values) -> Values:
        """Return the variable cost of each unit, (n,): the cost without the constant c."""
        costs: Values = (self.a * powers + self.b) * powers
        for unit, curve in self.curves.items():
            costs[..., unit] = np.interp(powers[..., unit], curve.powers, curve.costs)
        return costs

    def cost(self, powers: Values) -> float:
        """Return the total cost of all units per hour."""
        return float((self.running_costs(powers) + self.c).sum())

    @property
    def believed(self) -> tuple[float, float]:
        """The range of credible prices: from 0 to twice the highest marginal cost of any unit.

        If some marginal costs are negative, the range starts at twice the lowest marginal cost.
        """
        ends = self.marginal(np.array([self.low, self.high]))
        return min(0.0, 2 * float(ends.min())), max(0.0, 2 * float(ends.max()))

    def claiming(self, unit: int, marginal_costs: Sequence[float]) -> Self:
        """Return the units, with the marginal costs that one unit claims at its lower and its upper limit.

        Costs are convex, so the marginal cost cannot fall if the power rises. If the claim at the upper limit is lower
        than the claim at the lower limit, the claim at the lower limit is used for all powers. Piecewise linear costs
        keep their pieces, whose marginal costs are shifted and stretched to fit the claim.
        """
        at_low, at_high = marginal_costs
        if unit in self.curves and (slopes := self.curves[unit].slopes)[-1] > slopes[0]:
            powers, costs = self.curves[unit]
            stretch = max(at_high - at_low, 0) / (slopes[-1] - slopes[0])
            claimed = Curve(powers, stretch * costs + (at_low - stretch * slopes[0]) * powers)
            return replace(self, curves={**self.curves, unit: claimed})
        span = self.high[unit] - self.low[unit]
        a, b = self.a.copy(), self.b.copy()
        a[unit] = max(at_high - at_low, 0) / (2 * span) if span > 0 else 0.0
        b[unit] = at_low - 2 * a[unit] * self.low[unit]
        return replace(
            self, a=a, b=b, curves={key: curve for key, curve in self.curves.items() if key != unit}
        )

    def stopping(self, unit: int) -> Self:
        """Return the units after one of them has failed. It keeps its number, but has no power and no costs."""
        b, c, low, high = self.b.copy(), self.c.copy(), self.low.copy(), self.high.copy()
        c[unit] = low[unit] = high[unit] = 0.0
        # The marginal cost of a unit without power must not become the price.
        # Such a unit therefore gets the marginal cost of the cheapest working unit.
        idle = (low == 0) & (high == 0)
        if not idle.all():
            b[idle] = self.marginal(self.low)[~idle].min()
        curves = {key: curve for key, curve in self.curves.items() if key != unit}
        return replace(self, b=b, c=c, low=low, high=high, curves=curves)

    def without(self, unit: int) -> Self:
        """Return the other units. Raise an InputError if they cannot meet the demand without this one."""
        a, b, c, low, high = np.delete([self.a, self.b, self.c, self.low, self.high], unit, axis=1)
        names = (*self.names[:unit], *self.names[unit + 1 :])
        curves = {key - (key > unit): curve for key, curve in self.curves.items() if key != unit}
        name = f"{self.name} without unit {self.label(unit)}"
        if self.n == 1:
            raise InputError(f"{name}: {_NO_UNIT}")
        others = type(self)(a, b, c, low, high, self.demand, name, names, curves)
        others._check_demand()
        return others

    def quadratic(self) -> Self:
        """Return the units, with the nearest quadratic costs in place of piecewise linear costs.

        The squared error is least on average over all powers between the unit's limits.
        """
        a, b, c = self.a.copy(), self.b.copy(), self.c.copy()
        for unit, curve in self.curves.items():
            powers = np.linspace(self.low[unit], self.high[unit], 1001)
            a[unit], b[unit], constant = np.polyfit(powers, np.interp(powers, *curve), 2)
            c[unit] += constant
        return replace(self, a=a, b=b, c=c, curves={})
