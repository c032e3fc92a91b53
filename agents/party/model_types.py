"""What agents read of their models, as protocols for type checkers. This layer cannot import the models themselves."""

from typing import Any, Protocol
lazy from collections.abc import Collection, Iterable, Mapping, Sequence
lazy from random import Random

lazy import mesa
lazy import numpy as np
lazy from numpy.typing import NDArray

lazy from ..conducts import Conduct
lazy from ..messages.machine import Machine, Message, State, Value
lazy from . import Party

__all__ = [
    "ConductScenario",
    "DealerModel",
    "HolderModel",
    "HostSimulation",
    "LegislatorModel",
    "NetworkModel",
    "PartyModel",
    "ProtocolModel",
    "ServerModel",
    "StageModel",
    "StoreClientModel",
    "TableModel",
]


class _Seed(Protocol):
    @property
    def number(self) -> int: ...
    @property
    def replicate(self) -> int: ...


class _Network(Protocol):
    @property
    def n(self) -> int: ...
    @property
    def node_labels(self) -> Sequence[str]: ...


class ConductScenario(Protocol):
    """A scenario with a number of traitors and their conduct."""

    @property
    def traitors(self) -> int:
        """The number of traitors."""

    @property
    def conduct(self) -> Conduct:
        """The behaviour of the traitors."""


class NetworkModel(Protocol):
    """A model whose parties are the nodes of a network."""

    running: bool
    steps: int
    clock: int

    @property
    def random(self) -> Random:
        """Mesa's generator of the type `random.Random`."""

    @property
    def rng(self) -> np.random.Generator:
        """Mesa's generator of the type `numpy.random.Generator`."""

    @property
    def seed(self) -> _Seed:
        """The seed of the run."""

    @property
    def scenario(self) -> ConductScenario:
        """The model's parameters."""

    @property
    def network(self) -> _Network:
        """The network of the parties."""

    @property
    def traitors(self) -> NDArray[np.intp]:
        """The nodes of the traitors."""

    @property
    def agents(self) -> Collection[mesa.Agent]:
        """The model's agents."""

    def party(self, node: int) -> mesa.Agent:
        """Return the agent of a node."""


class StageModel(NetworkModel, Protocol):
    """A model in which the user's agents can act."""

    issues_warnings: bool
    _uncopied: frozenset[str]

    def register_agent(self, agent: mesa.Agent) -> None:
        """Add an agent. Mesa calls this method when an agent is created."""


class PartyModel(NetworkModel, Protocol):
    """The model of a `Party`. Only models with messages have `audience`."""

    @property
    def opinions(self) -> NDArray[np.float64]:
        """The current opinions of the parties."""

    def label(self, node: int) -> str:
        """Return a party's name."""

    def holding(self, node: int) -> str:
        """Return a party's current state as a short text."""

    def neighbours(self, node: int) -> Sequence[int]:
        """Return the nodes of a party's neighbours."""

    def parties_at(self, nodes: Iterable[int]) -> list[Party]:
        """Return the agents of some nodes, except those that were removed."""

    def check_idle_call(self, name: str) -> None:
        """Check a call of `step` or `advance` on a party that has no such method of its own."""

    def audience(self, node: int) -> list[int]:
        """Return the nodes to which a party can send, including its own."""


class ProtocolModel(PartyModel, Protocol):
    """A model whose agents send the messages of a protocol, such as `generals`."""

    def build_messages(self, node: int, value: Value, topic: str, data: object) -> Sequence[Message]:
        """Return the messages for what an acting agent says."""


class DealerModel(PartyModel, Protocol):
    """The model of a `Dealer`."""

    @property
    def deals(self) -> Sequence[Any]:
        """The signed deals; some models keep only those of the latest step."""


class TableModel(DealerModel, Protocol):
    """The model of a `Bargainer`, with one table for each negotiation."""

    @property
    def tables(self) -> Sequence[Any]:
        """The table of each negotiation."""


class LegislatorModel(PartyModel, Protocol):
    """The model of a `Legislator`."""

    @property
    def proposals(self) -> Sequence[Any]:
        """The proposals so far."""


class HolderModel(PartyModel, Protocol):
    """The model of a `Holder`."""

    @property
    def holdings(self) -> NDArray[np.float64]:
        """The amount of each good that each party has, (n, goods)."""


class ServerModel(PartyModel, Protocol):
    """The model of a `Server`."""

    def ledger(self, node: int) -> Sequence[object]:
        """Return the entries of a server's ledger, in order."""


class HostSimulation(Protocol):
    """The simulation that runs the state machines of all parties."""

    machines: list[Machine]
    states: list[State]

    @property
    def returned(self) -> Mapping[Any, tuple[float, int, object]]:
        """The answers to clients, by command: time, event number and result."""


class StoreClientModel(PartyModel, Protocol):
    """The model of a `Client`."""

    @property
    def simulation(self) -> HostSimulation:
        """The simulation that runs the state machines of all parties."""
