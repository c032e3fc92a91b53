"""Panels: the grid for the picture of a sweep, with its titles and its legend."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import product
from math import ceil
from types import FunctionType, SimpleNamespace
from typing import Any

import numpy as np
import pandas as pd
import seaborn as sns
from matplotlib.axes import Axes
from matplotlib.backends.backend_agg import FigureCanvasAgg

from ..styles.fitting import NARROWEST, fit, panels_across
from ..styles.latex_text import Caption
from ..styles.lettering import keep_as_text
from ..styles.pages import name_row
from ..styles.shared_axes import hold_ranges
from ..styles.style import COLUMN, PAGE, SMALL, Page, font_size
from .factors import Factor

__all__ = ["GRID_OPTIONS", "RESULT", "Panels"]

GRID_OPTIONS = (
    *("height", "aspect", "col_wrap", "facet_kws", "sharex", "sharey", "margin_titles", "legend_out"),
    *("legend", "palette", "color", "order", "hue_order", "col_order", "row_order"),
)
"""The options of seaborn that arrange a picture. All other options change its marks."""

RESULT = "(result)"
"""The name of the last factor of a picture with several results. Each result has its own vertical axis."""

_ASPECT = 1.3  # the width of a panel divided by its height
_MIN_HEIGHT = 1.5  # inches that a panel needs for the label of its vertical axis
_MAX_HEIGHT = 4.8  # inches for all rows together, so that the figure and its caption fit a page
_MARGIN = 0.6  # inches that the label and the numbers of a vertical axis need


def _are_too_many_columns(count: int, width: float | None, needed: float) -> bool:
    """Return whether panels would be too narrow side by side. A figure without a given width has room for six."""
    if width is None:
        return count > 6
    return width / count < max(NARROWEST, needed)


def _choose_aspect(width: float, across: int, rows: int) -> float:
    """Return the height of a panel divided by its width. Narrow panels are higher, and those of many rows flatter."""
    panel_width = (width - _MARGIN) / across
    preferred_height = max(min(panel_width, COLUMN) / _ASPECT, min(_MIN_HEIGHT, _ASPECT * panel_width))
    return min(preferred_height, _MAX_HEIGHT / rows) / panel_width


def _list_combinations(choices: Sequence[Sequence[Any]]) -> list[tuple[Any, ...]]:
    """Return all combinations of one item from each sequence. The first item changes fastest."""
    return [combination[::-1] for combination in product(*reversed(choices))]


def _create_page(**options: Any) -> Page:
    page = Page(**options)
    FigureCanvasAgg(page)  # otherwise, each measurement makes a new renderer
    return page


def _initialise_outside_pyplot(grid: sns.FacetGrid, data: pd.DataFrame, **options: Any) -> None:
    """Run seaborn's constructor, but let it draw on a `Page`.

    It accepts no figure, and calls `plt.figure`. A copy of the constructor therefore gets its own `plt`, so that
    seaborn stays unchanged for other threads.
    """
    original = sns.FacetGrid.__init__
    names = original.__globals__ | {"plt": SimpleNamespace(figure=_create_page)}
    initialise = FunctionType(original.__code__, names, closure=original.__closure__)
    initialise.__kwdefaults__ = original.__kwdefaults__
    initialise(grid, data, **options)


class Panels(sns.FacetGrid):
    """Seaborn's grid with a fixed width. Its legend is below the panels, and its layout follows later changes.

    The first factor has the columns, and the second one the rows. More factors have one sequence of panels. `options`
    has some of `GRID_OPTIONS`. The `width` is in inches, and by default depends on the number of panels. `along` is the
    factor on the horizontal axis, whose names need room. With `rows_first`, the first factor has the rows.
    """

    caption = Caption()
    """What the figure shows, with its definitions and methods, as plain text. `caption.latex()` escapes it."""

    _margin_titles_texts: list[Any]  # seaborn sets it

    def __init__(
        self,
        data: pd.DataFrame,
        factors: Sequence[Factor],
        width: float | None,
        options: Mapping[str, Any],
        along: Factor | None = None,
        *,
        rows_first: bool = False,
    ) -> None:
        needed = 0 if along is None else along.needed
        self._factors = list(factors)
        self._has_several_results = bool(factors) and factors[-1].name == RESULT
        self._rows_first = rows_first
        level_counts = [len(factor.levels) for factor in factors]
        layout = {name: options[name] for name in ("col_wrap", "sharex", "sharey") if name in options}
        layout |= options.get("facet_kws") or {}
        if self._has_several_results:
            layout["sharey"] = False

        # The panels wrap into further rows, as words do in a text, if a plain grid is impossible or too crowded.
        wraps = False
        if len(factors) > 2:
            wraps = True
            layout.setdefault("col_wrap", panels_across(level_counts[0], width or PAGE, needed))
        elif factors and not rows_first and _are_too_many_columns(level_counts[0], width, needed):
            wraps = True
            layout.setdefault("col_wrap", panels_across(int(np.prod(level_counts)), width or PAGE, needed))

        # `facets` has seaborn's arguments `col`, `row`, `col_order` and `row_order`.
        facets: dict[str, Any] = {}
        if wraps and len(factors) > 1:  # seaborn can wrap only one factor, so a new column combines them
            panel_of_row = zip(*(data[factor.name] for factor in factors), strict=True)
            data = data.assign(panel=pd.Series(list(panel_of_row), index=data.index))
            facets = {"col": "panel", "col_order": _list_combinations([factor.levels for factor in factors])}
        else:
            directions = ("row", "col") if rows_first else ("col", "row")
            for direction, factor in zip(directions, factors, strict=False):
                facets[direction] = factor.name
                facets[f"{direction}_order"] = factor.levels
        layout.setdefault("despine", False)
        _initialise_outside_pyplot(self, data, **facets, **layout)
        is_plain_grid = len(factors) == 2 and "col_wrap" not in layout and not rows_first
        self._names_rows_once = is_plain_grid and options.get("margin_titles", True)

        across = layout.get("col_wrap") or self.axes.shape[-1]  # the number of panels side by side
        self._aspect = 1 / options.get("aspect", _ASPECT)  # height by width; seaborn's aspect is the inverse
        if width is None and "height" in options:
            width = across * options["height"] / self._aspect
        # one or two columns of a journal, unless the names of the levels need more than one
        if width is None:
            preferred = 0 if along is None else along.preferred
            width = min(max(COLUMN, preferred + _MARGIN), PAGE) if across == 1 else PAGE
        if options.keys().isdisjoint(["aspect", "height"]):
            self._aspect = _choose_aspect(width, across, rows=ceil(self.axes.size / across))
        self.figure.set_figwidth(width)
        self.figure.set_layout_engine("constrained")

    def tight_layout(self, *args: Any, **kwargs: Any) -> Panels:
        """Do nothing, because the figure arranges its panels whenever it is drawn."""
        return self

    def set_titles(self, *args: Any, **kwargs: Any) -> Panels:
        """Replace the titles of the panels, including those in the right margin."""
        while self._margin_titles_texts:
            self._margin_titles_texts.pop().remove()
        super().set_titles(*args, **kwargs)
        return self

    def savefig(self, *args: Any, **kwargs: Any) -> None:
        """Save the figure with its width. Seaborn would crop it."""
        self.figure.savefig(*args, **kwargs)

    def parts(self, frame: pd.DataFrame) -> Iterator[tuple[Axes, Any]]:
        """Yield each panel, with a boolean mask of the rows that belong to it."""
        row_places_by_factor = [factor.places(frame) for factor in self._factors]
        for ax, places in self._walk_panels():
            is_in_panel = np.ones(len(frame), dtype=bool)
            for row_places, place in zip(row_places_by_factor, places, strict=True):
                is_in_panel &= row_places == place
            yield ax, is_in_panel

    def finish(self, x: str, y: str, note: str, key: Mapping[str, Any], title: str) -> None:
        """Add the labels of the axes, the titles, a note above the panels and a legend below them."""
        self.set_axis_labels(x, y)
        for ax, places in self._walk_panels():
            factor_places = zip(self._factors, places, strict=True)
            lines = [factor.title(place) for factor, place in factor_places if factor.name != RESULT]
            if self._names_rows_once:
                column, row = places
                if len(lines) == 2 and column == self.axes.shape[1] - 1:
                    self._margin_titles_texts.append(name_row(ax, lines[1]))
                lines = lines[:1] if row == 0 else []
            ax.set_title("\n".join(lines))
        if self._has_several_results:
            self._share_axes_by_result()
        if note:
            self.figure.suptitle(note, fontsize=font_size(SMALL))
        if key:  # it maps the texts of the legend to their symbols
            self._legend = self.figure.legend(
                key.values(), key.keys(), title=title, loc="outside lower center", alignment="left"
            )
        with hold_ranges(self.figure.axes):
            keep_as_text(self.figure)
            fit(self.figure, list(self.axes.flat), self._aspect)

    def _share_axes_by_result(self) -> None:
        """Give all panels of a result the same vertical range, and write its name beside the first one."""
        results = self._factors[-1]
        axes_by_result: dict[int, list[Axes]] = {}
        for ax, places in self._walk_panels():
            axes_by_result.setdefault(places[-1], []).append(ax)

        for place, axes in axes_by_result.items():
            axes[0].set_ylabel(results.labels[place], visible=True)
            limits = [ax.get_ylim() for ax in axes if ax.has_data()] or [(0, 1)]
            for ax in axes:
                ax.set_ylim(np.min(limits), np.max(limits))

    def _walk_panels(self) -> Iterator[tuple[Axes, tuple[int, ...]]]:
        """Yield each panel, with the place of its level for each factor."""
        all_places = _list_combinations([range(len(factor.levels)) for factor in self._factors])
        axes = self.axes.T if self._rows_first else self.axes
        yield from zip(axes.flat, all_places, strict=True)
