"""Rounds: the order in which the sessions of a negotiation play, and what happens when one of them closes.

A round is interrupted if a move must come from outside. The session then raises `Waiting`, and the next call of
`Rounds.play` continues the round with this session.
"""

from collections.abc import Iterator, Sequence
from functools import cached_property
from typing import TYPE_CHECKING, Any, cast

import numpy as np

from ...agents.conducts._crashes import is_always_silent
from ...agents.party.dealing import KnownDeal, call
from ...core.errors import InputError
from ..deals.deal import UNANSWERED, Catch, Deal, Ending
from ..seeds import GlobalNumbers, Purpose
from .alternatives import Alternatives
from .procedures import Procedure, Stepwise
from .procedures.alternating_offers import AlternatingOffers
from .procedures.deferred_acceptance import DeferredAcceptance
from .procedures.single_text import SingleText
from .session import Table

if TYPE_CHECKING:
    from ..catalogue.negotiation import Negotiation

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

    Attributes
    ----------
    outside : set of int
        The nodes whose moves come from outside now.
    """

    def __init__(
        self,
        model: "Negotiation",
        tables: Sequence[Table],
        alternatives: Alternatives | None,
        order: np.random.Generator | None,
    ) -> None:
        self._model = model
        self._procedure: Procedure = model.scenario.procedure
        self._tables = tables
        self._alternatives = alternatives
        self._order = order
        self._generators: dict[int, Iterator[None]] = {}  # of the sessions that have begun
        self._left: list[int] | None = None  # the sessions that this round has yet to play, from the last
        self._late: list[Table] = []  # at the deadline; they can still be outbid
        self.outside: set[int] = set()
        for table in tables:
            table.waits_for = self.outside

    @property
    def waiting(self) -> Table | None:
        """The session in which the round was interrupted."""
        return self._tables[self._left[-1]] if self._left else None

    def play(self) -> None:
        """Play the sessions that have not had their turn in this round."""
        if isinstance(self._procedure, DeferredAcceptance):
            for table in self._procedure.clear(self._model):
                self._close(table)
        if (left := self._left) is None:
            indices = [index for index, table in enumerate(self._tables) if table.deal is None]
            if len(indices) + len(self._model.deals) < len(self._tables):
                raise InputError(_BYPASSED)
            if self._order is not None:
                self._order.shuffle(indices)
            left = self._left = indices[::-1]
        while left:
            index = left[-1]
            table = self._tables[index]
            if self._alternatives is None:
                self._play_session(index)
                self._close(table)
            elif table.deal is None or table.open_move:  # it can have been outbid in this round
                self._play_among(self._alternatives, index)
            left.pop()

    def complete(self) -> bool:
        """Play the rest of this round, and end it. Return whether all sessions are closed."""
        self.play()
        self._left = None
        model = self._model
        if len(model.deals) < len(self._tables):
            return False
        if type(self._procedure) is AlternatingOffers and any(
            deal.round >= model.clock for deal in model.deals
        ):
            raise InputError(_BYPASSED)
        if self._alternatives is not None:
            model.deals = self._alternatives.final(model.deals)
            for table in self._late:
                self._report(table)
        return True

    def _play_session(self, index: int) -> None:
        """Play one round of an open session. The caller records the result with `_close`."""
        procedure, table = self._procedure, self._tables[index]
        if type(procedure).rounds is Stepwise.rounds:
            procedure.play(table)  # type: ignore[attr-defined]  # of `Stepwise`
            return
        if index not in self._generators:
            self._generators[index] = procedure.rounds(table)
        next(self._generators[index], None)

    def _play_among(self, alternatives: Alternatives, index: int) -> None:
        """Play one round of a session with outside options, and end the sessions that its deal outbids."""
        table = self._tables[index]
        if table.open_move is None:
            for node in alternatives.prepare(index):
                self._model.catch(node, Catch.PROOF)
        if table.deal is None:  # otherwise, a party has no place, or the session has waited in its last call
            self._play_session(index)
        if self._order is not None and table.ending is Ending.DEADLINE:
            table.last_call()
        self._close(table)
        for outbid in alternatives.update(index):
            self._close(outbid)

    def settle(self) -> bool:
        """Close all sessions without playing each round, if this is possible. Return whether it was.

        It is not if a tactic of the user draws global random numbers, because the order of the draws would be another.
        Sessions with a tactic that speaks are always played, so that no question is asked twice. So are sessions that
        depend on each other, those with acting agents, and those with a tactic that follows its session.
        """
        tables, settle = self._tables, self._procedure.settle
        follows = any(tactic.follows_session for table in tables for tactic in table.tactics)
        speaks = any(any(table.speaks) for table in tables)
        if self._model.stage or follows or self._alternatives is not None or speaks:
            return False
        if self._model.has_own_code:
            with GlobalNumbers(0) as numbers:
                is_settled = all(map(settle, tables)) and not numbers.used
        else:
            is_settled = all(map(settle, tables))
        if is_settled:
            for table in sorted(tables, key=lambda table: table.latest):
                self._close(table)
        else:
            for table in tables:  # the settled ones play too, because all take random numbers from one stream
                table.reopen()
        return is_settled

    def _close(self, table: Table) -> None:
        """If a session has closed, record its result, and whether traitors broke the deal or stayed silent."""
        if table.deal is None:
            return
        liars = sorted(set(self._model.liars.tolist()).intersection(table.nodes))
        stage, broken_by = self._model.stage, []
        if liars and table.ending is Ending.AGREED:
            luck = self._lies_luck
            for node in liars:
                agent = stage.liars.get(node) if stage else None
                keeps = agent is None or call(agent, "honours", _known_deal(table, node), otherwise=True)
                if not (self._model.conducts[node].honours(luck.random(1))[0] and keeps):
                    broken_by.append(node)
                    self._model.catch(node, Catch.SETTLEMENT)
                    # the decisions about a deal that is already broken take no numbers from later sessions
                    luck = np.random.Generator(luck.bit_generator.jumped())  # type: ignore[attr-defined]
            if broken_by:
                table.deal = table.deal._replace(ending=Ending.BREACHED)
        elif table.ending not in (*UNANSWERED, Ending.OUTBID):  # these are no silence
            for node in liars:
                if self._was_silent(table, table.nodes.index(node)):
                    self._model.catch(node, Catch.SILENCE)
        self._model.deals.append(table.deal)
        if self._alternatives is not None and table.ending is Ending.DEADLINE:
            self._late.append(table)
        else:
            self._report(table, broken_by)

    def _report(self, table: Table, broken_by: Sequence[int] = ()) -> None:
        """Tell the tactics and the acting agents the final result of a session."""
        table.report()
        if (stage := self._model.stage) is not None:
            for node in table.nodes:
                for agent in stage.at(node):
                    call(agent, "remember_deal", _known_deal(table, node, broken_by))

    def _was_silent(self, table: Table, seat: int) -> bool:
        """Return whether a traitor left without any offer, or never voted on the texts of a mediator."""
        if isinstance(self._procedure, SingleText):
            return is_always_silent(self._model.conducts[table.nodes[seat]])
        return not table.mine[seat] and any(
            move.party == seat and move.kind == "leave" for move in table.transcript
        )

    @cached_property
    def _lies_luck(self) -> np.random.Generator:
        return self._model.seed.stream(Purpose.CONDUCT)

    def __getstate__(self) -> dict[str, Any]:
        """Return the attributes for a copy or a pickle, or raise an InputError if a generator has a part of them."""
        if any(self._tables[index].deal is None for index in self._generators):
            raise InputError(
                f"procedure={self._procedure} keeps its state in a generator, which cannot be copied in the "
                "middle of a run; copy the model before its first step, or derive the procedure from Stepwise"
            )
        return {**vars(self), "_generators": {}}


def _known_deal(table: Table, node: int, broken_by: Sequence[int] = ()) -> KnownDeal:
    """Return the result of a closed session of two parties as one of them knows it."""
    seat, deal = table.nodes.index(node), cast("Deal", table.deal)
    partner = table.nodes[1 - seat]
    terms = None if deal.outcome is None else table.space.outcome(deal.outcome)
    return KnownDeal(partner, terms, float(table.gains()[seat]), 0.0, deal.ending.value, partner in broken_by)
