"""StoreModel: the base class of models in which servers store data for clients.

**State.** A store is a `MessageModel` whose parties are the servers 0..n-1, followed by the clients. Some of both can
be faulty. The clients' commands are drawn before the run (`setup.py`). Everything that changes is in the simulation
(`messages/simulation.py`), from which this class reads the history and the frames.

**One step** is one round of the network, in which the simulation handles all events that are due. A command usually
takes several steps. Its client announces it with the effect `Invoke` and sends a request. The servers run their
protocol and reply; those of a ledger announce each entry with `Commit`. When the client has enough replies, it
announces the result with `Return`. Only then does it send its next command, unless the commands have a given rate. A
run ends when all honest clients have their answers, when no events are left, or at a limit.

**Invariants.** No two drawn commands write the same value, so a read shows which write it saw. The history orders
requests and answers by event number, because many of them have the same time. Only answers to honest clients count.

**Where a new rule goes.** The behaviour of servers is a protocol (`agents/stores/protocols`), and that of clients is a
`Caller` (`agents/stores/client.py`). The workload belongs in `scenario.py` and `setup.py`, a measure in `columns.py`
and `StoreModel.outcome`, and a property in the `judge.py` of `ledgers`, `registers` or `disks`.
"""

from abc import abstractmethod
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from typing import Any, ClassVar

import numpy as np
from numpy.typing import NDArray
lazy import pandas as pd

from ...agents.messages.machine import Value
from ...agents.party.base import Party
from ...agents.server import Client, Server
from ...agents.stores.command import Command
from ...core.cautions import Caution
from ...core.columns import Column
from ...core.errors import InputError
from ..declarations import Feature
from ..messages.base import MessageModel
from ..messages.guarantees import is_safety_required_of_traitors
from ..messages.simulation import Response
from .blockage import explain_blockage
from .calls import Call, build_operation_columns
from .columns import FRAME_OUTCOMES, OUTCOMES, PARTY_OUTCOMES, STEP_OUTCOMES
from .histories import Operation
from .judge import Account
from .result_rules import RESULT_RULES
from .scenario import StoreScenario
from .setup import StoreSetup

__all__ = ["StoreModel", "StoreScenario"]

_PERCENTILES = {"latency_median": 50, "latency_p95": 95, "latency_p99": 99}


