"""Numbers of heat maps: each is readable on the colour of its cell."""

from collections.abc import Callable
from typing import Any

import numpy as np
from accord.analysis.styles.heat_map import heat_map
from matplotlib.figure import Figure


def test_numbers_are_readable_on_every_colour(contrast: Callable[[Any, Any], float]) -> None:
    values = np.linspace(0, 1, 100).reshape(10, 10)
    values[3, 4] = np.nan  # an empty cell has no number
    ax = Figure().add_subplot()
    heat_map(values, ax, numbers=100 * values, form=".0f")
    cells = ax.collections[0].get_facecolor()[~np.isnan(values).ravel()]
    assert [text.get_text() for text in ax.texts[:3]] == ["0", "1", "2"]
    assert min(contrast(text.get_color(), cell) for text, cell in zip(ax.texts, cells, strict=True)) >= 4.5


def test_without_numbers() -> None:
    ax = Figure().add_subplot()
    heat_map(np.eye(2), ax, numbers=None, form=".2f")
    assert not ax.texts
