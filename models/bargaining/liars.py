"""Traitors in negotiations: their false reservation values and false bids.

A traitor is a dishonest party, and its conduct defines how it lies. The traitor claims a profile, which may be false;
see `claims.py`. Some conducts also change the traitor's bids: they choose the utility that the traitor asks for, and
the traitor offers an outcome that is worth at least this utility. It accepts an offer if and only if the offer meets
this demand, whatever its honest tactic would accept.

A false claim is never caught. A traitor is caught only if it defaults on a deal, cites an unsigned offer, or has a
conduct that can be silent and leaves without an offer. With `single-text`, only the conduct `silent` counts as silence,
and only if the session has no deal.
"""

from collections import defaultdict
from collections.abc import Collection, Sequence
from functools import cached_property
from itertools import chain
from math import isnan

from pydantic import Field

from ...agents.bargaining.profile import Profile
from ...agents.bargaining.tactics import Tactic
from ...agents.bargaining.view import Act, Answer, SessionResult, View
from ...agents.conducts import Conduct
from ...agents.conducts._crashes import changes_quotes, resolve_crash
from ...core.fields import Proportion
from .claims import claim_profiles
from .demands import Demands
from .domains import Domain

__all__ = ["Lying", "apply_lies"]


def apply_lies(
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
    places = []  # the session and the seat of each traitor
    for session, nodes in enumerate(seats):
        places += [(session, seat) for seat, node in enumerate(nodes) if node in traitors]

    is_discounted = any(profile.discount < 1 for profile in chain(*profiles))
    # A false price would change the questions to a speaker, and so make its recorded answers useless.
    has_speakers = any(tactic.speaks for tactic in chain(*tactics))
    true = [profiles[session][seat] for session, seat in places]
    owners = [seats[session][seat] for session, seat in places]
    lies = claim_profiles(conduct, owners, true, domain, bluffs_as_prices=is_discounted and not has_speakers)

    claimed = [list(session) for session in profiles]
    for (session, seat), profile in zip(places, lies, strict=True):
        claimed[session][seat] = profile

    played = [list(session) for session in tactics]
    if not conduct.quotes:
        return played, claimed

    places_by_node = defaultdict(list)
    for session, seat in places:
        places_by_node[seats[session][seat]].append((session, seat))

    overrules_offers = changes_quotes(conduct, 1)  # a later crash overrules none
    for node, own_places in places_by_node.items():
        for position, (session, seat) in enumerate(own_places):
            honest = tactics[session][seat]
            turn = position / max(len(own_places) - 1, 1)  # lets a conduct treat its partners differently
            if overrules_offers:
                honest = honest.overruled()
            played[session][seat] = Lying(
                honest=honest, accept=honest.accept, conduct=conduct, turn=turn, node=node
            )
    return played, claimed


class Lying(Tactic):
    """The tactic of a traitor: a conduct changes the bids of an honest tactic.

    The conduct's demand decides both what the party offers and what it accepts. The honest tactic decides on an offer
    only if the conduct repeats its demands. If the conduct chooses silence, the party leaves. A tactic that speaks or
    has no `bid` can also leave, unless the offer meets the demand. Until a crash, the honest tactic makes all moves. An
    answer comes one step before the counteroffer, so a party can still accept an offer in the last step before its
    crash, but it leaves instead of making a counteroffer.
    """

    honest: Tactic = Field(description="tactic that the party would use if it were honest")
    conduct: Conduct = Field(description="conduct that changes the bids")
    turn: Proportion = Field(
        0.0, description="position of this session among the party's sessions, from 0 (first) to 1 (last)"
    )
    node: int = Field(0, description="node of the traitor")

    @cached_property
    def _accepted(self) -> list[int]:
        """The offers that the honest tactic would have accepted in this session."""
        return []

    @cached_property
    def _demands(self) -> Demands:
        return Demands(self.conduct, self.turn, self.node)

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
        """Ask the honest tactic once, and let the conduct change its move. A silent party leaves without a word."""
        return self.changed(view, offer, *self.honest.say(view, offer))

    def changed(self, view: View, offer: int | None, act: Act, text: str = "") -> tuple[Act, str]:
        """Return what the conduct makes of an honest move and its text."""
        if offer is not None and self._demands.crashes_before_offer(view):
            act, text = self._copy_before_crash(view).changed(view, offer, act, text)
            return (Answer.LEAVE, "") if _is_counteroffer(view, act) else (act, text)

        if self._demands.is_honest(view) or (offer is None and isinstance(act, Answer)):
            return act, text

        move = self._overrule_move(view, offer, act, self._infer_bid(view, offer, act))
        are_offers = not isinstance(move, Answer) and not isinstance(act, Answer)
        return move, (text if are_offers or move is act else "")  # the text would announce another answer

    def _infer_bid(self, view: View, offer: int | None, act: Act) -> int:
        """Return the outcome that stands for the honest demand behind a move.

        An answer reveals no bid. A tactic that leaves has conceded nothing, and one that accepts would settle for the
        worst offer that it has accepted so far.
        """
        if not isinstance(act, Answer):
            return act
        if act is Answer.LEAVE or offer is None:
            return int(view.profile.order[0])
        self._accepted.append(offer)
        return min(self._accepted, key=view.profile.utilities.item)

    def _overrule_move(self, view: View, offer: int | None, act: Act, bid: int) -> Act:
        """Return the move that follows from the conduct's demand, given the honest move and the honest bid."""
        profile = view.profile
        demand = self._choose_demand(view, bid)
        if isnan(demand):
            return Answer.LEAVE

        is_accepted = act is Answer.ACCEPT
        is_met = offer is not None and _meets_demand(view, offer, demand, allows_loss=is_accepted)
        keeps_bid = demand == profile.utilities[bid]
        if keeps_bid and (is_met == is_accepted or self._repeats_other_demand(view, offer, bid)):
            return act

        if is_met:
            return Answer.ACCEPT
        if act is Answer.LEAVE:
            return act
        if self.speaks:  # the reservation value is no limit for such a tactic
            return int(profile.above(demand))
        return _find_offer_above(profile, demand) if profile.acceptable.size else Answer.LEAVE

    def _repeats_other_demand(self, view: View, offer: int | None, bid: int) -> bool:
        """Return whether the conduct would also repeat another honest demand, and so does not match `bid` by chance."""
        utilities = view.profile.utilities
        for other in (offer, utilities.argmin(), utilities.argmax()):
            if other is not None and utilities[other] != utilities[bid]:
                return bool(self._choose_demand(view, int(other)) == utilities[other])
        return True

    def find_fixed_bid(self, view: View) -> int | None:
        """Return the outcome that the party offers in every round, given its first view; None if there is none.

        The party then accepts exactly the offers that are as good as this outcome, whatever its honest tactic does.
        """
        profile = view.profile
        is_indifferent = profile.best == profile.ranked[-1]  # the demand then overrules no answer
        demands = Demands(
            self.conduct, self.turn, self.node
        )  # the session would copy `_demands` with its profile
        if is_indifferent or not (demands.is_fixed and self.honest.keeps_to_plan):
            return None

        demand = demands.choose_demand(view, int(profile.order[0]))
        return None if isnan(demand) else _find_offer_above(profile, demand)

    def _copy_before_crash(self, view: View) -> Lying:
        """Return this tactic with the conduct of the step in which the party answers."""
        earlier = self.model_copy(update={"conduct": resolve_crash(self.conduct, view.round)})
        vars(earlier).pop("_demands", None)  # they belong to the other conduct
        return earlier

    def _choose_demand(self, view: View, bid: int | None = None) -> float:
        """Return the utility that the party asks for instead of its honest bid; NaN if the party is silent."""
        return self._demands.choose_demand(view, self.honest.bid(view) if bid is None else bid)

    def bid(self, view: View) -> int:
        """Return an outcome that is worth at least the reservation value and the utility that the party asks for."""
        if self._demands.is_honest(view):
            return self.honest.bid(view)
        return _find_offer_above(view.profile, self._choose_demand(view))

    def least(self, view: View, bid: int) -> float:
        """Return the utility with which the honest tactic compares offers if its own next bid is `bid`."""
        return self.honest.least(view, bid)

    def approves(self, view: View, text: int, standing: int) -> bool:
        """Return the vote of the honest tactic; a silent party always votes against the text."""
        if self._demands.is_honest(view):
            return self.honest.approves(view, text, standing)
        can_bid = view.profile.acceptable.size and not self.honest.only_responds
        bid = None if can_bid else text
        return not isnan(self._choose_demand(view, bid)) and self.honest.approves(view, text, standing)

    def respond(self, view: View, offer: int | None) -> Act:
        """Return the party's response to an offer; a silent party leaves."""
        if offer is not None and self._demands.crashes_before_offer(view):
            act = self._copy_before_crash(view).respond(view, offer)
            return Answer.LEAVE if _is_counteroffer(view, act) else act

        if self._demands.is_honest(view):
            return self.honest.respond(view, offer)
        if self.speaks or self.honest.only_responds:
            return self.say(view, offer)[0]
        if not view.profile.acceptable.size:  # there is no bid, but the offer can still be good enough
            return self.changed(view, offer, super().respond(view, offer))[0]

        bid = int(view.profile.above(view.profile.utilities[self.honest.bid(view)]))
        return self._overrule_move(view, offer, self.answer(view, offer, bid), bid)


def _meets_demand(view: View, offer: int, demand: float, *, allows_loss: bool) -> bool:
    """Return whether an offer is worth the demand. The best outcome meets every demand."""
    profile = view.answering or view.profile
    offered = profile.utilities[offer]
    is_enough = offered >= profile.utilities[profile.above(demand)] - profile.rounding
    return bool(is_enough and (allows_loss or offered >= profile.reservation))


def _is_counteroffer(view: View, act: Act) -> bool:
    """Return whether a response is an offer for a further round. At the deadline, an offer is only a rejection."""
    return not isinstance(act, Answer) and view.round != view.deadline


def _find_offer_above(profile: Profile, demand: float) -> int:
    """Return the worst outcome that is worth at least the reservation value and the given utility."""
    return int(profile.above(max(demand, profile.reservation)))
