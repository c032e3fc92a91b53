"""The base class of valuations."""

from abc import ABC, abstractmethod
from dataclasses import replace
from functools import partial
from typing import Any, Final

import numpy as np
from numpy.typing import NDArray

from ....core.parameters import Parameters
from ...networks.built import build
from ...seeds import Purpose, Seed
from ..supply_demand import Schedules

__all__ = ["Valuation"]

_JUMP: Final = 0x9E3779B97F4A7C15F39CC0605CEDC835  # the distance of `PCG64.jumped`, which takes much longer


class Valuation(Parameters, ABC):
    """Base of all valuations."""

    @property
    def is_random(self) -> bool:
        """True if `build` uses `rng`. Each replicate then has different values and costs."""
        return False

    @property
    def redraws(self) -> bool:
        """True if values and costs are drawn again in later periods. The traders and the permitted prices stay."""
        return False

    @property
    def traders_and_units(self) -> tuple[int, int]:
        """Numbers of traders and of all their units, if parameters determine them; zeros for a fixed market."""
        return 0, 0

    def count_traders(self) -> int:
        """Return the number of buyers and sellers."""
        return self.traders_and_units[0] or self.build_example().n

    def count_units(self) -> int:
        """Return the greatest number of units that buyers and sellers together have in a period."""
        return self.traders_and_units[1] or self.build_example().most_units

    def build_example(self) -> Schedules:
        """Return supply and demand for checks before a run. A random valuation always gives the same draw."""
        schedules: Schedules = build(self, np.random.default_rng(0))
        return schedules

    @abstractmethod
    def build(self, rng: np.random.Generator | None = None) -> Schedules:
        """Return supply and demand. Random values and costs are drawn from `rng` (None: a new generator)."""

    def draw(self, rng: np.random.Generator) -> NDArray[np.float64] | None:
        """Return only the values and costs of `build`, (n, units), buyers first, in any order of each trader's units.

        Many small markets are faster if a random valuation defines this method. By default, the result is None.
        """
        return None

    def redrawn(self, period: int, rng: np.random.Generator) -> Schedules | None:
        """Return new supply and demand for a period after the first; None if those of `build` apply."""
        return self.build(rng) if self.redraws else None

    def add_later_draws_to_schedules(self, built: Schedules, seed: Seed) -> Schedules:
        """Return the result of `build` with the later draws of a run. `Schedules.at` makes them on demand."""
        return replace(built, redrawn=partial(self._in_period, seed)) if self.redraws else built

    def _in_period(self, seed: Seed, period: int) -> Schedules | None:
        """Draw from the period's own part of a stream, so that the result depends on no other period or setting."""
        rng: Any = seed.stream(Purpose.DATA)
        rng.bit_generator.advance(period * _JUMP)
        return self.redrawn(period, rng)
