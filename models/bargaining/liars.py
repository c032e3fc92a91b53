"""Traitors in negotiations: their false reservation values and false bids.

A traitor is a dishonest party, and its conduct defines how it lies. The traitor claims a reservation value, which may
be false. In the domain `trade`, `misreport` changes the value or the cost instead. Some conducts also change the
traitor's bids: they choose the utility that the traitor asks for, and the traitor offers an outcome that is worth at
least this utility.
"""

from collections.abc import Collection, Sequence
from dataclasses import replace
from typing import Any

import numpy as np
from pydantic import Field

from ...agents.bargaining.profile import Profile
from ...agents.bargaining.tactics import Tactic
from ...agents.bargaining.view import Act, Answer, SessionResult, View
from ...agents.conducts import Claims, Conduct
from ...agents.conducts import View as Quoting
from ...agents.conducts.misreport import Misreport
from .domains import Domain
from .domains.trade import Trade

__all__ = ["Lying", "lies"]


def lies(
    conduct: Conduct,
    traitors: Collection[int],
    seats: Sequence[Sequence[int]],
    tactics: Sequence[Sequence[Tactic]],
    profiles: Sequence[Sequence[Profile]],
    domain: Domain | None = None,
) -> tuple[list[list[Tactic]], list[list[Profile]]]:
    """Return the tactics and the claimed profiles of all parties in each session.

    The results differ from the arguments only in the traitors' entries.

    Parameters
    ----------
    seats, tactics, profiles
        For each session, the nodes of the parties, their honest tactics and their true profiles.
    domain
        The domain of the profiles.
    """
    using, claimed = [list(each) for each in tactics], [list(each) for each in profiles]
    lying = [
        (table, seat)
        for table, nodes in enumerate(seats)
        for seat, node in enumerate(nodes)
        if node in traitors
    ]
    true = [claimed[table][seat] for table, seat in lying]
    false = true
    for single in conduct.singles:
        if isinstance(single, Misreport) and isinstance(domain, Trade):
            false = _with_false_limits(single, domain, false)
        elif single.defines("claim"):
            false = _with_false_reservations(single, true, false)
    for (table, seat), profile in zip(lying, false, strict=True):
        claimed[table][seat] = profile
    if conduct.quotes:
        tables = {node: [at for at in lying if seats[at[0]][at[1]] == node] for node in sorted(traitors)}
        for places in tables.values():
            for number, (table, seat) in enumerate(places):
                turn = number / max(len(places) - 1, 1)
                using[table][seat] = Lying(
                    honest=using[table][seat].overruled(),
                    accept=using[table][seat].accept,
                    conduct=conduct,
                    turn=turn,
                )
    return using, claimed


def _with_false_reservations(conduct: Conduct, true: list[Profile], profiles: list[Profile]) -> list[Profile]:
    """Return the profiles with the reservation values that a conduct claims. `true` has the profiles without lies."""
    reservations = [profile.reservation for profile in true]
    claims = Claims(
        truth=np.array([profile.reservation for profile in profiles]),
        buys=np.zeros(len(profiles), dtype=np.bool_),
        low=np.minimum([profile.utilities.min() for profile in profiles], reservations),
        high=np.maximum([profile.best for profile in profiles], reservations),
    )
    claimed = zip(profiles, conduct.claim(claims).tolist(), strict=True)
    return [replace(profile, reservation=reservation) for profile, reservation in claimed]


def _with_false_limits(conduct: Conduct, trade: Trade, profiles: list[Profile]) -> list[Profile]:
    """Return the profiles of buyers and sellers with the values and costs that a conduct claims."""
    limits = np.array([trade.limit(profile) for profile in profiles])
    claims = Claims(
        truth=limits,
        buys=np.array([profile.name == "buyer" for profile in profiles], dtype=np.bool_),
        low=np.minimum(limits, trade.ends[0]),
        high=np.maximum(limits, trade.ends[1]),
    )
    claimed = zip(profiles, conduct.claim(claims).tolist(), strict=True)
    return [trade.with_limit(profile, limit) for profile, limit in claimed]


