"""Contract: each property of the six core models can fail, by its settings or else by a planted fault.

The tests of the judges use invented accounts. These use whole runs, because a model can also give its judge facts in
which no failure is visible.
"""

from functools import partial

import pytest
from accord.agents.reputation.rules.accusers import Accusers
from accord.models.bargaining.alternatives import Alternatives
from accord.models.bargaining.session import Table
from accord.models.catalogue import models
from accord.models.deals.deal import Ending

pytestmark = pytest.mark.filterwarnings("ignore::UserWarning")

LIARS = {"traitors": 2, "conduct": "extreme"}
THIEVES = {
    "network": "complete(n=22)",
    "reputation": "accusers(q=1)",
    "traitors": 2,
    "periods": 2,
    "shouts": 100,
}
LOST_DISKS = {"network": "complete(n=3)", "traitors": 2, "placement": "first", "max_steps": 300}
LOST_DISKS |= {
    "protocol": "raft(initial_election=true)",
    "conduct": "crash(at=50, recover=1, loses=disk)",
    "channel": "partition(groups=[[2]], until=51)",
}
SETTINGS = [
    ("price-ledger", "agreement validity", "violated", LIARS | {"traitors": 9}),
    ("price-ledger", "termination", "violated", {"witnesses": 1}),
    ("negotiation", "agreement", "inconclusive", {"domain": "trade(value=20, cost=80)"}),
    ("negotiation", "termination", "inconclusive", {"max_steps": 1}),
    ("market", "agreement clearing", "inconclusive", {"shouts": 20, "periods": 1}),
    ("market", "rationality", "violated", {"trader": "zero-intelligence(constrained=false)", "periods": 1}),
    ("market", "termination", "inconclusive", {"max_steps": 1}),
    ("market", "innocence", "violated", THIEVES | {"conduct": "breach + slander"}),
    ("averaging", "agreement", "violated", {"rule": "hegselmann-krause"}),
    ("averaging", "validity average", "violated", LIARS | {"max_steps": 20}),
    ("averaging", "termination", "inconclusive", {"max_steps": 1}),
    (
        "generals",
        "agreement validity weak_validity",
        "violated",
        {"protocol": "oral-messages", "channel": "loss(p=0.7)"},
    ),
    ("generals", "termination", "inconclusive", {"max_steps": 1}),
    ("servers", "agreement integrity durability", "violated", LOST_DISKS),
    (
        "servers",
        "validity linearizability",
        "violated",
        {"protocol": "raft", "traitors": 3, "conduct": "forging", "max_steps": 150, "rng": 1},
    ),
    ("servers", "termination", "inconclusive", {"max_steps": 1}),
]


def sign_at_a_loss(build, monkeypatch):
    close = Table.closed
    monkeypatch.setattr(
        Table, "closed", lambda table, _, number, *__: close(table, Ending.AGREED, number, 50)
    )
    return build().run()


def ignore_capacities(build, monkeypatch):
    create = Alternatives.__init__
    monkeypatch.setattr(
        Alternatives, "__init__", lambda own, tables, _, *rest: create(own, tables, [9] * 4, *rest)
    )
    return build().run()


def swap_buyer_and_seller(build, monkeypatch):
    model = build().run()
    model.deals[0] = model.deals[0]._replace(parties=model.deals[0].parties[::-1])
    return model


def create_money(build, monkeypatch):
    model = build().run()
    model.session.money[3] += 1
    return model


def promise_too_much(build, monkeypatch):
    monkeypatch.setattr(Accusers, "most_cheated", lambda *_: 0)
    return build().run()


def decide_twice(build, monkeypatch):
    model = build().run()
    decisions = model.simulation.decisions
    decisions[1] = type(decisions[1])([*decisions[1], *decisions[1]])
    return model


FAULTS = [
    ("negotiation", "validity", sign_at_a_loss, {"domain": "trade(value=20, cost=80)"}),
    ("negotiation", "within_capacity", ignore_capacities, {"network": "ring(n=4)", "capacity": 1}),
    ("market", "validity", swap_buyer_and_seller, {"periods": 1}),
    ("market", "budget", create_money, {"periods": 1}),
    ("market", "containment", promise_too_much, THIEVES | {"conduct": "breach"}),
    ("generals", "integrity", decide_twice, {}),
]


@pytest.mark.parametrize(("name", "properties", "status", "settings"), SETTINGS)
def test_a_property_fails_by_its_settings(name, properties, status, settings):
    verdict = models[name](**{"rng": 0} | settings).run().verdict
    assert {verdict[prop].status for prop in properties.split()} == {status}


@pytest.mark.parametrize(("name", "prop", "plant_fault", "settings"), FAULTS)
def test_a_property_fails_by_a_planted_fault(name, prop, plant_fault, settings, monkeypatch):
    build = partial(models[name], rng=0, **settings)
    assert build().run().verdict[prop].status == "held"
    assert plant_fault(build, monkeypatch).verdict[prop].status == "violated"


@pytest.mark.parametrize(
    "name", ["price-ledger", "negotiation", "market", "averaging", "generals", "servers"]
)
def test_no_property_is_left_out(name):
    tested = [properties for model, properties, *_ in (*SETTINGS, *FAULTS) if model == name]
    assert set(" ".join(tested).split()) == {prop.name for prop in models[name].properties}
