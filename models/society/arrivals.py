"""Arrivals: the messages that each agent has received in one call of `spread`.

The arrays have no messages, so accord plays its own mechanisms again when somebody asks for them. The user's code
must not run twice, because it can have side effects. Its messages are kept while it plays.
"""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any

import numpy as np

from ...agents.messages.mail import Mail
from ..dissemination.history import History
from ..dissemination.post import Post
from ..dissemination.rounds import Rounds
from ..dissemination.task import Task
from ..seeds import Seed
from .server_room import ServerRoom
from .state import SocietyState

__all__ = ["Arrivals", "RecordingRoom", "Replay", "play_and_keep_arrivals"]


class Arrivals:
    """The messages that have arrived at each node, in their order."""

    def __init__(self, n: int) -> None:
        self._inboxes: list[list[Mail]] = [[] for _ in range(n)]

    def note_round(self, post: Post) -> None:
        """Keep the messages that the servers are about to read."""
        for node, inbox in enumerate(self._inboxes):
            inbox += post.get_inbox(node, 0)

    def read_inboxes(self) -> list[list[Mail]]:
        """Return all messages, by node."""
        return self._inboxes


@dataclass(frozen=True)
class Replay:
    """A task without code of the user, and the state that the generator of its channel had before the first round."""

    task: Task
    channel_state: Mapping[str, Any]
    max_rounds: int

    @classmethod
    def prepare(cls, task: Task, max_rounds: int) -> Replay:
        """Return the replay of a task that has not been played yet."""
        return cls(task, task.channel_rng.bit_generator.state, max_rounds)

    def read_inboxes(self) -> list[list[Mail]]:
        """Play the task with generators of its own, and return all messages, by node."""
        bits = type(self.task.channel_rng.bit_generator)(0)
        bits.state = self.channel_state
        unused = np.random.default_rng(0)  # the liars have made their statements already
        task = replace(self.task, channel_rng=np.random.Generator(bits), conduct_rng=unused)
        _, arrivals = play_and_keep_arrivals(task, self.max_rounds)
        return arrivals.read_inboxes()


def play_and_keep_arrivals(task: Task, max_rounds: int) -> tuple[History, Arrivals]:
    """Play the rounds of a `Mechanism` message by message."""
    rounds = Rounds(task)
    arrivals = Arrivals(task.network.n)
    while rounds.history.ending is None and rounds.history.clock < max_rounds:
        arrivals.note_round(rounds.post)
        rounds.play_round(rounds.take_turn)
    return rounds.history, arrivals


class RecordingRoom(ServerRoom):
    """A room that keeps the messages that its servers receive."""

    def __init__(self, society: SocietyState, task: Task, seed: Seed, max_rounds: int) -> None:
        super().__init__(society, task, seed, max_rounds)
        self.arrivals = Arrivals(task.network.n)

    def _play_round(self) -> None:
        self.arrivals.note_round(self.rounds.post)
        super()._play_round()
