"""Both parties make offers at the same time, and either concede or repeat their last offer.

**Procedure.** In each round, both parties make an offer at the same time. If a party values the other party's offer at
least as much as its own, the other party's offer becomes the deal. If this is true for both parties, one of the two
offers is drawn at random. A party concedes if its new offer is worth less to itself than its previous offer (Endriss
calls this an egocentric concession). If a new offer is not a concession, the party's previous offer replaces it, unless
that offer is now worth less to the party than no deal. The negotiation fails after a round in which no party concedes.
**Guarantee.** The negotiation ends after at most as many rounds as there are outcomes. A deal gives each party at least
the utility of its own last offer.
**Tactics.** There is no default, because a tactic that concedes late gets stuck. Choose `zeuthen`, which needs complete
information; `micro` needs none, but can miss deals. Unless you set `rivals`, both parties play your `tactic`.
**Cost.** Two offers in each round.
**Names.** Monotonic concession protocol (MCP).

References
----------
.. [1] J. S. Rosenschein, G. Zlotkin, "Rules of Encounter", MIT Press 1994.
.. [2] U. Endriss, "Monotonic concession protocols for multilateral negotiation", AAMAS 2006, 392-399,
       doi:10.1145/1160633.1160702.
"""

from typing import NamedTuple

from ....agents.bargaining.view import Answer
from ....core.errors import InputError
from ...deals.deal import Ending
from ..session import Table
from . import Stepwise

__all__ = ["MonotonicConcession"]


class _State(NamedTuple):
    """The number of the next round, and the standing offer of each party."""

    round: int
    standing: list[int]


class MonotonicConcession(Stepwise):
    """The monotonic concession protocol."""

    @property
    def rules(self) -> str:
        """The rules in words that address a party."""
        return (
            "In each round, both parties make an offer at the same time. If an offer gives the other party at least "
            "as many points as its own offer, it is the deal; if both offers do, one is drawn at random. A new offer "
            "counts only if it gives you fewer points than your last offer, or if your last offer is worse for you "
            "than no deal. Otherwise, your last offer stands. If both offers stay the same, or a party leaves, there "
            "is no deal."
        )

    def check(self, parties: int) -> None:
        """Raise InputError unless there are two parties."""
        if parties != 2:
            raise InputError(
                f"procedure=monotonic-concession is for two parties, but the domain has {parties}",
                "use procedure=alternating-offers",
                changes=[("procedure", "alternating-offers")],
            )

    def play(self, table: Table) -> None:
        """Play one round. The session ends if there is a deal, a party leaves, or neither party concedes."""
        number, standing = table.state if isinstance(table.state, _State) else _State(0, [])
        acts = [table.respond(seat, None, number) for seat in table.seats]
        if any(act is Answer.LEAVE for act in acts):
            table.closed(Ending.LEFT, number)
            return

        offers = [act for act in acts if isinstance(act, int)]
        for seat, previous in enumerate(standing):
            is_concession = table.worth(seat, offers[seat]) < table.worth(seat, previous)
            if not is_concession and table.pays(seat, previous, number):
                offers[seat] = previous
        for seat, offer in enumerate(offers):
            table.offered(number, seat, offer)

        first_offer, second_offer = offers
        accepted = []
        if table.worth(0, second_offer) >= table.worth(0, first_offer):
            accepted.append(second_offer)
        if table.worth(1, first_offer) >= table.worth(1, second_offer):
            accepted.append(first_offer)

        if accepted:
            outcome = accepted[int(table.luck() * len(accepted))]
            table.closed(Ending.AGREED, number, outcome)
        elif offers == standing:
            table.closed(Ending.STUCK, number)
        elif table.goes_on(number):
            table.state = _State(number + 1, offers)
