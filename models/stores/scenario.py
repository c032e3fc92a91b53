"""StoreScenario: the parameters that all models with servers and clients share, and their checks."""

from typing import Annotated, ClassVar, Literal

from pydantic import Field, NonNegativeFloat, model_validator

from ...agents.conducts import Conduct, conducts
from ...agents.messages.protocols import Problem
from ...core.errors import InputError
from ...core.fields import Proportion
from ..limits import CONNECTIONS, Sizes
from ..messages.channels.constant import Constant
from ..messages.channels.partition import Partition
from ..messages.guarantees import effective_traitors, most_tolerated
from ..messages.idle_conducts import idle_clients
from ..messages.scenario import MessageScenario, declare_relay_field
from ..networks.built import count_nodes_and_edges
from ..networks.topologies import Topology, topologies
from ..parties.hooks import Calls, conduct_calls
from .cut_clients import describe_cut_clients
from .setup import StoreSetup

__all__ = ["StoreScenario"]

_HOPS_PER_COMMAND = 12  # hotstuff needs ten, and the other protocols fewer
_ARRIVAL_RESERVE = 2  # commands with a rate are due at random times


class StoreScenario(MessageScenario):
    """Parameters of all models in which servers store data for clients."""

    least_honest: ClassVar[int] = 1
    setup_class: ClassVar[type[StoreSetup]] = StoreSetup
    most: ClassVar[int] = 10_000_000
    """Maximal number of commands in a run, so that the run fits in memory."""

    network: Annotated[Topology, *topologies.choice] = topologies.option(
        "complete(n=5)",
        "network of the n servers: who can send to whom; client k is linked with server k mod n and with its "
        "neighbours",
        "Network",
    )
    traitors: int = Field(
        0, ge=0, title="Number of faulty servers", description="number of faulty servers, which lie or fail"
    )
    conduct: Annotated[Conduct, *conducts.choice] = conducts.option(
        "forging", "behaviour of the faulty servers", "Conduct of faulty servers"
    )
    f: Annotated[int, Field(ge=0)] | Literal["traitors"] | None = Field(  # type: ignore[assignment]
        None,
        title="Configured fault threshold f",
        description="number of faulty servers that the protocol is configured to tolerate; None: for ledgers and "
        "registers, the greatest number that it tolerates among the servers; for disks, the number of faulty servers; "
        "traitors: always the number of faulty servers",
    )
    clients: int = Field(2, ge=1, le=10_000, title="Number of clients", description="number of clients")
    liars: int = Field(
        0,
        ge=0,
        title="Number of faulty clients",
        description="number of faulty clients, which lie or fail; they have the highest node ids",
    )
    client_conduct: Annotated[Conduct, *conducts.choice] = conducts.option(
        "forging", "behaviour of the faulty clients", "Conduct of faulty clients"
    )
    commands: int = Field(
        10, ge=1, title="Number of commands per client", description="number of commands of each client"
    )
    keys: int = Field(
        1,
        ge=1,
        le=1_000_000_000,
        title="Number of keys",
        description="number of storage keys; each command writes or reads one of them",
    )
    reads: Proportion = Field(0.5, title="Share of reads", description="probability that a command is a read")
    pause: NonNegativeFloat = Field(
        0.0,
        title="Client think time (rounds)",
        description="time that a client waits between an answer and its next command, in rounds",
        json_schema_extra={"unit": "rounds"},
    )
    warmup: NonNegativeFloat = Field(
        0.0,
        title="Warm-up time (rounds)",
        description="time before the clients' first commands, in rounds, for example for an election; latency "
        "and throughput do not include it",
        json_schema_extra={"unit": "rounds"},
    )
    rate: float | None = Field(
        None,
        gt=0,
        title="Open-loop load (commands per round)",
        description="number of commands that all clients together send per round, at random times and without waiting "
        "for answers (open loop); None: each client sends its next command after an answer (closed loop)",
        json_schema_extra={"unit": "commands / round"},
    )
    service: NonNegativeFloat = Field(
        0.0,
        title="Service time per message (rounds)",
        description="time that a server needs for each message from others, in rounds; it handles one at a time",
        json_schema_extra={"unit": "rounds"},
    )
    relay: bool | None = declare_relay_field()

    @classmethod
    def accepts(cls, parameter: str, entry: str) -> bool:
        """Return whether a parameter accepts a catalogue entry. Clients cannot be corrupted during the run."""
        if parameter == "client_conduct" and conducts[entry].adaptive is not Conduct.adaptive:
            return False
        return super().accepts(parameter, entry)

    def limited_sizes(self) -> Sizes:
        sizes = super().limited_sizes()
        return {
            **sizes,
            CONNECTIONS: sizes[CONNECTIONS] + self.clients * count_nodes_and_edges(self.network)[0],
        }

    @model_validator(mode="after")
    def _fits(self) -> StoreScenario:
        """Check the parameters, and also the network if it is the same in every replicate."""
        if self.clients * self.commands > self.most:
            raise InputError(
                f"clients={self.clients}, commands={self.commands}: these are {self.clients * self.commands} commands, "
                f"and a run has at most {self.most}",
                f"use commands <= {self.most // self.clients}",
            )

        if self.liars >= self.clients:
            raise InputError(
                f"liars={self.liars} must be less than clients={self.clients}, so that at least one client is "
                f"honest",
                f"use liars <= {self.clients - 1}",
            )

        if self.rate is not None and self.pause:
            raise InputError(
                f"rate={self.rate}, pause={self.pause}: clients with a rate cannot pause, because their commands "
                "are due at given times",
                "use pause=0",
                changes=[("pause", 0)],
            )

        if self.liars and self.client_conduct.adaptive:
            raise InputError(
                f"client_conduct={self.client_conduct}: clients cannot be corrupted during the run",
                f"use one of {', '.join(self.choices('client_conduct'))}",
            )

        self.check_setup()
        return self

    def list_called_hooks(self) -> Calls:
        """Return the methods of the conducts of servers and clients that the model can call."""
        of_clients = conduct_calls(self.client_conduct, "check", "puppet") if self.liars else []
        return super().list_called_hooks() + of_clients

    def idle_settings(self) -> list[str]:
        """Return a sentence for each conduct of servers or clients that cannot act."""
        return [*super().idle_settings(), *idle_clients(self)]

    def cautions(self) -> list[str]:
        """Also warn of each partition that cuts off all clients without naming them."""
        sentences = super().cautions()
        for part in self.channel.joined:
            if isinstance(part, Partition):
                sentences += describe_cut_clients(self, part)
        return sentences

    def count_planned_steps(self) -> dict[str, float]:
        """Return enough time for the commands if no server fails. A delay that varies counts as one round."""
        delay = self.channel.delay if isinstance(self.channel, Constant) else 1
        service = self.commands * (_HOPS_PER_COMMAND * delay + self.pause)
        arrivals = 0 if self.rate is None else _ARRIVAL_RESERVE * self.clients * self.commands / self.rate
        return {"commands": self.warmup + arrivals + service}

    @property
    def does_f_follow_traitors(self) -> bool:
        """Whether the protocol is configured for the number of faulty servers that the run has."""
        # an owner of a disk waits for n - f servers, so a greater f would weaken its writes
        return self.f == "traitors" or (self.f is None and self.protocol.problem is Problem.DISK)

    def tolerated(self, nodes: int) -> int:
        """Return the number of faulty servers that the protocol is configured to tolerate among `nodes` servers."""
        if self.does_f_follow_traitors:
            return effective_traitors(self)
        return self.f if isinstance(self.f, int) else most_tolerated(self, nodes, effective_traitors(self))

    @property
    def asked(self) -> int:
        """Number of commands of all honest clients."""
        return (self.clients - self.liars) * self.commands

    def senders(self, nodes: int) -> int:
        """Return the number of servers and clients."""
        return nodes + self.clients
