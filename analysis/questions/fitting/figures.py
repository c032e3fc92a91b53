"""The figures of a fit: the posterior of the parameters, and the predicted and observed statistics."""

from collections.abc import Mapping
from math import ceil
from typing import Any

import numpy as np
import pandas as pd
from matplotlib.axes import Axes
from matplotlib.colors import LinearSegmentedColormap
from matplotlib.figure import Figure
from matplotlib.lines import Line2D
from matplotlib.patches import Patch
from matplotlib.ticker import LogLocator, MaxNLocator, NullFormatter, StrMethodFormatter
from numpy.typing import NDArray

from ....experiments.designs.levels import level_to_label
from ...labels import heading, number, shortened
from ...styles.lettering import keep_as_text
from ...styles.style import BLACK, BLUE, COLUMN, GREY, PAGE, VERMILION, Page, style
from ..ranges import Range
from .observed import Observed
from .panel import errors_of

__all__ = ["check_figure", "persons_figure", "posterior_figure"]

_BINS = 40
_PALE = "#dcdcdc"
_DENSITY = LinearSegmentedColormap.from_list("density", ["#ffffff", BLUE, "#00304d"])


def posterior_figure(posterior: pd.DataFrame, ranges: Mapping[str, Range], table: pd.DataFrame) -> Figure:
    """Draw the posterior of each parameter over its prior, and the posterior of each pair of parameters.

    `posterior` has draws of equal weight, with a column for each parameter. The axes show the whole `ranges`. `table`
    has the `median` of each `parameter`, and the ends `low` and `high` of its interval.
    """
    rows = table.to_dict("records")
    names = [row["parameter"] for row in rows]
    size = max(len(names), 1)
    width = min(max(COLUMN, 1.7 * size), PAGE)
    with style():
        page = Page(figsize=(width, 2.4 if size == 1 else 0.9 * width + 0.3), layout="constrained")
        if not names:
            page.text(0.5, 0.5, "This setting has no parameter to fit.", ha="center")
            return page

        grid = page.add_gridspec(size, size)
        places = {name: _places(posterior[name], ranges[name]) for name in names}
        for down, name in enumerate(names):
            for across, other in enumerate(names[: down + 1]):
                ax = page.add_subplot(grid[down, across])
                if other == name:
                    _single(ax, places[name], ranges[name], rows[down])
                else:
                    edges = _edges(ranges[other]), _edges(ranges[name])
                    counts = np.histogram2d(places[other], places[name], edges)[0]
                    ax.pcolormesh(*edges, counts.T, cmap=_DENSITY, vmin=0, rasterized=True)
                    _scale(ax, "y", ranges[name])
                    ax.set_ylabel(name if across == 0 else "")
                    ax.tick_params(labelleft=across == 0)
                _scale(ax, "x", ranges[other])
                ax.set_xlabel(other if down == size - 1 else "")
                ax.tick_params(labelbottom=down == size - 1)

        keys = [
            Patch(color=_PALE, label="Prior"),
            Patch(color=BLUE, label="Posterior"),
            Line2D([], [], color=BLACK, marker="o", markersize=3, label="Median, 95 % interval"),
        ]
        page.legend(handles=keys, loc="outside upper center", ncols=3, columnspacing=1)
        keep_as_text(page)
    return page


def _places(values: "pd.Series[Any]", span: Range) -> NDArray[np.float64]:
    """Return the places of values on their axis. Listed values have the places 0, 1, 2 and so on."""
    if span.numbers is not None:
        return values.to_numpy(dtype=float)
    places = {level_to_label(value): place for place, value in enumerate(span.values)}
    return np.array([places.get(level_to_label(value), np.nan) for value in values], dtype=float)


def _edges(span: Range, bins: int = _BINS) -> NDArray[np.float64]:
    """Return the edges of the bins of a range."""
    if span.numbers is None:
        count = len(span.values)
        return np.append(np.arange(0, count, ceil(count / bins)), count) - 0.5
    low, high = span.values
    if not span.numbers.is_log:
        return np.linspace(low, high, bins + 1)
    edges = np.geomspace(low, high, bins + 1)
    return np.unique(np.append(edges.round() - 0.5, high + 0.5)) if span.numbers.is_whole else edges


