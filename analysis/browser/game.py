"""Games: runs in which a visitor is a party. The address of such a run contains the visitor's moves."""

import json
from collections.abc import Callable, Sequence

from ...agents.bargaining.turns import Reply, Turn, played_by, recorded
from ...agents.errors import InputError
from ...agents.language.speaker import speakers

__all__ = ["Script", "Waiting", "has_person", "recorded_moves"]


class Waiting(Exception):  # noqa: N818  # it is no fault
    """A run cannot finish its step, because the visitor has not made the next move yet."""

    def __init__(self, turn: Turn) -> None:
        self.turn = turn


class Script:
    """A player that makes given moves in order, and then raises `Waiting`. It reads and writes no records.

    `made` is the number of moves so far.
    """

    def __init__(self, moves: Sequence[str]) -> None:
        self._moves, self.made = moves, 0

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

    def noted(turn: Turn) -> str:
        answer = recorded(turn)
        moves.append(str(Reply(*turn.question.check(json.loads(answer)))))
        return answer

    with played_by(noted):
        replay()
    return tuple(moves)


def has_person(scenario: object) -> bool:
    """Return whether a person is a party of a scenario."""
    return any(not each.needs_server for each in speakers(scenario))
