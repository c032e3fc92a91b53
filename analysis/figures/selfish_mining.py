"""Revenue of a selfish miner, by its share of the computing power."""

from matplotlib.axes import Axes
from pandas import DataFrame

from ..labels import number
from ..statistics.summary import summarise
from ..styles.levels import draw_means
from ..styles.style import GREY, colour_of
from ..subjects.chains import revenue as predicted
from . import Overview, figure

__all__ = ["selfish_mining"]


@figure(
    theory=("mining",),
    needs=("share", "gamma", "revenue"),
    separates=("share", "gamma"),
    overview=Overview("revenue", columns="share", rows="gamma"),
)
def selfish_mining(runs: DataFrame, *, ax: Axes) -> None:
    """Mean share of the blocks in the longest chain that miner 0 found, by its share of the computing power.

    Each colour is one probability γ that others extend its chain if two chains have the same length. Dashed lines show
    theory. Above the dotted line, the miner gets more than an honest miner.

    Parameters
    ----------
    runs
        `share`, `gamma` and `revenue`.
    """
    for place, level in enumerate(sorted(set(runs["gamma"]))):
        part = runs[runs["gamma"] == level].sort_values("share")
        points = summarise(part, ["share"], means=["revenue"])
        draw_means(ax, points["share"], points, "revenue", place, f"γ = {number(level)}")
        theory = predicted.of(part.drop_duplicates("share")).astype(float)
        ax.plot(points["share"], theory, "--", linewidth=0.9, zorder=1, color=colour_of(place))
    ends = [0, float(runs["share"].max()) * 1.05]
    ax.plot(ends, ends, ":", color=GREY, linewidth=0.9, label="Honest miner")
    ax.set_xlim(0)
    ax.set_ylim(0)
    ax.set(xlabel="Share of the computing power", ylabel="Share of the blocks")
