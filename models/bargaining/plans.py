"""Plans: sessions of alternating offers whose moves are known in advance, because they depend only on time.

A party has a plan if its tactic has one, or if it is a traitor whose conduct demands the same in every round.

A planned session asks no tactic for a move, and records all its offers when it closes. If other sessions of the run
must play, it still uses up the random numbers that its moves would draw, because all sessions share one stream. Each
move draws one number, so round 0 draws two: for the opening offer and for its answer. Each later round draws one. The
chance of a break-off takes a further number in `Table.goes_on`.
"""

from collections.abc import Callable, Mapping, Sequence
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from ...agents.bargaining.acceptances import Acceptance
from ...agents.bargaining.acceptances.next import Next
from ...agents.bargaining.profile import Profile
from ...agents.bargaining.tactics import Tactic
from ...agents.bargaining.view import View
from ...core.parameters import has_own_code
from ..deals.deal import Ending
from .liars import Lying
from .session import Table
from .setup import Luck

__all__ = ["Plan", "PlannedSessions", "follow_plan", "plan_session", "plan_sessions"]

_MAX_DEADLINE_PER_EXPECTED_ROUND = 20  # with a later deadline, it is faster to play until the break-off
_AS_GOOD_AS_OWN_BID = Next()


class Plan(NamedTuple):
    """The offer of each round until a session closes, unless it breaks off, and whether the last one is accepted."""

    offers: list[int]
    is_accepted: bool

    @property
    def last_round(self) -> int:
        """Number of the round of the last offer."""
        return len(self.offers) - 1


class _Script(NamedTuple):
    """The moves of one party: a function like `Tactic.plan` for its bids, and the condition for its answers."""

    plan: Callable[[Profile, NDArray[np.float64]], NDArray[np.intp] | None]
    accept: Acceptance


def plan_session(table: Table) -> Plan | None:
    """Return the plan of a new session of alternating offers between two tactics with plans; None for any other."""
    return _combine_scripts(table, _read_tactic)


def _read_tactic(table: Table, seat: int) -> _Script | None:
    """Return the script of a party's tactic; None if the tactic does not keep to a plan."""
    tactic = table.tactics[seat]
    has_plan = type(tactic).plan is not Tactic.plan and tactic.keeps_to_plan
    return _Script(tactic.plan, tactic.accept) if has_plan and tactic.accept.judges_in_advance else None


def _read_party(table: Table, seat: int) -> _Script | None:
    """Return the script of an honest party, or of a traitor with a fixed demand; None for any other party.

    Code of the user gets no script, because it can have a state or draw global random numbers.
    """
    tactic = table.tactics[seat]
    if has_own_code(tactic):
        return None
    if not isinstance(tactic, Lying):
        return _read_tactic(table, seat)

    bid = tactic.find_fixed_bid(View(table.space, table.profiles[seat], 0, table.deadline))
    if bid is None:
        return None
    return _Script(lambda _, times: np.full(len(times), bid), _AS_GOOD_AS_OWN_BID)


def _combine_scripts(table: Table, read: Callable[[Table, int], _Script | None]) -> Plan | None:
    """Return the plan that follows from the scripts of the parties; None if there is none.

    A plan needs two parties whose bids depend only on time, and a deadline. Reservation values must apply to all
    rounds, so no deal must be discounted, too.
    """
    deadline = table.deadline
    if len(table.seats) != 2 or deadline is None or table.discounting != "all":
        return None
    if table.break_off * deadline > _MAX_DEADLINE_PER_EXPECTED_ROUND:
        return None
    first, second = read(table, 0), read(table, 1)
    if first is None or second is None:
        return None

    # The bid at the deadline is never made, but the last offer is compared with it.
    times = np.arange(deadline + 1) / deadline
    bids = _plan_bids(table, (first, second), times)
    if bids is None:
        return None

    is_accepted = _plan_answers(table, (first, second), times, bids)
    last_round = int(is_accepted.argmax()) if is_accepted.any() else deadline - 1
    return Plan(bids[: last_round + 1].tolist(), bool(is_accepted[last_round]))


