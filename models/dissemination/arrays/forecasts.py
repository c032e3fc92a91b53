"""Many rounds of averaging in a compiled loop, against lies that change but are known in advance."""

from typing import NamedTuple

import numpy as np

from ....core.compiled import compiled
from ..audit import Audit, Tally
from ..task import Task
from .layout import Flags, Hearing, Numbers, Places, Truth, Values, build_truth, get_trim
from .opinions import average_all, average_trimmed
from .tallies import Row, tally_entries

__all__ = ["Traffic", "forecast_rounds"]


class Traffic(NamedTuple):
    """Who speaks and who listens in each round of a forecast. All other links keep their `latest` price."""

    speakers: Numbers  # of all links
    links_of_movers: Numbers
    lying_links: Numbers
    latest: Values
    is_mover: Flags
    hearing: Hearing

    def list_prices(self, opinions: Values, lies: Values) -> Values:
        """Return the price that is sent on each link in a round with these opinions and lies."""
        prices = opinions[self.speakers]
        prices[self.lying_links] = lies
        return prices


def forecast_rounds(
    task: Task, audit: Audit, traffic: Traffic, present: Values, lies: Values
) -> tuple[Values, list[Tally]]:
    """Return the `present` opinions with those of the coming rounds, and the tallies of these rounds.

    `lies` has a row for each coming round, with the prices that arrive on the lying links.
    """
    entries, liars = len(present), len(traffic.lying_links)
    spoken = np.concatenate([np.empty(entries + liars), traffic.latest])
    places = entries + liars + np.arange(len(traffic.latest))  # of each link's price in `spoken`
    places[traffic.links_of_movers] = traffic.speakers[traffic.links_of_movers]
    places[traffic.lying_links] = entries + np.arange(liars)

    movers = np.flatnonzero(traffic.is_mover).astype(np.uint32)
    starts = traffic.hearing.starts.astype(np.uint32)
    sources = places[traffic.hearing.sources].astype(np.uint32)
    opinions = np.empty((len(lies) + 1, entries))
    opinions[0] = present
    rows = _fill_opinions(
        build_truth(task, audit), movers, starts, sources, get_trim(task), spoken, lies, opinions
    )
    return opinions, list(map(Tally._make, rows))


@compiled
def _fill_opinions(
    truth: Truth,
    movers: Places,
    starts: Places,
    sources: Places,
    trim: int,
    spoken: Values,
    lies: Values,
    opinions: Values,
) -> list[Row]:
    """Compute the opinions after the first row, and return the tally of each of these rounds.

    Parameters
    ----------
    movers, starts, sources, trim
        As in `average_opinions`, but with the entries of all deals in one row. `sources` has places in `spoken`.
    spoken
        Room for the opinions and the lies of one round, followed by the prices that never change.
    lies : (rounds, lies) array
        The lies that arrive in each round.
    opinions : (rounds + 1, deals * n) array
    """
    entries = opinions.shape[1]
    ledgers = opinions.reshape(len(opinions), len(truth.prices), -1)
    ranked = np.empty(len(starts))
    rows = []
    for past in range(len(lies)):
        now = opinions[past + 1]
        for entry in range(entries):
            spoken[entry] = now[entry] = opinions[past, entry]
        for lie in range(lies.shape[1]):
            spoken[entries + lie] = lies[past, lie]

        if trim < 0:
            average_all(movers, starts, sources, spoken, now)
        else:
            average_trimmed(movers, starts, sources, spoken, now, trim, ranked)
        rows.append(tally_entries(truth, ledgers[past], ledgers[past + 1]))
    return rows
