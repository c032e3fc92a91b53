"""Share of stale blocks, by the time between two blocks."""

from matplotlib.axes import Axes
from matplotlib.ticker import NullLocator
from pandas import DataFrame

from ..measures.stale_blocks import stale_blocks as measured
from ..styles.levels import draw_means
from ..styles.style import colour_of
from ..vocabulary.text_forms import level_labels
from . import Overview, figure

__all__ = ["stale_blocks"]


@figure(
    theory=("mining",),
    needs=("network", "interval", *measured.needs),
    separates=("network", "interval"),
    overview=Overview("stale", columns="interval", rows="network"),
)
def stale_blocks(runs: DataFrame, *, ax: Axes) -> None:
    """Mean share of stale blocks, by the mean time between two blocks, with 95 % intervals.

    Dashed lines show theory, which is an approximation for long intervals.

    Parameters
    ----------
    runs
        `network`, `interval` and the columns that the measure `stale-blocks` reads.
    """
    for place, (name, label) in enumerate(level_labels(runs["network"]).items()):
        part = measured(runs[runs["network"] == name]).sort_values("interval")
        draw_means(ax, part["interval"], part, "stale", place, label)
        ax.plot(part["interval"], part["stale_theory"], "--", linewidth=0.9, zorder=1, color=colour_of(place))
    ax.set_xscale("log")
    ax.xaxis.set_major_formatter("{x:g}")
    ax.xaxis.set_minor_locator(NullLocator())
    ax.set_ylim(0)
    ax.set(xlabel="Rounds between two blocks", ylabel="Share of stale blocks")
