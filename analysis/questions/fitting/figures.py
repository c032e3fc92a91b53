"""The figures of a fit: the posterior of the parameters, and the predicted and observed statistics."""

from collections.abc import Mapping
from math import ceil
from textwrap import fill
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

from ....core.frame_types import AnySeries
from ....experiments.designs.level_forms import level_to_label
from ...labels import number, shortened
from ...styles.lettering import keep_as_text
from ...styles.style import BLACK, BLUE, COLUMN, GREY, PAGE, VERMILION, Page, style
from ...vocabulary.factors import name_factor
from ...vocabulary.results import name_result, name_step_result, name_time
from ..ranges import Range
from .observed import Observed
from .panel import errors_of

__all__ = ["check_figure", "persons_figure", "posterior_figure"]

_BINS = 40
_LABEL_LENGTH = 22  # letters in a line of an axis label
_PALE = "#dcdcdc"
_DENSITY = LinearSegmentedColormap.from_list("density", ["#ffffff", BLUE, "#00304d"])


def posterior_figure(
    posterior: pd.DataFrame, ranges: Mapping[str, Range], table: pd.DataFrame, model: str = ""
) -> Figure:
    """Draw the posterior of each parameter over its prior, and the posterior of each pair of parameters.

    `posterior` has draws of equal weight, with a column for each parameter. The axes show the whole `ranges`. `table`
    has the `median` of each `parameter`, and the ends `low` and `high` of its interval.
    """
    rows = table.to_dict("records")
    names = [row["parameter"] for row in rows]
    # the vocabulary needs the model, and the parts whose parameters are fitted
    levels = {
        name: pd.Series(map(level_to_label, span.values))
        for name, span in ranges.items()
        if not span.is_numeric
    }
    settings = pd.DataFrame({"model": pd.Series([model]), **levels}).ffill()
    labels = {name: fill(str(name_factor(settings, name)), _LABEL_LENGTH) for name in names}
    size = max(len(names), 1)  # the number of rows and of columns in the grid of panels
    # All lengths are in inches. The figure is at least as wide as a printed column, and at most as wide as a page.
    width = min(max(COLUMN, 1.7 * size), PAGE)
    height = 2.4 if size == 1 else 0.9 * width + 0.3
    with style():
        page = Page(figsize=(width, height), layout="constrained")
        if not names:
            page.text(0.5, 0.5, "This setting has no parameter to fit.", ha="center")
            return page

        grid = page.add_gridspec(size, size)
        positions = {name: _locate_on_axis(posterior[name], ranges[name]) for name in names}
        for grid_row, name in enumerate(names):
            for grid_column, other in enumerate(names[: grid_row + 1]):
                ax = page.add_subplot(grid[grid_row, grid_column])
                # The diagonal shows single parameters, and the panels below it show pairs.
                if other == name:
                    _draw_one_parameter(ax, positions[name], ranges[name], rows[grid_row])
                else:
                    edges = _compute_bin_edges(ranges[other]), _compute_bin_edges(ranges[name])
                    counts, _, _ = np.histogram2d(positions[other], positions[name], edges)
                    ax.pcolormesh(*edges, counts.T, cmap=_DENSITY, vmin=0, rasterized=True)
                    _set_up_axis(ax, "y", ranges[name])
                    ax.set_ylabel(labels[name] if grid_column == 0 else "")
                    ax.tick_params(labelleft=grid_column == 0)
                _set_up_axis(ax, "x", ranges[other])
                ax.set_xlabel(labels[other] if grid_row == size - 1 else "")
                ax.tick_params(labelbottom=grid_row == size - 1)

        handles = [
            Patch(color=_PALE, label="Prior"),
            Patch(color=BLUE, label="Posterior"),
            Line2D([], [], color=BLACK, marker="o", markersize=3, label="Median, 95 % interval"),
        ]
        page.legend(handles=handles, loc="outside upper center", ncols=3, columnspacing=1)
        keep_as_text(page)
    return page


