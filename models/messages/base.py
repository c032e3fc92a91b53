"""MessageModel: the base class of models whose parties send messages.

**State.** `party_setup` has what is drawn before the run: the network, the inputs and the traitors. `simulation` has
what changes: the state of each party's machine, the pending events, and the results so far. The Mesa agents of built-in
protocols only show this state.

**One step** (`advance`) is one round of the network. The simulation handles all events that are due in this round
(`simulation.py` explains how), and the model records a row of the frame `steps` (`noted`). The run ends when the
parties have finished their task (`is_done`), when no events are left, or when it reaches the limit of steps or events.
A fault that would begin after the limit of steps does not count as an event.

**Invariants.** A traitor never becomes honest again. The choices of a run (the order of events and the results of coin
flips) form a schedule, from which accord can repeat the run, even if some choices are left out (`trace.py`).

**Where a new rule goes.** The behaviour of honest parties is a protocol (`agents/messages/protocols`), and that of
traitors is a conduct (`agents/conducts`). Delays and losses belong in `channels`, and the order of events in
`schedulers`. `judge.py` checks the properties of a run, and `guarantees.py` says when the theory promises them.
"""

from abc import abstractmethod
from collections.abc import Collection, Hashable, Sequence
from dataclasses import replace
from functools import cached_property, partial
from math import ceil, inf
from typing import Any, ClassVar, Self

import numpy as np
from numpy.typing import NDArray

from ...agents.messages.machine import Effect, Machine, State
from ...agents.messages.protocols import Timing
from ...agents.party.base import Party
from ...agents.traitor import Traitor
from ...core.cautions import Caution
from ...core.columns import Column, Endings
from ..agreement import AgreementModel, AnyScenario
from ..declarations import Feature, Theory
from ..mesa_bridge.versions import set_steps_begun
from ..networks.network import Network
from ..networks.routes import connectivity, is_complete
from ..placements import Placement
from ..placements._search import find_worst_placement
from ..seeds import UNUSED, Purpose
from ..verdict import Kind
from .assumptions import MessageAssumptions
from .channels.constant import Constant
from .guarantees import is_safety_required_of_traitors, uncovered, unguaranteed, untimely
from .judge import Account
from .latest_events import LatestEvents
from .outcome_cautions import list_attack_cautions, list_quorum_cautions, list_tolerance_cautions
from .scenario import USUAL_EVENTS, USUAL_STEPS, MessageScenario, find_limit_factor
from .schedulers.earliest import Earliest
from .setup import MessageSetup
from .simulation import Luck, Simulation
from .trace import Promise, Schedule, Script

__all__ = [
    "ACCUSATIONS",
    "CONNECTIVITY",
    "COVERED",
    "ENDINGS",
    "EVENTS",
    "UNCOVERED",
    "MessageModel",
    "MessageScenario",
]

_NOT_RANDOM = Constant, Earliest  # a class derived from them can be random


CONNECTIVITY: Column = Column(
    "Int64",
    "nodes",
    "vertex connectivity of the network, which is the smallest number of nodes whose removal disconnects it or "
    "leaves one node; missing without a relay",
    title="Vertex connectivity",
    worse="neither",
)
COVERED: Column = Column.of_flag(
    "whether the run is within the proven bounds for safety",
    title="Within the proven bounds (share of runs)",
    worse="neither",
    definition="share of runs that are within the proven bounds for safety",
    kind_of_runs="within the proven bounds",
)
UNCOVERED: Column = Column.of_text("reason why the run is outside the proven bounds; empty if it is within")
ENDINGS: Endings = Endings(
    cut=("step-limit", "event-limit", "schedule-limit"), out_of_events="event-limit", blocked="blocked"
)
EVENTS: Column = Column(
    "int64",
    "events",
    "events of the run: starts, arrivals of messages and timers",
    title="Number of events",
    worse="neither",
)
ACCUSATIONS: Column = Column.of_integer(
    "number of times that an honest party accused another party of lying",
    title="Number of accusations",
    worse="neither",
)


