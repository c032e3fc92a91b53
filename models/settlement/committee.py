"""The servers that commit blocks: a quorum that votes under a ledger protocol, or one server alone.

Servers vote on the hash of a block. The traders' client in the model `servers` asks them to enter the hash of the
proposed block at the next place of the ledger. Lying servers try to enter the hash of a block that they prepared.
"""

from collections import Counter
from collections.abc import Sequence
from typing import Any

import numpy as np

from ...agents.conducts import Conduct
from ...agents.messages.base import Faults

__all__ = ["Committee"]


class Committee:
    """The servers that commit blocks.

    `servers` is a model `Servers` with one client, which sends one command for each period. A vote can take at most
    `patience` network rounds. Without `quorum`, one server commits each block alone. It is drawn anew for each block.

    Attributes
    ----------
    votes : bool
        Whether the servers vote on blocks.
    alone : int or None
        The server that committed the latest block alone; None if the servers vote.
    """

    def __init__(self, servers: Any, quorum: bool, patience: int, luck: np.random.Generator) -> None:
        self.servers, self.votes, self._patience, self._luck = servers, quorum, patience, luck
        self.alone: int | None = None
        self.proposals: list[tuple[int, int | None]] = []  # each proposed block, and who committed alone
        self._expelled: set[int] = set()
        self._voted = 0  # number of blocks on which the servers voted
        self._sent = 0  # number of messages of servers that committed blocks alone

    @property
    def may_lie(self) -> bool:
        """Whether some servers lie by now, or can be corrupted at any time."""
        scenario = self.servers.scenario
        return scenario.traitors > 0 and any(map(self._lies_now, scenario.conduct.singles))

    def _lies_now(self, single: Conduct) -> bool:
        # without votes, the servers count no rounds
        if self.votes and self.servers.clock < single.fault_delay * self.servers.scenario.pace:
            return False
        return single.lies and single.faults is Faults.BYZANTINE

    @property
    def liars(self) -> frozenset[int]:
        """The servers that lie. Servers that only crash or lose messages are not among them."""
        return frozenset(self.servers.traitors.tolist() if self.may_lie else ())

    @property
    def messages(self) -> int:
        """Number of messages that servers and their client sent to each other."""
        return sum(self.servers.simulation.sent) if self.votes else self._sent

    @property
    def uncovered(self) -> str:
        """The reason why no proof guarantees that the ledger is correct; empty if a proof does."""
        if self.votes:
            return str(self.servers.uncovered)
        return "one server commits each block alone, and some servers lie" if self.liars else ""

    def draw(self, questions: int) -> list[int]:
        """Return a random server for each question about the ledger."""
        asked: list[int] = self._luck.integers(self.servers.network.n, size=questions).tolist()
        return asked

    def commit(self, proposed: int, lies: Sequence[int] = ()) -> int | None:
        """Let the servers commit a block, and return the hash that the honest servers entered.

        The result is None if the vote took too long. Lying servers try to enter the hashes `lies` instead, the
        preferred one first.
        """
        entered = self._vote(proposed, lies) if self.votes else self._decree(proposed, lies)
        self.proposals.append((proposed, None if entered is None else self.alone))
        return entered

    def _vote(self, proposed: int, lies: Sequence[int]) -> int | None:
        servers, number = self.servers, self._voted
        client = servers.party_setup.clients[0]
        servers.write_next(client, number, proposed, lies)
        self._voted += 1
        for _ in range(self._patience):
            if servers.answered_of(client) > number or not servers.running:
                break
            servers.step()
        if servers.answered_of(client) <= number:
            return None
        entered = Counter(
            command.value
            for node in servers.honest_servers
            for command in servers.ledger(node)
            if command is not None and (command.client, command.number) == (client, number)
        )
        return entered.most_common(1)[0][0] if entered else None

    def _decree(self, proposed: int, lies: Sequence[int]) -> int | None:
        nodes = self.servers.network.n
        able = [node for node in range(nodes) if node not in self._expelled]
        if not able:
            return None
        self._sent += 1 + nodes  # the request, the answer, and copies for the other servers
        self.alone = able[int(self._luck.integers(len(able)))]
        return lies[0] if self.alone in self.liars and lies else proposed

    def expel(self, server: int) -> None:
        """Let a convicted server commit no more blocks alone."""
        self._expelled.add(server)
