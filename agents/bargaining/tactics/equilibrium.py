"""Play the subgame-perfect equilibrium of alternating offers.

**Tactic.** A party that refuses an offer can expect the discounted utility of its own next offer. It therefore accepts
every offer that is worth at least as much, and refuses all others. When it makes an offer, it chooses its best outcome
among those that the rival accepts. It leaves if it can only lose by waiting. With a deadline, the offers follow by
backward induction from the last round (Stahl). Without a deadline, they are the limit of backward induction
(Rubinstein). The utility of no deal is discounted in the same way as the utility of a deal. If the negotiation can
break off after each round, parties expect less from waiting. Preferences, discount factors and this risk are common
knowledge. The tactic needs sessions of two parties.
**Effect.** Two parties with this tactic agree in the first round, if an outcome is acceptable to both and no acceptable
outcome has a negative utility. Discounting shrinks a negative utility, too, which rewards delay. If they divide a pie
without a deadline and have the discount factors d1 and d2, the party that offers first gets ``(1 - d2) / (1 - d1 d2)``.
A risk p has the same effect as multiplying both factors by 1 - p. If the pie can be cut only in steps of s, the party's
share differs from this value by at most ``s (1 + d2) / (1 - d1 d2)``. The difference can be greater than s, because
rounding in one round also changes the offers in the rounds before it.
**Defaults.** If all parties have this tactic and waiting is costly, a negotiation has no deadline. `pie` and `trade`
then get a grid on which rounding changes a share by at most 0.002, but the grids of a run have at most a million steps
together. With traitors, or if a deal may be impossible, the default deadline comes when 0.1 % of the gain is left.
**Names.** Rubinstein bargaining, Stahl's finite game, subgame-perfect equilibrium, backward induction.

References
----------
.. [1] A. Rubinstein, "Perfect equilibrium in a bargaining model", Econometrica 50 (1982) 97-109, doi:10.2307/1912531.
.. [2] I. Stahl, "Bargaining Theory", Stockholm School of Economics 1972.
"""

from collections.abc import Callable
from typing import ClassVar

import numpy as np

from ..profile import Profile, once_a_pair
from ..view import Act, Answer, View
from . import Tactic, frontier

__all__ = ["Equilibrium"]


class Equilibrium(Tactic):
    """Offer the rival as much as it can expect if it refuses."""

    needs_rivals: ClassVar[bool] = True
    needs_discounting: ClassVar[bool] = True

    def bid(self, view: View) -> int:
        """Return the party's best outcome among those that the rival accepts."""
        offers = _find_offers_by_induction(view.profile, view.rivals[0], view.break_off)
        known = len(offers)

        # Without a deadline, offers can have two limits: one for even and one for odd numbers of remaining rounds.
        # Assume an even number: both parties then ask for the smaller limit, and agree at once.
        rounds_left = 2 * known if view.deadline is None else max(view.deadline - view.round, 1)
        if rounds_left > known:  # from here on, the last two offers alternate
            rounds_left = known - (rounds_left - known) % 2
        offer = offers[rounds_left - 1]

        acceptable = view.profile.utilities[offer] >= view.profile.reservation
        return offer if acceptable else int(view.profile.order[0])  # no outcome is acceptable to both

    def respond(self, view: View, offer: int | None) -> Act:
        """Return the party's answer or offer. The party leaves if it can only lose by waiting."""
        act = super().respond(view, offer)
        if isinstance(act, Answer):
            return act

        profile, rival = view.profile, view.rivals[0]
        agrees = rival.utilities[act] >= rival.reservation
        if agrees and offer is None:  # the offer is made at once
            return act

        utility = float(profile.utilities[act]) if agrees else profile.reservation
        later = _compute_continuation_value(profile, utility, view.break_off)
        return Answer.LEAVE if later < profile.reservation - profile.rounding else act

    def least(self, view: View, bid: int) -> float:
        """Return the expected utility of the party's next offer, or the reservation value after the last round."""
        if view.deadline is not None and view.round >= view.deadline:
            return view.profile.reservation
        return _compute_continuation_value(view.profile, float(view.profile.utilities[bid]), view.break_off)

    @staticmethod
    def measure_last_mover_advantage(
        profile: Profile, rival: Profile, deadline: int | None, risk: float
    ) -> float:
        """Return how much one round less changes the party's opening demand, as a share of its greatest possible gain.

        The result is 0 in Rubinstein's game, which has neither a deadline nor a grid.
        """
        offers = _find_offers_by_induction(profile, rival, risk)[:deadline]
        demands = profile.utilities[list(offers)]
        greatest_gain = demands[0] - profile.reservation  # that of an ultimatum
        return float(np.ptp(demands[-2:]) / greatest_gain) if greatest_gain > 0 else 0.0


def _compute_continuation_value(profile: Profile, utility: float, risk: float) -> float:
    """Return the value of a utility in the next round, which the party reaches unless the negotiation breaks off."""
    return risk * profile.reservation + (1 - risk) * profile.discount * utility


@once_a_pair
def _find_offers_by_induction(profile: Profile, rival: Profile, risk: float = 0.0) -> tuple[int, ...]:
    """Return the party's offers if 1, 2, ... rounds remain, until the offers repeat.

    The sequence ends when the offers are the same as with two rounds fewer. It always ends, because two more rounds can
    change an offer in only one direction. If the number of rounds is even, the offer never gets worse for its proposer.
    If the number is odd, the offer never gets better. The last offers for even and odd numbers can differ if
    outcomes are discrete or if waiting costs nothing.
    """
    find_own_offer = _build_offer_search(profile, rival)
    find_rival_offer = _build_offer_search(rival, profile)

    # In the last round, the responder accepts its reservation value. Before, it also needs the value of waiting.
    offers = [(find_own_offer(rival.reservation), find_rival_offer(profile.reservation))]
    while len(offers) < 3 or offers[-1] != offers[-3]:
        own_offer, rival_offer = offers[-1]
        own_value = _compute_continuation_value(profile, float(profile.utilities[own_offer]), risk)
        rival_value = _compute_continuation_value(rival, float(rival.utilities[rival_offer]), risk)

        own_threshold = max(profile.reservation, own_value - profile.rounding)
        rival_threshold = max(rival.reservation, rival_value - rival.rounding)
        offers.append((find_own_offer(rival_threshold), find_rival_offer(own_threshold)))
    return tuple(own_offer for own_offer, _ in offers)


def _build_offer_search(profile: Profile, rival: Profile) -> Callable[[float], int]:
    """Return a function that finds the party's best outcome among those worth at least a given utility to the rival."""
    outcomes = frontier(profile, rival)
    worth = rival.utilities[outcomes]
    return lambda least: int(outcomes[min(int(np.searchsorted(worth, least)), len(outcomes) - 1)])
