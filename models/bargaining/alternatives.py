"""Alternatives: sessions that depend on each other, because parties can sign only some of their deals.

A party's outside option in a session is the gain that it would give up for a deal in this session. With k free places,
this is the k-th best gain among the latest offers in its other open sessions, and at least 0.

Reported offers start a price war on the side whose offers become acceptable first, even if this side is scarce.
Suppose that three firms, which value a worker at 80, compete for two applicants whose reservation wage is 30. The
stable wage is 80, but each firm counts on both applicants, so the applicants undercut each other, down to 30 with
``deadline=1000``. accord warns if such parties keep less than a quarter of their `stable_low`.

With a capacity and without roles, all parties use `tactic`, even if the capacity does not bind. The column `rivals`
then names the tactic that was played. If a capacity binds, theoretical gains such as `honest_due` are missing.
"""

from bisect import bisect_left, insort
from collections import Counter
from collections.abc import Mapping, Sequence
from itertools import chain
from typing import Literal

from ...agents.conducts import Conduct
from ...agents.conducts.inventing import Inventing
from ..deals.deal import Deal, Ending
from .session import Table

__all__ = ["Alternatives", "RivalOffers", "has_binding_capacity"]

RivalOffers = Literal["hidden", "told", "signed"]

_RULES = (
    " A party can sign only a limited number of deals. If it has signed enough with others, this negotiation ends "
    "without a deal. If the last offer is rejected, its author can still accept the offer before it."
)


def has_binding_capacity(seats: Sequence[Sequence[int]], capacities: Sequence[float]) -> bool:
    """Return whether some party has more sessions than places for deals.

    >>> has_binding_capacity([(0, 1), (0, 2)], [1, 1, 1]), has_binding_capacity([(0, 1), (0, 2)], [2, 1, 1])
    (True, False)
    """
    return any(count > capacities[node] for node, count in Counter(chain(*seats)).items())


class Alternatives:
    """The free places and the rival offers of all parties. All sessions have two parties.

    Parameters
    ----------
    tables
        The sessions, which have no offers yet.
    capacities
        The greatest number of deals of each party, by node.
    rival_offers
        What a party learns about the outside option of the other one.
    lies
        For each traitor, its conducts in the order in which they apply.
    """

    def __init__(
        self,
        tables: Sequence[Table],
        capacities: Sequence[float],
        rival_offers: RivalOffers,
        lies: Mapping[int, Sequence[Conduct]] | None = None,
    ) -> None:
        self._tables = tables
        self._free_places = list(capacities)
        self._rival_offers = rival_offers
        self._lies = lies or {}

        self._sessions: list[list[int]] = [[] for _ in capacities]  # by node
        for index, table in enumerate(tables):
            for node in table.nodes:
                self._sessions[node].append(index)

        # What a party would gain from the latest offer to it, (sessions, seats); 0 for a loss or without an offer.
        self._standing_gains = [[0.0, 0.0] for _ in tables]
        # The same gains by node, for open sessions only. They ascend, so that an outside option needs no search.
        self._sorted_gains = [[0.0] * len(sessions) for sessions in self._sessions]

        if has_binding_capacity([table.nodes for table in tables], capacities):
            for table in tables:
                table.rules += _RULES
                table.transcript.rules = table.rules

    def prepare_round(self, index: int) -> Sequence[int]:
        """Give a session its outside options for a round. Return the nodes that cannot prove what they tell.

        If a party has the capacity 0, the session closes instead.
        """
        table = self._tables[index]
        first, second = table.nodes
        if not (self._free_places[first] and self._free_places[second]):
            table.closed(Ending.OUTBID, 0)
            return ()

        first_gain, second_gain = self._standing_gains[index]
        true = self._find_outside_option(first, first_gain), self._find_outside_option(second, second_gain)
        told = true
        if first in self._lies or second in self._lies:
            told = self._tell_outside_option(table, 0, true[0]), self._tell_outside_option(table, 1, true[1])

        if self._rival_offers == "signed":  # an invented offer has no signature, so nobody believes it
            table.consider(true, true)
            return [node for seat, node in enumerate(table.nodes) if told[seat] > true[seat]]
        table.consider(true, told if self._rival_offers == "told" else (0.0, 0.0))
        return ()

    def _find_outside_option(self, node: int, gain_here: float) -> float:
        """Return the outside option of a party in a session, given its gain from the latest offer there."""
        gains = self._sorted_gains[node]
        free_places = self._free_places[node]
        if len(gains) <= free_places:  # the party can sign all its deals, and gives up none
            return 0.0

        # If this session is among the k best, the k-th best of the others is one place further down.
        kth_best = -int(free_places)
        return gains[kth_best - 1] if gain_here >= gains[kth_best] else gains[kth_best]

    def _tell_outside_option(self, table: Table, seat: int, option: float) -> float:
        """Return the outside option that a party claims to have, given its true one."""
        profile = table.profiles[seat]
        for lie in self._lies.get(table.nodes[seat], ()):
            if isinstance(lie, Inventing):
                option = lie.tells(option, profile.best - profile.reservation)
        return option

    def note_round(self, index: int) -> Sequence[Table]:
        """Take note of the round that a session has played. Return the sessions that its deal ends as outbid."""
        table = self._tables[index]
        if table.deal is not None:
            outbid = self._take_places(table.deal)
            for closed in (index, *outbid):
                self._withdraw_offers(closed)
            return [self._tables[other] for other in outbid]

        _, proposers, outcomes = table.transcript.offers  # each round has one offer
        receiver = 1 - proposers[-1]
        gain = table.worth(receiver, outcomes[-1]) - table.profiles[receiver].reservation
        if gain <= 0:
            gain = 0.0

        standing = self._standing_gains[index]
        if gain != standing[receiver]:
            gains = self._sorted_gains[table.nodes[receiver]]
            del gains[bisect_left(gains, standing[receiver])]
            insort(gains, gain)
            standing[receiver] = gain
        return ()

    def _take_places(self, deal: Deal) -> list[int]:
        """Let a signed deal take a place of each party, even if it is broken. Return the sessions that it outbids."""
        if deal.outcome is None:
            return []

        outbid = []
        for node in deal.parties:
            self._free_places[node] -= 1
            if self._free_places[node] != 0:
                continue
            for index in self._sessions[node]:
                if self._tables[index].deal is None:
                    self._tables[index].closed(Ending.OUTBID, deal.round)
                    outbid.append(index)
        return outbid

    def _withdraw_offers(self, index: int) -> None:
        """Remove the offers of a closed session from the outside options of its parties."""
        for node, gain in zip(self._tables[index].nodes, self._standing_gains[index], strict=True):
            gains = self._sorted_gains[node]
            del gains[bisect_left(gains, gain)]

    def finalise_results(self, deals: Sequence[Deal]) -> list[Deal]:
        """Return the results of all sessions after the last round, in the same order.

        A session that reached the deadline is outbid, too, if one of its parties became full later in this round.
        """
        outbid = {}
        for table in self._tables:
            has_places = all(self._free_places[node] for node in table.nodes)
            if table.ending is Ending.DEADLINE and not has_places:
                outbid[table.nodes] = table.closed(Ending.OUTBID, table.latest)
        return [outbid.get(deal.parties, deal) for deal in deals]
