"""MessageModel: the base class of models whose parties send messages.

Each party runs a state machine, and an event queue delivers the messages. One step of the model is one round of the
network, and handles all events that are due in this round. A run ends when no pending event matters to an honest
party, or when it reaches a limit. The choices of a run (the order of events and the results of coin flips) form a
schedule. accord can repeat a run from its schedule, even if some choices are left out.
"""

from abc import abstractmethod
from collections.abc import Collection, Hashable, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import cached_property, partial
from typing import TYPE_CHECKING, Annotated, Any, ClassVar

import numpy as np
from numpy.typing import NDArray
from pydantic import Field, model_validator
from typing_extensions import TypeVar

from ...agents.conducts import Conduct, conducts
from ...agents.messages.machine import Effect, Machine, State
from ...agents.messages.protocols import Problem, Protocol, Timing, protocols
from ...agents.party.base import Party
from ...agents.party.parts import Agents
from ...agents.traitor import Traitor
from ...core.errors import InputError
from ..agreement import AgreementModel, AnyScenario
from ..declarations import Feature, Theory
from ..limits import CONNECTIONS, MESSAGES, RELAYED, Sizes
from ..networks.built import build, count_nodes_and_edges
from ..networks.network import Network
from ..networks.routes import connectivity, is_complete
from ..networks.topologies import Topology, topologies
from ..parties.hooks import Calls, conduct_calls
from ..parties.scenario import PartyScenario
from ..parties.tables import Parties, declare_parties_field
from ..placements import Placement, placements
from ..placements._search import find_worst_placement
from ..records import Column
from ..seeds import UNUSED, Purpose, Seed
from ..verdict import Kind
from .channels import Channel, channels
from .channels.constant import Constant
from .delay_cautions import (
    describe_channel_use_of_weights,
    describe_doubtful_weights,
    has_link_delays,
    warn_of_timeouts,
)
from .guarantees import (
    effective_traitors,
    is_safety_required_of_traitors,
    may_lie,
    recovers_fully,
    uncovered,
    unguaranteed,
    untimely,
)
from .idle_conducts import idle_traitors
from .judge import Account
from .schedulers import Scheduler, schedulers
from .schedulers.earliest import Earliest
from .setup import MessageSetup
from .simulation import Luck, Simulation
from .trace import Promise, Schedule, Script

if TYPE_CHECKING:
    from ..openings import Opening

__all__ = ["CONNECTIVITY", "MessageModel", "MessageScenario", "declare_relay_field"]

_NOT_RANDOM = Constant, Earliest  # a class derived from them can be random
_USUAL_STEPS = 1000
_USUAL_EVENTS = 1_000_000


CONNECTIVITY = Column(
    "Int64",
    "nodes",
    "vertex connectivity of the network, which is the smallest number of nodes whose removal disconnects it or "
    "leaves one node; missing without a relay",
)


def declare_relay_field() -> Any:
    """Return the field `relay`, for the scenario of a model that also runs on incomplete networks."""
    return Field(
        None,
        description="whether parties relay messages between parties without a link, over disjoint routes; none: "
        "they do so if the network is not complete, unless the protocol is a class of agents",
    )


def _find_stretch(setup: MessageSetup) -> int:
    """Return the factor by which a relay extends the default limits of a run.

    A run that may never end keeps the usual limits, and so do classes of agents, for which they can be a deadline.
    """
    scenario, routes = setup.scenario, setup.routes
    if routes is None or isinstance(scenario.protocol, Agents):
        return 1
    if unguaranteed(scenario, setup.network, setup.inputs):
        return 1
    return 1 if setup.stage is not None and setup.stage.has_fixed_steps else routes.longest


