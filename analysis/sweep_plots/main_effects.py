"""Main effects: the picture of a sample, with one panel for each factor."""

from collections.abc import Mapping
from types import MappingProxyType
from typing import Any

import pandas as pd
from matplotlib.figure import Figure as Page

from ..labels import heading, level_labels
from ..statistics.by_factor import (
    MAX_LISTED_LEVELS,
    average_points,
    find_varied_factors,
    group_points,
    list_quantities,
)
from ..styles.lettering import keep_as_text
from ..styles.style import BLUE, GREY, PAGE, recolour, style

__all__ = ["draw"]


def draw(table: pd.DataFrame, control: Mapping[str, Any] = MappingProxyType({})) -> Page:
    """Draw the first quantity of a summary against each factor: a dot for each point, and the main effects."""
    quantity = list_quantities(table)[0]
    factors = [*find_varied_factors(table, control)]
    across = 2 if len(factors) == 4 else min(len(factors), 3)
    down = -(-len(factors) // across)
    with style():
        page = Page(figsize=(PAGE * across / 3, 0.3 + PAGE / 4 * down), layout="constrained")
        grid = page.subplots(down, across, squeeze=False, sharey=True).ravel()
        for ax, (factor, levels) in zip(grid, factors, strict=False):
            places: pd.Series[Any] = levels
            is_numeric = pd.api.types.is_numeric_dtype(levels)
            if not is_numeric:
                labels = level_labels(levels.map(str))
                places = levels.map(str).map({level: place for place, level in enumerate(labels)})
                ax.set_xticks(range(len(labels)), list(labels.values()))
            elif levels.nunique() <= MAX_LISTED_LEVELS:
                ax.set_xticks(sorted(levels.dropna().unique()))
            elif levels.min() > 0 and levels.median() < levels.max() / 10:
                ax.set_xscale("log")
            values = table.loc[levels.index, quantity]
            ax.plot(places, values, "o", color=GREY, markersize=2.5, alpha=0.5, markeredgewidth=0)
            parts = [part for _, part in group_points(table, levels)]
            middles = [places[part.index].median() for part in parts]
            means = [average_points(part, quantity) for part in parts]
            ax.plot(middles, means, "o-" if is_numeric else "o", color=BLUE, markersize=4)
            ax.set_xlabel(heading(factor))
        for ax in grid[len(factors) :]:
            ax.set_visible(False)
        for ax in grid[::across]:
            ax.set_ylabel(heading(quantity))
        recolour(page)
        keep_as_text(page)
    return page
