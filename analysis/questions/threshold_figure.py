"""The figure of a search: the runs around one threshold, or a curve or list of several thresholds."""

from textwrap import fill
from typing import Any, cast

import numpy as np
import pandas as pd
from matplotlib.axes import Axes
from matplotlib.legend import Legend
from matplotlib.ticker import MaxNLocator, PercentFormatter

from ...core.frame_types import AnySeries, FloatSeries
from ..labels import number
from ..runs.quantities import quantities
from ..statistics.intervals import share_interval
from ..statistics.summary_tables import list_key_columns
from ..styles import style
from ..styles.lettering import formulas_in, keep_as_text, keep_in_legend
from ..styles.pages import FOOTNOTE_HEIGHT, add_footnote
from ..styles.pyplot_figures import add_to_pyplot
from ..vocabulary.levels import write_setting
from ..vocabulary.results import SHARE_OF_RUNS
from ..vocabulary.text_forms import panel_title
from .threshold_answer import Threshold

__all__ = ["draw", "title"]

_CURVE_OFFSET = 0.025  # distance between the marks of two curves, as a share of the width
_ROW_HEIGHT = 0.16  # height of a row in a list, in inches
_LABEL_LENGTH = 30  # letters in a line of the vertical axis
_LEGEND_LENGTH = 40  # letters in a row of the legend
_LEGEND_GAP = 4  # below the axes, in heights of letters, which leaves room for the label of the axis


def draw(found: Threshold, by: str | None = None, ax: Axes | None = None) -> Axes:
    """Draw the result of a search.

    - One threshold: the share of successful runs at each level, with 95 % intervals. The grey area is the interval of
      the threshold.
    - Several thresholds: a curve over the levels of a second factor. If no other factor has numbers, the figure is a
      list.

    Dashes mark the threshold according to theory. If an interval reaches beyond the levels, its line ends at the first
    or last level.

    Parameters
    ----------
    found
        The result.
    by
        The factor on the horizontal axis. The default is the first other factor with numbers.
    ax
        The Axes on which to draw. The default is a new figure of pyplot.
    """
    drawn = draw_search(found, by, ax)
    return add_to_pyplot(drawn) if ax is None else drawn


def draw_search(found: Threshold, by: str | None, ax: Axes | None = None) -> Axes:
    """Draw the result of a search on the given Axes, or on a new figure outside pyplot."""
    table = found.table
    # The table has a row for each search. Its key columns have the levels of the other factors.
    numeric = [column for column in list_key_columns(table) if pd.api.types.is_numeric_dtype(table[column])]
    if not by and numeric:
        by = numeric[0]
    if ax is None:
        is_list = not by and len(table) != 1
        width = style.PAGE if is_list else style.COLUMN
        height = 0.7 + _ROW_HEIGHT * len(table) if is_list else 0.75 * style.COLUMN
        if by:  # the legend has a line for each curve
            height += _ROW_HEIGHT * table[by].value_counts().max()
        height += FOOTNOTE_HEIGHT * len(found._notes)
        ax = style.axes(width, aspect=height / width)
    style.use_print_settings(ax.figure.figure)
    formulas = formulas_in(ax)  # the formulas that the caller's axes already have
    with style.style():
        if len(table) == 1:
            _draw_shares(found, ax)
        elif by:
            _draw_curves(found, by, ax)
        else:
            _draw_list(found, ax)
        runs_without_result = found.runs - int(table["runs"].sum())
        if runs_without_result:
            ax.set_xlabel(
                f"{ax.get_xlabel()}\n({runs_without_result:,} of {found.runs:,} runs have no result)"
            )
            cast(Legend, ax.get_legend()).borderaxespad += 1.5
        keep_as_text(ax, but=formulas)
    return ax


def _draw_shares(answer: Threshold, ax: Axes) -> None:
    """Draw the share of successes at each level of a single search, over the interval of its threshold."""
    row = answer.table.iloc[0]
    shares = answer.shares[answer.shares["runs"] > 0]
    levels = shares[answer.factor]
    share_low, share_high = share_interval(shares["successes"], shares["runs"])
    (threshold_interval,) = _clip_intervals(answer)
    if not np.isnan(threshold_interval).any():
        widened = _widen_interval(threshold_interval, answer.shares[answer.factor])
        ax.axvspan(*widened, color="#e4e4e4", linewidth=0, label="Interval")
    ax.axhline(answer.target, color=style.GREY, linewidth=0.8)
    ax.vlines(levels, share_low, share_high, color=style.BLUE, linewidth=1)
    ax.plot(levels, shares["successes"] / shares["runs"], "o", color=style.BLUE, markersize=3.5, label="Runs")
    levels_without_result = answer.shares.loc[answer.shares["runs"] == 0, answer.factor]
    if len(levels_without_result):
        # A level without a result gets a line, because a dot at any height would look like a share.
        ax.vlines(levels_without_result, 0, 1, color="black", linestyle=":", linewidth=0.6, label="No result")
    if pd.notna(row["theory"]):
        ax.axvline(row["theory"], color=style.GREY, linestyle="--", linewidth=1, label="Theory")

    ax.set_ylim(-0.03, 1.03)
    ax.yaxis.set_major_formatter(PercentFormatter(1.0))
    _use_integer_ticks(answer, ax)
    ax.set_xlabel(str(answer._words.get_title(answer.factor)))
    ax.set_ylabel(f"{fill(_name_response(answer), _LABEL_LENGTH)}\n(share of runs)")
    _add_legend_and_notes(answer, ax, columns=3)