class MessageScenario(PartyScenario):
    """Parameters of all models whose parties send messages."""

    max_steps: int | None = Field(  # type: ignore[assignment]  # most other models have a number
        None,
        ge=1,
        le=10_000_000,
        description="maximal number of steps in a run; none: 1,000, times the length of a relay's longest route if "
        "termination is guaranteed",
    )
    network: Annotated[Topology, *topologies.choice] = topologies.option(
        "complete(n=4)", "network of the parties: who can send to whom; messages travel along arcs only"
    )
    protocol: Annotated[Protocol, *protocols.choice] = protocols.option(
        "bracha", "protocol that honest parties follow"
    )
    traitors: int = Field(0, ge=0, description="number of traitors: parties that lie or fail")
    conduct: Annotated[Conduct, *conducts.choice] = conducts.option("silent", "behaviour of the traitors")
    placement: Annotated[Placement, *placements.choice] = placements.option(
        "random", "placement of the traitors in the network"
    )
    f: int | None = Field(
        None,
        ge=0,
        description="number of traitors that the protocol is configured to tolerate; None: the number of traitors, or, "
        "if they recover completely, the largest number that is faulty at the same time",
    )
    channel: Annotated[Channel, *channels.choice] = channels.option(
        "constant", "delays and faults of the network"
    )
    scheduler: Annotated[Scheduler, *schedulers.choice] = schedulers.option(
        "earliest", "order in which pending events happen"
    )
    pace: float = Field(
        1.0,
        gt=0,
        description="length of a protocol round, in rounds of the network; the protocol's timers count protocol rounds",
        json_schema_extra={"unit": "rounds"},
    )
    allow_below_bound: bool = Field(
        True,
        description="whether to allow a run with too few parties or too many traitors for the protocol's guarantees",
    )
    max_events: int | None = Field(
        None,
        ge=1,
        description="maximal number of events in a run; none: 1,000,000, times the same factor as for max_steps",
    )
    parties: Parties = declare_parties_field()

    problems: ClassVar[frozenset[Problem]]
    """The model accepts protocols that solve one of these problems."""
    least_honest: ClassVar[int] = 2
    """The smallest number of honest parties for which a run can be judged."""
    keeps_directions: ClassVar[bool | None] = True
    setup_class: ClassVar[type[MessageSetup]] = MessageSetup

    if TYPE_CHECKING:
        # Derived scenarios define these: `initial` if the parties have inputs, and the last two if there are clients.
        @property
        def relay(self) -> bool | None: ...
        @property
        def liars(self) -> int: ...
        @property
        def initial(self) -> Opening: ...
        @property
        def clients(self) -> int: ...
        @property
        def client_conduct(self) -> Conduct: ...

    @classmethod
    def accepts(cls, parameter: str, entry: str) -> bool:
        """Return whether a parameter accepts a catalogue entry.

        A model accepts only protocols for its own problems. It rejects conducts that lie only about opinions or deals.
        """
        if parameter == "protocol":
            return protocols[entry].problem in cls.problems
        return "conduct" not in parameter or conducts[entry].works_on("messages")

    def limited_sizes(self) -> Sizes:
        nodes, edges = count_nodes_and_edges(self.network)
        # with a relay, each party has routes to all others
        pairs = nodes * (nodes - 1) if getattr(self, "relay", False) else 2 * edges
        # an event makes only one party send
        messages = min(pairs, (self.max_events or _USUAL_EVENTS) * nodes) if self.protocol.all_to_all else 0
        relayed = max(pairs - 2 * edges, 0)
        return {**super().limited_sizes(), CONNECTIONS: pairs, RELAYED: relayed, MESSAGES: messages}

    def _size_network(self) -> None:
        """Give the network its size, and then choose whether it needs a relay."""
        super()._size_network()
        if "relay" not in self.__dict__:
            return
        if self.__dict__["relay"] is None:
            self.model_fields_set.discard("relay")  # a changed copy chooses again
        self._set_default("relay", not isinstance(self.protocol, Agents) and self._may_lack_links())
        self._check_size_limits()

    def _may_lack_links(self) -> bool:
        return self.network.is_random or not is_complete(build(self.topology, UNUSED))

    @property
    def has_implied_relay(self) -> bool:
        """Whether accord, and not the user, chose to relay messages."""
        return bool(self.__dict__.get("relay")) and "relay" not in self.model_fields_set

    def list_notes_on_inputs(self, others: Sequence[AnyScenario] = ()) -> list[str]:
        """Return the notes on the parameters, including a relay that accord chose."""
        notes = super().list_notes_on_inputs(others)
        if self.has_implied_relay:
            notes.append(
                "the protocol assumes a complete network, so parties relay messages where links are missing "
                "(relay=True)"
            )
            if may_lie(self):
                notes.append(
                    "this protocol has no signatures, so its relay needs 2f + 1 disjoint routes to tolerate "
                    "f traitors, even if they only crash"
                )
        return notes

    @model_validator(mode="after")
    def _fits(self) -> "MessageScenario":
        self.check_setup()
        return self

    def check_setup(self) -> None:
        """Check that the parameters fit the network, if the network is the same in every replicate."""
        if not self.network.is_random:
            self.setup_class.of(self, Seed(0))
        elif self.traitors:
            self.conduct.check(opinions=False)

    def _find_step_limit(self) -> int:
        """Return the limit, which a relay can extend. One draw stands for all those of a random network."""
        limit = super()._find_step_limit()
        if self.max_steps is None and any(steps > limit for steps in self.count_planned_steps().values()):
            with suppress(InputError):  # the runs report a draw that does not fit
                return limit * _find_stretch(self.setup_class.of(self, Seed(0)))
        return limit

    def list_called_hooks(self) -> Calls:
        """Return the methods of the conduct that the model can call."""
        hooks = ["check", "of", "puppet", "tempted", *(["at_once"] if recovers_fully(self) else [])]
        return conduct_calls(self.conduct, *hooks) if self.traitors else []

    def idle_settings(self) -> list[str]:
        """Return a sentence for each conduct that cannot act."""
        return [*super().idle_settings(), *idle_traitors(self)]

    def _describe_use_of_link_weights(self) -> str:
        return describe_channel_use_of_weights(self.channel)

    def cautions(self) -> list[str]:
        """Add sentences on the delays of links. One draw stands for all those of a random network."""
        sentences = super().cautions()
        if has_link_delays(self.channel):
            with suppress(InputError):  # the runs report a draw that does not fit
                setup = self.setup_class.of(self, Seed(0))
                sentences += describe_doubtful_weights(setup.network)
                sentences += warn_of_timeouts(setup)
        return sentences

    def senders(self, nodes: int) -> int:
        """Return the number of parties that send messages, for a network with `nodes` nodes."""
        return nodes

    def tolerated(self, nodes: int) -> int:
        """Return the number of traitors that the protocol is configured to tolerate among `nodes` parties."""
        return effective_traitors(self) if self.f is None else self.f


