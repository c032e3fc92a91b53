"""Setup of a store: the servers and clients of one run, and the commands of each client."""

from dataclasses import dataclass, replace
from functools import cached_property
from typing import Self

import numpy as np

from ...agents.messages.faulty_machine import Puppet
from ...agents.messages.machine import Machine, Seat, Value
from ...agents.messages.queueing_server import QueueingServer
from ...agents.messages.relay import Routes
from ...agents.stores.client import Caller
from ...agents.stores.command import Command
from ...agents.stores.open_loop import OpenLoop
from ..messages.setup import MessageSetup
from ..messages.simulation import DIGITS
from ..networks.network import Network
from ..seeds import Purpose, Seed
lazy from ..messages.scenario import MessageScenario
lazy from .scenario import StoreScenario

__all__ = ["StoreSetup"]

# A dataclass evaluates its hints, which would import this class at once.
type _StoreScenario = StoreScenario


@dataclass(frozen=True)
class StoreSetup(MessageSetup):
    """The parties of a run before it starts: servers 0..n-1, then clients.

    Parameters
    ----------
    work
        The commands of each client. No two commands write the same value.
    due
        For open-loop clients, the time at which each command of `work` is due, in rounds; otherwise empty.
    lies
        The values that a lie can contain; if empty, 0 and 1.
    """

    scenario: _StoreScenario
    work: tuple[tuple[Command, ...], ...] = ()
    due: tuple[tuple[float, ...], ...] = ()
    lies: tuple[Value, ...] = ()

    @classmethod
    def of(cls, scenario: MessageScenario, seed: Seed) -> Self:
        """Return the setup of a run. Raise an InputError if the scenario does not fit the network."""
        setup = super().of(scenario, seed)
        if scenario.liars:
            scenario.client_conduct.check(opinions=False, n=scenario.senders(setup.network.n))

        rng = seed.stream(Purpose.INITIAL)
        work = _draw_commands(setup.scenario, setup.network.n, rng)
        due = _draw_due_times(setup.scenario, rng)
        return replace(setup, work=work, due=due)

    @staticmethod
    def draw_inputs(scenario: MessageScenario, network: Network, seed: Seed) -> tuple[Value, ...]:
        """Return zeros, because servers have no inputs."""
        return (0,) * network.n

    @property
    def parties(self) -> int:
        """Number of servers and clients."""
        return self.network.n + len(self.work)

    @property
    def values(self) -> tuple[Value, ...]:
        return tuple(sorted(self.lies)) or super().values

    @property
    def clients(self) -> range:
        """The clients' node ids."""
        return range(self.network.n, self.parties)

    @cached_property
    def routes(self) -> Routes | None:
        """The routes of servers and clients. Client k sits beside server k mod n, and has the same links."""
        among_servers = super().routes
        homes = [client % self.network.n for client in range(len(self.work))]
        return among_servers and among_servers.with_clients(homes)

    @property
    def liars(self) -> range:
        """The node ids of the faulty clients, which are always the last clients.

        This choice does not matter, because all clients draw their commands in the same way.
        """
        return self.clients[len(self.clients) - self.scenario.liars :]

    @property
    def traitors(self) -> tuple[int, ...]:
        """The initial traitors, ascending: faulty servers, then faulty clients."""
        return (*super().traitors, *self.liars)

    def puppet(self, node: int, coalition: tuple[int, ...]) -> Puppet:
        """Return the machine of a traitor. Servers and clients form separate coalitions."""
        is_client = node in self.clients
        conduct = self.scenario.client_conduct if is_client else self.scenario.conduct.of(node, None)
        allies = tuple(traitor for traitor in coalition if (traitor in self.clients) is is_client)
        return self._build_puppet(conduct, self._role(node, allies))

    def machine(self, seat: Seat) -> Machine:
        """Return the machine of an honest server, with its queue if it has a service time, or of an honest client."""
        scenario = self.scenario
        machine = super().machine(seat)
        has_queue = scenario.service and seat.node not in self.clients
        return QueueingServer(machine, scenario.service / scenario.pace) if has_queue else machine

    def unrelayed(self, seat: Seat) -> Machine:
        machine = super().unrelayed(seat)
        return OpenLoop(machine) if seat.concurrent and isinstance(machine, Caller) else machine

    def seat(self, node: int, owners: tuple[int, ...] | None = None) -> Seat:
        """Return the information that a party has before it starts. For a client, this includes its commands."""
        scenario, servers = self.scenario, self.network.n

        # machines count rounds of the protocol, which a relay makes as long as its longest route
        longest_route = 1 if self.routes is None else self.routes.longest
        pace = scenario.pace * longest_route

        commands = self.work[node - servers] if node >= servers else ()
        gaps: tuple[float, ...] = ()
        if self.due and node >= servers:
            network_gaps = np.diff(self.due[node - servers], prepend=0)
            gaps = tuple((network_gaps / pace).tolist())

        return Seat(
            node=node,
            n=self.parties,
            f=self.f,
            keys=self._create_keys(node, owners),
            servers=servers,
            commands=commands,
            pause=scenario.pause / pace,
            size=scenario.keys,
            warmup=scenario.warmup / pace,
            gaps=gaps,
            concurrent=scenario.rate is not None and scenario.protocol.concurrent,
            longest_route=longest_route,
        )


def _draw_due_times(scenario: StoreScenario, rng: np.random.Generator) -> tuple[tuple[float, ...], ...]:
    """Draw the times at which the commands of open-loop clients are due.

    The times of all clients together form a Poisson process. The clients take turns.
    """
    if scenario.rate is None:
        return ()

    gaps = rng.standard_exponential(scenario.clients * scenario.commands) / scenario.rate
    times = np.round(scenario.warmup + np.cumsum(gaps), DIGITS)
    return tuple(map(tuple, times.reshape(scenario.commands, scenario.clients).T.tolist()))


def _draw_commands(
    scenario: StoreScenario, servers: int, rng: np.random.Generator
) -> tuple[tuple[Command, ...], ...]:
    """Draw each client's commands. All storage keys are equally likely, and no value is written twice."""
    work = []
    for client in range(scenario.clients):
        keys = rng.integers(scenario.keys, size=scenario.commands).tolist()
        are_reads = rng.random(scenario.commands) < scenario.reads

        commands = []
        for number, (key, is_read) in enumerate(zip(keys, are_reads, strict=True)):
            # the clients take turns with the values 1, 2, ...; 0 is the value before the first write
            value = None if is_read else 1 + client + number * scenario.clients
            commands.append(Command(servers + client, number, key, value))
        work.append(tuple(commands))
    return tuple(work)