def _locate_on_axis(values: AnySeries, span: Range) -> NDArray[np.float64]:
    """Return the positions of values on their axis.

    A continuous range has `numbers`, and each value is its own position. Any other range lists its values, which get
    the positions 0, 1, 2 and so on.
    """
    if span.numbers is not None:
        return values.to_numpy(dtype=float)
    positions = {level_to_label(value): position for position, value in enumerate(span.values)}
    return np.array([positions.get(level_to_label(value), np.nan) for value in values], dtype=float)


def _compute_bin_edges(span: Range, bins: int = _BINS) -> NDArray[np.float64]:
    """Return the edges of the bins of a range."""
    if span.numbers is None:
        # Listed values have the positions 0, 1, 2 and so on. The edges lie halfway between these positions.
        count = len(span.values)
        values_per_bin = ceil(count / bins)
        bin_starts = np.arange(0, count, values_per_bin)
        edges: NDArray[np.float64] = np.append(bin_starts, count) - 0.5
        return edges
    low, high = span.values
    if not span.numbers.is_log:
        return np.linspace(low, high, bins + 1)
    edges = np.geomspace(low, high, bins + 1)
    if span.numbers.is_whole:  # each edge must lie between two whole numbers
        return np.unique(np.append(edges.round() - 0.5, high + 0.5))
    return edges


def _set_up_axis(ax: Axes, axis_name: str, span: Range) -> None:
    """Let an axis show a whole range."""
    axis = ax.xaxis if axis_name == "x" else ax.yaxis
    if span.numbers is None:
        stride = ceil(len(span.values) / 5) if span.is_numeric else 1  # numbers get at most five ticks
        ticks = range(0, len(span.values), stride)
        labels = [shortened(number(level_to_label(span.values[tick])), 16) for tick in ticks]
        axis.set_ticks(ticks, labels)
        if axis_name == "x" and not span.is_numeric:
            ax.tick_params(axis="x", labelrotation=30)
    elif span.numbers.is_log:
        ax.set(**{f"{axis_name}scale": "log"})
        low, high = span.values
        ticks_in_decade = (1,) if high > 50 * low else (1, 2, 5)
        axis.set_major_locator(LogLocator(subs=ticks_in_decade))
        axis.set_major_formatter(StrMethodFormatter("{x:g}"))
        axis.set_minor_formatter(NullFormatter())
    else:
        axis.set_major_locator(MaxNLocator(4, steps=[1, 2, 5, 10], min_n_ticks=3))
    ax.set(**{f"{axis_name}lim": _compute_bin_edges(span)[[0, -1]]})


def _draw_one_parameter(
    ax: Axes, positions: NDArray[np.float64], span: Range, row: Mapping[Any, Any]
) -> None:
    """Draw the prior and the posterior of one parameter, with its interval above them."""
    # a narrow posterior needs finer bins to show its shape
    counts, _ = np.histogram(positions, _compute_bin_edges(span))
    filled_bins = np.count_nonzero(counts)
    bin_count = _BINS
    if filled_bins <= 6:
        bin_count *= 5
    elif filled_bins <= 12:
        bin_count *= 2
    edges = _compute_bin_edges(span, bin_count)

    # The prior is the histogram of values that are spread evenly over the range.
    even_quantiles = (np.arange(4000) + 0.5) / 4000
    prior_values = span.at(even_quantiles)
    prior_positions = _locate_on_axis(pd.Series(prior_values, dtype=object), span)
    prior_counts, _ = np.histogram(prior_positions, edges)
    posterior_counts, _ = np.histogram(positions, edges)
    prior = prior_counts / len(prior_positions)
    posterior = posterior_counts / len(positions)
    ax.stairs(prior, edges, fill=True, color=_PALE)
    ax.stairs(posterior, edges, fill=True, color=BLUE, alpha=0.85)
    ax.stairs(prior, edges, color=GREY, linewidth=0.5, baseline=None)

    top = 1.08 * max(posterior.max(), prior.max())
    if span.is_numeric:
        interval = [row[column] for column in ("low", "median", "high")]
        if span.numbers is None:  # turn the values into positions in the list
            order = np.argsort(span.values)
            interval = list(np.interp(interval, np.array(span.values)[order], order))
        # A line shows the interval, and only its second point, the median, gets a dot.
        ax.plot(interval, [top] * 3, color=BLACK, marker="o", markersize=3, markevery=[1], clip_on=False)
    ax.set(ylim=(0, 1.05 * top), yticks=[])
    ax.spines["left"].set_visible(False)


