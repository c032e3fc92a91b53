"""Servers: several servers replicate a ledger of the commands by which clients write and read values.

The servers run a protocol that puts all commands in one order. Each client sends one command at a time and waits for
the answer, unless the commands have a given rate. Some servers and clients can crash, restart or lie. One step of the
model is one round of the network. A run ends when all commands of honest clients are answered, when no events are left,
or when it reaches the limit of steps or events.

**Emergence.** The protocol and the faults determine together whether all servers have the same ledger.
**Objectives.** Parties pursue no goal. Clients send random commands, and honest servers follow the protocol.
**Sensing.** A party knows only the messages that it received. It does not know which parties are faulty.

**Names.** Replicated log with PBFT, Raft or HotStuff; replicated database.
"""

from itertools import chain
from typing import Any, ClassVar

import numpy as np
from numpy.typing import NDArray
lazy import pandas as pd

from ...agents.messages.faulty_machine import honest_state
from ...agents.messages.outage import is_down_without_disk
from ...agents.messages.protocols import Faults
from ...agents.stores.command import Command
from ...agents.stores.protocols.raft import Raft
from ...core.columns import Column
from ..declarations import Alternative
from ..messages.assumptions import MessageAssumptions, describe_first_node
from ..parties.numbering import declare_shuffling
from ..parties.robustness import TRAITORS_AT_HUBS, declare_lies
from ..records import by_column
from ..stores.base import StoreModel
from ..stores.ledgers.judge import PROPERTIES, Account, judge
from ..stores.ledgers.scenario import ServersScenario
from ..verdict import Judgement, Property

__all__ = ["Servers"]