def _scale(ax: Axes, which: str, span: Range) -> None:
    """Let an axis show a whole range."""
    axis = ax.xaxis if which == "x" else ax.yaxis
    if span.numbers is None:
        ticks = range(0, len(span.values), ceil(len(span.values) / 5) if span.is_numeric else 1)
        labels = [shortened(number(level_to_label(span.values[tick])), 16) for tick in ticks]
        axis.set_ticks(ticks, labels)
        if which == "x" and not span.is_numeric:
            ax.tick_params(axis="x", labelrotation=30)
    elif span.numbers.is_log:
        ax.set(**{f"{which}scale": "log"})
        axis.set_major_locator(LogLocator(subs=(1,) if span.values[1] > 50 * span.values[0] else (1, 2, 5)))
        axis.set_major_formatter(StrMethodFormatter("{x:g}"))
        axis.set_minor_formatter(NullFormatter())
    else:
        axis.set_major_locator(MaxNLocator(4, steps=[1, 2, 5, 10], min_n_ticks=3))
    ax.set(**{f"{which}lim": _edges(span)[[0, -1]]})


def _single(ax: Axes, places: NDArray[np.float64], span: Range, row: Mapping[Any, Any]) -> None:
    """Draw the prior and the posterior of one parameter, with its interval above them."""
    # a narrow posterior needs finer bins to show its shape
    filled = np.count_nonzero(np.histogram(places, _edges(span))[0])
    bin_count = _BINS
    if filled <= 6:
        bin_count *= 5
    elif filled <= 12:
        bin_count *= 2
    edges = _edges(span, bin_count)

    even = _places(pd.Series(span.at((np.arange(4000) + 0.5) / 4000), dtype=object), span)
    prior, shares = (np.histogram(sample, edges)[0] / len(sample) for sample in (even, places))
    ax.stairs(prior, edges, fill=True, color=_PALE)
    ax.stairs(shares, edges, fill=True, color=BLUE, alpha=0.85)
    ax.stairs(prior, edges, color=GREY, linewidth=0.5, baseline=None)

    top = 1.08 * max(shares.max(), prior.max())
    if span.is_numeric:
        ends = [row[column] for column in ("low", "median", "high")]
        if span.numbers is None:
            order = np.argsort(span.values)
            ends = list(np.interp(ends, np.array(span.values)[order], order))
        ax.plot(ends, [top] * 3, color=BLACK, marker="o", markersize=3, markevery=[1], clip_on=False)
    ax.set(ylim=(0, 1.05 * top), yticks=[])
    ax.spines["left"].set_visible(False)


def check_figure(check: pd.DataFrame, observed: Observed) -> Figure:
    """Draw the observed values of each statistic, and the values that the fitted model predicts.

    Each column has a panel. Its steps are on the horizontal axis, in one panel for each condition. Columns without
    steps have the conditions on this axis.

    `check` has one row for each condition and `statistic`, with the `observed` mean, the `predicted` value, and the
    ends `low` and `high` of its 95 % range. The groups of the data are drawn as dots.
    """
    parts = check["statistic"].str.extract(r"^(.*?)(?:@(\d+))?$")
    varying = [name for name in observed.conditions if observed.frame[name].nunique() > 1]
    check = check.assign(
        _column=parts[0], _step=parts[1].astype(float), _condition=_label_conditions(check, varying)
    )
    check["_panel"] = check["_condition"].where(check["_step"].notna(), "")
    groups = observed.frame.assign(_condition=_label_conditions(observed.frame, varying))

    check["_order"] = check.groupby(["_column", check["_step"].isna()], sort=False).ngroup()
    check = check.sort_values("_order", kind="stable")
    panels = [rows for _, rows in check.groupby(["_order", "_panel"], sort=False)]
    across = min(len(panels), 2 if len(panels) == 4 else 3)
    down = ceil(len(panels) / across)
    with style():
        page = Page(figsize=(max(COLUMN, PAGE * across / 3), 0.5 + 1.9 * down), layout="constrained")
        for place, rows in enumerate(panels):
            ax = page.add_subplot(down, across, place + 1)
            _compare(ax, rows, groups, varying)
        entries = {
            text: key for ax in page.axes for key, text in zip(*ax.get_legend_handles_labels(), strict=True)
        }
        page.legend(entries.values(), entries, loc="outside upper center", ncols=3 if across > 1 else 2)
        keep_as_text(page)
    return page


