"""Concede as much as the rival conceded.

**Tactic.** The party compares two successive offers of the rival by their utility for the party itself. An increase is
a concession, and the party matches it with its next bid. `lag` is the age of this concession, counted in the rival's
offers. There are three ways to compute the utility of the next bid from that of the last bid. *Absolute*: subtract the
increase. *Relative*: multiply by the utility of the older offer, and divide by that of the newer offer. *Averaged*:
compute the same ratio for the latest offer and the offer `lag` steps before it. If the rival withdraws a concession,
the party does the same. Until the rival has made enough offers, the party offers its best outcome. With several
rivals, it compares only the offers of the one that made the latest offer.
**Effect.** The party concedes nothing to a rival that concedes nothing. Two parties with this tactic therefore wait for
each other forever. In the absolute form, the party concedes as much as the rival, or slightly less, because bids are
rounded up to the next outcome. With `trade_off`, it can offer an outcome above its aspiration, which can cancel its
concessions. The ratios were designed for prices. If an offer worth almost nothing is followed by an offer worth little,
the relative concession is large, and the party matches it in full. The party whose first offer is worth less to its
rival therefore gets the better deal. If an offer is worth nothing or less, there is no ratio, and the party repeats its
last bid.
**Names.** Behaviour-dependent (imitative) tactics: relative, random absolute (here without the random part), averaged
tit-for-tat.

References
----------
.. [1] P. Faratin, C. Sierra, N. R. Jennings, "Negotiation decision functions for autonomous agents", Robotics and
       Autonomous Systems 24 (1998) 159-182, doi:10.1016/S0921-8890(98)00029-3.
"""

from collections.abc import Sequence
from itertools import islice
from typing import Literal

from pydantic import Field

from ..view import View
from . import Aspiring

__all__ = ["TitForTat"]


class TitForTat(Aspiring):
    """Concede as much as the rival conceded."""

    kind: Literal["absolute", "relative", "averaged"] = Field(
        "absolute",
        title="Measure of concessions",
        description="measure of a concession: difference of utilities (absolute), or their ratio (relative, averaged)",
    )
    lag: int = Field(
        1,
        ge=1,
        title="Lag of the response (offers)",
        description="age of the matched concession, in offers of the rival; for kind=averaged, distance between the "
        "two compared offers",
    )

    def aspiration(self, view: View) -> float:
        """Return the utility of the party's last bid, reduced by as much as the rival conceded."""
        worth, lag = view.profile.utilities, self.lag
        if not view.mine or len(view.heard) <= lag:
            return view.profile.best

        last = float(worth[view.mine[-1]])
        heard = _list_offers_of_latest_rival(view, lag + 1)
        if len(heard) <= lag:
            return last

        before = float(worth[heard[-lag - 1]])
        after = float(worth[heard[-1 if self.kind == "averaged" else -lag]])
        if self.kind == "absolute":
            return last - (after - before)
        return last * before / after if min(before, after) > 0 else last


def _list_offers_of_latest_rival(view: View, count: int) -> Sequence[int]:
    """Return the offers of the rival that offered last, in order of time. Only the last `count` must be included."""
    if view.transcript is None or len(view.transcript.names) <= 2:
        return view.heard

    _, seats, outcomes = view.transcript.offers
    rival = next(seat for seat in reversed(seats) if seat != view.seat)
    newest_first = (outcomes[place] for place in reversed(range(len(seats))) if seats[place] == rival)
    return list(islice(newest_first, count))[::-1]
