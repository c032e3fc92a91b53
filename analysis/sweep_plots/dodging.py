"""Dodging: on an axis with numbers, move the groups of a panel slightly apart if their intervals would hide each other.

The first group stays at its levels, and the others move a few points to the right, so that none appears below the
lowest level. The data of all marks keep the true levels.
"""

from collections.abc import Iterable
from itertools import combinations

import numpy as np
import pandas as pd
from matplotlib.artist import Artist
from matplotlib.axes import Axes
from matplotlib.collections import PathCollection
from matplotlib.transforms import ScaledTranslation
from numpy.typing import NDArray

__all__ = ["choose_dodge", "shift_marks"]

_POINTS_PER_INCH = 72
_DODGE = 4.8  # the distance between two groups, in points
_MAX_SHARE_OF_GAP = 0.35  # of the distance between two levels, which all groups together can take
_MAX_SHARE_OF_PANEL = 0.05  # the same of the panel's width
_MARGIN = 0.09  # leaves room for the shifted marks at the highest level


def choose_dodge(ax: Axes, x: NDArray[np.float64], numbers: pd.DataFrame, group_count: int) -> float:
    """Return the distance between neighbouring groups in points; 0 if no intervals at the same `x` overlap."""
    if group_count < 2 or not _have_overlap(x, numbers):
        return 0.0
    places = np.unique(ax.xaxis.get_transform().transform(x))
    if len(places) == 1:
        return _DODGE
    width = ax.bbox.width / ax.figure.dpi * _POINTS_PER_INCH
    smallest_gap = width * float(np.diff(places).min() / np.ptp(places))
    room = min(_MAX_SHARE_OF_GAP * smallest_gap, _MAX_SHARE_OF_PANEL * width)
    return min(_DODGE, room / (group_count - 1))


def _have_overlap(x: NDArray[np.float64], numbers: pd.DataFrame) -> bool:
    has_interval = (numbers["low"] < numbers["high"]).to_numpy(dtype=bool)
    for _, at_level in numbers[has_interval].groupby(x[has_interval]):
        intervals = zip(at_level["low"], at_level["high"], strict=True)
        if any(max(one[0], other[0]) < min(one[1], other[1]) for one, other in combinations(intervals, 2)):
            return True
    return False


def shift_marks(ax: Axes, marks: Iterable[Artist], points: float) -> None:
    """Move some lines and collections to the right. Their data stay as they are."""
    ax.margins(x=_MARGIN, tight=None)
    shift = ScaledTranslation(points / _POINTS_PER_INCH, 0, ax.figure.dpi_scale_trans)
    for mark in marks:
        if isinstance(mark, PathCollection):  # its transform only scales the symbols
            mark.set_offset_transform(mark.get_offset_transform() + shift)
        else:
            mark.set_transform(mark.get_transform() + shift)
