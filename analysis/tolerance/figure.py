"""The table of `Result.tolerance` as a figure: a bar for each row, whose marks claim only what was tried."""

from collections.abc import Sequence
from typing import Any

import numpy as np
import pandas as pd
from matplotlib.axes import Axes
from matplotlib.ticker import MaxNLocator

from ...core.errors import InputError
from ..labels import join_names
from ..styles.fitting import add_cautions, check_place, fit_axes
from ..styles.latex_text import Caption
from ..styles.lettering import formulas_in, keep_as_text
from ..styles.style import BLACK, COLUMN, PAGE, SMALL, font_size, palette, style
from ..sweep_plots.factors import Factor
from ..sweep_plots.panels import Panels
from .rows import Bracket
from .words import Words

__all__ = ["draw_tolerance"]

_TITLE = "Number of traitors tolerated"
_DEFENCES = ("mechanism", "protocol", "rule")
_BAR_HEIGHT = 0.26  # inches
_AT_LEAST, _NOT_TRIED, _PROVEN = "At least (no run failed)", "Not tried", "Proven safe"
_EXPLANATIONS = {
    _AT_LEAST: "An arrow marks the largest number that was tried.",
    _NOT_TRIED: "The true number can lie anywhere in a pale part, which ends before the first number that failed.",
    _PROVEN: "A diamond marks the largest number tried for which the protocol is proven to be safe. Beyond it, or "
    "without it, no proof applies, and further runs could fail.",
}


def draw_tolerance(
    numbers: pd.DataFrame,
    words: Words,
    heading: str,
    method: str,
    cautions: Sequence[str],
    *,
    ax: Axes | None,
    width: float | None,
) -> Any:
    """Draw some rows of the table, and return the grid or the Axes. Its `caption` ends with the `method`.

    The mechanism, the protocol or the rule has the bars, or else the last factor. The other factors have the panels.
    """
    check_place(ax, width)
    if "proven" not in numbers:  # nothing is proven about a user's criterion
        numbers = numbers.assign(proven=np.nan)
    factors = _list_factors(numbers, words)
    bars = factors[-1] if factors else None
    panels = [factor for factor in factors[:-1] if len(factor.levels) > 1]
    if ax is not None and panels:
        raise InputError(
            f"ax is one panel, but each level of {panels[0].name} needs its own",
            "leave out ax, or select rows first",
        )

    most = int(numbers[["tolerated", "fails_at", "proven"]].fillna(1).to_numpy().max())
    y_label = "" if bars is None else str(bars.heading)
    key: dict[str, Any] = {}
    with style():
        if ax is None:
            drawn: Any = _build_grid(numbers, panels, 1 if bars is None else len(bars.levels), width)
            for panel, rows in drawn.parts(numbers):
                key |= _draw_bars(panel, numbers[rows], bars, most)
            drawn.finish(_TITLE, y_label, heading, key, "")
            add_cautions(drawn.figure, cautions)
        else:
            drawn, formulas = ax, formulas_in(ax)
            key = _draw_bars(ax, numbers, bars, most)
            ax.set(xlabel=_TITLE, ylabel=y_label)
            if heading:
                ax.set_title(heading, fontsize=font_size(SMALL))
            if key:
                ax.legend(key.values(), key.keys())
            keep_as_text(ax, but=formulas)
            add_cautions(ax, cautions)
    if ax is not None:
        fit_axes(ax)

    varied = [factor.heading.phrase for factor in reversed(factors) if len(factor.levels) > 1]
    subject = "Largest number of traitors up to which all runs succeeded"
    sentences = [f"{subject}, by {join_names(varied)}." if varied else f"{subject}."]
    sentences += [explanation for label, explanation in _EXPLANATIONS.items() if label in key]
    drawn.caption = Caption(" ".join([*sentences, method]))
    return drawn


def _list_factors(numbers: pd.DataFrame, words: Words) -> list[Factor]:
    """Return the factors of the rows. The one that best suits the bars is the last."""
    factors = []
    for name, (title, words_by_level) in words.items():
        levels = numbers[name].drop_duplicates().tolist()
        labels = [words_by_level.get(level, str(level)) for level in levels]
        factors.append(Factor(name, levels, labels, heading=title))
    return sorted(factors, key=lambda factor: (len(factor.levels) > 1, factor.name in _DEFENCES))


def _build_grid(
    numbers: pd.DataFrame, panels: Sequence[Factor], bar_count: int, width: float | None
) -> Panels:
    """Return empty panels that are as high as their bars need."""
    across = len(panels[0].levels) if panels else 1
    # the names of the bars need the rest
    panel_width = ((width or (COLUMN if across == 1 else PAGE)) - 1.2) / across
    return Panels(numbers, panels, width, {"aspect": panel_width / (_BAR_HEIGHT * bar_count)})


def _draw_bars(ax: Axes, numbers: pd.DataFrame, bars: Factor | None, most: int) -> dict[str, Any]:
    """Draw a bar up to each tolerated number, and return the legend's entries for the other marks."""
    y = np.zeros(len(numbers)) if bars is None else bars.places(numbers)
    passed, failed, proven = (
        numbers[name].to_numpy(dtype=float, na_value=np.nan) for name in ("tolerated", "fails_at", "proven")
    )
    ends = np.nan_to_num(passed)
    possible_ends = np.fmax(ends, failed - 1)
    colour = palette()[0]
    ax.barh(y, ends, height=0.6, color=colour)

    key: dict[str, Any] = {}
    if (is_open := np.isnan(failed) & ~np.isnan(passed)).any():
        look: dict[str, Any] = {"color": colour, "markersize": 11, "markeredgewidth": 0, "clip_on": False}
        (key[_AT_LEAST],) = ax.plot(ends[is_open], y[is_open], linestyle="none", marker=9, **look)
    if (has_gap := possible_ends > ends).any():
        gaps = (possible_ends - ends)[has_gap]
        key[_NOT_TRIED] = ax.barh(y[has_gap], gaps, left=ends[has_gap], height=0.6, color=colour, alpha=0.25)
    if not np.isnan(proven).all():
        look = {"color": BLACK, "markersize": 5, "markeredgecolor": "white", "markeredgewidth": 0.6}
        (key[_PROVEN],) = ax.plot(proven, y, "D", clip_on=False, zorder=4, **look)

    for row in range(len(numbers)):
        bracket = Bracket(*(None if np.isnan(end) else int(end) for end in (passed[row], failed[row])))
        place = possible_ends[row], y[row]
        offset = (13 if is_open[row] else 5, 0)
        text = _write_bracket(bracket)
        ax.annotate(text, place, offset, textcoords="offset points", va="center", fontsize=font_size(SMALL))

    labels = [""] if bars is None else bars.labels
    ax.set_yticks(range(len(labels)), labels)
    ax.tick_params(axis="y", length=0)
    ticks = MaxNLocator(6, integer=True).tick_values(0, max(most, 1))
    ax.set_xticks([tick for tick in ticks if 0 <= tick <= max(most, 1)])
    margin = max(0.5, 2 - len(labels) / 2)  # few bars must not fill a panel
    ax.set_xlim(0, 1.3 * max(most, 1))  # with room for the last text
    ax.set_ylim(len(labels) - 1 + margin, -margin)
    return key


def _write_bracket(bracket: Bracket) -> str:
    if bracket.failed is None:
        return "not tried" if bracket.passed is None else f"≥ {bracket.passed}"
    return "fails without traitors" if bracket == (None, 0) else str(bracket)
