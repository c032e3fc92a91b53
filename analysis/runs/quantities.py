"""Quantities of a run that combine several columns. Measures, figures and the results page read them here.

The folders of the models declare them; see `Quantity`. This module adds the theory that some of them need.
"""

from functools import partial

import numpy as np
from pandas import DataFrame, Series

from ...core.frame_types import FloatSeries
from ...experiments.frames.quantities import COMBINED, DECLARED, Quantity
from .delay_bounds import find_stability

__all__ = ["Quantity", "quantities"]


def _count_from_stabilisation(quantity: Quantity, runs: DataFrame) -> FloatSeries:
    """Return a time from the moment when message delays became bounded; NaN if they never do."""
    times = [delay_bound.since for delay_bound in find_stability.of(runs)]
    stable_since = Series(times, index=runs.index, dtype=float)
    return (quantity.of(runs) - stable_since).where(np.isfinite(stable_since))


quantities: dict[str, Quantity] = COMBINED | {
    name: quantity._replace(of=partial(_count_from_stabilisation, quantity))
    for name, quantity in DECLARED.items()
    if quantity.counts_from_stabilisation
}
"""The quantities by name. Those that are headline results of a model are also columns of its runs."""
