"""The model of a user's servers during one call of `spread`. The society's own agents stay as they are."""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from functools import cached_property
from random import Random
from typing import NamedTuple, NoReturn

import numpy as np

from ...agents.conducts import Conduct
from ...agents.party.base import Party
from ...core.cautions import Caution
from ...core.errors import InputError
from ..dissemination.history import Ending, History
from ..dissemination.lies import USUAL_LIE
from ..dissemination.own_servers.interface import list_audiences
from ..dissemination.own_servers.rounds import ServerRounds
from ..dissemination.own_servers.stage import ServerStage
from ..dissemination.task import Task
from ..seeds import Purpose, Seed
from .state import SocietyState

__all__ = ["ServerRoom"]


class _NoActingTraitors(NamedTuple):
    """The scenario of a stage without classes of traitors. The society's liars have made their statements already."""

    traitors: int = 0
    conduct: Conduct = USUAL_LIE


class ServerRoom:
    """A new server for each node of a society, and what these servers can read as their `model`.

    Attributes
    ----------
    society : Society
        The society that has called `spread`.
    steps, clock : int
        The present round of the call.
    """

    scenario = _NoActingTraitors()
    issues_warnings = False  # the society warns once for all its calls
    _uncopied: frozenset[str] = frozenset()

    def __init__(self, society: SocietyState, task: Task, seed: Seed, max_rounds: int) -> None:
        self.society = society
        self.seed = seed
        self.network = replace(task.network, labels=[member.label for member in society.at])
        self.witness_nodes = task.witnesses
        self.traitors = np.flatnonzero([bool(member.conduct) for member in society.at])
        self.running = True
        self.steps = self.clock = 0
        self._max_rounds = max_rounds
        self._audiences = list_audiences(self.network)

        self.stage = ServerStage(self, task.mechanism, len(self.traitors), warns=False)
        self.agents = list(self.stage.followers.values())
        for server, member in zip(self.agents, society.at, strict=True):
            if not server.defines("data"):
                server.data = member.data
        self.rounds = ServerRounds(task, self.stage, max_rounds)

    def play_rounds(self) -> History:
        """Play all rounds, and return their history."""
        while self.running:
            self._play_round()

        self.stage.check_names()
        if self.stage.has_fixed_steps:
            self.rounds.history.ending = Ending.AT_REST
        return self.rounds.history

    def list_cautions(self) -> list[Caution]:
        """Return the warnings about the servers."""
        return [*self.stage.cautions, *map(_describe_shared_value, sorted(self._uncopied))]

    def _play_round(self) -> None:
        self.clock += 1
        self.steps = self.clock
        self.rounds.play_round(self.rounds.take_turn)
        goes_on = self.stage.has_fixed_steps or self.rounds.history.ending is None
        self.running = goes_on and self.clock < self._max_rounds

    # What servers ask ---------------------------------------------------------------------------

    @cached_property
    def rng(self) -> np.random.Generator:
        """A generator of numpy for this call."""
        return self.seed.stream(Purpose.MODEL)

    @cached_property
    def random(self) -> Random:
        """A `random.Random` for this call."""
        return Random(self.seed.number)  # noqa: S311

    def register_agent(self, agent: object) -> NoReturn:
        """Raise InputError, because the agent would vanish after the call."""
        raise InputError("a server cannot create agents in spread", "create them in the society's step")

    def party(self, node: int) -> Party:
        """Return the server of a node."""
        return self.agents[node]

    def parties_at(self, nodes: Iterable[int]) -> list[Party]:
        """Return the servers of some nodes."""
        return [self.agents[node] for node in nodes]

    def neighbours(self, node: int) -> Sequence[int]:
        """Return the nodes of a server's neighbours."""
        nodes: list[int] = self.network.neighbours(node).tolist()
        return nodes

    def label(self, node: int) -> str:
        """Return the name of a node."""
        return self.network.node_labels[node]

    def holding(self, node: int) -> str:
        """Return a server's decision as a short text."""
        return str(vars(self.agents[node]).get("decision"))

    def audience(self, node: int) -> list[int]:
        """Return the nodes to which a server can send, including its own."""
        return self._audiences[node].copy()

    def ledger(self, node: int) -> tuple[float | None, ...]:
        """Return a server's entry at the end of the latest round. Servers can read only their own."""
        if self.stage.turn is not self.agents[node]:
            self.stage.refuse_honest_read_of_true_state()
        if not self.clock:
            return ()
        entry = float(self.rounds.history.ledgers[node, 0])
        return (None if np.isnan(entry) else entry,)

    @property
    def opinions(self) -> Sequence[float]:
        """The entries of all servers, which no server may read."""
        self.stage.refuse_honest_read_of_true_state()
        return list(self.rounds.history.ledgers[:, 0])


def _describe_shared_value(name: str) -> Caution:
    return Caution(
        f"the value of {name} cannot be copied",
        consequence="the servers share it",
        fix="if they change it, create it in your class",
        plain="the servers share the value of a parameter, so one can affect the others if it changes this value",
    )
