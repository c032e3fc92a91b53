"""A protocol of agents meets the same traitors as the built-in one, and useless defences do not help it."""

from hashlib import sha256
from itertools import product

import accord
import pytest
from accord.models import Generals

pytestmark = pytest.mark.filterwarnings("ignore::accord.agents.NoEffectWarning")

ATTACKS = (*Generals.Scenario.standard_attacks, "equivocating", "corrupting", "stubborn")
SETTINGS = {
    "complete": {"network": "complete(n=5)"},
    "lossy": {"network": "complete(n=5)", "channel": "loss(p=0.2)"},
    "sparse": {"network": "ring(n=5)", "relay": False},
    "relayed": {"network": "ring(n=5)", "relay": True},
}


def digest(*parts):
    return sha256(repr(parts).encode()).hexdigest()


# each defence returns the data of a message from its sender, recipient, step and value
DEFENCES = {
    "none": lambda sender, to, step, value: None,
    "round": lambda sender, to, step, value: step,
    "address": lambda sender, to, step, value: to,
    "checksum": lambda sender, to, step, value: digest(value),
    "signature": lambda sender, to, step, value: digest(f"key of {sender}", value),
    "all": lambda sender, to, step, value: (step, to, digest(f"key of {sender}", to, step, value)),
}


class Defended(accord.General):
    """Drops each message whose data is not what the defence demands."""

    fixed_steps = False

    def __init__(self, model, defence=""):
        super().__init__(model)
        self.defence, self.age = defence, 0
        self.begin()

    def begin(self):
        pass

    def tell(self, value, topic=""):
        # one message to all, so that a channel loses the same copies as of a built-in one
        if not self.defence:
            self.say(value, topic)
            return
        for to in self.model.audience(self.node):
            self.send(to, value, topic, DEFENCES[self.defence](self.node, to, self.age, value))

    def is_valid(self, mail):
        return not self.defence or mail.data == DEFENCES[self.defence](
            mail.sender, self.node, self.age, mail.value
        )

    def step(self):
        inbox = [*filter(self.is_valid, self.inbox)]
        self.age += 1
        self.act(inbox)


class PhaseKing(Defended):
    """The built-in protocol phase-king for f=1. Its messages name their round, which here is their topic."""

    topics = ("0", "1", "2", "3")

    def begin(self):
        self.value, self.votes, self.heard_by_round = self.opinion, 0, {topic: {} for topic in self.topics}
        self.tell(self.value, "0")

    def act(self, inbox):
        if self.decision is not None:
            return
        for mail in inbox:
            if int(mail.topic) in (self.age - 1, self.age):
                self.heard_by_round[mail.topic].setdefault(mail.sender, mail.value)

        n, king, heard = self.model.network.n, (self.age - 1) // 2, self.heard_by_round[str(self.age - 1)]
        if self.age % 2:
            ones = sum(value == 1 for value in heard.values())
            self.value, self.votes = int(2 * ones > n), max(ones, n - ones)
        elif self.votes < n // 2 + self.f + 1:
            self.value = int(heard.get(king) == 1)

        if self.age == 4:
            self.decide(self.value)
        elif self.age % 2 == 0 or self.node == king:
            self.tell(self.value, str(self.age))


class Echo(Defended):
    """A broadcast with too low a threshold. Parties only repeat what they hear, and believe any first word."""

    problem = "broadcast"
    topics = ("initial", "echo")

    def begin(self):
        self.has_echoed, self.echoes = False, accord.Votes()
        if self.node == 0:
            self.tell(self.opinion, "initial")

    def act(self, inbox):
        self.echoes.count(inbox, "echo")
        if inbox and not self.has_echoed:
            self.has_echoed = True
            self.tell(inbox[0].value, "echo")
        if self.decision is None and (value := self.echoes.quorum(2)) is not None:
            self.decide(value)


class EarlyStopping(Defended):
    """Votes until all votes agree, so a run with conflicts has more rounds than one without."""

    def begin(self):
        self.tell(self.opinion)

    def act(self, inbox):
        if self.decision is not None or not inbox:
            return
        values = [mail.value for mail in inbox]
        if len(set(values)) == 1 or self.age == 4:
            self.decide(values[-1])
        else:
            self.tell(values[self.node % len(values)])


class TwoFaced(accord.Traitor):
    def quote(self, listener):
        return int(listener.node == 2)


def run(protocol, setting, conduct, seed, **parameters):
    given = {
        "traitors": 2,
        "f": 1,
        "max_steps": 24,
        "allow_below_bound": True,
        **SETTINGS[setting],
        **parameters,
    }
    return Generals(protocol=protocol, conduct=conduct, rng=seed, **given).run()


def list_decisions(model):
    return [[(each.value, each.time) for each in model.simulation.decisions[node]] for node in model.honest]


@pytest.mark.parametrize("setting", ["complete", "lossy", "relayed"])
@pytest.mark.parametrize("conduct", ATTACKS)
def test_agents_equal_the_built_in_protocol(setting, conduct):
    for seed in range(2):
        built_in = run("phase-king", setting, conduct, seed)
        agents = run(PhaseKing, setting, conduct, seed)
        assert list_decisions(agents) == list_decisions(built_in)
        assert agents.outcome()["honest_messages"] == built_in.outcome()["honest_messages"]


def list_useless_defences(setting):
    """Leave out the signatures if there are relays, because they do protect the messages that a traitor forwards."""
    return (
        ["round", "address", "checksum"]
        if setting == "relayed"
        else ["round", "address", "checksum", "signature", "all"]
    )


# a party that has stopped early has no round number for the messages that it invents in place of forwarded ones
CASES = [
    case
    for case in product([PhaseKing, Echo, EarlyStopping], ["forging", "random"], SETTINGS)
    if case != (EarlyStopping, "random", "relayed")
]


@pytest.mark.parametrize(("protocol", "conduct", "setting"), CASES)
def test_useless_defences_change_no_run(protocol, conduct, setting):
    plain = list_decisions(run(protocol, setting, conduct, 1, **{"protocol.defence": "none"}))
    for defence in list_useless_defences(setting):
        defended = run(protocol, setting, conduct, 1, **{"protocol.defence": defence})
        assert list_decisions(defended) == plain, defence


@pytest.mark.parametrize("protocol", [PhaseKing, Echo, EarlyStopping])
@pytest.mark.parametrize("conduct", ["corrupting", "stubborn(value=0)", TwoFaced])
def test_a_lie_with_all_useless_defences_changes_the_decisions(protocol, conduct):
    def list_runs(conduct, defence):
        runs = [
            run(protocol, "complete", conduct, seed, traitors=3, **{"protocol.defence": defence})
            for seed in (0, 1, 2)
        ]
        return [*map(list_decisions, runs)]

    assert list_runs(conduct, "all") == list_runs(conduct, "none") != list_runs("honest", "all")


def test_tolerance_does_not_reward_useless_defences():
    factors = {"protocol": PhaseKing, "protocol.defence": ["none", "all"], "traitors": [0, 1], "f": 1}
    factors |= {"network": "complete(n=4)", "placement": "given(nodes=[1])", "initial": "bits(p=1)"}
    result = accord.sweep("generals", factors | {"conduct": "corrupting"}, replicates=1, seed=1, workers=1)
    assert result.tolerance().to_pandas()["fails_at"].tolist() == [1, 1]
