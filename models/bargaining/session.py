"""Table: a bargaining session, in which some parties negotiate one deal.

A procedure decides which party acts next. In `Table.respond`, the table shows this party's tactic a `View`, and gets an
offer or an answer. The table records answers itself. The procedure records an offer with `offered`, because only it
knows when the others hear the offer. It ends a round with `goes_on`, or the session with `closed`.

A *node* identifies a party in the network, and a *seat* identifies it in one session. An *outcome* or *offer* is an
index into the space of possible deals. The argument `number` is always the number of a round, from 0.

A party has three profiles, which often are the same:

- Its true profile, in `bargain.profiles`, determines its payoff.
- Its claimed profile, in `profiles`, includes the lies of a traitor.
- Its current profile adds the outside option to the claimed reservation value. Its tactic sees this profile.

`history.py` stores the moves, and computes what they are worth. `rounds.py` describes a whole step of the model.
"""

from bisect import bisect_right
from collections.abc import Callable, Collection, Sequence
from copy import deepcopy
from typing import NamedTuple

import numpy as np

from ...agents.bargaining.profile import Profile, once_a_pair
from ...agents.bargaining.tactics import Tactic
from ...agents.bargaining.transcript import Kind
from ...agents.bargaining.view import Act, Answer, SessionResult, View
from ...agents.language.records import asking_for, usages
from ...agents.language.speaker import InvalidAnswers, Refused
from ...core.errors import InputError, quote_value
from ..deals.deal import UNANSWERED, Deal, Ending
from .bargain import Bargain
from .history import Discounting, RecordedSession
from .liars import Lying

__all__ = ["Discounting", "OpenMove", "Table", "Waiting"]

_MIN_DISCOUNT = 1e-200  # keeps quotients finite


class OpenMove(NamedTuple):
    """A move for which a run waits: the node of the party, and the arguments that `Tactic.respond` would get."""

    party: int
    view: View
    offer: int | None


class Waiting(Exception):  # noqa: N818  # it is no error
    """Interrupts a round, because a move must come from outside. The same calls continue the round later."""


class _Concessions(NamedTuple):
    """The outcomes by which a party can concede, from its best, and their ascending utilities for the other party."""

    outcomes: list[int]
    rival_utilities: list[float]


