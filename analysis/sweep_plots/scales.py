"""Scales: axes on which neither the levels of a factor nor the means of a result pile up."""

from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

import numpy as np
from matplotlib.axes import Axes
from matplotlib.ticker import ScalarFormatter
from numpy.typing import NDArray
from scipy.interpolate import make_interp_spline

from ...core.frame_types import FloatSeries
from ...models.declarations import TRAITOR_COUNTS

__all__ = [
    "LINEAR",
    "MAX_TICKS",
    "Scale",
    "choose_level_scale",
    "choose_result_scale",
    "needs_linear_axis",
    "set_scale",
]

MAX_TICKS = 13
"""The largest number of levels that each have a tick."""

_MIN_LEVEL_RATIO = 16  # levels span decades if their distances from 0 or from 1 differ by this factor
_MIN_STEEP_LEVEL_RATIO = 8  # this suffices beside a logarithmic result, where a power law is straight
_MAX_LINEAR_TRAITOR_RATIO = 100
_NEAR_ONE = 0.25
_CROWDED = 0.06  # neighbouring levels pile up if they are closer than this share of the axis
_MIN_GAIN = 1.5  # a less familiar scale must move the closest levels this many times further apart
_DECADES_TO_ORIGIN = 0.5  # the distance between the origin of a logarithmic scale and the nearest level

_MIN_MEAN_RATIO = 50  # means that differ by this factor can have a logarithmic axis
# a mean that is so many times smaller than the next one counts as 0, as a rounding error does
_MAX_JUMP = 1000
_FLAT = 0.05  # on a linear axis, means below this share of the greatest one look equal
_MIN_FLAT_SHARE = 0.35

Numbers = NDArray[np.float64]


class Scale(NamedTuple):
    """A scale of matplotlib with its options, and the words that complete "The axis ..." in a caption."""

    name: str
    options: dict[str, Any]
    description: str


LINEAR = Scale("linear", {}, "")
_LOGARITHMIC = Scale("log", {}, "is logarithmic")


def needs_linear_axis(factor: str, levels: Sequence[float]) -> bool:
    """Return whether some levels are numbers of traitors that span at most two orders of magnitude, apart from 0.

    >>> needs_linear_axis("traitors", [0, 1, 3, 100]), needs_linear_axis("traitors", [0, 1, 3, 101])
    (True, False)
    """
    if factor not in TRAITOR_COUNTS.values():
        return False
    counts = [level for level in levels if level > 0]
    return not counts or max(counts) <= _MAX_LINEAR_TRAITOR_RATIO * min(counts)


def choose_level_scale(levels: Sequence[float], *, is_steep: bool = False) -> Scale:
    """Return the scale for some ascending levels. `is_steep` says that the result has a logarithmic axis.

    >>> cases = [0, 3, 9, 18], [1, 10, 100], [0, 0.001, 0.01, 0.1], [0.9, 0.99, 0.999, 1]
    >>> [choose_level_scale(levels).name for levels in cases]
    ['linear', 'log', 'symlog', 'function']
    """
    values = np.asarray(levels, dtype=float)
    if len(values) < 3:
        return LINEAR

    chosen, gap = LINEAR, _measure_gap(values)
    min_ratio = _MIN_STEEP_LEVEL_RATIO if is_steep else _MIN_LEVEL_RATIO
    for scale, places in _generate_level_scales(values, min_ratio):
        if _measure_gap(places) >= _MIN_GAIN * gap:
            chosen, gap = scale, _measure_gap(places)

    still_piles_up = gap < _CROWDED / 3 and len(values) <= MAX_TICKS
    if still_piles_up and _compute_ratio(values) >= _MIN_LEVEL_RATIO:
        return _interpolate_scale(values, np.arange(len(values)), "spaces the levels evenly")
    return chosen


def _generate_level_scales(values: Numbers, min_ratio: float) -> Iterator[tuple[Scale, Numbers]]:
    """Yield the scales that could suit some levels, the most familiar first, each with the places of the levels.

    A scale that includes its origin is harder to read, so it is only for levels that pile up on a linear axis.
    """
    is_crowded = _measure_gap(values) < _CROWDED
    if _compute_ratio(values) >= min_ratio and values[0] > 0:
        yield _LOGARITHMIC, np.log10(values)
    elif _compute_ratio(values) >= min_ratio and is_crowded:
        nearest = np.abs(values[values != 0]).min()
        options = {"linthresh": nearest, "linscale": _DECADES_TO_ORIGIN}
        yield Scale("symlog", options, "is logarithmic, except near 0"), _take_logarithms(values)

    comes_near_one = values[-1] <= 2 or np.count_nonzero(np.abs(values - 1) <= _NEAR_ONE) > 1
    crowds_near_one = values[0] >= 0 and comes_near_one and _compute_ratio(values - 1) >= _MIN_LEVEL_RATIO
    if crowds_near_one and (is_crowded or values[-1] < 1):
        places = _take_logarithms(values - 1)
        yield _interpolate_scale(values, places, "is logarithmic in the distance from 1"), places
    if crowds_near_one and is_crowded:
        places = _take_logarithms(values) + _take_logarithms(values - 1)
        yield _interpolate_scale(values, places, "is stretched near 0 and near 1"), places