class Servers(StoreModel[ServersScenario]):
    """A ledger that several servers replicate.

    Attributes
    ----------
    network : Network
        The network of the servers, which are the nodes 0..n-1. The node ids of the clients start at n.
    simulation : Simulation
        The event queue, with the machine and the state of each party.
    history : list of Operation
        The commands of the clients, with their results. Times are event numbers.
    operations : DataFrame
        The commands that the clients have sent, with their results and their times in rounds.
    leaders : DataFrame
        The history of leaders.

    Examples
    --------
    >>> model = Servers(network="complete(n=5)", protocol="raft", traitors=2, conduct="crash(at=9)", rng=1)
    >>> model.run().verdict.linearizability
    <Status.HELD: 'held'>
    """

    Scenario = ServersScenario
    party_nouns = ("server", "servers")
    headlines = ("served_share", "consistent", "all_answered", "latency_median")
    reported_assumptions = MessageAssumptions(
        choices=("protocol", "network", "channel", "warmup", "service"),
        alternatives=(
            Alternative("warmup", 100),
            *declare_lies("colluding", "corrupting"),
            TRAITORS_AT_HUBS,
            declare_shuffling(describe_first_node),
        ),
        numbered_role=describe_first_node,
        neutral_values={"warmup": 0, "service": 0},
    )
    properties: ClassVar[tuple[Property, ...]] = PROPERTIES
    outcomes: ClassVar[dict[str, Column]] = {
        **StoreModel.outcomes,
        "entries": Column(
            "int64",
            "entries",
            "greatest number of entries that an honest server has ever committed, even if it has since lost them",
            title="Number of committed entries",
            worse="neither",
        ),
        "reigns": Column.of_integer(
            "highest term (Raft), view (PBFT) or leader's turn (HotStuff) that an honest server has reached",
            title="Highest term or view",
            worse="neither",
        ),
    }
    step_outcomes: ClassVar[dict[str, Column]] = {
        "disagreement": Column(
            "int64",
            "entries",
            "length of the longest minus length of the shortest ledger of the honest servers",
            title="Gap in ledger length (entries)",
        ),
        **StoreModel.step_outcomes,
    }
    frame_outcomes: ClassVar[dict[str, dict[str, Column]]] = {
        "operations": {
            **StoreModel.frame_outcomes["operations"],
            "place": Column(
                "Int64",
                "1",
                "index of the command in the longest ledger of an honest server, from 0; missing if it is in none",
            ),
        },
        "leaders": {
            "time": Column.of_rounds("time at which the server became leader"),
            "server": Column.of_integer("position of the server among the nodes, from 0"),
            "label": Column.of_text("the server's name"),
            "reign": Column.of_integer(
                "number of its term (Raft), view (PBFT) or turn as leader (HotStuff), from 1"
            ),
        },
    }

    _progress: tuple[int, int] | None = None  # the numbers of results and of traitors at the last count

    # `advance` is inherited. `stores/base.py` describes a step, and where a new rule belongs.

    def setup(self) -> None:
        super().setup()

        # by server; with these counts, a step reads only its own commits
        self._commits_read = [0] * self.network.n
        self._ledger_lengths = [0] * self.network.n

    def noted(self) -> None:
        """Count the entries that servers have made since the last step."""
        simulation = self.simulation
        progress = simulation.done, len(self._traitors)
        if progress == self._progress and not self.has_own_code:  # no ledger or answer has changed
            gap, answers, _ = self._steps[-1]
            self._steps.append((gap, answers, sum(simulation.sent)))
            return

        self._progress = progress
        self._count_new_entries()
        super().noted()

    def _count_new_entries(self) -> None:
        for node, read in enumerate(self._commits_read):
            commits = self.simulation.ledgers[node]
            if len(commits) == read:
                continue
            for _, place, _ in commits.since(read):
                # a repeated commit, or one after a gap, adds no entry
                if place == self._ledger_lengths[node]:
                    self._ledger_lengths[node] += 1
            self._commits_read[node] = len(commits)

    def ledger(self, node: int) -> list[Command | None]:
        """Return the ledger of a server. Repeated commits of an entry and commits after a missing entry are ignored."""
        entries: list[Command | None] = []
        for _, place, command in self.simulation.ledgers[node]:
            if place == len(entries):
                entries.append(command)
        return entries

    @property
    def leaders(self) -> pd.DataFrame:
        """The history of leaders so far, in the form of the frame `leaders` of a sweep."""
        return self._build_frame("leaders")

    def frame_columns(self, frame: str) -> dict[str, NDArray[Any]]:
        """Return the columns of the frame `operations` or `leaders`."""
        if frame == "leaders":
            rows = [(time, server, self.label(server), reign) for time, server, reign in self.simulation.led]
            return by_column(rows, Servers.frame_outcomes["leaders"])
        return {**super().frame_columns(frame), "place": self._find_places_in_ledger()}

    def _find_places_in_ledger(self) -> NDArray[np.float64]:
        """Return the index of each operation in the longest ledger of an honest server; NaN if it is not there."""
        longest = max(map(self.ledger, self.honest_servers), key=len)
        places: dict[Command | None, int] = {}
        for place, command in enumerate(longest):
            places.setdefault(command, place)  # a repeated request can be entered twice
        return np.array([places.get(call.command) for call in self._iterate_calls()], dtype=float)

    def disagreement(self) -> float:
        """Return the length of the longest minus the length of the shortest ledger of the honest servers."""
        lengths = [self._ledger_lengths[node] for node in self.honest_servers]
        return max(lengths) - min(lengths)

    def faulty_writes(self) -> list[Command]:
        """Return the writes that faulty clients may have made, including all writes of these clients in ledgers."""
        liars = self.party_setup.liars
        if not liars:
            return []

        entered = {
            command
            for node in self.truthful_servers
            for command in self.ledger(node)
            if command is not None and command.client in liars and command.value is not None
        }
        return list(dict.fromkeys([*super().faulty_writes(), *sorted(entered)]))

    def judge(self) -> list[Judgement]:
        logs = self._read_logs()
        account = Account(
            answers=self.answers(),
            history=self.history,
            asked=self.simulation.invoked,
            liars=self.party_setup.liars,
            entered=self.simulation.ledgers,
            ledgers={node: self.ledger(node) for node in self.truthful_servers},
            faulty=self.traitors.tolist(),
            name_client=self._name_client,
            logged=None if logs is None else set(chain.from_iterable(logs)),
            early_copies=self._list_early_copies(logs or []),
        )
        return judge(account)

    def _read_logs(self) -> list[list[Command | None]] | None:
        """Return the present logs of the judged servers; None if the logs are unknown."""
        protocol = self.scenario.protocol
        if not isinstance(protocol, Raft):
            return None

        logs = []
        for node in self.truthful_servers:
            state = self.simulation.states[node]
            if is_down_without_disk(self.simulation.machines[node], state):
                continue
            log = protocol.read_log(honest_state(state))
            if log is None:
                return None
            logs.append(log)
        return logs

    def _list_early_copies(self, logs: list[list[Command | None]]) -> list[list[Command | None]]:
        """Return the truthful logs or ledgers that can show the last commits of a server that is not judged."""
        if len(self.truthful_servers) == self.network.n:
            return []
        # such traitors have neither lied nor lost data
        if self.scenario.conduct.faults is Faults.CRASH or self._is_before_first_fault:
            return [self.ledger(node) for node in range(self.network.n)]
        return logs

    def _name_client(self, node: int) -> str:
        """Return the name of a client. An invented command can name any node."""
        return self.label(node) if node in self.party_setup.clients else f"node {node}"

    def outcome(self) -> dict[str, Any]:
        states = [honest_state(self.simulation.states[node]) for node in self.honest_servers]
        return {
            **super().outcome(),
            "entries": max((len(self.ledger(node)) for node in self.honest_servers), default=0),
            "reigns": max(map(self.scenario.protocol.reign, filter(None, states)), default=0),
        }
