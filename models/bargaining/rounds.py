"""Rounds: the order in which the sessions of a negotiation play, and what happens when one of them closes.

**State.** A negotiation consists of sessions. A session is a `Table`, at which some parties bargain over one deal. It
is open while its `deal` is None. Afterwards, `deal` holds the result, even if the parties have not agreed. Sessions
depend on each other if a party can sign only some of its deals, and `Alternatives` then tracks the outside options.

**One step.** Every open session plays one round:

1. `Alternatives`, if there are any, gives the session the outside options of its parties.
2. The procedure decides who moves, and when the session closes. `Table.respond` asks the party's tactic for the move.
3. If the session has closed, traitors can break its deal. The model then records the result, and the parties learn it.
4. If a party has now used up its capacity, its other sessions close as outbid.

There are three exceptions. Deferred acceptance closes all sessions together. `settle_sessions` skips the rounds if the
procedure can compute their result; otherwise, the sessions that have a plan follow it (`plans.py`), and only the others
play. Finally, a session raises `Waiting` if a move must come from outside, and the next call of `play_round` continues
with this session.

**Invariants.** Between steps, `model.deals` has exactly one result for each closed session. Round k is played in step
k + 1. The parties learn a result only once, when it is final. Skipped or interrupted rounds change no result.

**New rules.** A rule about who moves and what counts as agreement belongs in `procedures/`, and a rule about what to
offer in `agents/bargaining/tactics/`. Costs belong in `RecordedSession.payoffs`, rules that link sessions in
`alternatives.py`, and events after the signing in `Rounds._conclude_session`.
"""

from collections.abc import Iterator, Sequence
from functools import cached_property
from typing import Any, cast

import numpy as np

from ...agents.conducts._crashes import can_be_silent, is_always_silent
from ...agents.conducts._each_traitor import honour_for_traitors
from ...agents.party.dealing import KnownDeal, call
from ...core.errors import InputError
from ...core.promises import makes_promise
from ..deals.deal import UNANSWERED, Catch, Deal, Ending
from ..seeds import GlobalNumbers, Purpose
from .alternatives import Alternatives
from .plans import PlannedSessions, follow_plan, plan_sessions
from .procedures import Procedure, Stepwise
from .procedures.alternating_offers import AlternatingOffers
from .procedures.deferred_acceptance import DeferredAcceptance
from .procedures.single_text import SingleText
from .session import Table
from .setup import Luck
lazy from ..catalogue.negotiation import Negotiation

__all__ = ["Rounds"]

_BYPASSED = (
    "a session was played outside the run, so the model has no record of it; make the moves with "
    "model.wait_for([NODE]) and model.move(act)"
)


