"""One unit has the same unknown value for all buyers, and each buyer has a noisy signal of it.

**Valuation.** The value is drawn uniformly from `low` to `high`. Each buyer draws a signal uniformly from the value
minus `error` to the value plus `error`. Buyers quote from their signals, but the winner's gain is the true value minus
the price. One seller offers the unit at cost 0.
**Prices.** Prices are from 0 to `high` plus `error` in steps of the market's `tick`. Results depend on this range and
this step.
**Bidders.** By default, they play the `equilibrium`, for one period unless values are redrawn. If no equilibrium is
known, the market asks for a `trader`.
**Known.** The highest of n signals exceeds the value by (n-1)/(n+1) times `error` on average. If all buyers bid their
signals in a first-price auction, the winner loses this amount. This is the winner's curse [1]_.
**Names.** Common-value auction, mineral rights model, winner's curse, Kagel and Levin's design.

References
----------
.. [1] J. H. Kagel, D. Levin, "The winner's curse and public information in common value auctions", American Economic
       Review 76 (1986) 894-920.

Examples
--------
>>> schedules = CommonValues(buyers=4).build(np.random.default_rng(1))
>>> len(set(schedules.values)), len(set(schedules.signals))
(1, 4)
"""

import numpy as np
from pydantic import Field, model_validator

from ....agents.market.beliefs import Common
from ....core.errors import InputError
from ....core.fields import Number
from ..supply_demand import Schedules
from ._drawn import Drawn, Redraw

__all__ = ["CommonValues"]


class CommonValues(Drawn):
    """A common value with private signals, and one seller."""

    buyers: int = Field(6, ge=2, le=1_000_000, title="Number of buyers", description="number of buyers")
    low: Number = Field(
        25.0, gt=0, title="Lowest possible valuation (monetary units)", description="lowest possible value"
    )
    high: Number = Field(
        225.0, title="Highest possible valuation (monetary units)", description="highest possible value"
    )
    error: Number = Field(
        12.0,
        gt=0,
        title="Maximum signal error (monetary units)",
        description="greatest difference between a signal and the value",
    )
    redraw: Redraw = False

    @model_validator(mode="after")
    def _ordered(self) -> CommonValues:
        if self.low >= self.high:
            raise InputError(f"low={self.low:g} must be less than high={self.high:g}")
        most = min(self.low, (self.high - self.low) / 2)
        if self.error > most:
            fault = "be negative" if self.error > self.low else "spread more widely than the values"
            raise InputError(
                f"error={self.error:g}: signals of one value could {fault}", f"use error <= {most:g}"
            )
        return self

    @property
    def beliefs(self) -> Common:
        """What all bidders know."""
        return Common(self.buyers, self.low, self.high, self.error)

    @property
    def traders_and_units(self) -> tuple[int, int]:
        return self.buyers + 1, self.buyers + 1

    def build(self, rng: np.random.Generator | None = None) -> Schedules:
        """Return a random value with the signals of the buyers."""
        rng = np.random.default_rng(rng)
        value = rng.uniform(self.low, self.high)
        signals = (value + rng.uniform(-self.error, self.error, self.buyers)).tolist()
        return Schedules(
            ((value,),) * self.buyers,
            ((0.0,),),
            0.0,
            self.high + self.error,
            self._text,
            signals=tuple((signal,) for signal in signals),
        )