def check_figure(check: pd.DataFrame, observed: Observed, model: str = "") -> Figure:
    """Draw the observed values of each statistic, and the values that the fitted model predicts.

    Each column has a panel. Its steps are on the horizontal axis, in one panel for each condition. Columns without
    steps have the conditions on this axis.

    `check` has one row for each condition and `statistic`, with the `observed` mean, the `predicted` value, and the
    ends `low` and `high` of its 95 % range. The groups of the data are drawn as dots.
    """
    varying = [name for name in observed.conditions if observed.frame[name].nunique() > 1]
    panels = _split_into_panels(check, varying)
    groups = observed.frame.assign(_condition=_label_conditions(observed.frame, varying))

    grid_columns = 2 if len(panels) == 4 else min(len(panels), 3)
    grid_rows = ceil(len(panels) / grid_columns)
    with style():
        page = Page(
            figsize=(max(COLUMN, PAGE * grid_columns / 3), 0.5 + 1.9 * grid_rows), layout="constrained"
        )
        for index, rows in enumerate(panels):
            ax = page.add_subplot(grid_rows, grid_columns, index + 1)
            _draw_comparison(ax, rows, groups, varying, pd.DataFrame({"model": [model]}))

        # The panels share one legend, in which each label appears once.
        handles: dict[str, Any] = {}
        for ax in page.axes:
            panel_handles, labels = ax.get_legend_handles_labels()
            handles.update(dict(zip(labels, panel_handles, strict=True)))
        page.legend(
            handles.values(), handles.keys(), loc="outside upper center", ncols=3 if grid_columns > 1 else 2
        )
        keep_as_text(page)
    return page


def _split_into_panels(check: pd.DataFrame, conditions: list[str]) -> list[pd.DataFrame]:
    """Return the rows of each panel, with further columns whose names begin with an underscore.

    The statistic "range@4" has the `_column` "range" and the `_step` 4. `_condition` has the levels of the conditions
    as a text. `_panel` has the same text for a statistic with a step, and is otherwise empty.
    """
    # The part "@4" is optional, and the step is NaN without it.
    name_parts = check["statistic"].str.extract(r"^(?P<column>.*?)(?:@(?P<step>\d+))?$")
    check = check.assign(
        _column=name_parts["column"],
        _step=name_parts["step"].astype(float),
        _condition=_label_conditions(check, conditions),
    )
    check["_panel"] = check["_condition"].where(check["_step"].notna(), "")

    # The panels of one column follow each other, and the columns keep the order in which they first appear.
    check["_order"] = check.groupby(["_column", check["_step"].isna()], sort=False).ngroup()
    check = check.sort_values("_order", kind="stable")
    return [rows for _, rows in check.groupby(["_order", "_panel"], sort=False)]


