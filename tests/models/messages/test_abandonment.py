"""A user's broadcast may refuse a faulty sender, like a built-in one, but its true failures remain failures."""

import accord
import pytest
from accord.agents.messages.base import Protocol
from accord.agents.messages.protocols.bracha import Bracha
from accord.models import Generals

pytestmark = pytest.mark.filterwarnings("ignore::accord.core.errors.SettingWarning")

UNTESTED = -1
SETTING = {"network": "complete(n=4)", "f": 1, "max_steps": 12, "initial": "bits(p=1)"}
SILENT_SENDER = {**SETTING, "traitors": 1, "placement": "first", "conduct": "silent"}


class Echoing(accord.General):
    """Bracha's broadcast among four parties, of which one can be a traitor."""

    topics = ("initial", "echo", "ready")
    problem = "broadcast"
    fixed_steps = False
    quorum = 3

    def __init__(self, model):
        super().__init__(model)
        self.votes = {"echo": {}, "ready": {}}
        if self.node == 0:
            self.say(self.opinion, "initial")
            self.vote("echo", self.opinion)

    def vote(self, topic, value):
        if self.node not in self.votes[topic]:
            self.votes[topic][self.node] = value
            self.say(value, topic)

    def count(self, topic, value):
        return list(self.votes[topic].values()).count(value)

    def step(self):
        for mail in self.inbox:
            if mail.topic != "initial":
                self.votes[mail.topic].setdefault(mail.sender, mail.value)
            elif mail.sender == 0:
                self.vote("echo", mail.value)
        for value in (0, 1):
            if self.count("echo", value) >= self.quorum or self.count("ready", value) > 1:
                self.vote("ready", value)
            if self.count("ready", value) >= self.quorum and self.decision is None:
                self.decide(value)


class WithDeadline(Echoing):
    fixed_steps = True


class Unanimous(Echoing):
    """One silent party stalls it, even if the sender is honest."""

    quorum = 4


class Credulous(Echoing):
    """It lacks totality, because it decides on the sender's message alone."""

    def step(self):
        if self.decision is None and (self.node == 0 or self.inbox):
            self.decide(self.opinion if self.node == 0 else self.inbox[0].value)


class Patient(Echoing):
    """Party 1 gives up after eight rounds, and decides alone."""

    rounds = 0

    def step(self):
        self.rounds += 1
        if self.node == 1 and self.rounds == 8:
            self.decide(1)


class Unproven(Bracha):
    proven = Protocol.proven


class Whisperer(accord.Traitor):
    """A sender that keeps telling its value to party 1 only."""

    def step(self):
        self.send(1, 1, "initial")


def list_successes(protocol, **settings):
    runs = accord.sweep("generals", settings, protocol=protocol, seed=1, workers=1).runs
    return runs["succeeded"].fillna(UNTESTED).tolist()


@pytest.mark.parametrize("protocol", [Echoing, WithDeadline, Unproven])
def test_a_correct_broadcast_succeeds_in_the_same_runs_as_the_built_in_one(protocol):
    attacks = {"traitors": [1, 2], "conduct": ["silent", "colluding"], "placement": ["first", "last"]}
    successes = list_successes(protocol, **SETTING, **attacks)
    assert successes == list_successes("bracha", **SETTING, **attacks)
    assert successes[:6] == [UNTESTED, 1, 1, 1, UNTESTED, 0]


@pytest.mark.parametrize("protocol", [Echoing, Unproven])
def test_a_refusal_does_not_depend_on_delays(protocol):
    assert list_successes(protocol, **SILENT_SENDER, channel="constant(delay=3)") == [UNTESTED]


@pytest.mark.parametrize(
    ("protocol", "tolerated"), [(Echoing, 1), (WithDeadline, 1), (Unproven, 1), (Unanimous, 0)]
)
def test_tolerance_finds_a_stall_with_an_honest_sender(protocol, tolerated):
    attacks = {"traitors": [0, 1, 2], "conduct": "silent", "placement": ["first", "last"]}
    result = accord.sweep("generals", SETTING | attacks, protocol=protocol, seed=1, workers=1)
    assert result.tolerance()["tolerated"].tolist() == [tolerated]


@pytest.mark.parametrize(
    ("protocol", "succeeded"), [(Echoing, UNTESTED), ("bracha", UNTESTED), (Credulous, 0)]
)
def test_a_sender_that_reaches_one_party_exposes_a_lack_of_totality(protocol, succeeded):
    assert list_successes(protocol, **SILENT_SENDER | {"conduct": Whisperer}) == [succeeded]


def test_a_run_waits_for_the_timeouts_of_agents():
    assert list_successes(Patient, **SILENT_SENDER) == [0]


@pytest.mark.parametrize(("pace", "max_steps"), [(1, 1), (1, 2), (3, 4), (3, 5)])
def test_a_broadcast_that_is_cut_while_under_way_stays_inconclusive(pace, max_steps):
    late_crash = SILENT_SENDER | {"conduct": "crash(at=1)", "pace": pace, "max_steps": max_steps}
    assert Generals(protocol=Echoing, **late_crash, rng=1).run().verdict.termination == "inconclusive"


def test_a_timeout_of_a_built_in_protocol_keeps_a_run_open():
    class Idle(accord.Traitor):
        def step(self):
            pass

    cut = SILENT_SENDER | {"conduct": Idle, "max_steps": 1}
    assert Generals(protocol="dolev-strong", **cut, rng=1).run().verdict.termination == "inconclusive"


@pytest.mark.parametrize("changes", [{}, {"f": 0}, {"network": "ring(n=4)", "relay": True}])
def test_an_abandoned_broadcast_of_agents_is_the_same_within_the_bounds_and_beyond(changes):
    model = Generals(protocol=Echoing, **SILENT_SENDER | changes, rng=1).run()
    assert model.outcome()["ended"] == "blocked"
    assert "knows no proof" in model.outcome()["uncovered"]
    assert model.verdict["termination"].vacuous
    assert not model.verdict["agreement"].vacuous