_Scenario_co = TypeVar("_Scenario_co", bound=MessageScenario, default=MessageScenario, covariant=True)


class MessageModel(AgreementModel[_Scenario_co]):
    """Base class of models whose parties send messages.

    Parameters
    ----------
    schedule
        The choices that the run must follow. They replace the channel, the scheduler and the coins.
    traced
        Whether to record the run's choices in `simulation.trace`. A run that follows a schedule always records them.

    Attributes
    ----------
    party_setup : MessageSetup
        The network, the traitors and the inputs of the run.
    network : Network
    simulation : Simulation
        The event queue, with the machine and the state of each party.
    traitors : (k,) array
        The traitors' node ids, ascending. An adaptive conduct can corrupt more parties during the run.
    schedule : Schedule, or None
        The schedule that the run follows.
    script : Script, or None
        The events of a run that follows a schedule.
    over : bool
        Whether the run ended because no pending event matters to an honest party.
    """

    has: ClassVar[Collection[str]] = (Feature.NETWORK, Feature.MESSAGES)
    theory: ClassVar[Collection[str]] = (Theory.PROTOCOLS,)
    network: Network
    party_setup: MessageSetup

    def __init__(
        self,
        scenario: AnyScenario | None = None,
        *,
        schedule: Schedule | None = None,
        traced: bool = False,
        **kwargs: Any,
    ) -> None:
        self.schedule, self._traced = schedule, traced or schedule is not None
        super().__init__(scenario, **kwargs)

    # Methods that a model defines -----------------------------------------------------------------

    @abstractmethod
    def noted(self) -> None:
        """Record the state after a step, for the frame `steps`."""

    @abstractmethod
    def is_done(self) -> bool:
        """Return whether the run is complete, because the pending events no longer matter to honest parties."""

    @abstractmethod
    def harm(self) -> tuple[int, ...]:
        """Return the harm that the traitors did. A greater tuple means more harm."""

    @abstractmethod
    def host(self, node: int) -> type[Party]:
        """Return the class that the party at a node has while it is honest."""

    # Methods of all message models ----------------------------------------------------------------

    def draw_setup(self) -> MessageSetup:
        """Return the network, the candidate placements of the traitors, and the inputs of this run."""
        setup: MessageSetup = self.scenario.setup_class.of(self.scenario, self.seed)
        return setup

    def setup(self) -> None:
        """Place the parties. If there are several candidate placements of the traitors, use the most harmful one."""
        setup = self.draw_setup()
        if len(setup.placements) > 1:
            worst = find_worst_placement(self, setup.network, setup.placements, type(self).harm)
            setup = replace(setup, placements=(setup.placements[worst],))
        self.party_setup = setup
        self.network = setup.network
        self._traitors = setup.traitors
        self.over = False
        self._account: Account | None = None  # of a finished run
        self._steps: list[tuple[float, int, int]] = [(0.0, 0, 0)]  # `noted` adds a row after each step

    @cached_property
    def script(self) -> Script | None:
        """The events of a run that follows a schedule; None without a schedule."""
        return None if self.schedule is None else self._scripted(self.schedule)

    @cached_property
    def simulation(self) -> Simulation:
        """The event queue, with the machine, the state and the results of each party."""
        scenario, seed = self.scenario, self.seed
        parts = {Purpose.CHANNEL: scenario.channel, Purpose.SCHEDULE: scenario.scheduler}
        self._streams = streams = {
            purpose: seed.stream(purpose) for purpose, part in parts.items() if type(part) not in _NOT_RANDOM
        }
        delays, orders = [streams.get(purpose, UNUSED) for purpose in parts]
        script: Any = self.script
        return Simulation(
            self.party_setup.machines(),
            script
            or scenario.channel.with_network(self.network).among(self.network.n, self.party_setup.parties),
            script or scenario.scheduler,
            Luck(delays, orders, script.coin if script else self._coin),
            pace=scenario.pace,
            links=self.party_setup.links,
            seize=self._seize if scenario.conduct.adaptive and scenario.traitors else None,
            traced=self._traced,
            max_events=scenario.max_events or _USUAL_EVENTS,
        )

    # The simulation gets methods and not local functions, which cannot be pickled, and which a copy would share.

    def _coin(self, node: int, key: Hashable, domain: Sequence[Any]) -> Any:
        purpose = Purpose.CONDUCT if node in self._traitors else Purpose.COIN
        if purpose not in self._streams:  # many protocols flip no coins
            self._streams[purpose] = self.seed.stream(purpose)
        return domain[int(self._streams[purpose].random() * len(domain))]

    def _violates(self, goal: str | None) -> bool:
        return goal in self.verdict.violated

    def _scripted(self, schedule: Schedule) -> Script:
        scenario, goal = self.scenario, schedule.until
        return Script(
            schedule,
            Promise.of(scenario.channel.with_network(self.network), scenario.protocol.timing),
            partial(getattr, self, "_traitors"),
            partial(self._violates, goal),
            lasting=any(each.name == goal and each.kind is Kind.LIVENESS for each in self.properties),
        )

    def _seize(self, node: int, state: State, effects: Sequence[Effect]) -> Machine | None:
        """Corrupt a party if the conduct chooses it and the scenario allows one more traitor.

        Return the party's new machine, or None if nothing changes.
        """
        scenario = self.scenario
        servers = self.network.n
        corrupted = sum(each < servers for each in self._traitors)  # faulty clients do not count
        if node in self._traitors or node >= servers or corrupted >= scenario.traitors:
            return None
        if not scenario.conduct.tempted(node, self.network.n, effects, self._traitors):
            return None
        self._traitors = tuple(sorted((*self._traitors, node)))
        self.forget_parties()
        return self.party_setup.puppet(node, self._traitors)

    def advance(self) -> None:
        """Handle all events that are due in the next round of the network."""
        simulation = self.simulation
        left = simulation.drain(self.clock)
        if simulation.cut and not self._exceeds_event_limit(simulation.events + 1):
            simulation.max_events *= self._stretch
            simulation.cut = False
            left = simulation.drain(self.clock)
        self.noted()
        if self.script is not None and self.schedule is not None:
            over = not (left or self.script.guaranteed() or self.schedule.cut)
        else:
            over = not left or self.is_done()
        if over or not left or simulation.cut or self._is_last_step:
            self.over, self.running = over, False

    @cached_property
    def _stretch(self) -> int:
        """The factor of the default limits. It is read only at the usual limits, because it can need all routes."""
        return _find_stretch(self.party_setup)

    def _exceeds_step_limit(self, steps: int) -> bool:
        return self._exceeds_limit(steps, self.scenario.max_steps, _USUAL_STEPS)

    def _exceeds_event_limit(self, events: int) -> bool:
        return self._exceeds_limit(events, self.scenario.max_events, _USUAL_EVENTS)

    def _exceeds_limit(self, count: int, given: int | None, usual: int) -> bool:
        if given is not None:
            return count > given
        return count > usual and count > usual * self._stretch

    @property
    def _is_last_step(self) -> bool:
        return self._exceeds_step_limit(self.clock + 1)

    @property
    def _reached_limit(self) -> str:
        """The limit that ended a run before it was over, as a value of the column `ended`."""
        if self.simulation.cut:
            return "event-limit"
        return "step-limit" if self.schedule is None else "schedule-limit"

    @property
    def traitors(self) -> NDArray[np.intp]:
        """The traitors' node ids, ascending."""
        return np.array(self._traitors, dtype=np.intp)

    @property
    def honest(self) -> tuple[int, ...]:
        """The honest parties' node ids, ascending."""
        return tuple(node for node in range(self.party_setup.parties) if node not in self._traitors)

    @property
    def connectivity(self) -> int | None:
        """The vertex connectivity of the network, if parties relay messages."""
        if self.scenario.has_implied_relay and is_complete(self.network):  # a random network can be complete
            return None
        return connectivity(self.network) if self.scenario.relay else None

    @cached_property
    def uncovered(self) -> str:  # type: ignore[override]
        """The reason why the protocol does not guarantee safety in this run; empty if safety is guaranteed."""
        return uncovered(self.scenario, self.network, self.party_setup.inputs)

    @cached_property
    def unguaranteed(self) -> str:
        """The reason why termination is not guaranteed in this run; empty if it is guaranteed."""
        return unguaranteed(self.scenario, self.network, self.party_setup.inputs)

    def collect_decisions(self) -> Account:
        """Return the parties' decisions so far, in the form that the judge needs."""
        if self._account is not None:
            return self._account
        protocol, honest = self.scenario.protocol, self.honest
        account = Account(
            problem=protocol.problem,
            inputs=self.party_setup.inputs,
            honest=honest,
            decisions=self.simulation.decisions,
            over=self.over,
            unguaranteed=self.unguaranteed,
            tolerance=protocol.tolerance,
            bound=range(self.network.n) if is_safety_required_of_traitors(self.scenario) else honest,
            timely=protocol.timing is not Timing.SYNCHRONOUS or not untimely(self.scenario, self.network),
            fallback=protocol.fallback,
            claims=self.simulation.claims,
        )
        if not self.running:
            self._account = account
        return account

    def parties(self) -> None:
        """Create the Mesa agent of each node: a `Traitor` or an honest party."""
        for node in range(self.party_setup.parties):
            (Traitor if node in self._traitors else self.host(node))(self, node)

    @property
    def was_certain(self) -> bool:
        """True if the run drew no random numbers after its setup.

        All runs with the same network, inputs and traitors are then equal.
        """
        _ = self.simulation
        if self._numbers.used:
            return False
        return all(
            stream.bit_generator.state == self.seed.stream(purpose).bit_generator.state
            for purpose, stream in self._streams.items()
        )
