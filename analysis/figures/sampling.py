"""Share of runs in which all voters decide by repeated sampling, by the number of liars."""

import numpy as np
from matplotlib.axes import Axes
from pandas import DataFrame

from ..labels import plural
from ..measures.sampling import sampling as measured
from ..styles.levels import draw_means
from ..styles.undecided import note
from . import Overview, figure

__all__ = ["sampling"]


@figure(
    theory=("sampling",),
    needs=("voters", "traitors", *measured.needs),
    separates=("voters", "traitors"),
    overview=Overview("termination", columns="traitors", rows="voters"),
)
def sampling(runs: DataFrame, *, ax: Axes) -> None:
    """Share of runs in which all honest voters decided before the step limit, with 95 % intervals.

    The number of liars (traitors) is divided by the square root of the number of voters n, because random differences
    between the numbers of votes are of this size.

    Parameters
    ----------
    runs
        `voters`, `traitors` and the columns that the measure `sampling` reads.
    """
    table = measured(runs)
    for place, voters in enumerate(sorted(set(table["voters"]))):
        part = table[table["voters"] == voters].sort_values("traitors")
        at = part["traitors"] / np.sqrt(voters)
        draw_means(ax, at, part, "decided", place, f"n = {voters:,}", bar_width=1.2, line_width=0.8)
    ax.set_ylim(-0.03, 1.03)
    ax.set(xlabel="Liars / √n", ylabel="Share of runs with a decision in time")
    if "cut" in table.columns:
        total = plural(int(table["runs"].sum()), "run")
        note(ax, f"{table['cut'].sum():,} of {total} were undecided at the step limit.")
