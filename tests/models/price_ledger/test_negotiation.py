"""The runs of a replicate negotiate once, and get the deals that their own negotiators would close."""

import accord
import pytest
from accord.agents.bargaining.tactics.time_dependent import TimeDependent
from accord.core.calls import enter_call
from accord.models import PriceLedger
from accord.models.mesa_model.call_settings import replace_defaults
from accord.models.networks.bounded_cache import BoundedCache
from accord.models.price_ledger import negotiation

USUAL = {"mechanism": "averaging", "network": "ring(n=5)", "max_steps": 4, "rng": 1}


@pytest.fixture
def rooms(monkeypatch):
    """The models that have negotiated without their own agents, beginning with an empty cache."""
    models = []
    negotiate = negotiation._negotiate_in_room

    def record_model(model):
        models.append(model)
        return negotiate(model)

    monkeypatch.setattr(negotiation, "_known_results", BoundedCache(capacity=10**6))
    monkeypatch.setattr(negotiation, "_negotiate_in_room", record_model)
    return models


def assert_same_deals_as_with_agents(draws=0, **changes):
    fast, slow = (PriceLedger(**USUAL | changes) for _ in range(2))
    for model in (fast, slow):
        model.rng.random(draws)
    fast.run()
    slow.step()
    assert accord.deals(fast).equals(accord.deals(slow))
    assert fast.prices == slow.prices
    assert fast.rng.random() == slow.rng.random()


def test_networks_and_traitors_share_the_negotiations(rooms):
    for changes in ({}, {"traitors": 1}, {"network": "star(n=5)"}):
        assert_same_deals_as_with_agents(**changes)
    assert len(rooms) == 1


@pytest.mark.parametrize(
    "changes",
    [
        {"rng": 2},
        {"replicate": 1},
        {"pairs": 2},
        {"network": "ring(n=7)"},
        {"buyer_bluff": 0.2},
        {"seller_bluff": 0.3},
        {"tactic": "time-dependent(beta=3)"},
        {"draws": 1},
    ],
)
def test_other_negotiations_are_not_shared(rooms, changes):
    assert_same_deals_as_with_agents()
    assert_same_deals_as_with_agents(**changes)
    assert len(rooms) == 2


def test_replaced_defaults_of_bargain_are_not_shared(rooms):
    assert_same_deals_as_with_agents()
    with replace_defaults({"bargain.steps": 7}):
        assert_same_deals_as_with_agents()
    assert len(rooms) == 2


def test_a_tactic_of_the_user_is_never_cached(rooms):
    class Mine(TimeDependent):
        pass

    model = PriceLedger(**USUAL, tactic=Mine())
    with enter_call("one call"):
        for _ in range(2):
            negotiation.negotiate_without_model_agents(PriceLedger(model.scenario, rng=1))
    assert len(rooms) == 2
