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

_MAX_POINTS = 300  # of one curve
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
    # an economy has the rows with one rule of exchange and one debt limit, `debt`
    for index, (label, economy) in enumerate(economies(select_last_steps(parties))):
        colour = colour_of(index)
        sorted_wealth = np.sort((economy["wealth"] + economy["debt"]).to_numpy(dtype=float))
        levels = np.unique(sorted_wealth[sorted_wealth >= _POOREST * sorted_wealth.mean()])
        if len(levels) > _MAX_POINTS:
            # keep levels that occur in the runs and are about evenly spaced on the logarithmic axis
            spaced = np.geomspace(levels[0], levels[-1], _MAX_POINTS)
            indices = np.searchsorted(levels, spaced).clip(max=len(levels) - 1)
            levels = levels[np.unique(indices)]
        poorer_counts = np.searchsorted(sorted_wealth, levels)  # parties with less wealth than each level
        shares = 1 - poorer_counts / len(sorted_wealth)
        draw_curve(ax, levels, shares, index, label)

        # for each run, a function that returns the share with at least each wealth; None if no theory applies
        tails = tail.of(_tabulate_runs(economy)).tolist()
        if all(tails):
            theory = np.mean([share_above(levels) for share_above in tails], axis=0)
            is_visible = theory >= 0.5 / len(sorted_wealth)  # the runs cannot show smaller shares
            ax.plot(levels[is_visible], theory[is_visible], "--", color=colour, linewidth=0.9)
            ax.plot([], [], "--", color=BLACK, linewidth=0.9, label="Theory, long run")

    ax.set_xscale("log")
    ax.set_yscale("log")
    ax.set_xlabel("Wealth + debt limit" if parties["debt"].any() else "Wealth")
    ax.set_ylabel("Share with at least this wealth")


def _tabulate_runs(parties: DataFrame) -> DataFrame:
    """Return a row for each run with its settings, and with `nodes` and `mean_wealth` computed from its parties."""
    computed = parties.groupby("run")["wealth"].agg(nodes="size", mean_wealth="mean")
    settings = parties.drop_duplicates("run").drop(columns=["nodes", "mean_wealth"], errors="ignore")
    return settings.join(computed, on="run")
