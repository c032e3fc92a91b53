"""Setup of a run with messages: the network, the inputs, the traitors, and the state machine of each party."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property, partial
from typing import Self

from ...agents.conducts import Conduct
from ...agents.conducts._recipients import needs_routing
from ...agents.conducts.forging import Forging
from ...agents.messages.faulty_machine import HonestCopy, Puppet, Role
from ...agents.messages.keys import Keys
from ...agents.messages.machine import Machine, Seat, Value
from ...agents.messages.protocols import Faults, Problem
from ...agents.messages.relay import Relay, Routes
from ...agents.messages.routing import Routing, defer_routing
from ...agents.party.machine import Stepping
from ...agents.party.parts import Agents
from ...agents.party.rehearsals.fitting import Fitting
from ...agents.party.rehearsals.search import Rehearsals
from ...agents.party.rehearsals.substitutes import list_substitutes
from ...agents.party.stage import Stage
from ...agents.party.transcript import Transcript
from ...core.array_types import Indices
from ..networks.built import build
from ..networks.network import Network
from ..networks.routes import disjoint_routes, is_complete
from ..placements import Placement
from ..placements._weak_spots import draw_with_weak_spots
from ..seeds import UNUSED, Purpose, Seed
from .guarantees import check, count_routes_against, may_lie
lazy from .scenario import MessageScenario

__all__ = ["MessageSetup"]

# A dataclass evaluates its hints, which would import this class at once.
type _MessageScenario = MessageScenario


@dataclass(frozen=True)
class MessageSetup:
    """The parties of a run before it starts.

    Parameters
    ----------
    inputs
        The input of each party, by node. In a broadcast, only the sender has an input, and the other entries are 0.
    placements
        Candidate placements: each entry contains the node ids of all traitors, ascending. If there are several
        candidates, the model uses the most harmful one.
    stage
        The acting agents, if the protocol or the conduct is a class of agents.
    """

    scenario: _MessageScenario
    seed: Seed
    network: Network
    inputs: tuple[Value, ...]
    placements: tuple[tuple[int, ...], ...]
    stage: Stage | None = field(default=None, kw_only=True)

    @classmethod
    def of(cls, scenario: MessageScenario, seed: Seed) -> Self:
        """Return the setup of a run. Raise an InputError if the scenario does not fit the network or the inputs."""
        network = cls.draw_network(scenario, seed)
        inputs = cls.draw_inputs(scenario, network, seed)
        check(scenario, network, inputs)

        draw_nodes = partial(cls.draw_candidates, scenario, network, seed)
        candidates = draw_with_weak_spots(scenario, scenario.placement, draw_nodes)
        placements = tuple([tuple(sorted(nodes.tolist())) for nodes in candidates])
        return cls(scenario, seed, network, inputs, placements)

    @staticmethod
    def draw_network(scenario: MessageScenario, seed: Seed) -> Network:
        """Return the network."""
        rng = seed.stream(Purpose.NETWORK) if scenario.network.is_random else UNUSED
        network: Network = build(scenario.topology, rng)
        return network

    @staticmethod
    def draw_candidates(
        scenario: MessageScenario, network: Network, seed: Seed, placement: Placement
    ) -> Indices:
        """Return the sets of nodes that a placement draws for the traitors, one in each row."""
        rng = seed.stream(Purpose.PLACEMENT) if scenario.traitors else UNUSED
        informed = placement.with_sender(0) if scenario.has_sender else placement
        return informed.candidates(network, scenario.traitors, rng)

    @staticmethod
    def draw_inputs(scenario: MessageScenario, network: Network, seed: Seed) -> tuple[Value, ...]:
        """Return the input of each party."""
        opinions = scenario.initial.opinions(network, seed.stream(Purpose.INITIAL)).tolist()
        if scenario.protocol.problem is Problem.BROADCAST:
            return _simplify_number(opinions[0]), *(0,) * (network.n - 1)
        return tuple(map(_simplify_number, opinions))

    @cached_property
    def f(self) -> int:
        """Number of traitors that the protocol is configured to tolerate."""
        return int(self.scenario.choose_f_for_network(self.network))

    @property
    def parties(self) -> int:
        """Number of parties."""
        return self.network.n

    @property
    def values(self) -> tuple[Value, ...]:
        """The values that a lie can contain, ascending: 0, 1 and the inputs of all parties."""
        return tuple(sorted({0, 1, *self.inputs}))

    @property
    def traitors(self) -> tuple[int, ...]:
        """The node ids of the initial traitors, ascending. Empty if the conduct corrupts parties during the run."""
        return () if self.scenario.conduct.adaptive else self.placements[0]

    @cached_property
    def routes(self) -> Routes | None:
        """The routes over which messages are relayed; None if messages are not relayed."""
        if not self.scenario.relay or is_complete(self.network):
            return None
        return disjoint_routes(self.network, count_routes_against(self.scenario, self.f))

    @property
    def links(self) -> Sequence[frozenset[int]] | None:
        """For each party, the parties to which it can send; None if it can send to all."""
        if self.routes is not None:
            return self.routes.neighbours

        network = self.network
        if is_complete(network):
            return None
        return [frozenset(map(int, network.out_neighbours(node))) for node in range(network.n)]

    def machines(self) -> list[Machine]:
        """Return the machine of each party, by node."""
        traitors = self.traitors
        return [
            self.puppet(node, traitors) if node in traitors else self.machine(self.seat(node))
            for node in range(self.parties)
        ]

    def machine(self, seat: Seat) -> Machine:
        """Return the machine of an honest party."""
        return self.relayed(self.unrelayed(seat))

    def relayed(self, machine: Machine) -> Machine:
        """Return a machine inside a relay, if the network needs one."""
        return machine if self.routes is None else self._build_relay(machine)

    def unrelayed(self, seat: Seat) -> Machine:
        """Return the machine of an honest party, which assumes that it can send to all others."""
        if self.stage is not None and seat.node in self.stage.followers:
            transcript = None if self._rehearsals is None else self._rehearsals.transcript
            return Stepping(seat, self.stage, transcript)
        return self.scenario.protocol.machine(seat)

    def _build_relay(self, machine: Machine) -> Relay:
        assert self.routes is not None
        protocol = self.scenario.protocol
        if protocol.authenticates:
            return Relay(machine, self.routes, liars=False, authenticated=True)
        return Relay(machine, self.routes, liars=may_lie(self.scenario), signed=protocol.signed)

    def puppet(self, node: int, coalition: tuple[int, ...]) -> Puppet:
        """Return the machine of the traitor at a node. `coalition` contains all traitors, including this traitor."""
        labels = self.network.labels
        conduct = self.scenario.conduct.of(node, None if labels is None else labels[node])
        role = self._role(node, coalition)
        if self._rehearsals is None:
            return self._build_puppet(conduct, role)
        role = replace(role, list_substitutes=partial(list_substitutes, self._rehearsals, role))
        return Fitting(role.inside(partial(self._build_puppet, conduct)), self._rehearsals)

    @cached_property
    def _rehearsals(self) -> Rehearsals | None:
        """The source of the data in lies; None unless a user's agents are the protocol, and traitors can lie."""
        scenario = self.scenario
        if self.stage is None or not isinstance(scenario.protocol, Agents):
            return None
        if not scenario.traitors or scenario.conduct.faults is not Faults.BYZANTINE:
            return None

        pace = scenario.pace * (1 if self.routes is None else self.routes.longest)
        reaches_all = scenario.relay or is_complete(self.network)
        return Rehearsals(self.stage, Transcript(), pace, detour=0 if reaches_all else self.network.n)

    def _build_puppet(self, conduct: Conduct, role: Role) -> Puppet:
        """Return a faulty machine that tells each party the same, whether its messages are relayed or not."""
        if self.routes is None or not needs_routing(conduct):
            return conduct.puppet(role)

        relay = self._build_relay(self.unrelayed(role.seat))
        role = replace(role, honest=partial(self._build_deferring_machine, role.seat.node))
        if type(conduct) is Forging:  # old run files name its invented packets by these numbers
            role = replace(role, address=relay.address)
        return Routing(role.inside(conduct.puppet), relay)

    def _build_deferring_machine(self, node: int, value: Value) -> Machine:
        return defer_routing(self._build_machine_with_input(node, value))

    def seat(self, node: int, owners: tuple[int, ...] | None = None) -> Seat:
        """Return the information that a party has before it starts.

        This includes keys that can sign for the parties in `owners`. If `owners` is None, the keys can sign only for
        the party itself.
        """
        return Seat(node, self.network.n, self.f, self.inputs[node], self._create_keys(node, owners))

    def _create_keys(self, node: int, owners: tuple[int, ...] | None) -> Keys:
        return Keys((node,) if owners is None else owners, self._secret)

    @cached_property
    def _secret(self) -> bytes:
        return f"{self.seed.number}/{self.seed.replicate}".encode()

    def _build_machine_with_input(self, node: int, value: Value) -> Machine:
        return self.machine(self.seat(node).but(value=value))

    def _role(self, node: int, coalition: tuple[int, ...]) -> Role:
        """Return what a traitor knows and can do. Its keys sign for the whole coalition."""
        protocol = self.scenario.protocol
        seat = self.seat(node, coalition)
        values = self.values
        return Role(
            seat,
            coalition,
            honest=partial(self._build_machine_with_input, node),
            alphabet=protocol.alphabet(seat, values),
            values=values,
            stage=self.stage,
            deaf=() if protocol.sender_listens else (0,),
        )

    def honest_copies(self) -> list[tuple[HonestCopy, ...]] | None:
        """Return the honest copies of each party, by node, or None if such copies cannot describe one of the traitors.

        The copies together behave like the party.
        """
        everybody = range(self.network.n)
        copies: list[tuple[HonestCopy, ...]] = [
            (HonestCopy(self.inputs[node], frozenset(everybody) - {node}, frozenset({node})),)
            for node in everybody
        ]

        for node in self.traitors:
            traitor_copies = self.puppet(node, self.traitors).honest_copies()
            if traitor_copies is None:
                return None
            copies[node] = traitor_copies
        return copies


def _simplify_number(value: float) -> Value:
    """Convert a whole number to int, so that votes are 0 and 1, not 0.0 and 1.0."""
    return int(value) if value.is_integer() else value
