"""By default, the user's classes and the built-in parts get the same task, or the sweep asks which one."""

import accord
import pytest
from accord.agents.mechanisms import mechanisms
from accord.analysis.questions.strategies import Strategies
from accord.models import PriceLedger

pytestmark = pytest.mark.quick

RING = "ring(n=5)"
COMPLETE = "complete(n=5)"
OMISSION = "The search left out `conduct=replaying`, which needs `pairs=2` or more."


class Sceptic(accord.Server):
    def __init__(self, model):
        super().__init__(model)
        self.votes = accord.Votes()

    def step(self):
        self.votes.count(self.inbox)
        price = self.opinion if self.is_witness else self.votes.plurality(2)
        if self.decision is None and price is not None:
            self.decide(price)
            self.say(price)


class Announcer(accord.General):
    def step(self):
        if self.decision is None:
            self.say(self.opinion)
            self.decide(self.opinion)


def sweep_generals(factors, **settings):
    return accord.sweep("generals", factors, replicates=1, seed=1, **settings)


@pytest.mark.parametrize("mechanism", [*mechanisms, Sceptic])
def test_every_mechanism_has_one_deal(mechanism):
    assert PriceLedger.Scenario(mechanism=mechanism).pairs == 1


def test_a_copy_of_the_quorum_sends_as_many_messages():
    runs = accord.sweep("price-ledger", mechanism=[Sceptic, "quorum"], witnesses=30, seed=1).runs
    assert runs["messages"].tolist() == [36 * 4] * 2  # each server tells its four neighbours once


@pytest.mark.parametrize(
    ("mechanism", "change"), [("merkle", ("pairs", "2")), (Sceptic, ("conduct", "forging"))]
)
def test_replaying_asks_for_a_setting_that_works(mechanism, change):
    settings = {"mechanism": mechanism, "traitors": 1, "conduct": "replaying"}
    with pytest.raises(accord.InputError, match="use {}={}".format(*change)) as refusal:
        PriceLedger.Scenario(**settings)
    assert refusal.value.changes == (change,)
    PriceLedger.Scenario(**settings | dict([change]))


@pytest.mark.parametrize(
    ("factors", "is_tried", "omitted"),
    [
        ({}, False, (OMISSION,)),
        ({"mechanism": Sceptic}, False, (OMISSION,)),
        ({"placement": "first"}, False, (OMISSION,)),
        ({"network": "random-regular(n=10, d=4)"}, False, (OMISSION,)),
        ({"pairs": 2}, True, ()),
        ({"conduct": ["forging", "silent"]}, False, ()),
    ],
)
def test_a_search_notes_that_it_cannot_try_replaying(factors, is_tried, omitted):
    space = Strategies.of(PriceLedger, {"traitors": 2, **factors})
    assert ("replaying" in space.candidates, space.omitted) == (is_tried, omitted)


@pytest.mark.slow
def test_the_answer_of_an_attack_names_the_omitted_conduct():
    factors = {"network": "petersen", "traitors": 2, "placement": "random"}
    answer = accord.attack("price-ledger", factors, "false_share", budget=2, replicates=1, checks=2)
    assert OMISSION in str(answer)


@pytest.mark.parametrize(
    "factors",
    [
        {"protocol": [Announcer, "phase-king"], "network": RING},
        {"protocol": ["phase-king", Announcer], "network": RING, "relay": None},
        # the two points that differ do not follow each other
        {"protocol": [Announcer, "phase-king"], "network": [RING, COMPLETE]},
        {"protocol": [Announcer, "phase-king"], "network": [COMPLETE, "random-regular(n=6, d=3)"]},
    ],
)
def test_a_sweep_asks_for_the_relay_if_only_some_protocols_would_get_it(factors):
    with pytest.raises(accord.InputError, match=r"set relay=True$") as refusal:
        sweep_generals(factors)
    assert refusal.value.changes == (("relay", "True"),)


@pytest.mark.parametrize(
    ("factors", "relays"),
    [
        ({"protocol": [Announcer, "phase-king"], "network": RING, "relay": True}, [True, True]),
        ({"protocol": [Announcer, "phase-king"], "network": COMPLETE}, [False, False]),
        ({"protocol": "phase-king", "network": [COMPLETE, RING]}, [False, True]),
        ({"protocol": Announcer, "network": [COMPLETE, RING]}, [False, False]),
    ],
)
def test_other_sweeps_keep_the_defaults_of_the_relay(factors, relays):
    result = sweep_generals(factors)
    assert [result.replay(run).scenario.relay for run in (0, 1)] == relays
