"""Colour scales for the values in a chart."""

from collections.abc import Iterable, Mapping, Sequence
from enum import Enum
from itertools import cycle
from math import isfinite
from numbers import Real
from typing import Any

import numpy as np
from matplotlib import colormaps
from matplotlib.colors import to_hex

from ...models.mesa_model.values import stored
from ..styles.style import BLACK, BLUE, GREEN, ORANGE, PURPLE, VALUES

__all__ = ["KINDS", "categories", "coloured", "gradient", "text_of"]

KINDS = (BLUE, ORANGE, GREEN, "#56B4E9", "#F0E442", PURPLE, BLACK)
"""The colours of categories. Vermilion is reserved for traitors."""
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


def coloured(
    values: Sequence[Any], *, dimension: int, first: Iterable[str] = ()
) -> tuple[list[Any], dict[str, Any]]:
    """Return any values as numbers or else as texts, and their colour scale. `gradient` explains `dimension`.

    The `first` texts keep their colours, even if they are no longer among the values.
    """
    if values and all(isinstance(each, Real) and not isinstance(each, bool | Enum) for each in values):
        numbers = [round(float(each), 6) if isfinite(each) else None for each in values]
        known = [each for each in numbers if each is not None] or [0.0]
        low, high = min(known), max(known)
        return numbers, gradient(low, high, dimension=dimension, ends=(f"{low:.4g}", f"{high:.4g}"))
    texts = [text_of(value) for value in values]
    kinds = dict.fromkeys([*sorted({*first}), *sorted({*texts})])
    scale = categories(dict(zip(kinds, cycle(KINDS))), dimension=dimension)
    return texts, scale | {"show": len(kinds) <= 2 * len(KINDS)}


def text_of(value: Any) -> str:
    """Return the value of an agent as the name of a category."""
    return value.name if isinstance(value, Enum) else "none" if value is None else str(stored(value))