class Rounds:
    """The scheduler of a negotiation.

    Parameters
    ----------
    model
        The model, which gets the results of the sessions and the caught traitors.
    tables
        The sessions, which have no offers yet.
    alternatives
        The outside options; None if the sessions do not depend on each other.
    order
        The random numbers for the order of the sessions, if a capacity binds. Otherwise, the order is fixed.
    luck
        The random numbers that the sessions share.

    Attributes
    ----------
    outside : set of int
        The nodes whose moves come from outside now.
    """

    _luck: Luck | None = None  # older pickles have none
    _planned: PlannedSessions | None = None

    def __init__(
        self,
        model: Negotiation,
        tables: Sequence[Table],
        alternatives: Alternatives | None,
        order: np.random.Generator | None,
        luck: Luck,
    ) -> None:
        self._model = model
        self._procedure: Procedure = model.scenario.procedure
        self._tables = tables
        self._alternatives = alternatives
        self._order_rng = order
        self._luck = luck

        self._generators: dict[int, Iterator[None]] = {}  # of the sessions that have begun
        self._pending: list[int] | None = None  # a stack of the sessions yet to play; None between rounds
        self._expired: list[Table] = []  # sessions that have reached the deadline, but can still be outbid

        self.outside: set[int] = set()
        for table in tables:
            table.waits_for = self.outside  # the same set, so that its changes reach all sessions

    @property
    def waiting(self) -> Table | None:
        """The session in which the round was interrupted."""
        return self._tables[self._pending[-1]] if self._pending else None

    def play_round(self) -> None:
        """Play the sessions that have not had their turn in this round."""
        if isinstance(self._procedure, DeferredAcceptance):
            for table in self._procedure.clear(self._model):
                self._conclude_session(table)

        if self._pending is None:
            self._pending = self._schedule_open_sessions()

        pending = self._pending
        while pending:
            index = pending[-1]  # it stays on the stack if `Waiting` interrupts its turn
            table = self._tables[index]
            if self._alternatives is None:
                self._play_session(index)
                if table.deal is not None:
                    self._conclude_session(table)
            elif table.deal is None or table.open_move:  # it can have been outbid in this round
                self._play_with_alternatives(self._alternatives, index)
            pending.pop()

    def _schedule_open_sessions(self) -> list[int]:
        """Return the indices of the open sessions as a stack, whose last entry plays first."""
        indices = [index for index, table in enumerate(self._tables) if table.deal is None]
        if len(indices) + len(self._model.deals) < len(self._tables):
            raise InputError(_BYPASSED)

        if self._order_rng is not None:  # a fixed order would give scarce places to the first sessions
            self._order_rng.shuffle(indices)
        if self._planned is not None:
            indices = self._planned.begin_round(indices)
        return indices[::-1]

    def complete_round(self) -> bool:
        """Play the rest of this round, and end it. Return whether all sessions are closed."""
        self.play_round()
        self._pending = None
        if len(self._model.deals) < len(self._tables):
            return False

        self._conclude_negotiation()
        return True

    def _conclude_negotiation(self) -> None:
        """Check the results after the last round, and report those that were not final before."""
        model = self._model
        is_ahead_of_clock = any(deal.round >= model.clock for deal in model.deals)
        if is_ahead_of_clock and type(self._procedure) is AlternatingOffers:
            raise InputError(_BYPASSED)

        if self._alternatives is not None:
            model.deals = self._alternatives.finalise_results(model.deals)
            for table in self._expired:
                self._report_result(table)

    def _play_session(self, index: int) -> None:
        """Play one round of an open session. The caller records the result with `_conclude_session`."""
        if self._planned is not None and self._planned.take_turn(index):
            return

        procedure, table = self._procedure, self._tables[index]
        if type(procedure).rounds is Stepwise.rounds:
            procedure.play(table)  # type: ignore[attr-defined]  # of `Stepwise`
            return

        # A user's procedure can be a generator, which yields after each round.
        if index not in self._generators:
            self._generators[index] = procedure.rounds(table)
        next(self._generators[index], None)

    def _play_with_alternatives(self, alternatives: Alternatives, index: int) -> None:
        """Play one round of a session with outside options, and end the sessions that its deal outbids."""
        table = self._tables[index]
        if table.open_move is None:  # an interrupted session already has its outside options
            without_proof = alternatives.prepare_round(index)
            for node in without_proof:
                self._model.catch(node, Catch.PROOF)

        if table.deal is None:  # otherwise, a party has no place, or the session has waited in its last call
            self._play_session(index)

        has_binding_capacity = self._order_rng is not None
        if has_binding_capacity and table.ending is Ending.DEADLINE:
            table.last_call()  # a party may have refused an offer for an outside option that is now gone

        if table.deal is not None:
            self._conclude_session(table)
        for outbid in alternatives.note_round(index):
            self._conclude_session(outbid)

    def settle_sessions(self) -> bool:
        """Close all sessions without playing each round, if this is possible. Return whether it was.

        If it was not, the sessions that have a plan follow it during the rounds.
        """
        if self._needs_every_round():
            return False

        tables = self._tables
        plans = plan_sessions(tables) if type(self._procedure) is AlternatingOffers else {}
        unplanned = [table for index, table in enumerate(tables) if index not in plans]
        can_break_off = any(tables[index].break_off for index in plans)
        if can_break_off or not self._settle_all_or_none(unplanned):
            if plans and self._luck is not None:
                self._planned = PlannedSessions(tables, plans, self._luck)
            return False

        for index, plan in plans.items():
            follow_plan(tables[index], plan)
        for table in sorted(tables, key=lambda table: table.latest):  # as the rounds would have closed them
            if table.deal is not None:
                self._conclude_session(table)
        return True

    def _settle_all_or_none(self, tables: Sequence[Table]) -> bool:
        """Let the procedure close some sessions at once. Return whether it has closed all of them."""
        settle = self._procedure.settle
        if self._model.has_own_code:
            # If a user's tactic draws global random numbers, the shortcut changes the order of the draws.
            with GlobalNumbers(0) as numbers:
                is_settled = all(map(settle, tables)) and not numbers.used
        else:
            is_settled = all(map(settle, tables))

        if not is_settled:
            for table in tables:  # the settled ones play too, because all take random numbers from one stream
                table.reopen()
        return is_settled

    def _needs_every_round(self) -> bool:
        """Return whether the sessions depend on each other, or a party would notice an attempt to skip rounds.

        For example, a tactic that speaks would be asked the same question twice if the attempt failed.
        """
        if self._model.stage or self._alternatives is not None:
            return True
        # an inherited `settle` was written for other rounds
        if not makes_promise(type(self._procedure), "settle", "rounds", "play"):
            return True
        tactics = {id(tactic): tactic for table in self._tables for tactic in table.tactics}
        return any(tactic.speaks or tactic.follows_session for tactic in tactics.values())

    def _conclude_session(self, table: Table) -> None:
        """Let the traitors of a closed session break its deal, and then record and report the result."""
        assert table.deal is not None
        traitors = sorted(self._model.conducts.keys() & table.nodes)
        broken_by: list[int] = []
        if traitors and table.ending is Ending.AGREED:
            broken_by = self._catch_deal_breakers(table, traitors)
        elif traitors:
            self._catch_silent_traitors(table, traitors)

        if broken_by:
            table.deal = table.deal._replace(ending=Ending.BREACHED)
        self._model.deals.append(table.deal)

        can_be_outbid = self._alternatives is not None and table.ending is Ending.DEADLINE
        if can_be_outbid:
            self._expired.append(table)
        else:
            self._report_result(table, broken_by)

    def _catch_deal_breakers(self, table: Table, traitors: Sequence[int]) -> list[int]:
        """Let each traitor decide whether it honours a signed deal. Catch and return those that do not."""
        rng = self._breach_rng
        broken_by = []
        for node in traitors:
            if self._honours_deal(table, node, rng):
                continue

            broken_by.append(node)
            self._model.catch(node, Catch.SETTLEMENT)
            # Further decisions about a broken deal must not use up the random numbers of later sessions.
            rng = np.random.Generator(rng.bit_generator.jumped())  # type: ignore[attr-defined]
        return broken_by

    def _honours_deal(self, table: Table, node: int, rng: np.random.Generator) -> bool:
        """Return whether both a traitor's conduct and its acting agent, if it has one, honour a signed deal."""
        stage = self._model.stage
        agent = stage.liars.get(node) if stage else None

        # Both are always asked, so that the agent's answer does not decide whether a random number is drawn.
        agent_honours = agent is None or call(
            agent, "honours", _build_known_deal(table, node), otherwise=True
        )
        conduct_honours = honour_for_traitors(self._model.conducts[node], node, rng.random(1))[0]
        return bool(conduct_honours and agent_honours)

    def _catch_silent_traitors(self, table: Table, traitors: Sequence[int]) -> None:
        """Catch the traitors that stayed silent in a session without a deal."""
        if table.ending in (*UNANSWERED, Ending.OUTBID):
            return  # a failed answer or a rival deal cut the session short

        for node in traitors:
            if self._was_silent(table, table.nodes.index(node)):
                self._model.catch(node, Catch.SILENCE)

    def _report_result(self, table: Table, broken_by: Sequence[int] = ()) -> None:
        """Tell the tactics and the acting agents the final result of a session."""
        table.report()
        if (stage := self._model.stage) is not None:
            for node in table.nodes:
                for agent in stage.at(node):
                    call(agent, "remember_deal", _build_known_deal(table, node, broken_by))

    def _was_silent(self, table: Table, seat: int) -> bool:
        """Return whether a traitor left without any offer, or never voted on the texts of a mediator."""
        node, stage = table.nodes[seat], self._model.stage
        conduct = self._model.conducts[node]
        if isinstance(self._procedure, SingleText):
            return is_always_silent(conduct)
        if table.mine[seat]:
            return False

        step_of_offer = table.latest + 2 if table.heard[seat] else 1
        if table.deadline is not None:  # the last answer needs no counteroffer
            step_of_offer = min(step_of_offer, table.deadline)
        has_own_agent = stage is not None and node in stage.liars
        if not (has_own_agent or can_be_silent(conduct, step_of_offer)):
            return False  # an honest party with the same claim would have left, too
        return any(move.party == seat and move.kind == "leave" for move in table.transcript)

    @cached_property
    def _breach_rng(self) -> np.random.Generator:
        return self._model.seed.stream(Purpose.CONDUCT)

    def __getstate__(self) -> dict[str, Any]:
        """Return the attributes for a copy or a pickle, or raise an InputError if a generator has a part of them."""
        if any(self._tables[index].deal is None for index in self._generators):
            raise InputError(
                f"procedure={self._procedure} keeps its state in a generator, which cannot be copied in the "
                "middle of a run",
                "copy the model before its first step, or derive the procedure from Stepwise",
            )
        return {**vars(self), "_generators": {}}


def _build_known_deal(table: Table, node: int, broken_by: Sequence[int] = ()) -> KnownDeal:
    """Return the result of a closed session of two parties as one of them knows it."""
    deal = cast("Deal", table.deal)
    seat = table.nodes.index(node)
    partner = table.nodes[1 - seat]
    terms = None if deal.outcome is None else table.space.outcome(deal.outcome)
    return KnownDeal(partner, terms, float(table.gains()[seat]), 0.0, deal.ending.value, partner in broken_by)
