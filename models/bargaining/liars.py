"""Traitors in negotiations: their false reservation values and false bids.

A traitor is a dishonest party, and its conduct defines how it lies. The traitor claims a profile, which may be false;
see `claims.py`. Some conducts also change the traitor's bids: they choose the utility that the traitor asks for, and
the traitor offers an outcome that is worth at least this utility.

A false claim is never caught. A traitor is caught only if it defaults on a deal, cites an unsigned offer, or has a
conduct that can be silent and leaves without an offer. With `single-text`, only the conduct `silent` counts as silence,
and only if the session has no deal.
"""

from collections.abc import Collection, Sequence
from itertools import chain

import numpy as np
from pydantic import Field

from ...agents.bargaining.profile import Profile
from ...agents.bargaining.tactics import Tactic
from ...agents.bargaining.tactics.fair import Fair
from ...agents.bargaining.view import Act, Answer, SessionResult, View
from ...agents.conducts import Conduct
from ...agents.conducts import View as Quoting
from ...agents.conducts._crashes import changes_quotes, crashes_after, resolve_crash
from ...core.fields import Proportion
from .claims import claim_profiles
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
    lies = claim_profiles(conduct, true, domain, bluffs_as_prices=is_discounted and not has_speakers)

    claimed = [list(session) for session in profiles]
    for (session, seat), profile in zip(places, lies, strict=True):
        claimed[session][seat] = profile

    played = [list(session) for session in tactics]
    if not conduct.quotes:
        return played, claimed

    for node in sorted(traitors):
        own_places = [(session, seat) for session, seat in places if seats[session][seat] == node]
        for position, (session, seat) in enumerate(own_places):
            honest = tactics[session][seat]
            turn = position / max(len(own_places) - 1, 1)  # lets a conduct treat its partners differently
            if changes_quotes(conduct, 1):  # a later crash overrules no offer
                honest = honest.overruled()
            played[session][seat] = Lying(honest=honest, accept=honest.accept, conduct=conduct, turn=turn)
    return played, claimed


class Lying(Tactic):
    """The tactic of a traitor: a conduct changes the bids of an honest tactic.

    If the conduct chooses silence, the party leaves. If the honest tactic speaks or has no `bid`, the conduct changes
    only its offers. Its texts, its acceptances and its decisions to leave stay as they are, except that `fair` also
    accepts what is as good as its changed offer. Until a crash, the honest tactic makes all moves. An answer comes one
    step before the counteroffer, so a party can still accept an offer in the last step before its crash, but it leaves
    instead of making a counteroffer.
    """

    honest: Tactic = Field(description="tactic that the party would use if it were honest")
    conduct: Conduct = Field(description="conduct that changes the bids")
    turn: Proportion = Field(
        0.0, description="position of this session among the party's sessions, from 0 (first) to 1 (last)"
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
        if offer is not None and crashes_after(self.conduct, view.round):
            act, text = self._copy_before_crash(view).changed(view, offer, act, text)
            return (Answer.LEAVE, "") if _is_counteroffer(view, act) else (act, text)

        outcome = offer if isinstance(act, Answer) else act
        if act is Answer.LEAVE or outcome is None or self._is_honest(view):
            return act, text

        demand = self._choose_demand(view, outcome)
        if np.isnan(demand):
            return Answer.LEAVE, ""
        if act is Answer.ACCEPT or demand == view.profile.utilities[outcome]:
            return act, text
        return int(view.profile.above(demand)), text  # the reservation value is no limit for such a tactic

    def _copy_before_crash(self, view: View) -> "Lying":
        """Return this tactic with the conduct of the step in which the party answers."""
        return self.model_copy(update={"conduct": resolve_crash(self.conduct, view.round)})

    def _is_honest(self, view: View) -> bool:
        return not changes_quotes(self.conduct, view.round + 1)

    def _choose_demand(self, view: View, bid: int | None = None) -> float:
        """Return the utility that the party asks for instead of its honest bid; NaN if the party is silent."""
        profile = view.profile
        honest_bid = self.honest.bid(view) if bid is None else bid

        # A conduct quotes to many listeners at once, so each number becomes an array for a single listener.
        low = np.array([profile.reservation])
        high = np.array([profile.best])
        heard = np.array([profile.utilities[view.heard[-1]]]) if view.heard else low
        own = np.array([profile.utilities[honest_bid]])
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
            turn=np.array([self.turn]),
            luck=np.array([view.luck]),
        )
        return float(self.conduct.quote(quoting)[0])

    def bid(self, view: View) -> int:
        """Return an outcome that is worth at least the reservation value and the utility that the party asks for."""
        if self._is_honest(view):
            return self.honest.bid(view)
        return _find_offer_above(view.profile, self._choose_demand(view))

    def least(self, view: View, bid: int) -> float:
        """Return the utility with which the honest tactic compares offers if its own next bid is `bid`."""
        return self.honest.least(view, bid)

    def approves(self, view: View, text: int, standing: int) -> bool:
        """Return the vote of the honest tactic; a silent party always votes against the text."""
        if self._is_honest(view):
            return self.honest.approves(view, text, standing)
        can_bid = view.profile.acceptable.size and not self.honest.only_responds
        bid = None if can_bid else text
        return not np.isnan(self._choose_demand(view, bid)) and self.honest.approves(view, text, standing)

    def respond(self, view: View, offer: int | None) -> Act:
        """Return the party's response to an offer; a silent party leaves."""
        if offer is not None and crashes_after(self.conduct, view.round):
            act = self._copy_before_crash(view).respond(view, offer)
            return Answer.LEAVE if _is_counteroffer(view, act) else act

        if self._is_honest(view):
            return self.honest.respond(view, offer)
        if self.speaks or self.honest.only_responds:
            return self._change_response(view, offer)
        if not view.profile.acceptable.size:  # there is no bid, but the offer can still be good enough
            act, _ = self.changed(view, offer, super().respond(view, offer))
            return act

        demand = self._choose_demand(view)
        if np.isnan(demand):
            return Answer.LEAVE
        return self.answer(view, offer, _find_offer_above(view.profile, demand))

    def _change_response(self, view: View, offer: int | None) -> Act:
        """Return the response of a tactic without a `bid`, after the conduct has changed its offer."""
        honest_act, text = self.honest.say(view, offer)
        act, _ = self.changed(view, offer, honest_act, text)
        if isinstance(act, Answer) or act == honest_act:
            return act

        # `fair` has compared the rival's offer with a counteroffer that it will not make
        is_fair = type(self.honest).respond is Fair.respond
        return self.answer(view, offer, act) if is_fair else act


def _is_counteroffer(view: View, act: Act) -> bool:
    """Return whether a response is an offer for a further round. At the deadline, an offer is only a rejection."""
    return not isinstance(act, Answer) and view.round != view.deadline


def _find_offer_above(profile: Profile, demand: float) -> int:
    """Return the worst outcome that is worth at least the reservation value and the given utility."""
    return int(profile.above(max(demand, profile.reservation)))
