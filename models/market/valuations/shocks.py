"""Values and costs that change between trading periods.

**Valuation.** Each of the `valuations` applies from its period in `starts` until the next one begins. The last one
applies to the end. By default, each valuation is for one period, so a plain list of valuations means the same. All
valuations must have the same buyers and sellers, but their numbers of units can differ. Traders are not told about a
shock, and keep what they have learned.
**Random valuations.** A `shift` moves the latest draw of its valuation. After a shift, the valuation keeps this draw,
so a later entry can return to it. All other random entries draw new values and costs, even if they are equal.
An entry with `redraw=true` has new values and costs in each of its periods.
**Prices.** Prices are those of all valuations that have begun, in steps of the market's `tick`. Results depend on this
range and this step.
**Known.** In the continuous double auction, the prices of `zip` traders converge to the equilibrium [1]_, so they
follow a shock within a few periods.
**Names.** Demand shock, supply shock, market shift, comparative statics.

References
----------
.. [1] D. Cliff, "Minimal-intelligence agents for bargaining behaviors in market-based environments",
       Hewlett-Packard Laboratories technical report HPL-97-91, 1997.

Examples
--------
>>> market = Shocks(["gode-sunder(market=1)", "gode-sunder(market=2)"], starts=[1, 4]).build()
>>> market.at(3).values == market.values != market.at(4).values
True
"""

from bisect import bisect_right
from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise
from typing import Annotated, Self

import numpy as np
from pydantic import Field, model_validator

from ....core.calls import cache_on_part
from ....core.errors import InputError
from ....core.parameters import has_own_code
from ...limits import UNITS
from ..supply_demand import Schedules
from . import Valuation
from . import valuations as catalogue
from .shift import Shift

__all__ = ["Shocks"]


class Shocks(Valuation):
    """Values and costs that change between trading periods."""

    valuations: tuple[Annotated[Valuation, *catalogue.choice], ...] = Field(
        ("gode-sunder(market=1)", "gode-sunder(market=2)"),  # type: ignore[arg-type]
        title="Sequence of valuations",
        description="valuations in order of time",
    )
    starts: tuple[int, ...] = Field(
        (),
        title="First period of each valuation",
        description="first period of each valuation, beginning with 1; empty: the periods 1, 2, 3, ...",
    )

    @model_validator(mode="after")
    def _fit_together(self) -> Self:
        if not self.valuations:
            raise InputError("the list of valuations is empty", "give at least one")
        ascends = all(first < second for first, second in pairwise(self.starts))
        if self.starts and not (len(self.starts) == len(self.valuations) and self.starts[0] == 1 and ascends):
            raise InputError(
                f"starts={list(self.starts)}: give one period for each of the {len(self.valuations)} valuations, "
                "ascending from 1"
            )
        UNITS.require(self.traders_and_units[1])
        self.build(np.random.default_rng(0))
        return self

    @property
    def is_random(self) -> bool:
        """True if one of the valuations is random."""
        return any(valuation.is_random for valuation in self.valuations)

    @property
    def redraws(self) -> bool:
        return any(valuation.redraws for valuation in self.valuations)

    @property
    def _starts(self) -> Sequence[int]:
        return self.starts or range(1, len(self.valuations) + 1)

    @property
    def _example(self) -> Schedules:
        """One draw. All draws have its labels and its price ranges."""
        return cache_on_part(
            self, "example", lambda: self.build(np.random.default_rng(0)), has_user_code=has_own_code(self)
        )

    @property
    def _origins(self) -> list[Valuation]:
        """The entries without their shifts."""
        return [
            valuation.unshifted if type(valuation) is Shift else valuation for valuation in self.valuations
        ]

    @property
    def draws(self) -> list[int]:
        """For each entry, the index of the entry whose random numbers it uses.

        >>> Shocks(["uniform", "uniform", "shift(uniform, demand=10)", "uniform"]).draws
        [0, 1, 1, 1]
        """
        origins = self._origins
        latest: dict[int, int] = {}  # by the first entry with the same origin
        shifted: set[int] = set()
        draws = []
        for place, (entry, origin) in enumerate(zip(self.valuations, origins, strict=True)):
            kind = origins.index(origin) if origin.is_random else place
            if type(entry) is Shift:
                shifted.add(kind)
            if kind not in shifted or kind not in latest:
                latest[kind] = place
            draws.append(latest[kind])
        return draws

    @property
    def traders_and_units(self) -> tuple[int, int]:
        traders, units = zip(*(valuation.traders_and_units for valuation in self.valuations), strict=True)
        return max(traders), sum(units)

    def count_units(self) -> int:
        return max(valuation.count_units() for valuation in self.valuations)

    def build(self, rng: np.random.Generator | None = None) -> Schedules:
        # Every entry uses up its random numbers, so the seats and the strategies do not depend on the shifts.
        drawn = [valuation.build(rng) for valuation in self._origins]
        first, *later = (
            entry.moved(drawn[draw]) if type(entry) is Shift else drawn[draw]
            for entry, draw in zip(self.valuations, self.draws, strict=True)
        )
        return replace(first, name=str(self)).with_shocks(dict(zip(self._starts[1:], later, strict=True)))

    def redrawn(self, period: int, rng: np.random.Generator) -> Schedules | None:
        drawn = self.valuations[bisect_right(self._starts, period) - 1].redrawn(period, rng)
        usual = self._example.at(period)
        return drawn and replace(drawn, low=usual.low, high=usual.high, labels=usual.labels)

    def __str__(self) -> str:
        """Return the text form."""
        starts = f", starts={list(self.starts)}" if self.starts else ""
        return f"shocks([{', '.join(map(str, self.valuations))}]{starts})"
