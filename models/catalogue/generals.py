"""Generals: parties agree on one value by messages, although the network can fail and some parties can lie.

Each party runs the state machine of a protocol, and an event queue delivers the messages. One step of the model is one
round of the network, and handles all events that are due in that round. A run ends when all honest parties have decided
and the remaining events concern only traitors. If the traitors do not lie and may still decide, the run waits for them,
too. It also ends when no events are left, or when it reaches the limit of steps or events.

**Emergence.** The protocol, the network and the traitors determine together whether parties agree.
**Objectives.** Honest parties pursue no goal. They follow the protocol, and do not learn.
**Sensing.** A party knows its own input and the messages that it received. It does not know which parties are traitors.

**Names.** Byzantine generals problem; single-decree Paxos.
"""

from collections.abc import Collection, Sequence
from dataclasses import replace
from typing import Any, ClassVar

import numpy as np
from numpy.typing import NDArray

from ...agents.messages.keys import Keys
from ...agents.messages.machine import Message, Seat, Value
from ...agents.messages.protocols import Problem
from ...agents.party.machine import build_messages, give_keys
from ...agents.party.reserved_names import ReservedNames
from ...agents.party.stage import Stage, find_parts_with_agents
from ...agents.server import General
from ...agents.traitor import Traitor
from ...core.cautions import Caution
from ...core.columns import Column, Duration
from ...core.parameters import is_of_accord
from ..declarations import AGREEMENT, Event
from ..mesa_bridge.batches import guard_batch_simulation
from ..messages.abandonment import has_honest_activity
from ..messages.assumptions import GeneralsAssumptions, describe_first_node
from ..messages.base import ACCUSATIONS, CONNECTIVITY, COVERED, ENDINGS, EVENTS, UNCOVERED, MessageModel
from ..messages.batch import BatchResult, simulate_batches
from ..messages.generals_scenario import GeneralsScenario
from ..messages.guarantees import is_safety_required_of_traitors
from ..messages.judge import PROPERTIES, judge
from ..messages.result_rules import GeneralsRules
from ..messages.robustness import ALTERNATIVES
from ..messages.validity_cautions import list_validity_cautions
from ..records import PARTY_POSITION, Detail, Record, rows_to_step_columns
from ..seeds import Seed
from ..verdict import Judgement, Property, Status
lazy from ..mesa_model.values import add_reporter_columns

__all__ = ["Generals"]


_COMMON_DECISION = Event(
    "a common decision",
    ("agreement", "undecided"),
    lambda runs: (runs["agreement"] != "held") | (runs["undecided"] != 0),
)


