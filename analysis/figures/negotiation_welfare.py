"""Welfare of the deals in negotiations, by the opposition of the parties and the number of issues."""

from collections.abc import Sequence

from matplotlib.axes import Axes
from matplotlib.ticker import PercentFormatter
from pandas import DataFrame

from ...core.frame_types import FloatSeries
from ...experiments.result import Result
from ...models.bargaining.domains.random import Random
from ..labels import plural
from ..runs.scenarios import require_finished_runs
from ..runs.stored_fields import read_field_values
from ..statistics.summary import summarise
from ..styles.levels import draw_points
from ..styles.style import colour_of
from ..subjects.tournaments import require_two_sides
from ..vocabulary.results import name_result
from . import Overview, figure

__all__ = ["negotiation_welfare"]

_MAX_REACH = 0.3  # the axis is extended for an interval only down to this distance below its mean


def _select_runs(result: Result) -> DataFrame:
    """Return the runs that have a random domain and the same tactic for both parties."""
    runs = require_finished_runs(
        result, ("tactic", "rivals", "domain", "efficiency"), "figure negotiation-welfare"
    )
    require_two_sides(runs, "the figure negotiation-welfare")
    runs = runs[runs["tactic"] == runs["rivals"]]
    has_random_domain = _compute_coordinates(runs)["issues"] > 0
    return runs[has_random_domain]


def _compute_coordinates(runs: DataFrame) -> DataFrame:
    """Return the number of issues and the opposition of each run's random domain.

    A domain that is not random gets 0 issues as a marker. Its text replaces the opposition, to tell such domains apart.
    """
    domains = zip(read_field_values(runs, "domain"), runs["domain"], strict=True)
    points = []
    for domain, text in domains:
        points.append((domain.issues, domain.opposition) if isinstance(domain, Random) else (0, text))
    return DataFrame(points, columns=["issues", "opposition"], index=runs.index)


def _draw_intervals(ax: Axes, x: FloatSeries, points: DataFrame, colour: str) -> None:
    """Draw the intervals. An interval from only a few deals can reach down to 0, and may then run off the axis."""
    low, high = points["efficiency_low"], points["efficiency_high"]

    # The limits of the axis follow the bars as they are first drawn. So draw short bars, and lengthen them afterwards.
    clipped_low = low.clip(lower=points["efficiency"] - _MAX_REACH)
    bars = ax.vlines(x, clipped_low, high, color=colour, linewidth=0.9)
    bars.set_segments(
        [[(bar_x, bottom), (bar_x, top)] for bar_x, bottom, top in zip(x, low, high, strict=True)]
    )


@figure(
    features=("deals",),
    needs=("tactic", "domain", "opposition", "efficiency"),
    cases=_select_runs,
    columns="tactic",
    separates=_compute_coordinates,
    shared="xy",
    overview=Overview("efficiency", columns="domain.opposition", rows="domain.issues"),
)
def negotiation_welfare(runs: DataFrame, *, ax: Axes) -> None:
    """Mean undiscounted welfare of the deals as a share of the greatest welfare, by opposition and number of issues.

    Both parties use the same tactic. Opposition measures the conflict between their preferences. Vertical lines show
    95 % intervals, and very long ones may run off the axis. A mark is missing if no run ended with a deal.

    Parameters
    ----------
    runs
        `domain`, `opposition` and `efficiency`. Runs in domains that are not random have their own line.
    """
    runs = runs.assign(issues=_compute_coordinates(runs)["issues"])
    issue_counts: Sequence[int] = sorted(set(runs["issues"]))
    for index, issues in enumerate(issue_counts):
        colour = colour_of(index)
        with_issues = runs[runs["issues"] == issues]
        points = summarise(with_issues, ["domain"], means=["opposition", "efficiency"])
        points = points.dropna(subset="efficiency").sort_values("opposition", kind="stable")
        x = points["opposition"]
        _draw_intervals(ax, x, points, colour)
        label = plural(issues, "issue") if issues else "Other domains"
        draw_points(ax, x, points["efficiency"], index, label, line_width=0.9, markersize=3)

    ax.yaxis.set_major_formatter(PercentFormatter(1.0, decimals=0))
    ax.set(xlabel=str(name_result(runs, "opposition")), ylabel=str(name_result(runs, "efficiency")))
