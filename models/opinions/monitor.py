"""Monitor: note the first step at which each run violates the property `validity` or `average`."""

import numpy as np
from numpy.typing import NDArray

from ...core.array_types import Values
from .columns import HIGH, LOW, MEAN
from .engine import Opinions
from .stretch import Stretch

__all__ = ["CONSERVED", "Monitor"]

# In each step, rounding changes a conserved mean, or an opinion at the edge of the initial range, by about 1e-16 of its
# size. Only changes above the following shares of the size of the initial opinions are violations.
CONSERVED = 1e-12
_OUTSIDE = 1e-9


class Monitor:
    """The monitor of the runs of an engine. It must be created before the engine's first step.

    The argument `is_counted` of its methods, (steps, places), is False for the steps after the end of a run.

    Attributes
    ----------
    outside, shifted : dict
        The first violations, by run. `Account` explains them.
    mean_errors : (runs,)
        The greatest distance so far between the mean of the honest opinions and its initial value.
    """

    def __init__(self, engine: Opinions) -> None:
        self._engine = engine
        self._initial = engine.measures[:, 0]  # (statistics, runs)
        self._largest = np.maximum(np.abs(engine.low), np.abs(engine.high))
        self._scales = np.maximum(self._largest, engine.high - engine.low)
        self._floors = engine.low - _OUTSIDE * self._scales
        self._ceilings = engine.high + _OUTSIDE * self._scales

        self.outside: dict[int, tuple[int, int]] = {}
        self.shifted: dict[int, tuple[int, float]] = {}
        self.mean_errors = np.zeros(len(engine.low))

    def check_range(self, stretch: Stretch, is_counted: NDArray[np.bool_]) -> None:
        """Note when an honest opinion first leaves the range of the initial honest opinions."""
        runs, after = stretch.runs, stretch.after
        is_inside = (after[LOW] >= self._floors[runs]) & (after[HIGH] <= self._ceilings[runs])
        is_violated = is_counted & ~is_inside

        for place in np.flatnonzero(is_violated.any(axis=0)):
            run = runs[place]
            if run not in self.outside:
                step = int(is_violated[:, place].argmax())
                column = stretch.columns[place]
                node = self._find_outlier(self._engine.get_opinions_after(step, column), run, column)
                self.outside[run] = stretch.first_step + step, node

    def check_solution(self, step: int, run: int, column: int, opinions: Values, statistics: Values) -> None:
        """Note the violations in the state of rest of a run that was solved after a step."""
        if statistics[LOW] < self._floors[run] or statistics[HIGH] > self._ceilings[run]:
            self.outside.setdefault(run, (step, self._find_outlier(opinions, run, column)))

        error = float(abs(statistics[MEAN] - self._initial[MEAN, run]))
        self.mean_errors[run] = max(self.mean_errors[run], error)
        if error > CONSERVED * max(self._scales[run], self._largest[run]):
            self.shifted.setdefault(run, (step, error))

    def _find_outlier(self, opinions: Values, run: int, column: int) -> int:
        """Return the honest node whose opinion is furthest outside the initial range."""
        distances = np.maximum(self._initial[LOW, run] - opinions, opinions - self._initial[HIGH, run])
        distances[np.isnan(opinions)] = np.inf
        distances[~self._engine.honest[:, column]] = -np.inf
        return int(distances.argmax())

    def check_mean(self, stretch: Stretch, is_counted: NDArray[np.bool_]) -> None:
        """Note when the mean of the honest opinions first leaves its initial value, and how far it gets."""
        runs, after = stretch.runs, stretch.after
        errors = np.abs(after[MEAN] - self._initial[MEAN, runs])
        errors[np.isnan(errors)] = np.inf
        greatest_errors = np.max(errors, axis=0, where=is_counted, initial=0.0)
        self.mean_errors[runs] = np.maximum(self.mean_errors[runs], greatest_errors)

        # rounding errors are relative to the largest opinion so far, which grows in unstable runs
        magnitudes = np.fmax(np.abs(after[LOW]), np.abs(after[HIGH]))
        largest = np.fmax(np.fmax.accumulate(magnitudes, axis=0), self._largest[runs])
        self._largest[runs] = np.maximum.reduce(largest, axis=0, where=is_counted, initial=0.0)

        is_violated = is_counted & (errors > CONSERVED * np.maximum(self._scales[runs], largest))
        for place in np.flatnonzero(is_violated.any(axis=0)):
            run = runs[place]
            if run not in self.shifted:
                step = int(is_violated[:, place].argmax())
                self.shifted[run] = stretch.first_step + step, float(errors[step, place])
