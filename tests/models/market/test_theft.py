"""Theft and accidents, in a market with a buyer of value 10 and a seller of cost 4, who deal at 7."""

import accord
import numpy as np
import pytest
from accord.agents import InputError, NoEffectWarning
from accord.models import Market
from accord.models.market.supply_demand import Schedules

pytestmark = pytest.mark.quick

PAIR = {
    "valuation": Schedules(((10,),), ((4,),), 0, 20),
    "institution": "call-auction(price_rule=pairs)",
    "trader": "truthful",
    "periods": 1,
    "rng": 1,
}


@pytest.mark.parametrize(
    ("thief", "escrow", "tax", "gains", "stolen", "broken_by"),
    [
        (0, True, 0, [0, 0], 0, "buyer"),
        (0, False, 0, [10, -4], 4, "buyer"),
        (1, False, 0, [-7, 7], 7, "seller"),
        (0, False, 2, [10, -4], 4, "buyer"),
        (1, False, 2, [-8, 8], 8, "seller"),
    ],
)
def test_a_thief_keeps_what_it_received(thief, escrow, tax, gains, stolen, broken_by):
    placement = f"given(nodes=[{thief}])"
    market = Market(**PAIR, traitors=1, conduct="breach", placement=placement, escrow=escrow, tax=tax).run()
    row, deals = market.outcome(), market.frame_columns("deals")
    assert market.gains().tolist() == gains == [deals["buyer_surplus"][0], deals["seller_surplus"][0]]
    assert (row["stolen"], row["cheated"], row["tax_revenue"], row["surplus"]) == (stolen, 1, 0, sum(gains))
    assert deals["broken_by"].tolist() == [broken_by]
    assert all(each.status != "violated" for each in market.judge())


def test_nothing_moves_if_both_fail_and_nobody_is_caught_for_an_accident():
    market = Market(**PAIR, accidents=1, escrow=False).run()
    row = market.outcome()
    assert (market.gains().tolist(), row["mishaps"], row["caught"], row["stolen"]) == ([0, 0], 2, 0, 0)
    assert market.frame_columns("deals")["broken_by"].tolist() == ["both"]


def test_accidents_have_their_probability_and_change_no_quote():
    """Correct code fails with a probability below 1e-4 for another seed."""
    plain, clumsy = (Market(periods=200, shouts=60, accidents=each, rng=2).run() for each in (0, 0.1))
    assert [each[:3] for each in plain.deals] == [each[:3] for each in clumsy.deals]
    chances = 2 * len(clumsy.deals)
    assert clumsy.outcome()["mishaps"] == pytest.approx(0.1 * chances, abs=4 * np.sqrt(0.09 * chances))


@pytest.mark.slow
def test_sweeps_do_not_lose_accidents_in_a_batch():
    runs = accord.sweep("market", {"accidents": 0.2}, replicates=40, record=[], progress=False).runs
    assert (runs["mishaps"] > 0).all()


def test_the_budget_notices_a_theft_that_was_not_booked():
    market = Market(**PAIR, traitors=1, conduct="breach").run()
    market.session.escrow = False
    assert (
        dict(zip((each.name for each in Market.properties), market.judge(), strict=True))["budget"].status
        == "violated"
    )


def test_containment_can_fail_where_the_bound_is_not_proven():
    market = Market(
        valuation=Schedules(((10, 10, 10),), ((4, 4, 4),), 0, 20),
        network="complete(n=2)",
        institution="call-auction(price_rule=pairs)",
        trader="truthful",
        traitors=1,
        conduct="breach",
        reputation="accusers(q=1, quota=none)",
        rng=1,
    ).run()
    containment = market.judge()[-1]
    assert (containment.status, containment.step) == ("violated", 1)
    assert "broke 3 deals" in containment.reason


def test_theft_changes_the_headlines():
    factors = {"traitors": [0, 2], "conduct": "breach", "escrow": False, "periods": 1}
    assert Market.headlines_of(accord.sweep("market", factors, progress=False).runs)[:2] == (
        "honest_gain",
        "stolen",
    )


@pytest.mark.parametrize(
    ("settings", "fix"),
    [
        ({"reputation": "own"}, r"add network=complete\(n=22\)"),
        (
            {
                "reputation": "own",
                "network": "complete(n=22)",
                "institution": "english",
                "trader": "truthful",
            },
            "institution=call-auction",
        ),
    ],
)
def test_settings_that_would_ignore_refusals_are_refused(settings, fix):
    with pytest.raises(InputError, match=fix):
        Market(**settings)


@pytest.mark.parametrize(
    ("settings", "idle"),
    [
        ({"escrow": False}, "escrow"),
        ({"reputation": "own", "network": "complete(n=22)", "traitors": 1}, "reputation"),
        ({"traitors": 1, "conduct": "slander"}, "conduct=slander"),
        ({"traitors": 1, "conduct": "breach(prey=true)"}, "prey"),
        ({"traitors": 1, "conduct": "breach(rename=0)"}, "rename"),
        ({"traitors": 1, "conduct": "breach(start=6)"}, "conduct=breach"),
        ({"traitors": 1, "conduct": "breach(above=100)"}, "conduct=breach"),
    ],
)
def test_a_defence_without_an_attack_gets_a_warning_and_so_does_the_reverse(settings, idle):
    with pytest.warns(NoEffectWarning, match=f"^{idle}.* has no effect"):
        Market(**settings)


def test_the_baselines_of_a_sweep_get_no_warning():
    factors = {
        "network": "complete(n=22)",
        "periods": 1,
        "escrow": [True, False],
        "conduct": "breach + slander",
    }
    levels = {"traitors": [0, 2], "reputation": ["none", "own", "accusers"]}
    result = accord.sweep("market", factors | levels, record=["accusations"], progress=False)
    accusing = result.runs[result.runs["run"].isin(result.accusations["run"])]
    assert set(accusing["reputation"]) == {"accusers"}
