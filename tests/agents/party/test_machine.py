"""Agents in the model Generals."""

from dataclasses import dataclass

import accord
import pytest
from accord.agents import Decide, Faults, InputError, Machine, Message, Problem, Protocol, Send, Timer, Timing
from accord.models import Generals
from accord.models.messages.trace import Schedule

pytestmark = pytest.mark.filterwarnings("ignore::accord.agents.NoEffectWarning")


@dataclass(frozen=True, slots=True)
class Vote(Message):
    value: int


class Majority(Protocol):
    """All parties send their votes to all others, and decide by majority one round later."""

    problem = Problem.CONSENSUS
    timing = Timing.SYNCHRONOUS
    faults = Faults.BYZANTINE

    def least(self, f):  # number of parties that it needs to tolerate f traitors
        return 2 if f == 0 else 10**9  # it tolerates no crash

    def proven(
        self, n, f
    ):  # proven thresholds, such as numbers of votes; without this method, nothing is guaranteed
        return {}  # the protocol has no thresholds

    def machine(self, seat):
        return MajorityMachine(seat)

    def alphabet(self, seat, values):  # messages that a traitor can invent
        return tuple(Vote(value) for value in values)


@dataclass(frozen=True)
class MajorityMachine(Machine):
    seat: object

    def start(self):
        return (), (Send(self.seat.everyone, Vote(self.seat.value)), Timer("end", 1))

    def receive(self, votes, sender, message):
        if isinstance(message, Vote) and sender not in dict(votes):
            votes = (*votes, (sender, message.value))
        return votes, ()

    def timeout(self, votes, name):
        ones = sum(value == 1 for _, value in votes)
        return votes, (Decide(int(2 * ones > len(votes))),)


class Voter(accord.General):
    """The protocol Majority of docs/own-parts.md, as an agent."""

    def __init__(self, model):
        super().__init__(model)
        self.say(self.opinion)

    def step(self):
        if self.decision is None:
            votes = accord.Votes()
            votes.count(self.inbox)
            self.decide(int(2 * sum(value == 1 for value in votes.values()) > len(votes)))


CONDUCTS = [each for each in Generals.Scenario.choices("conduct") if each not in ("stale", "language-model")]


@pytest.mark.heavy_except(
    "constant-adaptive", "constant-forging", "loss(p=0.2)-adaptive", "loss(p=0.2)-forging"
)
@pytest.mark.parametrize("conduct", [*CONDUCTS, "crash(at=0, reach=0.5)", "equivocating + selective"])
@pytest.mark.parametrize("channel", ["constant", "loss(p=0.2)"])
def test_a_voting_agent_equals_the_machine(conduct, channel):
    given = {
        "network": "complete(n=6)",
        "traitors": 2,
        "conduct": conduct,
        "channel": channel,
        "max_steps": 9,
    }
    for seed in range(4):
        agents, machines = (
            Generals(protocol=each, allow_below_bound=True, rng=seed, **given).run()
            for each in (Voter, Majority())
        )
        assert agents.honest == machines.honest
        for node in agents.honest:
            decisions = (model.simulation.decisions[node] for model in (agents, machines))
            assert len({tuple((each.value, each.time) for each in made) for made in decisions}) == 1
            assert agents.party(node).decision == machines.opinions[node]
        assert agents.verdict.agreement == machines.verdict.agreement
        assert agents.outcome()["honest_messages"] == machines.outcome()["honest_messages"]


class TwoFaced(accord.Traitor):
    def quote(self, listener):
        return listener.node % 2


class Forger(accord.Traitor):
    def __init__(self, model, topic=""):
        super().__init__(model)
        self.topic = topic
        self.step_of = []

    def step(self):
        self.step_of += [mail.topic for mail in self.inbox]
        for party in self.neighbours:
            self.send(party, party.node % 2, self.topic)


@pytest.mark.parametrize("protocol", [Voter, Majority()])
def test_a_traitor_of_the_user_splits_a_majority(protocol):
    given = {"network": "complete(n=5)", "initial": [0, 0, 1, 1, 0], "placement": "last", "traitors": 1}
    model = Generals(protocol=protocol, conduct=TwoFaced, allow_below_bound=True, **given).run()
    assert model.opinions[:4].tolist() == [0, 1, 0, 1]
    assert model.verdict.violated == ("agreement",)


