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
from .factor_labels import factor_labels, find_level_label

__all__ = ["GRID_OPTIONS", "RESULT", "Factor", "Panels", "colours"]

GRID_OPTIONS = (
    *("height", "aspect", "col_wrap", "facet_kws", "sharex", "sharey", "margin_titles", "legend_out"),
    *("legend", "palette", "color", "order", "hue_order", "col_order", "row_order"),
)
"""The options of seaborn that arrange a picture. All other options change its marks."""

RESULT = "(result)"
"""The name of the last factor of a picture with several results. Each result has its own vertical axis."""

_TICKS = 13  # largest number of levels that each have a tick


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
        has_numbers = column.dtype.kind in "iuf" and not result._levels.get_names(name)
        levels = levels.sort_values() if has_numbers else levels
        is_numeric = has_numbers and bool(np.isfinite(levels.to_numpy(dtype=float, na_value=np.nan)).all())
        known = factor_labels(result, name) if name in result.factors else {}
        by_label = {label: level for level, label in known.items()}
        shown = levels.tolist() if order is None else [by_label.get(level, level) for level in order]
        labels = [find_level_label(level, known) for level in shown]
        return cls(name, shown, labels, is_numeric and order is None)

    def places(self, frame: pd.DataFrame) -> Any:
        """Return the place of each row's level; -1 if the level is not shown."""
        names = pd.Index(["" if pd.isna(level) else level for level in self.levels], dtype=object)
        column = frame[self.name].astype(object)
        return names.get_indexer(pd.Index(column.where(column.notna(), ""), dtype=object))

    def title(self, place: int) -> str:
        """Return the title of a level's panel."""
        return f"{self.name} = {self.labels[place]}"

    @property
    def needed(self) -> float:
        """The width in inches that a horizontal axis needs for the names of the levels."""
        if self.is_numeric:
            return 0
        longest = max(map(len, self.labels))
        return len(self.labels) * font_size(0.06) * min(longest, 10)

    def label_axis(self, ax: Axes) -> None:
        """Give a horizontal axis the scale and the ticks of the levels."""
        if not self.is_numeric:
            ax.set_xticks(range(len(self.levels)), self.labels)
            ax.set_xlim(-0.5, len(self.levels) - 0.5)
            return
        if len(self.levels) > 2 and self.levels[0] > 0 and np.median(self.levels) < self.levels[-1] / 8:
            ax.set_xscale("log")
        if len(self.levels) <= _TICKS:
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
        self._rows_first = rows_first
        counts = [len(factor.levels) for factor in factors]
        layout = {name: options[name] for name in ("col_wrap", "sharex", "sharey") if name in options}
        layout |= options.get("facet_kws") or {}
        if factors and factors[-1].name == RESULT:
            layout["sharey"] = False

        roles = dict(zip(("row", "col") if rows_first else ("col", "row"), factors, strict=False))
        orders: dict[str, Any] = {f"{role}_order": factor.levels for role, factor in roles.items()}
        names: dict[str, Any] = {role: factor.name for role, factor in roles.items()}

        is_narrow = False
        if counts and not rows_first:
            is_narrow = counts[0] > 6 if width is None else width / counts[0] < max(NARROWEST, needed)
        if len(counts) > 2:
            is_narrow = True
            layout.setdefault("col_wrap", panels_across(counts[0], width or PAGE, needed))
        if is_narrow and len(counts) > 1:  # one sequence of panels, each with all its levels in its title
            order = [levels[::-1] for levels in product(*(factor.levels for factor in reversed(factors)))]
            panel_of_row = zip(*(data[factor.name] for factor in factors), strict=True)
            data = data.assign(panel=pd.Series(list(panel_of_row), index=data.index))
            names = {"col": "panel"}
            orders = {"col_order": order}
        if is_narrow:
            layout.setdefault("col_wrap", panels_across(int(np.prod(counts)), width or PAGE, needed))
        super().__init__(data, **names, **orders, **{"despine": False, **layout})

        across = layout.get("col_wrap") or self.axes.shape[-1]
        self._aspect = 1 / options.get("aspect", 1.3)
        if width is None and "height" in options:
            width = across * options["height"] / self._aspect
        self.figure.set_figwidth(width or (COLUMN if across == 1 else max(PAGE, 1.5 * across)))
        self.figure.set_layout_engine("constrained")

    def tight_layout(self, *args: Any, **kwargs: Any) -> "Panels":
        """Do nothing, because the figure arranges its panels whenever it is drawn."""
        return self

    def savefig(self, *args: Any, **kwargs: Any) -> None:
        """Save the figure with its width. Seaborn would crop it."""
        self.figure.savefig(*args, **kwargs)

    def parts(self, frame: pd.DataFrame) -> Iterator[tuple[Axes, Any]]:
        """Yield each panel, with the marks of the rows that belong to it."""
        places = [factor.places(frame) for factor in self._factors]
        for ax, levels in self._levels():
            marks = [of_rows == level for of_rows, level in zip(places, levels, strict=True)]
            yield ax, np.all([np.ones(len(frame), dtype=bool), *marks], axis=0)

    def finish(self, x: str, y: str, note: str, key: Mapping[str, Any], title: str) -> None:
        """Add the labels of the axes, the titles, a note above the panels and a legend below them."""
        self.set_axis_labels(x, y)
        of_result: dict[int, list[Axes]] = {}
        for ax, levels in self._levels():
            titled = zip(self._factors, levels, strict=True)
            ax.set_title("\n".join(factor.title(at) for factor, at in titled if factor.name != RESULT))
            if levels and self._factors[-1].name == RESULT:
                of_result.setdefault(levels[-1], []).append(ax)
        for place, axes in of_result.items():
            axes[0].set_ylabel(self._factors[-1].labels[place], visible=True)
            filled = [ax for ax in axes if ax.has_data()]
            limits = [ax.get_ylim() for ax in filled] or [(0, 1)]
            for ax in axes:
                ax.set_ylim(np.min(limits), np.max(limits))
        if note:
            self.figure.suptitle(note, fontsize=font_size(6.5))
        if key:
            self._legend = self.figure.legend(
                key.values(), key.keys(), title=heading(title), loc="outside lower center"
            )
        keep_as_text(self.figure)
        fit(self.figure, list(self.axes.flat), self._aspect)

    def _levels(self) -> Iterator[tuple[Axes, tuple[int, ...]]]:
        shape = [len(factor.levels) for factor in reversed(self._factors)]
        axes = self.axes.T if self._rows_first else self.axes
        for ax, place in zip(axes.flat, np.ndindex(*shape), strict=True):
            yield ax, place[::-1]
