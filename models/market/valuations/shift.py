"""Another valuation, in which demand or supply is shifted up or down.

**Valuation.** `demand` is added to every value, and `supply` to every cost. No value or cost falls below the lowest
permitted price. To shift a curve during a run, put both valuations into `shocks`, as in ``shocks([smith, shift(smith,
demand=1)], starts=[1, 4])``. If the valuation is random, the shift then moves the same draw.
**Prices.** Prices are those of the other valuation, and higher ones up to the larger shift, in steps of the market's
`tick`. Results depend on this range and this step.
**Known.** If supply and demand are straight lines that are equally steep, the price moves by half of the shift.
**Names.** Parallel shift.

Examples
--------
>>> from accord.models.market.supply_demand import equilibrium
>>> equilibrium(Shift("smith", demand=1).build()).price
2.5
"""

from dataclasses import replace
from typing import Annotated

import numpy as np
from pydantic import Field

from ..supply_demand import Schedules, Units
from . import Valuation, valuations

__all__ = ["Shift"]

_DIGITS = 12  # sums are rounded, so that 0.1 + 0.2 equals another trader's 0.3


class Shift(Valuation):
    """Another valuation, in which demand or supply is shifted up or down."""

    of: Annotated[Valuation, *valuations.choice] = valuations.option(
        "smith", "valuation that is shifted", title="Valuation before the shift"
    )
    demand: float = Field(
        0.0, title="Shift of demand (monetary units)", description="amount that is added to every value"
    )
    supply: float = Field(
        0.0, title="Shift of supply (monetary units)", description="amount that is added to every cost"
    )

    @property
    def is_random(self) -> bool:
        """True if the other valuation is random."""
        return self.of.is_random

    @property
    def redraws(self) -> bool:
        return self.of.redraws

    @property
    def unshifted(self) -> Valuation:
        """The valuation inside this shift and inside all nested ones."""
        return self.of.unshifted if type(self.of) is Shift else self.of

    @property
    def traders_and_units(self) -> tuple[int, int]:
        return self.of.traders_and_units

    def count_units(self) -> int:
        return self.of.count_units()

    def build(self, rng: np.random.Generator | None = None) -> Schedules:
        return self.moved(self.unshifted.build(rng))

    def redrawn(self, period: int, rng: np.random.Generator) -> Schedules | None:
        drawn = self.unshifted.redrawn(period, rng)
        return drawn and self.moved(drawn)

    def moved(self, drawn: Schedules) -> Schedules:
        """Return supply and demand, given those of `unshifted`."""
        market = self.of.moved(drawn) if type(self.of) is Shift else drawn
        return replace(self._shifted(market), name=str(self))

    def _shifted(self, market: Schedules) -> Schedules:
        low, high = market.low, market.high + max(0, self.demand, self.supply)

        def moved(traders: Units, by: float) -> Units:
            if not by:
                return traders
            return tuple(
                tuple(min(max(round(worth + by, _DIGITS), low), high) for worth in units) for units in traders
            )

        return replace(
            market,
            values=moved(market.values, self.demand),
            costs=moved(market.costs, self.supply),
            signals=moved(market.signals, self.demand),
            high=high,
            shocks=tuple((period, self._shifted(shock)) for period, shock in market.shocks),
        )