class Lying(Tactic):
    """The tactic of a traitor: a conduct changes the bids of an honest tactic.

    If the conduct chooses silence, the party leaves. If the honest tactic speaks or has no `bid`, the conduct changes
    only its offers. Its texts, its acceptances and its decisions to leave stay as they are.
    """

    honest: Tactic = Field(description="tactic that the party would use if it were honest")
    conduct: Conduct = Field(description="conduct that changes the bids")
    turn: float = Field(
        0.0,
        ge=0,
        le=1,
        description="position of this session among the party's sessions, from 0 (first) to 1 (last)",
    )

    @property
    def speaks(self) -> bool:
        """Whether the honest tactic speaks."""
        return self.honest.speaks

    @property
    def follows_session(self) -> bool:
        """Whether the honest tactic follows its session."""
        return self.honest.follows_session

    def begin_session(self, view: View) -> None:
        """Tell the honest tactic that the session begins."""
        self.honest.begin_session(view)

    def end_session(self, result: SessionResult) -> None:
        """Tell the honest tactic the result."""
        self.honest.end_session(result)

    def say(self, view: View, offer: int | None) -> tuple[Act, str]:
        """Ask the honest tactic once, and let the conduct change its offer. A silent party leaves without a word."""
        return self.changed(view, offer, *self.honest.say(view, offer))

    def changed(self, view: View, offer: int | None, act: Act, text: str = "") -> tuple[Act, str]:
        """Return what the conduct makes of an honest move and its text."""
        meant = offer if isinstance(act, Answer) else act
        if act is Answer.LEAVE or meant is None:
            return act, text
        aspired = self._aspired(view, meant)
        if np.isnan(aspired):
            return Answer.LEAVE, ""
        if act is Answer.ACCEPT or aspired == view.profile.utilities[meant]:
            return act, text
        return int(view.profile.above(aspired)), text  # the reservation value is no limit for such a tactic

    def _aspired(self, view: View, bid: int | None = None) -> float:
        """Return the utility that the party asks for instead of its honest bid; NaN if the party is silent."""
        profile = view.profile

        def one(value: float) -> Any:
            return np.array([value])

        low, high = one(profile.reservation), one(profile.best)
        heard = one(profile.utilities[view.heard[-1]]) if view.heard else low
        own = one(profile.utilities[self.honest.bid(view) if bid is None else bid])
        quoting = Quoting(
            step=view.round + 1,
            own=own,
            opening=high,
            listener=heard,
            low=low,
            high=high,
            honest_low=low,
            honest_high=high,
            honest_mean=heard,
            turn=one(self.turn),
            luck=one(view.luck),
        )
        return float(self.conduct.quote(quoting)[0])

    def bid(self, view: View) -> int:
        """Return an outcome that is worth at least the reservation value and the utility that the party asks for."""
        return _least_above(view.profile, self._aspired(view))

    def least(self, view: View, bid: int) -> float:
        """Return the utility with which the honest tactic compares offers if its own next bid is `bid`."""
        return self.honest.least(view, bid)

    def approves(self, view: View, text: int, standing: int) -> bool:
        """Return the vote of the honest tactic; a silent party always votes against the text."""
        bid = text if self.honest.only_responds else None
        return not np.isnan(self._aspired(view, bid)) and self.honest.approves(view, text, standing)

    def respond(self, view: View, offer: int | None) -> Act:
        """Return the party's response to an offer; a silent party leaves."""
        if self.speaks or self.honest.only_responds:
            return self.say(view, offer)[0]
        aspired = self._aspired(view) if view.profile.acceptable.size else np.nan
        return (
            Answer.LEAVE
            if np.isnan(aspired)
            else self.answer(view, offer, _least_above(view.profile, aspired))
        )


def _least_above(profile: Profile, aspired: float) -> int:
    """Return the worst outcome that is worth at least the reservation value and the given utility."""
    return int(profile.above(max(aspired, profile.reservation)))
