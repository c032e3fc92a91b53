"""Order of a flock by noise, for each number of traitors."""

from matplotlib.axes import Axes
from pandas import DataFrame

from ..labels import plural
from ..statistics.summary import summarise
from ..styles.levels import draw_means
from ..styles.style import GREY
from ..theory.flocks import random_order
from . import Overview, figure

__all__ = ["flock_order"]


@figure(
    theory=("flocks",),
    needs=("noise", "traitors", "order", "robots"),
    columns="conduct",
    separates=("noise", "traitors"),
    shared="xy",
    overview=Overview("order", columns="noise", rows="traitors"),
)
def flock_order(runs: DataFrame, *, ax: Axes) -> None:
    """Mean order of the honest robots by noise, with 95 % intervals, for each number of traitors.

    The order is 1 if all honest robots move in the same direction. The dashed line is the expected order of random
    directions.

    Parameters
    ----------
    runs
        `noise`, `traitors`, `robots` and `order`, which is missing if no robot moves.
    """
    for place, (traitors, part) in enumerate(runs.groupby("traitors")):
        points = summarise(
            part.sort_values("noise"), ["noise"], means=["order"], ranges={"order": (0.0, 1.0)}
        )
        label = plural(int(str(traitors)), "traitor")
        draw_means(ax, points["noise"], points, "order", place, label, bar_width=1.2, line_width=1.0)
    honest = int((runs["robots"] - runs["traitors"]).max())
    ax.axhline(random_order(honest), color=GREY, linestyle="--", linewidth=0.9, label="Random directions")
    ax.set_ylim(0, 1.03)
    ax.set(xlabel="Noise (rad)", ylabel="Order")