@pytest.mark.parametrize("conduct", [TwoFaced, Forger])
@pytest.mark.parametrize(("n", "is_safe"), [(3, False), (4, True)])
def test_a_traitor_of_the_user_attacks_a_built_in_protocol(conduct, n, is_safe):
    factors = {
        "network": f"complete(n={n})",
        "traitors": 1,
        "f": 1,
        "protocol": "oral-messages",
        "allow_below_bound": True,
    }
    runs = accord.sweep(
        "generals", {**factors, "conduct": conduct, "max_steps": 9}, replicates=12, progress=False
    ).runs
    assert (runs["status"] == "ok").all()
    assert (runs[["agreement", "validity"]] != "violated").all(axis=None) == is_safe


def test_the_topics_of_a_built_in_protocol_are_its_kinds_of_messages():
    given = {"protocol": "bracha", "traitors": 1, "placement": "last", "conduct": Forger}
    model = Generals(**given, **{"conduct.topic": "echo"}).run()
    assert {"echo", "ready"} <= {*model.party(3).step_of}
    assert model.simulation.claims == {0, 1}
    with pytest.raises(InputError, match=r"unknown topic of bracha.*did you mean 'echo'"):
        Generals(**given, **{"conduct.topic": "eco"}).run()


class Flooder(accord.Server):
    reporters = ("ledger",)

    def __init__(self, model):
        super().__init__(model)
        self.ledger = accord.Ledger()

    def step(self):
        self.opinion = max([self.opinion, *(mail.value for mail in self.inbox)])
        self.ledger.append(self.opinion)
        self.say(self.opinion)
        if len(self.ledger) == 5:
            self.decide(self.opinion)


@pytest.mark.parametrize(("relay", "ledger"), [(False, [0, 0, 0, 1, 1]), (True, [0, 1, 1, 1, 1])])
def test_agents_work_on_any_network(relay, ledger):
    model = Generals(
        protocol=Flooder, network="ring(n=6)", initial=[1, 0, 0, 0, 0, 0], relay=relay, record=["parties"]
    )
    assert model.party(3).ledger == []
    assert model.run().outcome()["value"] == 1
    assert model.party(3).ledger == model.recorded().parties["ledger"][3] == ledger
    assert "knows no proof" in model.uncovered


def test_a_restart_loses_the_attributes_of_an_agent():
    given = {"traitors": 1, "placement": "first", "conduct": "crash(at=2, recover=1, loses=disk)"}
    model = Generals(protocol=Flooder, **given).run()
    assert len(model.party(0).ledger) < len(model.party(1).ledger) == 5


def test_a_run_can_have_a_fixed_number_of_steps():
    class Fixed(Flooder):
        fixed_steps = True

    model = Generals(protocol=Fixed, max_steps=8).run()
    assert (model.clock, model.outcome()["ended"]) == (8, "decided")


def test_a_fixed_number_of_steps_is_the_deadline_for_decisions(caplog):
    class Waiting(accord.Server):
        def step(self):
            if self.node:
                self.decide(1)

    class Late(Waiting):
        fixed_steps = True

    late = Generals(protocol=Late, max_steps=8).run()
    assert (late.verdict.termination.value, late.outcome()["ended"]) == ("violated", "blocked")
    assert not caplog.text
    assert Generals(protocol=Waiting, max_steps=8).run().verdict.termination.value == "inconclusive"
    assert "fixed_steps = True" in caplog.text


def test_a_run_is_repeated_from_its_schedule():
    given = {
        "protocol": Flooder,
        "channel": "uniform + loss(p=0.3)",
        "traitors": 1,
        "conduct": "colluding",
        "rng": 4,
    }
    model = Generals(**given).run()
    again = Generals(schedule=Schedule.of(model), **given).run()
    assert [each.ledger for each in again.agents] == [each.ledger for each in model.agents]


@pytest.mark.parametrize(
    ("deed", "message"),
    [
        (lambda agent: agent.send(2, 1), "party 0 has no link to 2"),
        (lambda agent: agent.say(1, "vote"), "add 'vote' to the class attribute topics"),
        (lambda agent: agent.say("yes"), "'yes' is not a number"),
        (lambda agent: agent.say(1, data={"a": 1}), "a message cannot contain"),
        (lambda agent: agent.neighbours[0].say(1), "works only in the agent's own step"),
        (lambda agent: agent.neighbours[0].opinion, "cannot read the true opinions.*self.inbox"),
    ],
)
def test_mistakes_in_a_step_are_named(deed, message):
    class Careless(accord.Server):
        def step(self):
            deed(self)

    with pytest.raises(InputError, match=message):
        Generals(protocol=Careless, network="ring(n=4)").run()


def test_conducts_and_searches_that_need_machines_are_refused():
    with pytest.raises(InputError, match="conduct=stale stops the steps"):
        Generals(protocol=Voter, traitors=1, conduct="stale")
    with pytest.raises(InputError, match="class of agents"):
        accord.explore(Voter)