class Table(RecordedSession):
    """A bargaining session that asks the tactics of its parties for their moves.

    Parameters
    ----------
    nodes
        Nodes of the parties.
    bargain
        The possible outcomes and the parties' preferences.
    tactics
        Tactic of each party. Each party uses its own copy, so two parties or sessions can share a tactic with state.
    deadline
        Maximum number of rounds; None if there is no limit.
    informed
        Whether each party knows the profiles that the other parties claim to have.
    luck
        Function that returns a new uniform random number in [0, 1).
    break_off
        Probability that the negotiation breaks off after a round without a deal.
    discounting
        "all": the utility of no deal is discounted in the same way as the utility of a deal. "deals": it is constant.
    claimed
        The profiles that the parties claim to have. Each party's tactic uses the party's own claimed profile. By
        default, the claimed profiles are the true profiles of the bargain.
    rules
        The rules of the procedure in words, for tactics that speak.
    shows_utilities
        Whether each party knows the utilities that the other parties claim to have.

    Attributes
    ----------
    speaks : list of bool
        For each party, whether its tactic speaks.
    undercutting : set of int
        The seats that have changed an offer to beat a true rival offer.
    state : object
        What the procedure remembers between moves, such as the standing offer; None before the first move.
    waits_for : collection of int
        The nodes whose moves come from outside. `respond` raises `Waiting` for them until the move is `supplied`.
    open_move : OpenMove, or None
        The move for which the session waits.
    supplied : int, Answer or None
        The act for this move. The session treats it like an act of the party's tactic.
    """

    waits_for: Collection[int] = ()
    uncopied: Collection[int] = ()  # the seats of agents, which keep their own state
    open_move: OpenMove | None = None
    supplied: Act | None = None

    def __init__(
        self,
        nodes: Sequence[int],
        bargain: Bargain,
        tactics: Sequence[Tactic],
        *,
        deadline: int | None,
        informed: bool,
        luck: Callable[[], float],
        break_off: float = 0.0,
        discounting: Discounting = "all",
        claimed: Sequence[Profile] | None = None,
        rules: str = "",
        shows_utilities: bool = False,
    ) -> None:
        super().__init__(nodes, bargain, claimed or bargain.profiles, discounting, rules)
        self.tactics = tuple(tactics)
        self.speaks = [tactic.speaks for tactic in self.tactics]
        self.deadline = deadline
        self.luck = luck
        self.break_off = break_off
        self.reopen()

        # A party sees its rivals in the order in which they move after it.
        claims = tuple(profile.utilities for profile in self.profiles) if shows_utilities else ()
        self._rival_utilities = [claims[seat + 1 :] + claims[:seat] for seat in self.seats]
        self._rival_profiles = [
            tuple(self.profiles[(seat + k) % len(self.nodes)] for k in self.seats[1:]) if informed else ()
            for seat in self.seats
        ]

    def reopen(self) -> None:
        super().reopen()
        self._leaving: dict[int, Kind] = {}  # why a party leaves, by seat
        self._tactic_copies: dict[int, Tactic] = {}
        self.undercutting: set[int] = set()
        self.state: object = None

        self._current_profiles = self.profiles  # with the outside options
        self._outside_gains: Sequence[float] = (0.0,) * len(self.nodes)
        self._told_gains: Sequence[float] = self._outside_gains  # by the seat that hears it
        self._concessions: dict[int, _Concessions] = {}  # by seat

    def respond(self, seat: int, offer: int | None, number: int) -> Act:
        """Return a party's response to an offer: an answer, or its own offer for round `number`.

        If `offer` is None, there is no offer to answer, and the party makes an offer or leaves. A party without a valid
        answer leaves, too, but the session then ends as invalid, refused or filtered.
        """
        if self.open_move is None:
            view = self._build_view(seat, number, self.luck(), offer is not None)
            supplied = None
            if self.waits_for and self.nodes[seat] in self.waits_for:
                self.open_move = OpenMove(self.nodes[seat], view, offer)
                raise Waiting
        else:
            view = self.open_move.view  # a new view would draw a second random number for the same move
            supplied = self.supplied
            self.open_move = self.supplied = None

        try:
            if supplied is not None:
                act = self._apply_conduct(seat, view, offer, supplied)
            elif self.speaks[seat]:
                with asking_for(self.nodes[seat]):
                    act, self._texts[seat] = self._prepare_tactic(seat, view).say(view, offer)
            else:
                act = self._prepare_tactic(seat, view).respond(view, offer)
        except InvalidAnswers as error:
            self._note_failed_answer(seat, error)
            return Answer.LEAVE

        if isinstance(act, Answer):
            self.given(seat, offer, act)
            return act
        if isinstance(act, np.integer):  # procedures recognise an offer by the type int
            act = int(act)
        if self.speaks[seat]:  # a corrected offer would contradict the party's words
            return act
        if not self.pays(seat, act, number):
            return self._replace_losing_offer(seat, number)
        return self._beat_rival_offer(seat, act) if self._told_gains[seat] else act

    def _apply_conduct(self, seat: int, view: View, offer: int | None, act: Act) -> Act:
        """Return a move from outside, as the party's conduct changes it if the party is a traitor."""
        tactic = self.tactics[seat]
        if isinstance(tactic, Lying):
            act, _ = tactic.changed(view, offer, act)
        return act

    def _note_failed_answer(self, seat: int, error: InvalidAnswers) -> None:
        """Note that a party leaves because it has given no valid answer."""
        if isinstance(error, Refused):
            self._leaving[seat] = "refused" if error.kind == "refusal" else "filtered"
            # A frame accepts no lone surrogate. Results folders have always stored it as an escape sequence.
            self._texts[seat] = error.text.encode(errors="backslashreplace").decode()
        else:
            self._leaving[seat] = "invalid"

        for usage in usages():
            usage.stops.append(error)

    def _replace_losing_offer(self, seat: int, number: int) -> Act:
        """Return the worst offer that a party can still afford, or let the party leave if there is none.

        A tactic can offer a loss by repeating an earlier offer after its reservation value has risen.
        """
        profile = self.in_round(self._current_profiles[seat], number)
        if not profile.acceptable.size:
            self._leaving[seat] = "leave"
            return Answer.LEAVE

        worst_acceptable = int(profile.above(profile.reservation))
        return self._beat_rival_offer(seat, worst_acceptable)

    def approves(self, seat: int, text: int, standing: int, number: int) -> bool:
        """Return whether a party votes to replace a mediator's current text, `standing`, by the new text `text`."""
        view = self._build_view(seat, number, self.luck())
        return self._prepare_tactic(seat, view).approves(view, text, standing)

    def goes_on(self, number: int) -> bool:
        """After a round without a deal, return whether another round follows, and close the session if not."""
        if self.deadline is not None and number + 1 >= self.deadline:
            self.closed(Ending.DEADLINE, number)
        elif self.break_off and self.luck() < self.break_off:
            self.closed(Ending.BROKEN_OFF, number)
        return self.deal is None

    def closed(self, ending: Ending, number: int, outcome: int | None = None) -> Deal:
        """Close the session, and return its result."""
        if self._leaving:
            # To the procedure, a failed answer looks like a decision to leave. The result tells them apart.
            failures = [failure for failure in UNANSWERED if failure.value in self._leaving.values()]
            if failures:
                ending = failures[0]
                outcome = None
        self.deal = Deal(self.nodes, outcome, number, ending)

        for seat in sorted(self._leaving):
            self.answered(seat, self._leaving.pop(seat))
        return self.deal

    def report(self) -> None:
        """Tell the tactics the final result of a closed session."""
        for seat, tactic in enumerate(self.tactics):
            if tactic.follows_session and self.deal is not None:
                _, outcome, number, ending = self.deal
                # a random number would be missing in other sessions
                view = self._build_view(seat, number, 0.0)
                result = SessionResult(view.partners, ending, outcome, number, float(self.gains()[seat]))
                self._prepare_tactic(seat, view).end_session(result)

    def _prepare_tactic(self, seat: int, view: View) -> Tactic:
        """Return the party's copy of its tactic, which holds its state in this session. The first call creates it."""
        if seat not in self._tactic_copies:
            if seat in self.uncopied:
                return self.tactics[seat]
            self._tactic_copies[seat] = deepcopy(self.tactics[seat])
            self._tactic_copies[seat].begin_session(view)
        return self._tactic_copies[seat]

    def checked(self, act: Act, offer: int | None) -> Act:
        """Return an act that is given from outside, or raise an InputError if it is not possible now."""
        if act is Answer.ACCEPT and offer is None:
            raise InputError("act=Answer.ACCEPT: there is no offer to accept", "make an offer, or leave")
        if isinstance(act, Answer):
            return act

        if isinstance(act, bool) or not isinstance(act, int | np.integer) or not 0 <= act < self.space.size:
            raise InputError(
                f"act={quote_value(act)} is not a move",
                f"use Answer.ACCEPT, Answer.LEAVE or the number of an outcome, "
                f"from 0 to {self.space.size - 1}",
            )
        return int(act)

    def given(self, seat: int, offer: int | None, act: Act) -> None:
        """Note if a party accepts or leaves. A procedure calls this for a move that does not come from `respond`."""
        if act is Answer.LEAVE:
            self._leaving[seat] = "leave"  # recorded at the end, because others may move at the same time
        elif act is Answer.ACCEPT:
            self.answered(seat, "accept", offer)

    def in_round(self, profile: Profile, number: float) -> Profile:
        """Return a profile with the reservation value that applies to undiscounted utilities in a round.

        If no deal keeps its value r, a deal in round k must have an undiscounted utility of at least r / d^k.
        """
        if self.discounting == "all" or profile.discount == 1:
            return profile
        return profile.reserving(profile.reservation / max(profile.discount**number, _MIN_DISCOUNT))

    def pays(self, seat: int, outcome: int, number: int) -> bool:
        """Return whether a deal in a round is worth at least as much as no deal in a party's claimed profile."""
        profile = self.in_round(self._current_profiles[seat], number)
        return bool(profile.utilities[outcome] >= profile.reservation)

    def _build_view(self, seat: int, number: int, luck: float, can_accept: bool = False) -> View:
        """Return what a party sees before its offer for round `number`."""
        profile = self._current_profiles[seat]
        rivals = self._rival_profiles[seat]
        answering = None
        if self.discounting != "all":
            # The reservation value rises with each round, and a counteroffer comes a round after the standing offer.
            answering = self.in_round(profile, self.latest) if can_accept else None
            profile = self.in_round(profile, number)
            rivals = tuple(self.in_round(rival, number) for rival in rivals)

        matching = None
        if self._told_gains[seat] and self.speaks[seat]:  # for other tactics, `respond` changes the offer
            matching = self._find_cheapest_concession(seat, self._compute_utility_to_beat(seat))

        return View(  # by position, because names would slow down every move
            self.space,
            profile,
            number,
            self.deadline,
            self.mine[seat],
            self.heard[seat],
            luck,
            rivals,
            self.break_off,
            answering,
            seat,
            self.transcript,
            self._outside_gains[seat],
            self._told_gains[seat],
            matching,
            self._rival_utilities[seat],
        )

    # Outside options ----------------------------------------------------------------------------

    def consider(self, outside: tuple[float, float], told: tuple[float, float]) -> None:
        """Set the gains of the outside options for the next round: the true ones, and those that the parties tell."""
        self._outside_by_round.append(outside)
        self._told_gains = told[1], told[0]  # each party hears what the other tells

        # A tactic that speaks learns its outside option from the view, and decides itself what to make of it.
        if outside != self._outside_gains:
            one, other = self.profiles
            self._outside_gains = outside
            self._current_profiles = (
                one if self.speaks[0] else one.raised(outside[0]),
                other if self.speaks[1] else other.raised(outside[1]),
            )

        if self._rival_profiles[0]:  # complete information includes outside options
            for seat, rival in ((0, 1), (1, 0)):
                gain = 0.0 if self.speaks[seat] else max(outside[rival], told[rival])
                self._rival_profiles[seat] = (self.profiles[rival].raised(gain),)

    def _beat_rival_offer(self, seat: int, offer: int) -> int:
        """Replace an offer that does not beat the told rival offer, if the party can afford a better one."""
        rival = 1 - seat
        to_beat = self._compute_utility_to_beat(seat)
        if not self._told_gains[seat] or self.profiles[rival].utilities[offer] > to_beat:
            return offer

        profile = self._current_profiles[seat]
        concession = self._find_cheapest_concession(seat, to_beat)
        if concession is not None and profile.utilities[concession] >= profile.reservation:
            if self._outside_gains[rival]:  # otherwise, the rival offer is invented
                self.undercutting.add(seat)
            return concession

        # The party cannot compete, but it does not withdraw an earlier concession that it can still afford.
        previous = self.mine[seat][-1] if self.mine[seat] else offer
        if profile.reservation <= profile.utilities[previous] < profile.utilities[offer]:
            return previous
        return offer

    def _compute_utility_to_beat(self, seat: int) -> float:
        """Return the utility of the rival offer that the other party tells of, and a margin for rounding."""
        other = self.profiles[1 - seat]
        return other.reservation + self._told_gains[seat] + other.rounding

    def _find_cheapest_concession(self, seat: int, to_beat: float) -> int | None:
        """Return the party's best outcome that gives the other party more than a utility; None if none does."""
        if seat not in self._concessions:
            self._concessions[seat] = _list_concessions(self.profiles[seat], self.profiles[1 - seat])

        outcomes, rival_utilities = self._concessions[seat]
        place = bisect_right(rival_utilities, to_beat)
        return outcomes[place] if place < len(outcomes) else None

    def last_call(self) -> None:
        """After the deadline, let the author of the last offer answer the other party's latest offer once more."""
        number = self.latest
        seat = self._offers.seats[-1]
        if not self.heard[seat]:
            return

        offer = self.heard[seat][-1]
        act = self.respond(seat, offer, number + 1)
        if not isinstance(act, Answer):  # no round is left for a counteroffer
            self.answered(seat, "reject", offer)

        if act is Answer.ACCEPT:
            self.closed(Ending.AGREED, number, offer)
        else:
            self.closed(Ending.DEADLINE, number)


@once_a_pair
def _list_concessions(own: Profile, other: Profile) -> _Concessions:
    """Return the outcomes that are better for the other party than all those that a party prefers."""
    best_so_far = np.maximum.accumulate(other.utilities[own.order])
    rival_utilities, ranks = np.unique(best_so_far, return_index=True)
    return _Concessions(own.order[ranks].tolist(), rival_utilities.tolist())
