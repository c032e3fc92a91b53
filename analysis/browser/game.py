"""Games: runs in which a visitor is a party. The address of such a run contains the visitor's moves."""

import json
from bisect import bisect_left
from collections.abc import Callable, Sequence
from functools import partial
from logging import getLogger
from typing import TypeGuard

from ...agents.bargaining.tactics import frontier
from ...agents.bargaining.turns import Reply, Turn, played_by, recorded
from ...agents.bargaining.view import Act, Answer
from ...agents.language.speaker import find_language_model_parts
from ...core.errors import InputError
from ...core.side_effects import SideEffectError, guard_repeat
from ...models.bargaining.procedures.alternating_offers import AlternatingOffers
from ..reports.games import find_persons, format_points
from ..run_plots.diagrams.session_labels import write_terms
from .address import Address
lazy from ...models.bargaining.scenario import NegotiationScenario
lazy from ...models.catalogue.negotiation import Negotiation
lazy from ...models.scenario import Scenario

__all__ = ["Script", "Waiting", "best_reply", "has_person", "next_game", "recorded_moves"]

# The parameter beta decides how early a tactic concedes. The table gives the beta of the next opponent for that of the
# present one. After any other opponent, the series begins with `_FIRST_BETA`.
_FIRST_BETA = 0.2
_NEXT_BETA = {0.2: 3, 3: 0.05, 0.05: 1, 1: 0.5}
_MAX_ROUNDS = 100  # largest number of rounds that the search for the best reply plays


class Waiting(Exception):  # noqa: N818  # it is no fault
    """A run cannot finish its step, because the visitor has not made the next move yet."""

    def __init__(self, turn: Turn) -> None:
        self.turn = turn


class Script:
    """A player that makes given moves in order, and then raises `Waiting`. It reads and writes no records.

    `made` is the number of moves so far.
    """

    def __init__(self, moves: Sequence[str]) -> None:
        self._moves = moves
        self.made = 0

    def __call__(self, turn: Turn) -> str:
        """Return the answer to a turn."""
        if self.made == len(self._moves):
            raise Waiting(turn)
        self.made += 1
        try:
            return turn.answer(Reply.read(self._moves[self.made - 1]))
        except InputError as error:
            raise InputError(f"move {self.made} of the address: {error}") from None


def recorded_moves(replay: Callable[[], object]) -> tuple[str, ...]:
    """Call a function that repeats a recorded run. Return the moves of the persons in it, in their short forms."""
    moves: list[str] = []

    def note_move(turn: Turn) -> str:
        answer = recorded(turn)
        reply = Reply(*turn.question.check(json.loads(answer)))
        moves.append(str(reply))
        return answer

    with played_by(note_move):
        replay()
    return tuple(moves)


def _is_negotiation(scenario: Scenario) -> TypeGuard[NegotiationScenario]:
    return hasattr(scenario, "rivals")


def next_game(address: Address, scenario: Scenario) -> Address:
    """Return the address of a new game: with the next opponent, or else with other random numbers."""
    assert _is_negotiation(scenario)
    # `tactic` is the tactic of the first party of a session, and `rivals` that of the others. Persons and language
    # models have tactics that `speak`, so the opponent is the program in the field whose tactic does not.
    program_fields = [field for field in ("rivals", "tactic") if not getattr(scenario, field).speaks]
    lacks_roles = scenario.capacity is not None and not scenario.roles
    if len(program_fields) != 1 or lacks_roles:  # no single field has the opponent's tactic
        return Address(address.model, address.settings, address.seed + 1)

    (opponent_field,) = program_fields
    opponent = getattr(scenario, opponent_field)
    beta = _NEXT_BETA.get(getattr(opponent, "beta", 0), _FIRST_BETA)
    return Address(address.model, {**address.settings, opponent_field: f"time-dependent(beta={beta})"})


def best_reply(model: Negotiation, address: Address) -> list[str]:
    """Return a sentence about the most that a person could have won in alternating offers against one program.

    The search demands everything until some turn, and then accepts or makes the best offer that the opponent takes.
    No play is better if the opponent's offers depend only on time. An opponent that reacts may give more.
    """
    # A table is one session of the negotiation. In a duel, a person meets one program that does not speak.
    table = model.tables[0]
    has_one_program = sorted(table.speaks) == [False, True]  # two parties, of which exactly one speaks
    is_duel = len(model.tables) == 1 and has_one_program and find_persons(table)
    if not is_duel or type(model.scenario.procedure) is not AlternatingOffers:
        return []

    seat = find_persons(table)[0]
    opponent_seat = 1 - seat
    rounds = min(table.deadline or _MAX_ROUNDS, _MAX_ROUNDS)
    # The Pareto-optimal offers, from the best for the person to the best for the opponent.
    offers = frontier(table.bargain.profiles[seat], table.profiles[opponent_seat]).tolist()
    plays = [table]  # the person's own play, and then all tried plays that end with a deal

    def try_play(turns: int, act: Act) -> bool:
        """Demand everything for some turns, and then act. If this gives a deal, add the play and return True."""
        replay = type(model)(model.scenario, rng=address.seed, replicate=address.replicate)
        turn = replay.wait_for([table.nodes[seat]])
        highest_demand = offers[0]
        for move in [highest_demand] * turns + [act]:
            # `turn` is None when the run is over. The person cannot accept before the opponent has made an offer.
            if not turn or (move is Answer.ACCEPT and turn.offer is None):
                break
            turn = replay.move(move)
        if replay.tables[0].agreed is None:
            return False
        plays.append(replay.tables[0])
        return True

    try:
        with guard_repeat(type(model), model.scenario):
            for turns in range(rounds // 2 + 1):
                try_play(turns, Answer.ACCEPT)
                # Later offers are better for the opponent, so a binary search finds the first one that it takes.
                # The index is not needed, because `try_play` collects the plays.
                bisect_left(offers, True, key=partial(try_play, turns))
    except SideEffectError as error:
        getLogger(__name__).warning("the page leaves out your best possible deal; for it, %s", error)
        return []

    best = max(plays, key=lambda play: play.gains()[seat])
    best_gain = best.gains()[seat]
    # The search has found the best of all plays if it reached the deadline, and the opponent's offers do not depend on
    # the person's. An opponent with a `trade_off` adapts its offers to what the person seems to like.
    opponent = table.tactics[opponent_seat]
    ignores_person = opponent.keeps_to_plan and not getattr(opponent, "trade_off", 0)
    is_exact = ignores_person and rounds == table.deadline

    won = format_points(max(best_gain, 0))
    if best is table or best_gain <= 0:
        opening = "No play wins" if is_exact else "accord found no play that wins"
        return [f"{opening} more than {won} against this opponent."]
    assert best.deal is not None
    assert best.agreed is not None
    how = f"hold out until round {best.deal.round + 1}, and close at {write_terms(table.space, best.agreed)}"
    return [f"Against this opponent, you could have won {'' if is_exact else 'at least '}{won}: {how}."]


def has_person(scenario: object) -> bool:
    """Return whether a person is a party of a scenario."""
    # `find_language_model_parts` also finds persons. Only a person needs no server.
    return any(not speaker.needs_server for speaker in find_language_model_parts(scenario))
