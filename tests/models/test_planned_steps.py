"""The default step limit covers the planned length of a run."""

import accord
import pytest
from accord.agents import SettingWarning
from accord.experiments.frames.outcomes import is_stopped
from accord.models import Generals, Legislature, Market, Matching, Negotiation, Sampling, Servers, Settlement

CALL_AUCTION = {"institution": "call-auction", "trader": "truthful"}


@pytest.mark.parametrize(
    ("model", "plan", "limit"),
    [
        (Market, {"periods": 1500}, 1500),
        (Market, {"periods": 20}, 1000),
        (Settlement, {"periods": 1200}, 1200),
        (Negotiation, {"deadline": 2500}, 2500),
        (Negotiation, {"deadline": 10**9}, 10**7),
        (Legislature, {"deadline": 1001}, 1001),
        (Matching, {"matching": "replacement(rounds=12000)"}, 12_000),
        (Sampling, {"beta": 1200}, 1300),
    ],
)
def test_default_covers_the_plan_and_a_typed_limit_wins(model, plan, limit):
    assert model.Scenario(**plan).max_steps == limit
    assert model.Scenario(**plan, max_steps=1000).max_steps == 1000


@pytest.mark.parametrize(
    ("model", "plan", "limit"),
    [
        (Generals, {"protocol": "phase-king(phases=300)", "pace": 2.5}, 1500),
        (Servers, {"commands": 400, "pause": 1, "warmup": 7}, 7 + 400 * (12 + 1)),
        (Servers, {"commands": 200, "clients": 3, "rate": 0.5}, 2 * 1200 + 200 * 12),
    ],
)
def test_models_with_messages_plan_their_rounds(model, plan, limit):
    assert model.Scenario(**plan).cover_planned_steps(1000) == limit


def test_copy_derives_the_limit_again():
    assert Negotiation.Scenario(deadline=2500).but(deadline=30).max_steps == 1000


def test_derived_deadline_is_covered_too():
    rational = {"tactic": "equilibrium", "rivals": "equilibrium", "information": "complete"}
    scenario = Negotiation.Scenario(domain="random(discount=0.998)", **rational)
    assert scenario.max_steps == scenario.deadline == 3500


def test_market_plays_all_periods_unless_the_former_limit_is_typed():
    assert Market(**CALL_AUCTION, periods=1100, rng=1).run().clock == 1100
    with pytest.warns(SettingWarning, match="plans a longer run"):
        assert Market(**CALL_AUCTION, periods=1100, max_steps=1000, rng=1).run().clock == 1000


def test_models_with_messages_finish_long_plans():
    assert Generals(protocol="flood-set(rounds=400)", pace=3, rng=1).run().clock == 1200
    assert Servers(protocol="hotstuff", commands=110, rng=1).run().clock == 1101  # ten rounds for a command
    assert Servers(protocol="hotstuff", commands=110, max_steps=1000, rng=1).run().clock == 1000


def test_long_runs_that_ended_do_not_count_as_stopped():
    runs = accord.sweep("negotiation", domain="pie", deadline=[1500, 2500]).runs
    assert (runs["steps"] > 1000).all()
    assert not is_stopped(runs).any()
