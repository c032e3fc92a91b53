"""The few settings whose means begin a report.

A sweep is read like a chart. Its *axis* is the number of traitors, or else the factor with numbers on the horizontal
axis. Each combination of the other factors is a *line*. The answer quotes all lines at up to three points of the axis,
or a single line at a few points.
"""

from collections.abc import Sequence
from typing import NamedTuple

import pandas as pd

from ...core.frame_types import AnySeries
from ...experiments.frames.gain_changes import list_changes, list_traitor_factors
from ...experiments.result import Result
from ...models.shares import SHARE
from ..runs.frames import number_groups
from ..statistics.pairs import list_varied_factors
from ..statistics.worst_attacks import (
    describe_valueless_attacks,
    find_worst_end,
    find_worst_rows,
    list_mergeable_attacks,
)
from ..sweep_plots.roles import Choice, assign_roles
from .mean_texts import read_means
from .setting_lists import MAX_NAMED_LEVELS

__all__ = ["Chart", "build_chart", "find_lines", "find_widest_points", "select_point", "select_stretches"]

_COUNTS = ("traitors", SHARE)
_MAX_STRETCHES = 5
_ROUNDING = 9  # decimals beyond which two spreads count as equal


class Chart(NamedTuple):
    """The means of one result. `levels` and `means` have a row for each setting, in the order of the axis."""

    result: Result
    name: str
    levels: pd.DataFrame  # of the varied factors
    means: pd.DataFrame  # the columns of `read_means`, the `point` on the axis, and the number of the `line`
    axis: str  # empty if no factor has numbers
    factors: Sequence[str]  # those that distinguish the lines
    scope: str  # words for the attacks of which only the worst is left; usually empty

    @property
    def counts_traitors(self) -> bool:
        """Whether the axis has the number or the share of traitors."""
        return self.axis in _COUNTS

    @property
    def lines(self) -> pd.DataFrame:
        """The levels of each line, by its number."""
        return self.levels[list(self.factors)].set_axis(self.means["line"]).groupby(level=0).head(1)

    def select(self, rows: pd.Index) -> Chart:
        """Return the chart with only some of its settings."""
        return self._replace(levels=self.levels.loc[rows], means=self.means.loc[rows])

    def redraw(self, factors: Sequence[str]) -> Chart:
        """Return the chart with a line for each combination of other factors."""
        means = self.means.assign(line=number_groups(self.levels, factors))
        return self._replace(factors=factors, means=means)

    def get_level(self, point: float) -> object:
        """Return the level of the axis at a point."""
        return self.levels.loc[self.means["point"] == point, self.axis].tolist()[0]


def build_chart(result: Result, name: str) -> Chart:
    """Return the chart of a result, with only the worst of many standard attacks."""
    runs = result.runs
    factors = [factor for factor in list_varied_factors(result) if runs[factor].nunique(dropna=False) > 1]
    levels, means = read_means(result, name, factors)
    axis = _choose_axis(result, levels)
    points = _read_points(levels[axis]) if axis else 0
    chart = Chart(result, name, levels, means.assign(point=points), axis, factors=(), scope="")
    chart = _keep_worst_attacks(chart.redraw([factor for factor in factors if factor != axis]))

    means = chart.means.sort_values(["point", "line"])
    if chart.counts_traitors and name in list_changes(runs):  # without traitors, it is 0 by definition
        means = means[means["point"] > 0]
    return chart.select(means.index)


def _choose_axis(result: Result, levels: pd.DataFrame) -> str:
    for factor in levels.columns.intersection(list(_COUNTS)):
        if _read_points(levels[factor]).nunique() == levels[factor].nunique(dropna=False):
            return str(factor)
    x = assign_roles(result, Choice(), list(levels.columns), has_one_panel=False).x
    has_numbers = x in levels.columns and levels[x].dtype.kind in "iuf" and not levels[x].hasnans
    return x if has_numbers else ""


def _read_points(levels: AnySeries) -> AnySeries:
    """Return the levels as numbers. A share of None means no traitors."""
    return pd.to_numeric(levels, errors="coerce").fillna(0)