class Generals(MessageModel[GeneralsScenario]):
    """One-shot agreement by messages on any network, with network faults and traitors.

    Attributes
    ----------
    network : Network
    simulation : Simulation
        The event queue, with the machine and the state of each party.
    inputs : tuple
        The input of each party, by node. In a broadcast, only the sender has an input, and the other entries are 0.
    traitors : (k,) array
        The traitors' node ids, ascending. An adaptive conduct can corrupt more parties during the run.
    over : bool
        True if the run ended because no pending event concerns an honest party.
    schedule : Schedule, or None
        The recorded choices that the run follows, such as the order of events; None if the run makes its own choices.
    script : Script, or None
        The events of a run that follows a schedule; None without a schedule.

    References
    ----------
    .. [1] L. Lamport, R. Shostak, M. Pease, "The Byzantine generals problem", ACM Transactions on Programming
           Languages and Systems 4 (1982) 382-401, doi:10.1145/357172.357176.

    Examples
    --------
    >>> model = Generals(network="complete(n=7)", protocol="bracha", traitors=2, conduct="equivocating", rng=1)
    >>> model.run().verdict.agreement
    <Status.HELD: 'held'>
    """

    Scenario = GeneralsScenario
    headlines = ("succeeded", "solved", "last_decision", "messages")
    result_rules = GeneralsRules(
        # they differ only in cut runs, which tables and figures count anyway
        near_duplicates={"solved": "succeeded"},
        events=(Event.counted_by("decided", "a decision"), AGREEMENT, _COMMON_DECISION),
    )
    reported_assumptions = GeneralsAssumptions(
        choices=("protocol", "network", "initial", "f", "channel"),
        alternatives=ALTERNATIVES,
        numbered_role=describe_first_node,
    )
    quantity = ("decisions", "1")
    properties: ClassVar[tuple[Property, ...]] = PROPERTIES
    outcomes: ClassVar[dict[str, Column]] = {
        "nodes": Column.of_parties("parties in the network", title="Number of parties", worse="neither"),
        "edges": Column("int64", "edges", "links in the network", title="Number of links", worse="neither"),
        "connectivity": CONNECTIVITY,
        "covered": COVERED,
        "uncovered": UNCOVERED,
        "ended": Column.of_text(
            "ending of the run: decided, blocked (some honest parties can no longer decide), step-limit, "
            "event-limit, or schedule-limit (the run was repeated from a schedule, and the schedule ended)",
            endings=ENDINGS,
        ),
        "value": Column(
            "float64",
            "opinion",
            "the common decision of all honest parties; in approximate agreement, the earliest of their decisions; "
            "missing if some of them did not decide, or if they disagree",
            can_be_bit=True,
            is_agreed_value=True,
            title="Decided value",
            worse="neither",
        ),
        "decided": Column.of_parties(
            "honest parties that decided", title="Number of honest parties that decided", worse="lower"
        ),
        "undecided": Column.of_parties(
            "honest parties that did not decide", title="Number of undecided honest parties", worse="higher"
        ),
        "first_decision": Column.of_rounds(
            "time of the first decision by an honest party; missing if no honest party decided",
            title="Time to the first decision (rounds)",
            worse="neither",
            duration=Duration(),
        ),
        "last_decision": Column.of_rounds(
            "time of the last decision by an honest party; missing if no honest party decided",
            title="Time to the last decision (rounds)",
            worse="neither",
            duration=Duration(waits="undecided", ends_with_agreement=True),
        ),
        "rounds": Column(
            "Int64",
            "rounds",
            "latest protocol round in which an honest party decided; missing if no honest party decided, or if the "
            "protocol has no rounds",
            title="Number of protocol rounds to decide",
            worse="neither",
            duration=Duration(waits="undecided", ends_with_agreement=True),
        ),
        "messages": Column.of_messages(
            "messages that parties sent to other parties", title="Number of messages", worse="neither"
        ),
        "honest_messages": Column.of_messages(
            "messages that honest parties sent to other parties",
            title="Number of messages from honest parties",
            worse="neither",
        ),
        "own_messages": Column.of_messages(
            "messages that parties sent to themselves",
            title="Number of self-addressed messages",
            worse="neither",
        ),
        "bytes": Column(
            "int64",
            "bytes",
            "total size of the messages that parties sent to other parties",
            title="Total size of messages (bytes)",
            worse="neither",
        ),
        "events": EVENTS,
        "accusations": ACCUSATIONS,
        "traitor_nodes": Column.of_text(
            "names of the traitors, or their node ids if the parties have no names; empty without traitors"
        ),
    }
    step_outcomes: ClassVar[dict[str, Column]] = {
        "disagreement": Column.of_opinion(
            "range of the honest decisions so far", title="Range of honest decisions", is_magnitude=True
        ),
        "decided": Column.of_parties(
            "honest parties that have decided", title="Number of honest parties that decided"
        ),
        "messages": Column.of_messages(
            "messages that parties sent to other parties so far", title="Cumulative number of messages"
        ),
    }
    party_outcomes: ClassVar[dict[str, Column]] = {
        "party": PARTY_POSITION,
        "label": Column.of_text("the node's name"),
        "role": Column.of_text("general or traitor"),
        "input": Column.of_opinion("the party's input", title="Input"),
        "opinion": Column.of_opinion("the party's decision; missing if it did not decide", title="Decision"),
        "time": Column.of_rounds(
            "time of the decision; missing if the party did not decide", title="Time to the decision (rounds)"
        ),
        "messages": Column.of_messages(
            "messages that the party sent to other parties", title="Number of messages sent"
        ),
    }

    stage: Stage | None = None
    """The acting agents, if the protocol or the conduct is a class of agents."""

    _last_active_step = 0  # of the honest parties, as long as they may abandon a broadcast

    def setup(self) -> None:
        """Place the parties."""
        super().setup()
        self.inputs = self.party_setup.inputs

        # the range and the number of the honest decisions, which `noted` updates only after some progress
        self._progress = (0, len(self._traitors))
        self._spread = 0.0
        self._decided = 0

        if find_parts_with_agents(self.scenario, self.scenario.protocol):
            self._start_own_agents()

    def _start_own_agents(self) -> None:
        """Create the user's agents, and call their ``__init__``."""
        class_attributes = ("topics", "problem", "tolerance")
        names = ReservedNames(("inbox", "decision"), class_attributes, warns=self.issues_warnings)
        self.stage = stage = Stage(self, self.scenario.protocol, self.party_setup.f, names)
        self.party_setup = replace(self.party_setup, stage=stage)

        for liar in stage.quoting:
            liar._opinion_of_accord = self.inputs[liar.node]
            give_keys(liar, self.create_keys(liar.node))
            stage.initialise_agent(liar)
        if self.schedule is None:
            # the first events are the starts, which call `__init__` of the other agents
            self.simulation.drain(0, most=self.network.n)

    def advance(self) -> None:
        """Handle the events of the next round. After the last one, check the names of the agents' attributes."""
        # `messages/base.py` describes a step, and where a new rule belongs.
        super().advance()
        if self.stage is not None and not self.running:
            self.stage.check_names()

    def cautions_of_run(self) -> tuple[str, ...]:
        if (stage := self.stage) is None:
            return ()

        # a user's traitor can be silent on purpose, and the parties of a built-in protocol note only `quote`
        singles = self.scenario.conduct.singles
        is_mute = not stage.quoting and not any(self.simulation.sent[node] for node in self._traitors)
        is_silent = is_mute and not all(is_of_accord(type(single)) for single in singles)
        is_unseen = len(stage.followers) < self.network.n and (len(singles) > 1 or bool(stage.followers))
        if is_silent or is_unseen:
            stage.lies.are_missing = False
        return stage.cautions

    @classmethod
    def list_outcome_cautions(cls, runs: Any) -> list[Caution]:
        """Add cautions about successes that may rest on the inputs."""
        return [*super().list_outcome_cautions(runs), *list_validity_cautions(runs, cls.Scenario)]

    def audience(self, node: int) -> list[int]:
        """Return the nodes to which a party can send, including its own."""
        if self.scenario.relay:
            return [*range(self.network.n)]
        return sorted([node, *self.network.out_neighbours(node).tolist()])

    def build_messages(self, node: int, value: Value, topic: str, data: Any) -> Sequence[Message]:
        """Return the messages for what an acting agent says."""
        return build_messages(self.scenario.protocol, self._create_seat(node), value, topic, data)

    def create_keys(self, node: int) -> Keys:
        """Return the keys of an acting agent."""
        return self._create_seat(node).keys

    def _create_seat(self, node: int) -> Seat:
        """Return the seat of an acting agent. Traitors have the keys of all traitors."""
        return self.party_setup.seat(node, self._traitors if node in self._traitors else None)

    def parties(self) -> None:
        if self.stage is None:
            return super().parties()
        return self.stage.register(lambda node: Traitor if node in self._traitors else General)

    def noted(self) -> None:
        """Record the range and the number of the honest decisions, and the number of messages, after a step."""
        simulation = self.simulation
        progress = simulation.done, len(self._traitors)
        if progress != self._progress:  # otherwise, the honest decisions are the same as after the last step
            self._progress = progress
            values = []
            for node, decisions in enumerate(simulation.decisions):
                if decisions and node not in self._traitors:
                    values.append(decisions[0].value)
            self._spread = max(values, default=0.0) - min(values, default=0.0)
            self._decided = len(values)

        self._steps.append((self._spread, self._decided, sum(simulation.sent)))
        if self.stage is None or not self._may_be_abandoned:
            return
        if has_honest_activity(simulation, set(self.honest), self.stage.followers):
            self._last_active_step = self.clock

    @property
    def _may_be_abandoned(self) -> bool:
        """Whether a traitor broadcasts, and no honest party has decided so far."""
        is_broadcast = self.scenario.protocol.problem is Problem.BROADCAST
        return 0 in self._traitors and is_broadcast and not self._decided

    def is_done(self) -> bool:
        """Return whether all parties have decided that can, and all pending events concern the other parties.

        Traitors can decide if safety also applies to them: they do not lie, and at most fail.
        """
        if self.stage is not None and self.stage.has_fixed_steps:  # the last step is the deadline
            return self._is_last_step
        if self.stage is not None and self.stage.followers and self._may_be_abandoned:
            # an agent can still decide after a timeout, and reads a message only in its next step
            return self._is_last_step and self.clock - self._last_active_step >= self.scenario.pace
        if self._decided < self.network.n - len(self._traitors):
            return False
        if self.stage is not None and self.stage.followers:  # their timers never end
            return True

        others = {node for node in self._traitors if not self._may_decide(node)}
        return bool(self.simulation.has_events_only_at(others))

    def _may_decide(self, traitor: int) -> bool:
        simulation = self.simulation
        machine = simulation.machines[traitor]
        state = simulation.states[traitor]
        if simulation.decisions[traitor] or not is_safety_required_of_traitors(self.scenario):
            return False
        return machine.is_truthful and (state is None or not machine.is_stopped(state))

    def harm(self) -> tuple[int, ...]:
        """Return the number of violated properties, whether the run stalled, and the number of undecided parties."""
        # a silent sender leaves all parties undecided, but this is a correct end of a broadcast
        has_stalled = self.verdict.termination is not Status.HELD
        return len(self.verdict.violated), has_stalled, self.outcome()["undecided"]

    def host(self, node: int) -> type[General]:
        """Return `General`, the class of honest parties."""
        return General

    @property
    def opinions(self) -> NDArray[np.float64]:
        """The decision of each party, or its input if it has not decided, (n,)."""
        if self.stage is not None:
            self.stage.refuse_honest_read_of_true_state()
        decisions = self.simulation.decisions
        return np.array(
            [made[0].value if made else own for made, own in zip(decisions, self.inputs, strict=True)],
            dtype=np.float64,
        )

    @property
    def disagreement(self) -> float:
        """The range of the honest decisions so far."""
        return self._steps[-1][0]

    @property
    def was_certain(self) -> bool:
        """True if the run drew no random numbers. All runs with the same inputs and traitors are then equal."""
        # batches are deterministic, and agents have their own random numbers
        return isinstance(self.simulation, BatchResult) or (self.stage is None and super().was_certain)

    @classmethod
    @guard_batch_simulation
    def run_many(
        cls, scenario: GeneralsScenario, seeds: Sequence[Seed], record: Collection[str] = (Detail.STEPS,)
    ) -> list[Record]:
        """Run a scenario once for each seed.

        If a run draws no random numbers, all runs with the same inputs and traitors have the same result, and only one
        of them is simulated. Some runs are simulated together as a batch on arrays. In these runs, every message takes
        exactly one round, and every traitor acts as a set of copies of an honest party. The records are
        equal to those of single runs. Runs with code of the user are all computed.
        """
        # agents have random numbers, and other code of the user can have a state or a generator of its own
        if find_parts_with_agents(scenario, scenario.protocol) or cls.involves_user_code(scenario):
            return super().run_many(scenario, seeds, record)

        models = [cls(scenario, rng=seed, record=record) for seed in seeds]
        if models[0].scenario.network.is_random:
            return [model.run().recorded() for model in models]

        # one run stands for all runs with its inputs and traitors, unless it turns out to draw random numbers
        groups: dict[object, list[Generals]] = {}
        for model in models:
            groups.setdefault((model.inputs, model._traitors), []).append(model)
        representatives = [group[0] for group in groups.values()]
        results = simulate_batches([model.party_setup for model in representatives])
        for model, result in zip(representatives, results, strict=True):
            model._adopt_batch_result(result)

        records: dict[Generals, Record] = {}
        for first, *others in groups.values():
            records[first] = first.run().recorded()
            are_equal = bool(others) and first.was_certain
            for model in others:
                records[model] = records[first] if are_equal else model.run().recorded()
        return [records[model] for model in models]

    def _adopt_batch_result(self, result: BatchResult | None) -> None:
        """Copy the result of this run from a batch.

        If the batch has no result for this run, or if the run exceeds a limit, nothing changes.
        """
        if result is None:
            return
        if self._exceeds_step_limit(len(result.steps)) or self._exceeds_event_limit(result.events):
            return

        self.__dict__["simulation"] = result
        self._steps += result.steps
        self.over = True
        self._end_run_at_step(len(result.steps))

    # Judgement ------------------------------------------------------------------------------------

    def judge(self) -> list[Judgement]:
        return judge(self.collect_decisions())

    def outcome(self) -> dict[str, Any]:
        simulation = self.simulation
        account = self.collect_decisions()
        first = account.first
        times = [decision.time for decision in first.values()]
        rounds = [decision.round for decision in first.values() if decision.round is not None]
        agreed = self.verdict.agreement is Status.HELD and len(first) == len(account.honest) > 0
        undecided = len(account.honest) - len(first)
        common_value = float(next(iter(first.values())).value) if agreed else np.nan

        honest_messages = sum(simulation.sent[node] for node in account.honest)
        honest_accusations = sum(accuser in account.honest for _, accuser, *_ in simulation.accusations)

        outcome = {
            "nodes": self.network.n,
            "edges": self.network.m,
            "connectivity": self.connectivity,
            "covered": not self.uncovered,
            "uncovered": self.uncovered,
            "ended": self._describe_why_run_ended(undecided),
            "value": common_value,
            "decided": len(first),
            "undecided": undecided,
            "first_decision": min(times, default=np.nan),
            "last_decision": max(times, default=np.nan),
            "rounds": max(rounds, default=None),
            "messages": sum(simulation.sent),
            "honest_messages": honest_messages,
            "own_messages": simulation.own,
            "bytes": simulation.bytes,
            "events": simulation.events,
            "accusations": honest_accusations,
            "traitor_nodes": self.format_party_names(self._traitors),
        }
        return self.add_reporter_means(outcome, self.stage.average_reporters() if self.stage else {})

    def _describe_why_run_ended(self, undecided: int) -> str:
        if self.over:
            return "blocked" if undecided else "decided"
        return self._reached_limit

    def step_columns(self) -> dict[str, NDArray[Any]]:
        """Return step, disagreement, number of decided parties and messages sent."""
        return rows_to_step_columns(self._steps, Generals.step_outcomes)

    def party_columns(self) -> dict[str, NDArray[Any]]:
        """Return each party's input, decision and number of messages, at the current step."""
        n = self.network.n
        roles = ["traitor" if node in self._traitors else "general" for node in range(n)]
        values = [decisions[0].value if decisions else np.nan for decisions in self.simulation.decisions]
        times = [decisions[0].time if decisions else np.nan for decisions in self.simulation.decisions]

        columns = {
            **self.build_identity_columns(n),
            "role": np.array(roles, dtype=object),
            "input": np.array(self.inputs, dtype=np.float64),
            "opinion": np.array(values, dtype=np.float64),
            "time": np.array(times, dtype=np.float64),
            "messages": np.array(self.simulation.sent, dtype=np.int64),
        }
        if self.stage is None:
            return columns
        return add_reporter_columns(columns, [self.stage.read_reporters()])
