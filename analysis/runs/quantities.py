"""Quantities of a run that combine several columns. Measures, figures and the results page read them here.

A quantity that is a single column, such as the number of steps, needs no entry.
"""

import numpy as np
from pandas import DataFrame, Series

from ...experiments.frames.quantities import COMBINED, Quantity
from .delay_bounds import find_stability

__all__ = ["Quantity", "quantities"]


def _compute_time_after_stabilisation(runs: DataFrame) -> "Series[float]":
    """Return the time from the moment when message delays became bounded to the last decision.

    It is NaN if the run did not terminate, or if the delays never become bounded.
    """
    times = [delay_bound.since for delay_bound in find_stability.of(runs)]
    stable_since = Series(times, index=runs.index, dtype=float)
    last_decision = runs["last_decision"].where(runs["termination"] == "held")
    return (last_decision - stable_since).where(np.isfinite(stable_since))


quantities: dict[str, Quantity] = {
    **COMBINED,  # those that need no theory, such as `deal_share`
    "after": Quantity(
        title="Last decision after stabilisation",
        needs=("channel", "termination", "last_decision"),
        of=_compute_time_after_stabilisation,
        is_share=False,
        is_duration=True,
        mean_title="Decision time after stabilisation (rounds)",
        worse="neither",
    ),
}
"""The quantities by name. Those that are headline results of a model are also columns of its runs."""
