"""Throughput of a ledger by the number of shards, and by the probability that a shard has too many liars."""

from matplotlib.axes import Axes
from pandas import DataFrame, concat

from ...experiments.result import Result
from ..labels import plural
from ..measures.shards import shards as shards_measure
from ..runs.scenarios import require_finished_runs
from ..styles.levels import draw_points
from ..styles.style import colour_of
from . import Overview, figure

__all__ = ["shards"]

_BY_NUMBER = "by_number_of_shards"
_BY_RISK = "by_risk"
_LEAST_RISK = 1e-6  # smallest probability that the logarithmic axis shows


def _repeat_for_panels(result: Result) -> DataFrame:
    """Return the runs twice, once for each panel."""
    runs = require_finished_runs(result)
    return concat([runs.assign(against=axis) for axis in (_BY_NUMBER, _BY_RISK)], ignore_index=True)


@figure(
    theory=("shards",),
    needs=("shards", "traitors", *shards_measure.needs),
    cases=_repeat_for_panels,
    columns="against",
    separates=("shards", "traitors"),
    shared="y",
    overview=Overview("any_unsafe", columns="shards", rows="traitors"),
)
def shards(runs: DataFrame, *, ax: Axes) -> None:
    """Mean throughput by the number of shards, and by the probability that any shard has too many liars.

    Marks are means over runs, and dashed lines are theory. Only safe shards count. The probability is that of the exact
    joint law. Points with a probability below one in a million are at the left end of the axis.

    Parameters
    ----------
    runs
        `shards`, `traitors` and the columns that the measure `shards` reads. The figure shows the number of shards,
        unless the column `against` names the risk.
    """
    is_by_risk = "against" in runs.columns and runs["against"].iloc[0] == _BY_RISK
    table = shards_measure(runs)
    for index, liars in enumerate(sorted(set(table["traitors"]))):
        rows = table[table["traitors"] == liars].sort_values("shards")
        x = rows["any_unsafe_theory"].clip(lower=_LEAST_RISK) if is_by_risk else rows["shards"]
        draw_points(ax, x, rows["throughput"], index, plural(int(liars), "liar"))
        ax.plot(x, rows["throughput_theory"], "--", linewidth=0.9, zorder=1, color=colour_of(index))

    ax.set_xscale("log")
    ax.set_yscale("log")
    ax.set_xlabel("Probability of an unsafe shard" if is_by_risk else "Shards")
    ax.set_ylabel("Transactions per epoch")