def _keep_worst_attacks(chart: Chart) -> Chart:
    """Merge the standard attacks, unless they are all that the sweep compares, and one sentence can list them all."""
    runs, levels, means = chart.result.runs, chart.levels, chart.means
    attacks = list_mergeable_attacks(runs, list(levels.columns), means)
    end = find_worst_end(runs, chart.name)
    if not (attacks and end):
        return chart
    others = levels.columns.drop(attacks)
    fit_one_sentence = len(attacks) == 1 and levels[attacks[0]].nunique() <= MAX_NAMED_LEVELS
    if fit_one_sentence and set(others) <= set(_COUNTS):
        return chart

    groups = number_groups(levels, others)
    condition = " that gave a value" if describe_valueless_attacks(means, ["mean"], groups) else ""
    counts = ["failed", "mean_untested", "mean_missing"]
    totals = means[counts].groupby(groups).transform("sum")
    merged = chart._replace(means=means.assign(**dict(totals)), scope=f"under the worst attack{condition}")
    worst = merged.select(pd.Index(find_worst_rows(means, "mean", groups, end)))
    return worst.redraw([factor for factor in chart.factors if factor not in attacks])


def find_lines(chart: Chart, runs: pd.DataFrame) -> AnySeries:
    """Return the number of the line to which each run belongs."""
    lines = chart.lines
    numbers = number_groups(pd.concat([lines, runs[list(chart.factors)]], ignore_index=True), chart.factors)
    line_by_number = dict(zip(numbers.iloc[: len(lines)], lines.index, strict=True))
    return numbers.iloc[len(lines) :].map(line_by_number).set_axis(runs.index)


def select_point(chart: Chart, point: float) -> Chart:
    """Return the settings at a point. Without traitors, lines that differ only in their traitors become one."""
    selected = chart.select(chart.means.index[chart.means["point"] == point])
    if point or not chart.counts_traitors:
        return selected
    of_traitors = list_traitor_factors(list(chart.levels.columns))
    merged = selected.redraw([factor for factor in chart.factors if factor not in of_traitors])
    distinct = merged.means.drop_duplicates(["line", "text"])
    # a user's model can read the conduct even without traitors
    return merged.select(distinct.index) if distinct["line"].is_unique else selected


def find_widest_points(chart: Chart) -> tuple[float, float | None]:
    """Return the positive number of traitors at which the lines differ most, and the same among all numbers.

    The first must be one that most lines have met. Of equal spreads, the one with more variance wins, and then the one
    with fewer traitors. The second is None if the lines do not differ, or if there is hardly a choice.
    """
    points = chart.means.groupby("point")
    # the part of the difference that inconclusive runs cannot close
    gaps = points["mean"].max() - points["mean_upper"].min()
    spreads = pd.DataFrame(
        {
            "lines": points.size(),
            "gap": gaps,
            "texts": points["text"].nunique() > 1,
            "variance": points["mean"].var(),
        }
    ).round(_ROUNDING)
    attacked = spreads[spreads.index > 0] if spreads.index.max() > 0 else spreads
    ranked = attacked.sort_values(list(attacked.columns), ascending=False, kind="stable")
    candidates = spreads.loc[[ranked.index[0], *spreads.index]]
    differing = candidates[candidates["texts"] & (candidates["gap"] > 0)]
    if len(attacked) <= 1 or differing.empty:
        return ranked.index[0], None
    return ranked.index[0], differing.nlargest(1, "gap").index[0]


def select_stretches(chart: Chart) -> list[pd.DataFrame]:
    """Return the stretches of a single line that show its course. Along a stretch, the mean reads the same.

    These are the two ends, the least and the greatest mean, and the first change that traitors cause. A short
    line over traitors is complete.
    """
    means = chart.means
    stretches = (number_groups(means, ["text", "covered"]).diff() != 0).cumsum()
    known = means["mean"].dropna()
    extremes = [known.idxmin(), known.idxmax()] if len(known) else []
    chosen = {stretches.min(), stretches.max(), *stretches.reindex(extremes)}
    if chart.counts_traitors:
        chosen |= {*stretches} if stretches.nunique() <= _MAX_STRETCHES else {stretches.min() + 1}
    return [rows for number, rows in means.groupby(stretches) if number in chosen]
