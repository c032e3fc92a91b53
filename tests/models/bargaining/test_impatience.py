"""By default, impatient parties in equilibrium reach Rubinstein's split, (1 - d2) / (1 - d1 d2)."""

import accord
import pytest
from accord.models import Negotiation

pytestmark = pytest.mark.quick

RATIONAL = {"tactic": "equilibrium", "rivals": "equilibrium", "information": "complete"}


@pytest.mark.slow
@pytest.mark.parametrize(("first", "second"), [(0.3, 0.6), (0.9, 0.9), (0.99, 0.99), (0.99, 0.9), (0.8, 1)])
@pytest.mark.parametrize(("domain", "gain"), [("pie(size=24)", 24), ("trade(value=80, cost=30)", 50)])
def test_split_is_rubinsteins(domain, gain, first, second):
    model = Negotiation(domain=domain, **{"domain.discount": [first, second]}, **RATIONAL, rng=1).run()
    assert model.scenario.deadline is None
    assert model.gains()[0] / gain == pytest.approx((1 - second) / (1 - first * second), abs=0.002)


def test_risk_of_breakdown_is_impatience_too():
    model = Negotiation(domain="pie", break_off=0.05, **RATIONAL, rng=1).run()
    assert model.gains()[0] == pytest.approx(1 / 1.95, abs=0.002)


def test_narrow_zone_gets_more_steps():
    model = Negotiation(domain="trade(value=8, cost=3, discount=0.9)", **RATIONAL, rng=1).run()
    assert model.gains()[0] / 5 == pytest.approx(1 / 1.9, abs=0.002)


def test_typing_the_deadline_and_the_steps_restores_version_0_14(tmp_path):
    result = accord.sweep(
        "negotiation", domain="pie(steps=100, discount=0.99)", deadline=100, **RATIONAL, out=tmp_path / "old"
    )
    assert result.runs["issue_share"].tolist() == [0.01]
    assert accord.Result.open(tmp_path / "old").replay(0).run().gains()[0] == 0.01


def test_copy_derives_the_defaults_again():
    scenario = Negotiation.Scenario(domain="pie(discount=0.99)", **RATIONAL)
    assert (str(scenario.domain), scenario.domain.steps) == ("pie(discount=0.99)", 100_000)
    haggling = scenario.but(rivals="time-dependent")
    assert (haggling.domain.steps, haggling.deadline) == (100, 100)


@pytest.mark.parametrize(
    "settings",
    [
        {"domain": "trade(discount=0.99)"},
        {"domain": "trade(value=30, cost=80, discount=0.99)"},
        {"domain": "pie(discount=0.99)", "traitors": 1},
    ],
)
def test_deadline_is_late_if_a_deal_may_be_impossible(settings):
    assert Negotiation.Scenario(**settings, **RATIONAL).deadline == 700  # 0.99^699 < 0.001
    assert Negotiation.Scenario(**settings, **RATIONAL, deadline=None).deadline is None


@pytest.mark.slow
def test_runs_without_a_possible_deal_are_not_cut():
    result = accord.sweep("negotiation", domain="trade(discount=0.8)", **RATIONAL, replicates=8, seed=1)
    assert set(result.runs["ended"]) == {"agreed", "deadline"}
    assert not result.cautions


def test_many_different_sessions_share_the_steps_and_get_a_caution():
    scenario = Negotiation.Scenario(domain="trade(discount=0.99)", network="ring(n=5000)", **RATIONAL)
    assert scenario.domain.steps == 100
    assert "use domain.steps=100000" in scenario.cautions()[0]


def test_summary_says_that_the_grid_follows_the_discount():
    result = accord.sweep("negotiation", {"domain": "pie", "domain.discount": [0.5, 0.99], **RATIONAL})
    assert "domain.steps follows domain.discount" in " ".join(str(result.summary()).split())