class StoreModel[ScenarioT: StoreScenario = StoreScenario](MessageModel[ScenarioT]):
    """Base class of models in which servers store data for clients.

    Attributes
    ----------
    network : Network
        The network of the servers, which are the nodes 0..n-1. The node ids of the clients start at n.
    history : list of Operation
        The commands of the clients, with their results. Times are event numbers.
    operations : DataFrame
        The commands of the clients, with their results and their times in rounds.
    """

    has: ClassVar[Collection[str]] = (Feature.NETWORK, Feature.MESSAGES, Feature.STORE)
    result_rules = RESULT_RULES
    outcomes: ClassVar[dict[str, Column]] = OUTCOMES
    step_outcomes: ClassVar[dict[str, Column]] = STEP_OUTCOMES
    party_outcomes: ClassVar[dict[str, Column]] = PARTY_OUTCOMES
    frame_outcomes: ClassVar[dict[str, dict[str, Column]]] = FRAME_OUTCOMES

    party_setup: StoreSetup

    # Methods that a model defines -----------------------------------------------------------------

    @abstractmethod
    def ledger(self, node: int) -> Sequence[Any]:
        """Return the entries that a server stores."""

    @abstractmethod
    def disagreement(self) -> float:
        """Return a measure of the difference between honest servers."""

    # A run ----------------------------------------------------------------------------------------

    def write_next(self, client: int, number: int, value: Value, lies: Collection[Value] = ()) -> None:
        """Choose the value of a command that its client has not sent yet.

        A model uses this method if a command depends on the answers to earlier ones.

        Parameters
        ----------
        client
            The client's node id.
        number
            The command's number among the client's commands, from 0.
        value
            The value to write.
        lies
            The values that faulty parties use in their lies from now on. If there are none, these values stay as they
            are.

        Raises
        ------
        InputError
            If the client has sent the command already.
        """
        setup = self.party_setup
        place = client - self.network.n
        command = setup.work[place][number]
        if command in self.simulation.invoked:
            raise InputError(
                f"client={client}, number={number}: this command was already sent",
                "choose the value of a later one",
            )

        command = command._replace(value=value)
        commands = (*setup.work[place][:number], command, *setup.work[place][number + 1 :])
        work = (*setup.work[:place], commands, *setup.work[place + 1 :])
        self.party_setup = setup = replace(setup, work=work, lies=tuple(lies) or setup.lies)

        # machines keep no data outside their states, so new ones can continue
        machines, traitors = self.simulation.machines, self._traitors
        for node in {client, *(traitors if lies else ())}:
            faulty = node in traitors
            machines[node] = setup.puppet(node, traitors) if faulty else setup.machine(setup.seat(node))

    def noted(self) -> None:
        """Record the disagreement of the servers and the numbers of answers and messages after a step."""
        simulation = self.simulation
        self._steps.append((self.disagreement(), len(self.returned), sum(simulation.sent)))

    def is_done(self) -> bool:
        """Return whether all commands of honest clients are answered."""
        return len(self.returned) == int(self.scenario.asked)

    def harm(self) -> tuple[int, ...]:
        """Return the number of violated properties, and the number of answered commands with a minus sign."""
        return len(self.verdict.violated), -len(self.returned)

    def holding(self, node: int) -> str:
        """Return the number of a server's entries or of a client's answers, as text."""
        if node < self.network.n:
            return f"{len(self.ledger(node))} entries"
        return f"{self.answered_of(node)} answers"

    def host(self, node: int) -> type[Party]:
        """Return `Server` or `Client`, the classes of honest parties."""
        return Client if node in self.party_setup.clients else Server

    def label(self, node: int) -> str:
        """Return a server's name in the network, or a client's number."""
        return super().label(node) if node < self.network.n else f"client {node - self.network.n}"

    def neighbours(self, node: int) -> Sequence[int]:
        """Return the servers to which a party can send. For a client, these are its home and the home's neighbours."""
        if node < self.network.n:
            return super().neighbours(node)
        links = self.party_setup.links
        return range(self.network.n) if links is None else sorted(links[node])

    @property
    def honest_servers(self) -> list[int]:
        """The honest servers, or all servers if every server fails at some time."""
        servers, traitors = range(self.network.n), self._traitors
        return [node for node in servers if node not in traitors] or list(servers)

    @property
    def truthful_servers(self) -> Sequence[int]:
        """The servers whose entries are judged.

        These are the honest servers, or all servers if the traitors act honestly or safety also applies to them.
        """
        are_all_judged = is_safety_required_of_traitors(self.scenario) or not self.scenario.conduct.lies
        return range(self.network.n) if are_all_judged else self.honest_servers

    @property
    def _is_before_first_fault(self) -> bool:
        """Whether it is too early for any fault of a traitor."""
        delay = min(single.fault_delay for single in self.scenario.conduct.singles)
        return self.clock < delay * self.scenario.pace

    @property
    def returned(self) -> dict[Command, Response]:
        """The answers to honest clients, by command: time, event number and result."""
        responses = self.simulation.returned
        if not self.scenario.liars:
            return responses

        liars = self.party_setup.liars
        return {command: response for command, response in responses.items() if command.client not in liars}

    def answered_of(self, client: int) -> int:
        """Return the number of answered commands of a client."""
        commands = self.party_setup.work[client - self.network.n]
        returned = self.simulation.returned
        return sum(command in returned for command in commands)

    @property
    def history(self) -> list[Operation]:
        """The operations of honest clients, and the possible writes of faulty clients.

        `invoked` and `returned` are event numbers, and `times` are the times of these events in rounds.
        The time of a faulty client's write is unknown. The write may have happened at any time, or never.
        """
        names = {client: self.label(client) for client in self.party_setup.clients}
        return [call.to_operation(names[call.command.client]) for call in self._iterate_calls()]

    def _iterate_calls(self) -> Iterator[Call]:
        """Yield the calls of honest clients in the order of their requests, and then the writes of faulty clients."""
        returned, liars = self.returned, self.party_setup.liars
        for command, invocation in self.simulation.invoked.items():
            if command.client not in liars:
                yield Call(command, invocation, returned.get(command))

        for command in self.faulty_writes():
            yield Call(command)

    def _get_request_time(self, command: Command) -> float:
        """Return the time of a request. For an open-loop client, this is the time at which the command was due."""
        due = self.party_setup.due
        if due:
            return due[command.client - self.network.n][command.number]
        return self.simulation.invoked[command].time

    @property
    def operations(self) -> pd.DataFrame:
        """The commands of the clients so far, in the form of the frame `operations` of a sweep."""
        return self._build_frame("operations")

    def _build_frame(self, name: str) -> pd.DataFrame:
        dtypes: Any = {column: declaration.dtype for column, declaration in self.frame_outcomes[name].items()}
        return pd.DataFrame(self.frame_columns(name)).astype(dtypes)

    def faulty_writes(self) -> list[Command]:
        """Return the writes that faulty clients may have made."""
        liars = self.party_setup.liars
        return [
            command
            for command in self.simulation.invoked
            if command.client in liars and command.value is not None
        ]

    def answers(self) -> Account:
        """Return the data of the run that the judges of all stores need."""
        waiting = self._find_waiting_clients()
        return Account(self.returned, waiting, self.over, self._explain_missing_guarantee(waiting))

    def _find_waiting_clients(self) -> tuple[int, ...]:
        """Return the honest clients that have unanswered commands."""
        setup, returned = self.party_setup, self.returned
        liars = setup.liars
        return tuple(
            client
            for client, commands in zip(setup.clients, setup.work, strict=True)
            if client not in liars and any(command not in returned for command in commands)
        )

    def _explain_missing_guarantee(self, waiting: tuple[int, ...]) -> str:
        """Return why the waiting clients may never get their answers; empty if termination is guaranteed."""
        reason = self.unguaranteed
        if not reason or not self.party_setup.routes:
            return reason

        if blockage := explain_blockage(self, waiting):
            return f"{reason}; {blockage}"
        if not self.over and self._is_last_step:
            return f"{reason}; relayed messages are slow, so a greater max_steps may still bring the answers"
        return reason

    # Records --------------------------------------------------------------------------------------

    @classmethod
    def headlines_of(cls, runs: Any) -> tuple[str, ...]:
        """Return the headlines. The mean latency follows the median, because a slow start can dominate it."""
        if "latency_median" in cls.headlines and "latency" not in cls.headlines:
            return (*cls.headlines, "latency")
        return cls.headlines

    def cautions_of_run(self) -> tuple[str, ...]:
        """Add a caution if the clients had all their answers before the first fault of the traitors."""
        cautions = super().cautions_of_run()
        if not (self._traitors and self.is_done() and self._is_before_first_fault):
            return cautions
        late_fault = Caution(
            f"some runs had answered all commands before conduct={self.scenario.conduct} began",
            subject="conduct",
            value=self.scenario.conduct,
            consequence="they do not test it",
            fix="use an earlier time, or more commands",
            plain="all commands were answered before the first fault, so the faults were not tested",
        )
        return (*cautions, late_fault)

    def outcome(self) -> dict[str, Any]:
        simulation = self.simulation
        honest_accusations = sum(accuser in self.honest for _, accuser, _, _ in simulation.accusations)

        return {
            "nodes": self.network.n,
            "edges": self.network.m,
            "connectivity": self.connectivity,
            "f": self.party_setup.f,
            "covered": not self.uncovered,
            "uncovered": self.uncovered,
            "ended": self._describe_why_run_ended(),
            **self._measure_performance(),
            "messages": sum(simulation.sent),
            "bytes": simulation.bytes,
            "events": simulation.events,
            "accusations": honest_accusations,
            "traitor_nodes": self.format_party_names(self._traitors),
            "quorum_lost": bool(explain_blockage(self, self._find_waiting_clients())),
        }

    def _measure_performance(self) -> dict[str, float]:
        """Return the numbers of commands and answers of honest clients, their latencies, and the throughput."""
        asked = self.scenario.asked
        # while servers wait for long timeouts, the last event can lie far before the step limit
        end = self.clock if self._describe_why_run_ended() == "step-limit" else self.simulation.now
        duration = end - self.scenario.warmup
        latencies = [
            response.time - self._get_request_time(command) for command, response in self.returned.items()
        ]
        percentiles = np.percentile(latencies or np.nan, [*_PERCENTILES.values()])

        return {
            "asked": asked,
            "answered": len(latencies),
            "unanswered": (asked - len(latencies)) / asked,
            "latency": float(np.mean(latencies)) if latencies else np.nan,
            **dict(zip(_PERCENTILES, percentiles.tolist(), strict=True)),
            "latency_max": max(latencies, default=np.nan),
            "throughput": len(latencies) / duration if duration > 0 else np.nan,
        }

    def _describe_why_run_ended(self) -> str:
        if self.is_done():  # also if a schedule ended, and timers of servers are still pending
            return "answered"
        return "blocked" if self.over else self._reached_limit

    def step_columns(self) -> dict[str, NDArray[Any]]:
        """Return step, disagreement, number of answered commands and messages sent."""
        disagreement, answered, messages = zip(*self._steps, strict=True)
        return {
            "step": np.arange(len(self._steps)),
            "disagreement": np.array(disagreement, dtype=self.step_outcomes["disagreement"].dtype),
            "answered": np.array(answered, dtype=np.int64),
            "throughput": np.diff(answered, prepend=0).astype(float),
            "messages": np.array(messages, dtype=np.int64),
        }

    def party_columns(self) -> dict[str, NDArray[Any]]:
        """Return each party's number of entries or answers, and its number of messages, at the current step."""
        parties, clients, simulation = self.party_setup.parties, self.party_setup.clients, self.simulation
        roles = [self._name_role(node) for node in range(parties)]
        ledger_lengths = [len(self.ledger(node)) for node in range(self.network.n)]
        return {
            **self.build_identity_columns(parties),
            "role": np.array(roles, dtype=object),
            "entries": np.array([*ledger_lengths, *map(self.answered_of, clients)]),
            "messages": np.array(simulation.sent, dtype=np.int64),
        }

    def _name_role(self, node: int) -> str:
        if node in self._traitors:
            return "traitor"
        return "client" if node in self.party_setup.clients else "server"

    def frame_columns(self, frame: str) -> dict[str, NDArray[Any]]:
        """Return the columns of the frame `operations`."""
        calls = list(self._iterate_calls())
        request_times = [
            self._get_request_time(call.command) if call.invocation else np.nan for call in calls
        ]
        return build_operation_columns(calls, request_times)