def _compute_ratio(values: Numbers) -> float:
    """Return the ratio of the greatest to the smallest absolute value, apart from 0."""
    distances = np.abs(values[values != 0])
    return round(float(distances.max() / distances.min()), 6)


def _take_logarithms(values: Numbers) -> Numbers:
    """Return the places of some values on a logarithmic scale that continues through 0 to negative values."""
    distances = np.abs(values)
    nearest = distances[distances > 0].min()
    decades = np.log10(np.maximum(distances / nearest, 1))
    return np.asarray(np.sign(values) * (_DECADES_TO_ORIGIN + decades))


def _measure_gap(places: Numbers) -> float:
    """Return the smallest distance between neighbours, as a share of the axis.

    Of many levels, such as those of a random sample, some are close on any scale. Their lower quartile counts instead.
    """
    gaps = np.diff(places) / np.ptp(places)
    return float(gaps.min() if len(places) <= MAX_TICKS else np.quantile(gaps, 0.25))


def _interpolate_scale(values: Numbers, places: NDArray[Any], description: str) -> Scale:
    """Return a scale that puts some values at the given places, and is linear between and beyond them."""
    functions = make_interp_spline(values, places, k=1), make_interp_spline(places, values, k=1)
    return Scale("function", {"functions": functions}, description)


def choose_result_scale(means: FloatSeries) -> Scale:
    """Return a logarithmic scale if a linear one would flatten many different means, none of which is negative.

    The scale is linear below the smallest mean, so that it can also show 0.

    >>> import pandas as pd
    >>> [choose_result_scale(pd.Series(means)).name for means in ([1, 4, 30, 900], [1, 300, 600], [1e-9, 1e-8, 1])]
    ['symlog', 'linear', 'linear']
    """
    descending = np.sort(means[means > 0].to_numpy(dtype=float))[::-1]
    jumps = np.flatnonzero(descending[:-1] > _MAX_JUMP * descending[1:])
    counted = descending[: jumps[0] + 1] if len(jumps) else descending
    flattened = counted[counted < _FLAT * counted.max(initial=0)]
    if len(flattened) < max(2, _MIN_FLAT_SHARE * len(counted)):
        return LINEAR
    if counted[0] < _MIN_MEAN_RATIO * counted[-1] or flattened[0] < 2 * flattened[-1]:
        return LINEAR

    lowest_power = np.floor(np.log10(counted[-1]))
    decades = np.log10(counted[0]) - lowest_power
    # With more decades, minor ticks would merge, and 0 needs more room to stand apart from the first power of ten.
    subs = range(2, 10) if decades <= 5 else None
    options = {"linthresh": 10.0**lowest_power, "linscale": decades / 6, "subs": subs}
    return Scale("symlog", options, f"is logarithmic above {options['linthresh']:g}")


def set_scale(ax: Axes, direction: str, scale: Scale) -> None:
    """Give the axis "x" or "y" a scale, unless it already has one that is not linear."""
    axis = getattr(ax, f"{direction}axis")
    if scale is LINEAR or axis.get_scale() != "linear":
        return
    getattr(ax, f"set_{direction}scale")(scale.name, **scale.options)
    if scale.name == "symlog":
        axis.set_major_formatter(_PowerFormatter())


class _PowerFormatter(ScalarFormatter):
    """The labels of a logarithmic axis. Unlike matplotlib's own, it lets programs call `ticklabel_format`."""

    def __call__(self, x: float, pos: int | None = None) -> str:
        """Write a number in full, unless some number on the axis has many zeros."""
        axis: Any = self.axis
        are_short = axis.get_transform().linthresh >= 1e-4 and max(axis.get_view_interval()) < 1e6
        if x == 0 or are_short or not self._scientific:  # type: ignore[attr-defined]
            return self.fix_minus(np.format_float_positional(x, precision=6, fractional=False, trim="-"))
        digits, exponent = f"{x:e}".split("e")
        factor = "" if float(digits) == 1 else rf"{float(digits):g}\times"
        return rf"$\mathdefault{{{factor}10^{{{int(exponent)}}}}}$"

    def get_offset(self) -> str:
        """Return no common factor, because each label is complete."""
        return ""