def persons_figure(persons: pd.DataFrame) -> Figure:
    """Draw each answer in `Fit.persons` against the model's prediction, and against the person's first answer."""
    # the title and the label of the horizontal axis, by the column that predicts the answers
    predictors = {
        "predicted": ("Fitted model", "Predicted opinion"),
        "first": ("Nobody changes", "Opinion in the first wave"),
    }
    values = persons[["observed", *predictors]]
    ends = values.min().min(), values.max().max()  # of the diagonal, on which predictions are exact
    with style():
        page = Page(figsize=(0.8 * PAGE, 0.43 * PAGE), layout="constrained")
        axes = page.subplots(1, 2, sharex=True, sharey=True)
        for ax, column, error in zip(axes, predictors, errors_of(persons), strict=True):
            title, axis_label = predictors[column]
            # Equal answers share a dot. Its area grows with their number, up to 25 times the basic area of 10.
            counts = persons[[column, "observed"]].value_counts()
            answers_per_basic_area = max(counts.to_numpy().max(initial=1) / 25, 1)
            areas = 10 * counts.to_numpy() / answers_per_basic_area
            ax.plot(ends, ends, color=GREY, linewidth=0.6)
            predictions, answers = counts.index.to_frame().to_numpy().T
            ax.scatter(predictions, answers, s=areas, color=BLUE, alpha=0.6, linewidths=0)
            # The error is NaN if no answer has an earlier one in the first wave.
            ax.set(xlabel=axis_label, title=title if np.isnan(error) else f"{title}: error {error:.3g}")
        axes[0].set_ylabel("Observed opinion")
        keep_as_text(page)
    return page


def _label_conditions(frame: pd.DataFrame, conditions: list[str]) -> list[str]:
    """Return the condition of each row as a text."""
    if not conditions:
        return [""] * len(frame)
    label_columns = [[number(level_to_label(level)) for level in frame[name].tolist()] for name in conditions]
    return [", ".join(labels) for labels in zip(*label_columns, strict=True)]


def _draw_comparison(
    ax: Axes, rows: pd.DataFrame, groups: pd.DataFrame, conditions: list[str], runs: pd.DataFrame
) -> None:
    """Draw one panel of predicted and observed values. `rows` comes from `_split_into_panels`.

    `runs` has only the name of the model, for the labels.
    """
    first_row = rows.iloc[0]
    condition_names = ", ".join(str(name_factor(runs, name)) for name in conditions)
    has_steps = rows["_step"].notna().all()
    if has_steps:
        positions = rows["_step"].to_numpy()
        title = f"{condition_names}: {shortened(first_row['_panel'], 30)}" if first_row["_panel"] else ""
        ax.set(xlabel=str(name_time(runs)), title=fill(title, 2 * _LABEL_LENGTH))
        ax.xaxis.set_major_locator(MaxNLocator(6, integer=True, min_n_ticks=1))
        if len(positions) <= 6:
            ax.set_xticks(positions)
    else:
        positions = np.arange(len(rows), dtype=float)
        texts = [shortened(condition, 20) for condition in rows["_condition"]]
        if conditions:
            ax.set_xticks(positions, texts)
        else:
            ax.set_xticks([], [])
        ax.set_xlabel(condition_names)
        if sum(map(len, texts)) > 24:  # long labels are slanted, so that they do not overlap
            ax.set_xticks(positions, texts, rotation=40, ha="right")

    gap = max(np.ptp(positions), 2) / 25  # between the observed and the predicted values
    for position, row in zip(positions, rows.to_dict("records"), strict=True):
        values = groups.loc[groups["_condition"] == row["_condition"], row["statistic"]].dropna()
        if len(values) > 1:
            dots = np.full(len(values), position - gap / 2)
            ax.plot(dots, values, ".", color=GREY, markersize=3, alpha=0.6, label="Observed group")
    ax.plot(
        positions - gap / 2, rows["observed"], "D", color=VERMILION, markersize=3.5, label="Observed mean"
    )
    bar_lengths = np.array([rows["predicted"] - rows["low"], rows["high"] - rows["predicted"]]).clip(min=0)
    ax.errorbar(
        positions + gap / 2,
        rows["predicted"],
        bar_lengths,
        fmt="o",
        color=BLUE,
        markersize=3,
        label="Predicted, 95 % range",
    )
    name = first_row["_column"]
    statistic = name_step_result(runs, name) if has_steps else name_result(runs, name)
    ax.set(
        xlim=(positions.min() - 4 * gap, positions.max() + 4 * gap),
        ylabel=fill(str(statistic), _LABEL_LENGTH),
    )