def persons_figure(persons: pd.DataFrame) -> Figure:
    """Draw each answer in `Fit.persons` against the model's prediction, and against the person's first answer."""
    rivals = {
        "predicted": ("Fitted model", "Predicted opinion"),
        "first": ("Nobody changes", "Opinion in the first wave"),
    }
    values = persons[["observed", *rivals]]
    ends = values.min().min(), values.max().max()
    with style():
        page = Page(figsize=(0.8 * PAGE, 0.43 * PAGE), layout="constrained")
        axes = page.subplots(1, 2, sharex=True, sharey=True)
        for ax, (column, (title, name)), error in zip(axes, rivals.items(), errors_of(persons), strict=True):
            counts = persons[[column, "observed"]].value_counts()
            areas = 10 * counts.to_numpy() / max(counts.to_numpy().max(initial=1) / 25, 1)
            ax.plot(ends, ends, color=GREY, linewidth=0.6)
            ax.scatter(*counts.index.to_frame().to_numpy().T, s=areas, color=BLUE, alpha=0.6, linewidths=0)
            ax.set(xlabel=name, title=f"{title}: error {error:.3g}" if error >= 0 else title)
        axes[0].set_ylabel("Observed opinion")
    return page


def _label_conditions(frame: pd.DataFrame, conditions: list[str]) -> list[str]:
    """Return the condition of each row as a text."""
    levels = [[number(level_to_label(level)) for level in frame[name].tolist()] for name in conditions]
    return [", ".join(labels) for labels in zip(*levels, strict=True)] or [""] * len(frame)


def _compare(ax: Axes, rows: pd.DataFrame, groups: pd.DataFrame, conditions: list[str]) -> None:
    """Draw one panel of predicted and observed values."""
    first = rows.iloc[0]
    names = ", ".join(conditions)
    if rows["_step"].notna().all():
        at = rows["_step"].to_numpy()
        ax.set(xlabel="Step", title=first["_panel"] and f"{names} = {shortened(first['_panel'], 30)}")
        ax.xaxis.set_major_locator(MaxNLocator(6, integer=True, min_n_ticks=1))
        if len(at) <= 6:
            ax.set_xticks(at)
    else:
        at = np.arange(len(rows), dtype=float)
        texts = [shortened(condition, 20) for condition in rows["_condition"]]
        ax.set_xticks(at if conditions else [], texts if conditions else [])
        ax.set_xlabel(names)
        if sum(map(len, texts)) > 24:
            ax.set_xticks(at, texts, rotation=40, ha="right")

    gap = max(np.ptp(at), 2) / 25  # between the observed and the predicted values
    for place, row in zip(at, rows.to_dict("records"), strict=True):
        values = groups.loc[groups["_condition"] == row["_condition"], row["statistic"]].dropna()
        if len(values) > 1:
            dots = np.full(len(values), place - gap / 2)
            ax.plot(dots, values, ".", color=GREY, markersize=3, alpha=0.6, label="Observed group")
    ax.plot(at - gap / 2, rows["observed"], "D", color=VERMILION, markersize=3.5, label="Observed mean")
    ends = np.array([rows["predicted"] - rows["low"], rows["high"] - rows["predicted"]]).clip(min=0)
    ax.errorbar(
        at + gap / 2,
        rows["predicted"],
        ends,
        fmt="o",
        color=BLUE,
        markersize=3,
        label="Predicted, 95 % range",
    )
    ax.set(xlim=(at.min() - 4 * gap, at.max() + 4 * gap), ylabel=heading(first["_column"]))