def _draw_curves(answer: Threshold, by: str, ax: Axes) -> None:
    """Draw the thresholds over the factor `by`, with a curve for each combination of the remaining factors."""
    low, high = _clip_intervals(answer).T
    table = answer.table.assign(low=low, high=high)
    other_factors = [column for column in list_key_columns(table) if column != by]
    curves = [table]
    if other_factors:
        curves = [curve for _, curve in table.groupby(other_factors, sort=False, dropna=False)]
    spacing = _CURVE_OFFSET * np.ptp(table[by])
    middle_index = (len(curves) - 1) / 2
    for index, curve in enumerate(curves):
        curve = curve.sort_values(by)
        look: dict[str, Any] = {"color": style.colour_of(index)}
        # The marks are side by side, so that their intervals do not cover each other, but within the range of levels.
        centres = curve[by].clip(
            table[by].min() + spacing * middle_index, table[by].max() - spacing * middle_index
        )
        positions = centres + spacing * (index - middle_index)
        name = _name_search(answer, curve.iloc[0], omit=by) or "Runs"
        ax.vlines(positions, curve["low"], curve["high"], linewidth=1.2, **look)
        ax.plot(positions, curve["threshold"], style.marker_of(index), markersize=3.5, label=name, **look)
        if curve["theory"].notna().any():
            ax.plot(curve[by], curve["theory"], "--", linewidth=0.9, zorder=1, **look)
    if table["theory"].notna().any():  # an empty line gives all dashed curves one entry in the legend
        ax.plot([], [], "--", color=style.GREY, linewidth=0.9, label="Theory")

    if pd.api.types.is_integer_dtype(table[by]):
        ax.xaxis.set_major_locator(MaxNLocator(integer=True))
    ax.set_xlabel(str(answer._words.get_title(by)))
    ax.set_ylabel(fill(str(answer._words.get_title(answer.factor)), _LABEL_LENGTH))
    ax.set_title(fill(title(answer), _LEGEND_LENGTH), loc="left")
    keep_in_legend(ax)
    _, labels = ax.get_legend_handles_labels()
    _add_legend_and_notes(answer, ax, columns=max(1, min(3, _LEGEND_LENGTH // max(map(len, labels)))))


def _add_legend_and_notes(answer: Threshold, ax: Axes, columns: int) -> None:
    legend = ax.legend(loc="upper center", bbox_to_anchor=(0.5, 0), ncols=columns, borderaxespad=_LEGEND_GAP)
    add_footnote(ax, answer._notes, below=legend)


def _draw_list(answer: Threshold, ax: Axes) -> None:
    """Draw a row for each search, with its threshold and its interval."""
    table = answer.table
    rows = np.arange(len(table))
    names = [_name_search(answer, row) for _, row in table.iterrows()]

    low, high = _clip_intervals(answer).T
    ax.hlines(rows, low, high, color=style.BLUE, linewidth=1.6)
    ax.plot(table["threshold"], rows, "o", color=style.BLUE, markersize=3.5, label="Runs")
    if table["theory"].notna().any():
        ax.plot(table["theory"], rows, "|", color="black", markersize=8, label="Theory")
    # A search without a threshold gets a text at the left end of its row, such as "always above".
    for row in rows[table["threshold"].isna()]:
        trend = table["trend"].iloc[row]
        text = f"always {trend}" if trend in ("above", "below") else trend
        start = answer.shares[answer.factor].min(), row
        ax.annotate(text, start, va="center", fontsize=style.font_size(style.SMALL), color=style.GREY)

    ax.set_yticks(rows, names)
    ax.set_ylim(len(rows) - 0.4, -0.6)  # the first row is at the top
    _use_integer_ticks(answer, ax)
    ax.set_xlabel(str(answer._words.get_title(answer.factor)))
    ax.set_title(title(answer), loc="left")
    ax.legend(loc="lower right", bbox_to_anchor=(1, 1), ncols=3, borderaxespad=0.2)
    add_footnote(ax, answer._notes, below=ax.xaxis.label)


def title(found: Threshold) -> str:
    """Return the response and the target as a title, such as "Agreement in 50 % of runs"."""
    return f"{_name_response(found)} in {100 * found.target:g} % of runs"


def _name_response(answer: Threshold) -> str:
    """Return the words for a successful run. A condition, such as "steps < 100", stays as it is."""
    title = answer._words.get_title(answer.response)
    is_event = title.unit == SHARE_OF_RUNS or answer.response not in quantities
    return title.words if is_event else quantities[answer.response].title


def _name_search(answer: Threshold, row: AnySeries, omit: str = "") -> str:
    """Return the levels in which the search of a row differs from the others."""
    names = []
    for factor in list_key_columns(answer.table):
        if factor != omit and answer.table[factor].nunique(dropna=False) > 1:
            level: Any = None if pd.isna(row[factor]) else row[factor]
            words = answer._words.levels.get(factor, {}).get(level, number(level))
            title = answer._words.get_title(factor)
            names.append(
                panel_title(factor, words) if isinstance(level, str) else write_setting(title, words)
            )
    return ", ".join(names)


def _clip_intervals(answer: Threshold) -> Any:
    """Return the two ends of each threshold's interval, (searches, 2), clipped to the levels that were tried."""
    levels = answer.shares[answer.factor]
    intervals = answer.table[["threshold_low", "threshold_high"]].to_numpy(dtype=float)
    return intervals.clip(levels.min(), levels.max())


def _widen_interval(ends: Any, levels: FloatSeries) -> tuple[float, float]:
    """Return the ends of an interval. An interval with a single number gets a visible width."""
    low, high = ends
    margin = 0.01 * float(np.ptp(levels))
    return (low - margin, high + margin) if low == high else (low, high)


def _use_integer_ticks(answer: Threshold, ax: Axes) -> None:
    are_levels_whole = (answer.shares[answer.factor] % 1 == 0).all()
    if are_levels_whole:
        ax.xaxis.set_major_locator(MaxNLocator(integer=True))
