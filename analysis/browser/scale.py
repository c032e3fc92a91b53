"""Colour scales for the values in a chart."""

from collections.abc import Mapping
from typing import Any

import numpy as np
from matplotlib import colormaps
from matplotlib.colors import to_hex

from ..styles.style import VALUES

__all__ = ["categories", "gradient"]

_SHADES = [to_hex(colormaps[VALUES](each)) for each in np.linspace(0, 1, 9)]


def gradient(
    low: float, high: float, *, dimension: int, ends: tuple[str, str], slack: float = 0.0
) -> dict[str, Any]:
    """Return a continuous colour scale.

    The column `dimension` of the data determines the colour. `ends` has the labels at `low` and `high`. The scale is
    longer by `slack` at each end, to allow for rounding errors.
    """
    return {
        "type": "continuous",
        "dimension": dimension,
        "min": low - slack,
        "max": max(high, low + 1e-9) + slack,
        "text": list(reversed(ends)),
        "calculable": False,
        "right": 0,
        "top": "middle",
        "inRange": {"color": _SHADES},
    }


def categories(colours: Mapping[str, str], *, dimension: int) -> dict[str, Any]:
    """Return a colour scale with one colour for each category. `gradient` explains `dimension`."""
    return {
        "type": "piecewise",
        "dimension": dimension,
        "categories": [*colours],
        "inRange": {"color": [*colours.values()]},
        "right": 0,
        "top": "middle",
    }
