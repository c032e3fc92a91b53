"""The distribution of wealth with its tail, on logarithmic axes, and the distribution in theory."""

import numpy as np
from matplotlib.axes import Axes
from pandas import DataFrame

from ..runs.frames import select_last_steps
from ..styles.levels import draw_curve
from ..styles.style import BLACK, colour_of
from ..subjects.exchange import economies, runs_with_wealth, tail
from . import figure

__all__ = ["wealth_distribution"]

_LEVELS = 300  # number of points of a curve
_POOREST = 0.01  # smallest wealth that is shown, as a share of the mean


@figure(
    theory=("money",),
    needs=("run", "step", "wealth", "exchange", "debt"),
    cases=runs_with_wealth,
    rows="network",
    columns="tax",
    separates=("exchange", "debt"),
    shared="xy",
)
def wealth_distribution(parties: DataFrame, *, ax: Axes) -> None:
    """Share of the parties that have at least a given wealth at the end of a run, over all runs, on logarithmic axes.

    A tail that follows a power law is a straight line. Dashed lines show the long-run distribution in theory, if a
    theory applies. With debt, wealth is counted from the debt limit. Curves begin at 1 % of the mean wealth or later.
    Panels differ in the tax rate or the network.

    Parameters
    ----------
    parties
        `run`, `step`, `wealth`, `exchange` and `debt`, one row for each party. Only the last step of each run is used.
        Theory also uses the other settings of the runs.
    """
    for place, (label, part) in enumerate(economies(select_last_steps(parties))):
        colour = colour_of(place)
        held = np.sort((part["wealth"] + part["debt"]).to_numpy(dtype=float))
        levels = np.unique(held[held >= _POOREST * held.mean()])
        if len(levels) > _LEVELS:
            wanted = np.geomspace(levels[0], levels[-1], _LEVELS)
            levels = levels[np.unique(np.searchsorted(levels, wanted).clip(max=len(levels) - 1))]
        shares = 1 - np.searchsorted(held, levels) / len(held)
        draw_curve(ax, levels, shares, place, label, marks_all=len(levels) == 1)

        sizes = part.groupby("run")["wealth"].agg(nodes="size", mean_wealth="mean")
        runs = part.drop_duplicates("run").drop(columns=[*sizes], errors="ignore").join(sizes, on="run")
        tails = tail.of(runs).tolist()
        if all(tails):
            theory = np.mean([share_above(levels) for share_above in tails], axis=0)
            shown = theory >= 0.5 / len(held)  # the runs cannot show smaller shares
            ax.plot(levels[shown], theory[shown], "--", color=colour, linewidth=0.9)
            ax.plot([], [], "--", color=BLACK, linewidth=0.9, label="Theory, long run")

    ax.set_xscale("log")
    ax.set_yscale("log")
    ax.set_xlabel("Wealth + debt limit" if parties["debt"].any() else "Wealth")
    ax.set_ylabel("Share with at least this wealth")
