"""Offers of both parties by round, with the aspiration levels of their tactics."""

from typing import Any

import numpy as np
from matplotlib.axes import Axes
from pandas import DataFrame

from ...agents.bargaining.tactics.time_dependent import TimeDependent
from ...models.bargaining.session import Table
from ...models.deals.deal import Ending
from ..styles.style import BLACK, colour_of
from ..subjects.negotiation import bids, examples, session_of
from ..theory.concession import exponential, polynomial
from . import figure

__all__ = ["concession_curves"]


@figure(
    features=("deals",),
    needs=("tactic", "rivals", "seed", "replicate"),
    cases=examples,
    columns="tactic",
    separates=(),
    shared="xy",
)
def concession_curves(runs: DataFrame, *, ax: Axes) -> None:
    """Utilities that the offers in a run have for each party, by round.

    If possible, both parties use the same tactic. Dark lines show the offers that a party made, and pale lines of the
    same colour show the offers that it received. Stars mark the deal, and are white if the deal was breached. Dashed
    lines show the aspiration levels of time-dependent tactics, which are the utilities that the parties want in each
    round.

    Parameters
    ----------
    runs
        `tactic`, `rivals`, `seed`, `replicate` and other varied settings. The first run is simulated again and drawn.
    """
    # a `Table` is one session of a negotiation, and its two parties have the seats 0 and 1
    table, names = session_of(runs.iloc[0].to_dict())
    for seat, name in enumerate(names):
        colour = colour_of(seat)
        profile = table.profiles[seat]
        # `worth(profile)` is the utility of each offer for this party; the axis counts rounds from 1
        made = bids(table, seat)
        received = bids(table, 1 - seat)
        look: dict[str, Any] = {"color": colour, "linestyle": "-"}
        ax.plot(made.rounds + 1, made.worth(profile), linewidth=1.2, label=f"{name}'s offers", **look)
        ax.plot(received.rounds + 1, received.worth(profile), linewidth=0.8, alpha=0.35, zorder=1, **look)
        aspiration = _compute_aspiration_levels(table, seat)
        if aspiration is not None:
            rounds, levels = aspiration
            ax.plot(rounds, levels, "--", color=colour, linewidth=0.8, zorder=1)
    ax.plot([], [], "--", color=BLACK, linewidth=0.8, label="Aspiration level (theory)")

    deal = table.deal
    if deal is not None and deal.outcome is not None:
        for seat in (0, 1):
            face = colour_of(seat) if deal.ending is Ending.AGREED else "white"
            look = {"color": colour_of(seat), "markerfacecolor": face, "markersize": 7, "zorder": 4}
            ax.plot(deal.round + 1, table.worth(seat, deal.outcome), "*", **look)

    ax.set(xlabel="Round", ylabel="Own utility")


def _compute_aspiration_levels(table: Table, seat: int) -> tuple[np.ndarray, np.ndarray] | None:
    """Return the rounds, from 1, and the aspiration levels of a party with a time-dependent tactic.

    The result is None for other tactics, and if there is no deadline. A party has no aspiration level in rounds in
    which no outcome is acceptable to it.
    """
    tactic = table.tactics[seat]
    profile = table.profiles[seat]
    deadline = table.deadline
    if not isinstance(tactic, TimeDependent) or deadline is None:
        return None

    rounds = np.linspace(0, deadline, 300)
    curve = polynomial if tactic.form == "polynomial" else exponential
    # `conceded` is the share of the way from the party's best utility to the lowest one that it accepts
    conceded = curve(rounds, tactic.beta, k=tactic.k, deadline=deadline)
    # with discounting, the lowest utility that the party accepts can depend on the round
    floors = np.array([tactic.lowest(table.in_round(profile, time)) for time in rounds.tolist()])
    wanted = profile.best - conceded * (profile.best - floors)
    return rounds + 1, np.where(floors <= profile.best, wanted, np.nan)
