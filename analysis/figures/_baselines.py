"""The note of figures that compare runs with the same runs without lies, if the sweep has no such runs."""

from logging import getLogger

from matplotlib.axes import Axes
from pandas import DataFrame

from ..styles.undecided import note

__all__ = ["note_missing_baseline"]

_ADVICE = "the figure needs the same runs without lies; use the control conduct=honest alone, without placement=worst"


def note_missing_baseline(ax: Axes, runs: DataFrame, column: str) -> None:
    """Explain why a panel is empty, if its runs have controls, but no value in the column that depends on them."""
    if {"control", column} <= set(runs.columns) and runs[column].isna().all():
        note(ax, "There are no runs without lies to compare with.")
        getLogger(__name__).warning(_ADVICE)