class MessageModel[ScenarioT: MessageScenario = MessageScenario](AgreementModel[ScenarioT]):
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

    step_noun = "round"
    reported_assumptions = MessageAssumptions()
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
        self.schedule = schedule
        self._traced = traced or schedule is not None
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
        # `noted` adds a row after each step: disagreement, number of decisions or answers, and number of messages
        self._steps: list[tuple[float, int, int]] = [(0.0, 0, 0)]

    def _locate_traitors(self, placement: Placement) -> Hashable:
        [nodes] = self.party_setup.draw_candidates(self.scenario, self.network, self.seed, placement)
        if self.scenario.conduct.adaptive:  # it chooses its nodes during the run
            return placement.spares_sender
        return frozenset(nodes.tolist())

    @cached_property
    def script(self) -> Script | None:
        """The events of a run that follows a schedule; None without a schedule."""
        return None if self.schedule is None else self._build_script(self.schedule)

    @cached_property
    def simulation(self) -> Simulation:
        """The event queue, with the machine, the state and the results of each party."""
        scenario = self.scenario
        luck = self._create_luck()
        machines = self.party_setup.machines()

        script: Any = self.script  # it takes the place of both the channel and the scheduler
        channel = script or scenario.channel.with_network(self.network).among(
            self.network.n, self.party_setup.parties
        )
        scheduler = script or scenario.scheduler

        corrupts_during_run = scenario.conduct.adaptive and scenario.traitors
        return Simulation(
            machines,
            channel,
            scheduler,
            luck,
            pace=scenario.pace,
            links=self.party_setup.links,
            seize=self._corrupt_party if corrupts_during_run else None,
            traced=self._traced,
            latest=LatestEvents(len(machines)) if self._records_picture and not self._traced else None,
            max_events=scenario.max_events or USUAL_EVENTS,
        )

    def _create_luck(self) -> Luck:
        """Return the sources of random numbers. Only parts that can be random get a generator, which saves time."""
        parts = {Purpose.CHANNEL: self.scenario.channel, Purpose.SCHEDULE: self.scenario.scheduler}
        self._streams = {
            purpose: self.seed.stream(purpose)
            for purpose, part in parts.items()
            if type(part) not in _NOT_RANDOM
        }
        return Luck(
            channel=self._streams.get(Purpose.CHANNEL, UNUSED),
            schedule=self._streams.get(Purpose.SCHEDULE, UNUSED),
            coin=self.script.coin if self.script else self._flip_coin,
        )

    # The simulation gets methods and not local functions, which cannot be pickled, and which a copy would share.

    def _flip_coin(self, node: int, key: Hashable, domain: Sequence[Any]) -> Any:
        purpose = Purpose.CONDUCT if node in self._traitors else Purpose.COIN
        if purpose not in self._streams:  # many protocols flip no coins
            self._streams[purpose] = self.seed.stream(purpose)
        return domain[int(self._streams[purpose].random() * len(domain))]

    def _violates_property(self, goal: str | None) -> bool:
        return goal in self.verdict.violated

    def _build_script(self, schedule: Schedule) -> Script:
        scenario, goal = self.scenario, schedule.until
        return Script(
            schedule,
            Promise.of(scenario.channel.with_network(self.network), scenario.protocol.timing),
            partial(getattr, self, "_traitors"),
            partial(self._violates_property, goal),
            lasting=any(claim.name == goal and claim.kind is Kind.LIVENESS for claim in self.properties),
        )

    @cached_property
    def _corruptible_nodes(self) -> frozenset[int]:
        return frozenset(self.scenario.find_corruptible_nodes(self.network).tolist())

    def _corrupt_party(self, node: int, state: State, effects: Sequence[Effect]) -> Machine | None:
        """Corrupt a party if the conduct chooses it and the scenario allows one more traitor.

        Return the party's new machine, or None if nothing changes.
        """
        scenario = self.scenario
        servers = self.network.n
        corrupted = sum(traitor < servers for traitor in self._traitors)  # faulty clients do not count
        if node in self._traitors or node >= servers or corrupted >= scenario.traitors:
            return None
        if node == 0 and scenario.placement.spares_sender:
            return None
        if node not in self._corruptible_nodes:
            return None
        if not scenario.conduct.tempted(node, self.network.n, effects, self._traitors):
            return None

        self._traitors = tuple(sorted((*self._traitors, node)))
        self.forget_parties()
        return self.party_setup.puppet(node, self._traitors)

    def run(self) -> Self:
        """Make steps until the run is over, and return the model."""
        is_watched = self.has_own_code or self._usage or self._default_grid is not None
        if self.running and not is_watched and self.can_skip_steps:
            make_step = type(self).step  # without Mesa's scheduling, which takes longer than a quiet round
            try:
                while self.running:
                    make_step(self)
            finally:  # the user can interrupt the run, and then read or continue it
                set_steps_begun(self, self.clock)
        return super().run()

    def advance(self) -> None:
        """Handle all events that are due in the next round of the network."""
        simulation = self.simulation
        has_events = simulation.drain(self.clock)
        if simulation.cut and not self._exceeds_event_limit(simulation.events + 1):
            # the simulation began with the usual limit, but a relay allows more events
            simulation.max_events *= self._limit_factor
            simulation.cut = False
            has_events = simulation.drain(self.clock)

        self.noted()

        if self.script is not None and self.schedule is not None:
            # a schedule can end early, and termination must not count as violated then
            is_over = not (has_events or self.script.guaranteed() or self.schedule.cut)
        else:
            is_over = not has_events or self.is_done() or self._waits_for_late_faults()

        if is_over or not has_events or simulation.cut or self._is_last_step:
            self.over = is_over
            self.running = False

    def _waits_for_late_faults(self) -> bool:
        """Return whether nothing is pending except faults that begin after the step limit, and so never."""
        return self._late_fault_time < inf and self.simulation.has_only_faults_from(self._late_fault_time)

    @cached_property
    def _late_fault_time(self) -> float:
        """The earliest time of a conduct that begins after the step limit; inf if there is none."""
        times = (single.fault_delay * self.scenario.pace for single in self.scenario.conduct.singles)
        return min((time for time in times if self._exceeds_step_limit(ceil(time))), default=inf)

    @cached_property
    def _limit_factor(self) -> int:
        """The factor of the default limits. It is read only at the usual limits, because it can need all routes."""
        return find_limit_factor(self.party_setup)

    @cached_property
    def _planned_step_limit(self) -> int:
        return self.scenario.cover_planned_steps(USUAL_STEPS)

    def _exceeds_step_limit(self, steps: int) -> bool:
        usual = self._planned_step_limit if steps > USUAL_STEPS else USUAL_STEPS
        return self._exceeds_limit(steps, self.scenario.max_steps, usual)

    def _exceeds_event_limit(self, events: int) -> bool:
        return self._exceeds_limit(events, self.scenario.max_events, USUAL_EVENTS)

    def _exceeds_limit(self, count: int, given: int | None, usual: int) -> bool:
        if given is not None:
            return count > given
        return count > usual and count > usual * self._limit_factor

    @property
    def _is_last_step(self) -> bool:
        return self._exceeds_step_limit(self.clock + 1)

    @property
    def _reached_limit(self) -> str:
        """The limit that ended a run before it was over, as a value of the column `ended`."""
        if self.simulation.cut:
            return "event-limit"
        return "step-limit" if self.schedule is None else "schedule-limit"

    @classmethod
    def list_outcome_cautions(cls, runs: Any) -> list[Caution]:
        """Return the cautions about an `f` that varies without traitors, weak traitors, and lost quorums."""
        return [
            *list_tolerance_cautions(runs, cls.Scenario),
            *list_attack_cautions(runs, cls.Scenario, cls.properties),
            *list_quorum_cautions(runs, cls.Scenario),
        ]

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
            agent_class = Traitor if node in self._traitors else self.host(node)
            agent_class(self, node)

    @property
    def was_certain(self) -> bool:
        """True if the run drew no random numbers after its setup.

        All runs with the same network, inputs and traitors are then equal.
        """
        _ = self.simulation  # this creates `_streams`
        if self._numbers.used:
            return False
        return all(
            stream.bit_generator.state == self.seed.stream(purpose).bit_generator.state
            for purpose, stream in self._streams.items()
        )
