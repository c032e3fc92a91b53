"""Lorenz curves of wealth, with the theoretical curves for exchanges of money."""

import numpy as np
from matplotlib.axes import Axes
from pandas import DataFrame

from ...models.deals.inequality import lorenz as lorenz_curve
from ..runs.frames import select_last_steps
from ..styles.style import BLACK, GREY, colour_of
from ..subjects.exchange import pays, runs_with_wealth
from ..theory.wealth import geometric_lorenz
from ..vocabulary.text_forms import level_labels
from . import Overview, figure

__all__ = ["lorenz"]

_SHARES = np.linspace(0, 1, 201)  # the shares of the parties at which the curves are computed


@figure(
    features=("deals",),
    needs=("run", "step", "wealth", "exchange", "endowment", "traitors", "conduct"),
    cases=runs_with_wealth,
    rows="network",
    columns="traitors",
    separates=("exchange", "endowment"),
    aspect=0.9,
    shared="xy",
    overview=Overview("gini", columns="traitors", rows="network"),
)
def lorenz(parties: DataFrame, *, ax: Axes) -> None:
    """Lorenz curve: share of all wealth that the poorest parties have at the end of a run, as the mean over all runs.

    Dashed lines show theory for exchanges of money with many parties and many steps. The theory assumes that a traitor
    pays each coin with a fixed probability. With debt, a curve falls below 0.

    Parameters
    ----------
    parties
        `run`, `step`, `wealth`, `exchange`, `endowment`, `traitors` and `conduct`, one row for each party. Only the
        last step of each run is used.
    """
    # an economy has the parties of all runs with one rule of exchange and one endowment
    economies = list(select_last_steps(parties).groupby(["exchange", "endowment"], sort=False))
    exchange_labels = level_labels([exchange for (exchange, _), _ in economies])
    endowment_labels = level_labels([endowment for (_, endowment), _ in economies])
    debt_limit = float(parties["debt"].max()) if "debt" in parties.columns else 0.0

    ax.plot([0, 1], [0, 1], color=GREY, linewidth=0.5, label="Equal wealth")
    for index, ((exchange, endowment), economy) in enumerate(economies):
        words = []
        if len(exchange_labels) > 1:
            words.append(exchange_labels[exchange])
        if len(endowment_labels) > 1:
            words.append(endowment_labels[endowment])

        colour = colour_of(index)
        wealth_by_run = [run["wealth"].to_numpy(dtype=float) for _, run in economy.groupby("run", sort=False)]
        curves = [_interpolate_curve(wealth) for wealth in wealth_by_run]
        ax.plot(_SHARES, np.mean(curves, axis=0), color=colour, label=", ".join(words) or "Runs")

        # the probability that a traitor pays a coin, in the run with most traitors; None if the theory does not apply
        probability = pays.of(economy.nlargest(1, "traitors")).iloc[0]
        if probability is not None:
            mean_party_count = float(np.mean([len(wealth) for wealth in wealth_by_run]))
            traitor_share = float(economy["traitors"].mean()) / mean_party_count
            mean_wealth = float(economy["wealth"].mean())
            # the theory counts wealth from the debt limit
            theory = geometric_lorenz(
                mean_wealth + debt_limit, _SHARES, defaulters=traitor_share, pays=probability
            )
            # this is the curve after the debt limit is subtracted again from each party's wealth
            theory += debt_limit / mean_wealth * (theory - _SHARES)
            ax.plot(_SHARES, theory, "--", color=colour, linewidth=0.9)

    ax.plot([], [], "--", color=BLACK, linewidth=0.9, label="Theory")
    ax.set_xlim(0, 1)
    if not debt_limit:
        ax.set_ylim(0, 1)
    ax.set(xlabel="Share of parties, poorest first", ylabel="Share of all wealth")


def _interpolate_curve(wealth: np.ndarray) -> np.ndarray:
    """Return the Lorenz curve of one run at `_SHARES`, so that runs of different sizes can be averaged."""
    party_shares = np.linspace(0, 1, len(wealth) + 1)
    wealth_shares: np.ndarray = np.interp(_SHARES, party_shares, lorenz_curve(wealth))
    return wealth_shares
