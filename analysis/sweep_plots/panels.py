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
from ..labels import heading, number
from ..styles.fitting import NARROWEST, fit, panels_across
from ..styles.lettering import keep_as_text
from ..styles.style import COLUMN, PAGE, colour_map, font_size, palette
from .factor_labels import factor_labels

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
        shown = levels.tolist() if order is None else [by_label.get(each, each) for each in order]
        labels = [
            known.get(None, "none") if pd.isna(level) else known.get(level) or number(level)
            for level in shown
        ]
        return cls(name, shown, labels, is_numeric and order is None)

    def places(self, frame: pd.DataFrame) -> Any:
        """Return the place of each row's level; -1 if the level is not shown."""
        names = pd.Index(["" if pd.isna(each) else each for each in self.levels], dtype=object)
        column = frame[self.name].astype(object)
        return names.get_indexer(pd.Index(column.where(column.notna(), ""), dtype=object))

    def title(self, place: int) -> str:
        """Return the title of a level's panel."""
        return f"{self.name} = {self.labels[place]}"

    @property
    def needed(self) -> float:
        """The width in inches that a horizontal axis needs for the names of the levels."""
        return (
            0 if self.is_numeric else len(self.labels) * font_size(0.06) * min(max(map(len, self.labels)), 10)
        )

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
            whole = all(isinstance(each, int) for each in self.levels)
            ax.xaxis.set_major_locator(MaxNLocator("auto", integer=whole, steps=[1, 2, 5, 10]))


def colours(hue: Factor | None, options: Mapping[str, Any]) -> list[Any]:
    """Return a different colour for each level: from the options, from the palette, or else from the colour map."""
    given, own = options.get("palette"), palette()
    if hue is None:
        return [options.get("color") or own[0]]
    count = len(hue.levels)
    if isinstance(given, Mapping):
        pairs = zip(hue.levels, hue.labels, strict=True)
        found = [given.get(level, given.get(label)) for level, label in pairs]
        if any(each is None for each in found):
            raise InputError(
                f"palette={quote_value(given)} needs a colour for each of {', '.join(hue.labels)}"
            )
        return found
    if given is not None:
        return list(sns.color_palette(given, count))
    return own[:count] if count <= len(own) else list(colormaps[colour_map()](np.linspace(0, 0.9, count)))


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
        counts = [len(each.levels) for each in factors]
        own = {name: options[name] for name in ("col_wrap", "sharex", "sharey") if name in options}
        own |= options.get("facet_kws") or {}
        if factors and factors[-1].name == RESULT:
            own["sharey"] = False
        roles = dict(zip(("row", "col") if rows_first else ("col", "row"), factors, strict=False))
        orders: dict[str, Any] = {f"{role}_order": each.levels for role, each in roles.items()}
        names: dict[str, Any] = {role: each.name for role, each in roles.items()}
        is_narrow = (
            bool(counts)
            and not rows_first
            and (counts[0] > 6 if width is None else width / counts[0] < max(NARROWEST, needed))
        )
        if len(counts) > 2:
            is_narrow = True
            own.setdefault("col_wrap", panels_across(counts[0], width or PAGE, needed))
        if is_narrow and len(counts) > 1:  # one sequence of panels, each with all its levels in its title
            order = [levels[::-1] for levels in product(*(factor.levels for factor in reversed(factors)))]
            given = zip(*(data[factor.name] for factor in factors), strict=True)
            data = data.assign(panel=pd.Series(list(given), index=data.index))
            names, orders = {"col": "panel"}, {"col_order": order}
        if is_narrow:
            own.setdefault("col_wrap", panels_across(int(np.prod(counts)), width or PAGE, needed))
        super().__init__(data, **names, **orders, **{"despine": False, **own})
        across = own.get("col_wrap") or self.axes.shape[-1]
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
        places = [each.places(frame) for each in self._factors]
        for ax, levels in self._levels():
            marks = [own == level for own, level in zip(places, levels, strict=True)]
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
            limits = [ax.get_ylim() for ax in axes if ax.has_data()] or [(0, 1)]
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
        shape = [len(each.levels) for each in reversed(self._factors)]
        axes = self.axes.T if self._rows_first else self.axes
        for ax, place in zip(axes.flat, np.ndindex(*shape), strict=True):
            yield ax, place[::-1]