def _plan_bids(
    table: Table, scripts: Sequence[_Script], times: NDArray[np.float64]
) -> NDArray[np.intp] | None:
    """Return the alternating bids of two parties, (deadline + 1,); None if they depend on more than the time."""
    bids = np.empty(len(times), dtype=np.intp)
    for seat, script, profile in zip(table.seats, scripts, table.profiles, strict=True):
        if not profile.acceptable.size:
            return None

        plan = script.plan(profile, times[seat::2])
        if plan is None:
            return None
        bids[seat::2] = plan
    return bids


def _plan_answers(
    table: Table, scripts: Sequence[_Script], times: NDArray[np.float64], bids: NDArray[np.intp]
) -> NDArray[np.bool_]:
    """Return whether the offer of each round would be accepted, (deadline,)."""
    deadline = len(times) - 1
    is_accepted = np.empty(deadline, dtype=np.bool_)
    for seat, script, profile in zip(table.seats, scripts, table.profiles, strict=True):
        # A party compares the offer of round k with its own offer of round k + 1.
        heard = slice(1 - seat, deadline, 2)
        own = slice(2 - seat, None, 2)
        utilities = profile.utilities[bids]
        is_accepted[heard] = script.accept.takes(profile, times[own], utilities[heard], utilities[own])
    return is_accepted


def plan_sessions(tables: Sequence[Table]) -> dict[int, Plan]:
    """Return the plans of a run's sessions, by index. Sessions with the same tactics and profiles share one plan."""
    known: dict[tuple[object, ...], Plan | None] = {}
    plans = {}
    for index, table in enumerate(tables):
        key = (*map(id, table.tactics), *table.profiles)
        if key not in known:
            known[key] = _combine_scripts(table, _read_party)
        if (plan := known[key]) is not None:
            plans[index] = plan
    return plans


def follow_plan(table: Table, plan: Plan) -> None:
    """Record all moves of a plan in a new session, and close it."""
    if plan.is_accepted:
        table.closed(Ending.AGREED, plan.last_round, plan.offers[-1])
    else:
        table.closed(Ending.DEADLINE, plan.last_round)
    _record_moves(table, plan.offers)


def _record_moves(table: Table, offers: Sequence[int]) -> None:
    """Record the offers of a session that has just closed, and the answer to the last one."""
    table.offered_in_turn(offers)
    responder = len(offers) % 2
    table.answered(responder, "reject" if table.agreed is None else "accept", offers[-1])


class PlannedSessions:
    """The planned sessions of a run that has rounds, because other sessions must play or a session can break off.

    A planned session is *quiet* in a round in which it cannot close. It then gets no turn, and the next session that
    has a turn first skips its random numbers.

    Parameters
    ----------
    tables
        All sessions of the run, which have no offers yet.
    plans
        The plans, by the index of the session.
    luck
        The random numbers that all sessions share.
    """

    def __init__(self, tables: Sequence[Table], plans: Mapping[int, Plan], luck: Luck) -> None:
        self._tables = tables
        self._plans = plans
        self._luck = luck

        self._first_turns = [0] * len(tables)  # the first round in which each session is not quiet
        for index, plan in plans.items():
            if not tables[index].break_off:
                self._first_turns[index] = plan.last_round

        self._round = -1
        self._skips: dict[int, int] = {}  # how many numbers a session skips before its turn, by index
        self._unassigned_skips = 0  # of the quiet sessions after the last turn of a round

    @property
    def _moves_per_session(self) -> int:
        return 1 if self._round else 2

    def begin_round(self, open_indices: Sequence[int]) -> list[int]:
        """Return those of the open sessions that have a turn in the next round, in the given order."""
        self._round += 1
        number, moves, first_turns = self._round, self._moves_per_session, self._first_turns

        skips = self._unassigned_skips
        self._skips = {}
        for index in open_indices:
            if number < first_turns[index]:
                skips += moves
            else:
                self._skips[index] = skips
                skips = 0
        self._unassigned_skips = skips
        return list(self._skips)

    def take_turn(self, index: int) -> bool:
        """Begin the turn of a session, and complete it if the session has a plan. Return whether it has."""
        skips = self._skips.pop(index, 0)
        plan = self._plans.get(index)
        if plan is None:
            self._luck.skip_draws(skips)
            return False

        self._luck.skip_draws(skips + self._moves_per_session)
        table = self._tables[index]
        if self._round == plan.last_round:
            follow_plan(table, plan)
        elif not table.goes_on(self._round):
            _record_moves(table, plan.offers[: self._round + 1])
        return True
