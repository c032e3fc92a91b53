"""The columns about stability, on markets with known answers."""

from math import isnan

import numpy as np
import pandas as pd
import pytest
from accord import sweep
from accord.agents import SettingWarning
from accord.models import Negotiation
from accord.models.bargaining import stability
from accord.models.bargaining.stability import STABILITY

pytestmark = pytest.mark.quick

LIMITS = "value=attribute(name=limit), cost=attribute(name=limit)"
STAR = {
    "network": "star(n=4)",
    "roles": "{0: seller, '*': buyer}",
    "domain": "trade(value=80, cost=30)",
    "rng": 1,
}


def test_the_haggled_rent_is_not_stable() -> None:
    people = pd.DataFrame({"name": ["Owner", "Ann", "Bob", "Cy", "Dia", "Eli", "Fay", "Gus", "Hal"]})
    people["limit"] = [900, 1200, 1150, 1100, 1050, 1000, 980, 950, 920]
    roles, domain = {"Owner": "seller", "*": "buyer"}, f"trade(low=800, high=1200, {LIMITS})"
    model = Negotiation(parties=people, roles=roles, domain=domain, capacity=1, rng=1).run()
    found = [model.outcome()[name] for name in STABILITY]
    assert found[:4] == pytest.approx([300, 1, 2, 32])
    owner = pd.DataFrame(model.party_columns()).query("label == 'Owner'").iloc[-1]
    assert [owner["stable_low"], owner["stable_high"]] == pytest.approx([248, 300])
    assert found[4:] == pytest.approx([0, 52 / 8])


def test_the_most_deals_are_not_those_with_the_greatest_gain() -> None:
    people = pd.DataFrame(
        {"name": [*"abcd"], "limit": [90, 30, 10, 80], "role": ["buyer"] * 2 + ["seller"] * 2}
    )
    settings = {
        "parties": people,
        "roles": "attribute(name=role)",
        "domain": f"trade({LIMITS})",
        "capacity": 1,
    }
    outcome = Negotiation(**settings, procedure="deferred-acceptance", rng=1).run().outcome()
    assert [outcome[name] for name in ("best_gain", "deals", "possible_deal_share")] == pytest.approx(
        [80, 1, 0.5]
    )


def test_all_sessions_block_without_a_deal_and_a_broken_deal_takes_a_place() -> None:
    outcome = (
        Negotiation(**STAR, capacity=2, tactic="stubborn", rivals="stubborn", deadline=4).run().outcome()
    )
    assert [outcome[name] for name in STABILITY][:4] == pytest.approx([100, 0, 3, 25])
    broken = {
        "traitors": 1,
        "placement": "first",
        "conduct": "breach(p=1)",
        "procedure": "deferred-acceptance",
    }
    outcome = Negotiation(**STAR, **broken, capacity=1).run().outcome()
    assert (outcome["blocking_pairs"], outcome["possible_deal_share"]) == (0, 0)


def test_missing_values() -> None:
    def missing(model: Negotiation) -> list[str]:
        return [name for name in STABILITY if isnan(model.outcome()[name])]

    assert missing(Negotiation(**STAR).run()) == missing(Negotiation(**STAR, capacity=1)) == [*STABILITY]
    fine = Negotiation(**STAR | {"domain": "trade(value=80, cost=30, steps=3000)"}, capacity=1)
    line = Negotiation(network="path(n=3)", domain="pie", capacity=1, rng=1)
    assert missing(fine.run()) == missing(line.run()) == ["stable_low", "stable_high"]


def test_two_sides_have_no_limit_of_sessions(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(stability, "_MOST_SESSIONS", 2)
    assert Negotiation(**STAR, capacity=2).run().outcome()["best_gain"] == pytest.approx(100)
    assert isnan(
        Negotiation(network="ring(n=5)", domain="pie", capacity=1, rng=1).run().outcome()["best_gain"]
    )


@pytest.mark.parametrize("procedure", ["alternating-offers", "deferred-acceptance"])
@pytest.mark.parametrize("conduct", ["bluff(share=0.5)", "silent", "breach"])
@pytest.mark.slow
def test_blocking_pairs_equal_a_search_of_all_outcomes(procedure: str, conduct: str) -> None:
    roles = Negotiation(domain="job-points").bargains[0].names
    settings = {"roles": "attribute(name=role)", "capacity": "attribute(name=places)", "domain": "job-points"}
    settings |= {"procedure": procedure, "conduct": conduct}
    for seed in range(3):
        places = np.random.default_rng(seed).integers(1, 3, 5)
        people = pd.DataFrame({"name": [*"abcde"], "role": (roles * 3)[:5], "places": places})
        model = Negotiation(**settings, parties=people, traitors=1, rng=seed).run()
        gains = {table: table.bargain.utilities - table.bargain.disagreement for table in model.tables}
        signed = {
            table: gains[table][table.deal.outcome] for table in gains if table.deal.outcome is not None
        }
        own = [
            [gain[table.nodes.index(node)] for table, gain in signed.items() if node in table.nodes]
            for node in range(5)
        ]
        worst = np.array(
            [min(deals + [0] * (most - len(deals))) for deals, most in zip(own, places, strict=True)]
        )
        added = [
            (gains[table] - signed.get(table, worst[list(table.nodes)])).min(axis=1).max() for table in gains
        ]
        found = [model.outcome()[name] for name in ("blocking_pairs", "blocking_gain")]
        assert found == pytest.approx([sum(gain > 1e-9 for gain in added), max(0, *added)])


FIRMS = {
    "domain": "trade(value=80, cost=30)",
    "network": "complete-bipartite(a=3, b=2)",
    "roles": "{0: buyer, 1: buyer, 2: buyer, '*': seller}",
    "capacity": 1,
    "deadline": 200,
    **dict.fromkeys(("tactic", "rivals"), "time-dependent(beta=1)"),
}


def test_a_price_war_of_the_scarce_side_gives_a_warning() -> None:
    with pytest.warns(SettingWarning, match="undercut each other.*deferred-acceptance"):
        model = Negotiation(**FIRMS, rival_offers="told", rng=1).run()
    assert model.gains()[3:].tolist() == [0, 0]
    with pytest.warns(SettingWarning, match="undercut each other") as warned:
        sweep("negotiation", FIRMS | {"rival_offers": "signed"}, replicates=2, seed=1)
    assert len(warned) == 1


@pytest.mark.parametrize(
    "change",
    [
        {"rival_offers": "hidden"},
        {"deadline": 20},
        {"network": "complete-bipartite(a=3, b=4)"},  # the applicants get nothing in stable deals, too
    ],
)
def test_other_competition_gives_no_warning(change: dict[str, object]) -> None:
    assert Negotiation(**FIRMS | {"rival_offers": "told"} | change, rng=1).run().recorded().cautions == ()
