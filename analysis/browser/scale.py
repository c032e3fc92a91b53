"""Colour scales for the values in a chart."""

from collections.abc import Mapping, Sequence
from itertools import cycle
from math import floor, isfinite, log10
from typing import Any

import numpy as np
from matplotlib import colormaps
from matplotlib.colors import to_hex

from ..styles.style import BLACK, BLUE, GREEN, GROUND, ORANGE, PURPLE, VALUES
from ..subjects.palette import Palette, text_of

__all__ = ["KINDS", "build_colour_scale", "categories", "gradient", "label_ends"]

KINDS = (BLUE, ORANGE, GREEN, "#56B4E9", "#F0E442", PURPLE, BLACK)
"""The colours of categories. Vermilion is reserved for traitors."""
# Nine evenly spaced colours of the colour map for values. ECharts interpolates between them.
_SHADES = [to_hex(colormaps[VALUES](share)) for share in np.linspace(0, 1, 9)]
_MIDDLE_SHADE = _SHADES[len(_SHADES) // 2]


def gradient(
    low: float, high: float, *, dimension: int, ends: tuple[str, str], slack: float = 0.0
) -> dict[str, Any]:
    """Return a continuous colour scale.

    The column `dimension` of the data determines the colour. `ends` has the labels at `low` and `high`. The scale is
    longer by `slack` at each end, to allow for rounding errors.

    If the two labels are equal, no value is high or low. The scale then has only the middle colour, and one label.
    """
    low_label, high_label = ends
    is_single = low_label == high_label
    return {
        "type": "continuous",
        "dimension": dimension,
        "min": low - slack,
        "max": max(high, low + 1e-9) + slack,  # the two ends differ even if all values are equal
        "text": [high_label, "" if is_single else low_label],  # ECharts expects the upper label first
        "calculable": False,
        "hoverLink": False,  # ECharts would write the value under the mouse in its own format, so that 0.74 becomes "1"
        "right": 0,
        "top": "middle",
        "inRange": {"color": [_MIDDLE_SHADE] * 2 if is_single else _SHADES},
    }


def label_ends(low: float, high: float) -> tuple[str, str]:
    """Return the labels at the ends of a scale, rounded to the second digit of its range or to whole numbers.

    >>> label_ends(0.0008338, 0.9887), label_ends(20.67, 80), label_ends(100.012, 100.251)
    (('0', '0.99'), ('21', '80'), ('100.01', '100.25'))
    """
    extent = high - low
    decimals = max(0, 1 - floor(log10(extent))) if extent > 0 and isfinite(extent) else 4
    low, high = round(low, decimals) + 0, round(high, decimals) + 0  # adding 0 turns -0 into 0
    form = ".12g" if f"{low:g}" == f"{high:g}" and low != high else "g"  # close ends need more digits
    return format(low, form), format(high, form)


def categories(colours: Mapping[str, str], *, dimension: int) -> dict[str, Any]:
    """Return a colour scale with one colour for each category. `gradient` explains `dimension`."""
    return {
        "type": "piecewise",
        "dimension": dimension,
        "categories": [*colours],
        "inRange": {"color": [*colours.values()]},
        "hoverLink": False,  # ECharts would look for the category in the links of a network, and raise an error
        "right": 0,
        "top": "middle",
    }


def _round_if_finite(value: Any) -> float | None:
    return round(float(value), 6) if value is not None and isfinite(value) else None


def build_colour_scale(
    values: Sequence[Any], *, dimension: int, palette: Palette | None = None, ground: str | None = None
) -> tuple[list[Any], dict[str, Any]]:
    """Return any values as numbers or else as texts, and their colour scale. `gradient` explains `dimension`.

    The scale also covers the earlier values in the `palette`. The category `ground` is pale.
    """
    palette = (palette or Palette()).add_values(values)
    if palette.is_numeric:
        numbers = [_round_if_finite(value) for value in values]
        ends = palette.ends or (0.0, 0.0)  # the smallest and the largest value so far, if there is any
        low, high = (round(end, 6) for end in ends)
        return numbers, gradient(low, high, dimension=dimension, ends=label_ends(low, high))

    # Each category gets the next colour. The colours repeat if there are many categories.
    colours = dict(zip(palette.list_kinds(values), cycle(KINDS)))
    if ground in colours:
        colours[ground] = GROUND
    scale = categories(colours, dimension=dimension)
    # The legend is hidden if a colour is needed more than twice.
    scale["show"] = len(colours) <= 2 * len(KINDS)
    return [text_of(value) for value in values], scale
