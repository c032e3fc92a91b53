"""Panels: the grid for the picture of a sweep, with its axes, colours and legend."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import product
from typing import Any, NamedTuple

import numpy as np
import pandas as pd
import seaborn as sns
from matplotlib import colormaps
from matplotlib.axes import Axes
from matplotlib.ticker import MaxNLocator

from ...core.errors import InputError, quote_value
from ...experiments.result import Result
from ..labels import heading
from ..styles.fitting import NARROWEST, fit, panels_across
from ..styles.lettering import keep_as_text
from ..styles.style import COLUMN, PAGE, colour_map, font_size, palette
from ..vocabulary.factor_labels import factor_labels, find_level_label

__all__ = ["GRID_OPTIONS", "RESULT", "Factor", "Panels", "colours"]

GRID_OPTIONS = (
    *("height", "aspect", "col_wrap", "facet_kws", "sharex", "sharey", "margin_titles", "legend_out"),
    *("legend", "palette", "color", "order", "hue_order", "col_order", "row_order"),
)
"""The options of seaborn that arrange a picture. All other options change its marks."""

RESULT = "(result)"
"""The name of the last factor of a picture with several results. Each result has its own vertical axis."""

_MAX_TICKS = 13  # largest number of levels that each have a tick

# A factor is a parameter that varies in a sweep, and its levels are its values. The place of a level is its index.


class Factor(NamedTuple):
    """The levels of a factor in a picture, in the order in which they are shown."""

    name: str
    levels: list[Any]
    labels: list[str]
    is_numeric: bool = False

    @classmethod
    def of(cls, result: Result, name: str, order: Sequence[Any] | None = None) -> "Factor":
        """Return the levels that the runs have, or those in `order`. Numbers are sorted."""
        column = result.runs[name]
        levels = column.drop_duplicates()
        # Levels count as numbers if they are integers or floats, and the user has given them no names.
        has_numbers = column.dtype.kind in "iuf" and not result._levels.get_names(name)
        levels = levels.sort_values() if has_numbers else levels
        # Only finite numbers in their own order can stand on an axis with numbers.
        is_numeric = has_numbers and bool(np.isfinite(levels.to_numpy(dtype=float, na_value=np.nan)).all())

        label_by_level = factor_labels(result, name) if name in result.factors else {}
        if order is None:
            shown = levels.tolist()
        else:  # `order` can have levels or their labels
            level_by_label = {label: level for level, label in label_by_level.items()}
            shown = [level_by_label.get(item, item) for item in order]
        labels = [find_level_label(level, label_by_level) for level in shown]
        return cls(name, shown, labels, is_numeric and order is None)

    def places(self, frame: pd.DataFrame) -> Any:
        """Return the place of each row's level; -1 if the level is not shown."""
        # On both sides, "" stands for a missing value, so that missing values match each other.
        shown_levels = pd.Index(["" if pd.isna(level) else level for level in self.levels], dtype=object)
        column = frame[self.name].astype(object)
        row_levels = pd.Index(column.where(column.notna(), ""), dtype=object)
        return shown_levels.get_indexer(row_levels)

    def title(self, place: int) -> str:
        """Return the title of a level's panel."""
        return f"{self.name} = {self.labels[place]}"

    @property
    def needed(self) -> float:
        """The width in inches that a horizontal axis needs for the names of the levels."""
        if self.is_numeric:
            return 0
        letter_width = font_size(0.06)  # 0.06 inches, or more if the user's font is larger
        longest = max(map(len, self.labels))
        return len(self.labels) * letter_width * min(longest, 10)  # at most 10 letters of a name count

    def label_axis(self, ax: Axes) -> None:
        """Give a horizontal axis the scale and the ticks of the levels."""
        if not self.is_numeric:
            ax.set_xticks(range(len(self.levels)), self.labels)
            ax.set_xlim(-0.5, len(self.levels) - 0.5)
            return

        # Use a logarithmic scale if half of the levels would crowd into the first eighth of a linear axis.
        if len(self.levels) > 2 and self.levels[0] > 0 and np.median(self.levels) < self.levels[-1] / 8:
            ax.set_xscale("log")
        if len(self.levels) <= _MAX_TICKS:
            ax.set_xticks(self.levels, self.labels)
            ax.set_xticks([], minor=True)
        elif ax.get_xscale() == "linear":
            whole = all(isinstance(level, int) for level in self.levels)
            ax.xaxis.set_major_locator(MaxNLocator("auto", integer=whole, steps=[1, 2, 5, 10]))


def colours(hue: Factor | None, options: Mapping[str, Any]) -> list[Any]:
    """Return a different colour for each level: from the options, from the palette, or else from the colour map."""
    user_palette = options.get("palette")
    usual = palette()
    if hue is None:
        return [options.get("color") or usual[0]]
    count = len(hue.levels)
    if isinstance(user_palette, Mapping):
        pairs = zip(hue.levels, hue.labels, strict=True)
        shades = [user_palette.get(level, user_palette.get(label)) for level, label in pairs]
        if any(shade is None for shade in shades):
            raise InputError(
                f"palette={quote_value(user_palette)} needs a colour for each of {', '.join(hue.labels)}"
            )
        return shades
    if user_palette is not None:
        return list(sns.color_palette(user_palette, count))
    if count <= len(usual):
        return usual[:count]
    return list(colormaps[colour_map()](np.linspace(0, 0.9, count)))


def _are_too_many_columns(count: int, width: float | None, needed: float) -> bool:
    """Return whether panels would be too narrow side by side. A figure without a given width has room for six."""
    if width is None:
        return count > 6
    return width / count < max(NARROWEST, needed)


def _list_combinations(choices: Sequence[Sequence[Any]]) -> list[tuple[Any, ...]]:
    """Return all combinations of one item from each sequence. The first item changes fastest."""
    return [combination[::-1] for combination in product(*reversed(choices))]


class Panels(sns.FacetGrid):
    """Seaborn's grid with a fixed width. Its legend is below the panels, and its layout follows later changes.

    The first factor has the columns, and the second one the rows. More factors have one sequence of panels. `options`
    has some of `GRID_OPTIONS`. The `width` is in inches, and by default depends on the number of panels. A panel needs
    `needed` inches for the names on its horizontal axis. With `rows_first`, the first factor has the rows.
    """

    def __init__(
        self,
        data: pd.DataFrame,
        factors: Sequence[Factor],
        width: float | None,
        options: Mapping[str, Any],
        needed: float = 0,
        *,
        rows_first: bool = False,
    ) -> None:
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
        super().__init__(data, **facets, **layout)

        across = layout.get("col_wrap") or self.axes.shape[-1]  # the number of panels side by side
        self._aspect = 1 / options.get("aspect", 1.3)  # height by width; seaborn's aspect is the inverse
        if width is None and "height" in options:
            width = across * options["height"] / self._aspect
        default_width = COLUMN if across == 1 else max(PAGE, 1.5 * across)  # one or two columns of a journal
        self.figure.set_figwidth(width or default_width)
        self.figure.set_layout_engine("constrained")

    def tight_layout(self, *args: Any, **kwargs: Any) -> "Panels":
        """Do nothing, because the figure arranges its panels whenever it is drawn."""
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
            ax.set_title("\n".join(lines))
        if self._has_several_results:
            self._share_axes_by_result()
        if note:
            self.figure.suptitle(note, fontsize=font_size(6.5))
        if key:  # it maps the texts of the legend to their symbols
            self._legend = self.figure.legend(
                key.values(), key.keys(), title=heading(title), loc="outside lower center"
            )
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
