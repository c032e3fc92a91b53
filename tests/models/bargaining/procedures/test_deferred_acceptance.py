"""Deferred acceptance in whole runs: known prices, traitors, and the settings that it refuses or ignores."""

import pickle
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
import pytest
from accord import Negotiator, Traitor, sweep
from accord.agents.bargaining.tactics import Tactic
from accord.agents.conducts import Conduct
from accord.analysis.measures.incentives import incentives
from accord.core.errors import InputError, NoEffectWarning
from accord.models import Negotiation

pytestmark = pytest.mark.quick

PEOPLE = pd.DataFrame({"name": [*"OABCD"], "limit": [900, 1200, 1150, 1100, 920]})
JOBS = {"network": "complete-bipartite(a=3, b=5)", "roles": "{0: buyer, 1: buyer, 2: buyer, '*': seller}"}
SECOND = "deferred-acceptance(proposers=second)"


def cleared(**settings: Any) -> Negotiation:
    usual = {"procedure": "deferred-acceptance", "capacity": 1, "rng": 1, "domain": "trade"}
    return Negotiation(**{**usual, **settings}).run()


def flat(low: int = 800, high: int = 1200, **settings: Any) -> Negotiation:
    limit = "attribute(name=limit)"
    domain = f"trade(low={low}, high={high}, steps={high - low}, value={limit}, cost={limit})"
    return cleared(parties=PEOPLE, roles={"O": "seller", "*": "buyer"}, domain=domain, **settings)


@pytest.mark.heavy_except("ends0")
@pytest.mark.parametrize("ends", [(800, 1200), (0, 1200), (0, 5000), (1150, 1151)])
@pytest.mark.slow
def test_the_flat_goes_for_the_second_highest_rent_in_every_range(ends: tuple[int, int]) -> None:
    models = [flat(*ends, rng=seed) for seed in range(6)]
    assert {round(900 + model.gains()[0], 6) for model in models} == {1150, 1151}
    assert all(model.outcome()["blocking_pairs"] == 0 and model.clock == 1 for model in models)


def test_the_owner_proposes_the_highest_rent() -> None:
    model = flat(procedure=SECOND)
    assert round(model.gains()[0]) == 300
    assert model.outcome()["offers"] == 1
    assert pickle.loads(pickle.dumps(model)).deals == model.deals


@pytest.mark.parametrize("procedure", ["deferred-acceptance", SECOND])
def test_the_longer_side_gains_nothing(procedure: str) -> None:
    model = cleared(**JOBS, domain="trade(value=80, cost=30)", procedure=procedure)
    assert model.gains() == pytest.approx([50] * 3 + [0] * 5)
    assert model.verdict.violated == ()


@pytest.mark.parametrize("capacity", [1, 2, None])
def test_several_issues(capacity: int | None) -> None:
    first, second = Negotiation(domain="job-points").bargains[0].names
    roles = {0: first, 1: first, 2: first, "*": second}
    model = cleared(**JOBS | {"roles": roles}, domain="job-points", capacity=capacity)
    assert model.outcome()["deals"] == 3 * (capacity or 5)
    assert not model.outcome()["blocking_pairs"] > 0


@pytest.mark.heavy
def test_a_bluff_can_pay_for_a_receiver_but_not_for_a_proposer() -> None:
    changes = {}
    for procedure in ("deferred-acceptance", SECOND):
        settings = {**JOBS, "procedure": procedure, "traitors": 1, "placement": "first"}
        gains = [
            [cleared(**settings, conduct=conduct, rng=seed).gains()[0] for seed in range(25)]
            for conduct in ("honest", "bluff(share=0.2)")
        ]
        changes[procedure] = np.diff(gains, axis=0).max()
    assert changes["deferred-acceptance"] <= 1e-9 < 1 < changes[SECOND]


@pytest.mark.heavy
@pytest.mark.slow
def test_the_temptation_is_positive_only_for_a_receiver() -> None:
    factors = {"parties": PEOPLE, "roles": {"O": "seller", "*": "buyer"}, "procedure": "deferred-acceptance"}
    limit = "attribute(name=limit)"
    factors |= {"domain": f"trade(low=800, high=1200, steps=40, value={limit}, cost={limit})", "capacity": 1}
    factors |= {"conduct": "bluff(share=0.9)", "traitors": [*range(6)], "placement": "random"}
    table = incentives.of(sweep("negotiation", factors, replicates=5, seed=1, record=["parties"]))
    assert table["others"][:5].tolist() == [*range(5)]
    assert table["temptation_of_buyer"].max() <= 0 < table["temptation_of_seller"].max()


def test_all_parties_can_be_traitors_with_different_conducts() -> None:
    model = flat(conduct={"A": "silent", "B": "silent", "buyer": "bluff(share=0.01)", "O": "breach"})
    assert len(model.traitors) == 5
    assert {node: str(way) for node, way in model.caught.items()} == {
        0: "settlement",
        1: "silence",
        2: "silence",
    }
    assert flat(conduct={"A": "silent"}).gains()[2] >= 49  # B pays the limit of C, or one more
    with pytest.raises(InputError, match="conduct=stubborn changes offers"):
        flat(conduct={"A": "bluff", "seller": "stubborn"})


@pytest.mark.parametrize(
    ("conduct", "caught", "rent"),
    [("silent", "silence", 200), ("breach(p=1)", "settlement", 0), ("bluff(share=1)", "", 200)],
)
def test_traitors(conduct: str, caught: str, rent: int) -> None:
    model = flat(traitors=1, placement="given(nodes=[A])", conduct=conduct)
    assert model.outcome()["caught_by"] == caught
    assert model.gains()[0] == pytest.approx(rent, abs=1.01)


@pytest.mark.parametrize(
    ("settings", "message"),
    [
        ({"roles": None}, "needs two sides; add roles"),
        ({"traitors": 1, "conduct": "inventing"}, "changes offers"),
        ({"traitors": 1, "conduct": "drift"}, "changes offers"),
        ({"tactic": "person"}, "needs a procedure in which parties make offers"),
    ],
)
def test_refusals(settings: dict[str, Any], message: str) -> None:
    with pytest.raises(InputError, match=message):
        cleared(**JOBS | settings)


@pytest.mark.parametrize(
    "settings", [{"deadline": 5}, {"rivals": "micro"}, {"domain": "trade(discount=0.9)"}]
)
def test_settings_of_haggling_warn(settings: dict[str, Any]) -> None:
    with pytest.warns(NoEffectWarning, match="makes all offers in one step"):
        cleared(**JOBS | settings)


@pytest.mark.parametrize("network", ["path(n=3)", "complete(n=3)"])
def test_three_roles_need_two_sides(network: str, tmp_path: Path) -> None:
    file = tmp_path / "three.toml"
    parties = "".join(f'[parties.{name}]\nutility = "quasi-linear(side=buyer, worth=9)"\n' for name in "abc")
    file.write_text(f"[issues]\nprice = {{ low = 1, high = 4 }}\n{parties}", encoding="utf-8")
    assert cleared(network="star(n=3)", domain=str(file), roles="{0: a, 1: b, 2: c}").outcome()["deals"] == 1
    with pytest.raises(InputError, match="needs two sides, but a party"):
        cleared(network=network, domain=str(file), roles="{0: a, 1: b, 2: c}")


def test_one_sweep_compares_it_with_haggling_without_a_warning() -> None:
    haggling = {"deadline": 10, "rival_offers": "told", "domain": "trade(value=80, cost=30, discount=0.9)"}
    procedures = ["alternating-offers", "deferred-acceptance"]
    table = sweep("negotiation", {**JOBS, **haggling, "capacity": 1, "procedure": procedures}).summary()
    assert (table["blocking_pairs"] > 0).tolist() == [True, False]
    assert "deal_share" not in table


@pytest.mark.parametrize(("places", "honest", "bluffing"), [(1, 90, 90), (2, 20, 80)])
def test_a_bluff_can_pay_for_a_proposer_with_two_places(places: int, honest: int, bluffing: int) -> None:
    """The liar claims the value 20, so its bids for a second deal raise the price only to 20, and not to 90."""
    people = pd.DataFrame({"name": [*"LRab"], "limit": [100, 90, 10, 10], "places": [places, 1, 1, 1]})
    market = {
        "parties": people,
        "roles": {"L": "buyer", "R": "buyer", "*": "seller"},
        "domain": "trade(value=attribute(name=limit), cost=attribute(name=limit))",
        "capacity": "attribute(name=places)",
        "traitors": 1,
        "placement": "given(nodes=[L])",
    }
    gains = [cleared(**market, conduct=conduct).gains()[0] for conduct in ("honest", "bluff(share=0.8)")]
    assert gains == pytest.approx([honest, bluffing], abs=2.01)


class Yielding(Negotiator):
    def answer_offer(self, turn: Any) -> str:
        return "accept"


class Thief(Traitor):
    def honours(self, deal: Any) -> bool:
        return False


class Answering(Tactic):
    def respond(self, view: Any, offer: Any) -> int:
        return 0


class Breaking(Conduct):
    def honours(self, luck: Any) -> Any:
        return luck < 0


@pytest.mark.parametrize("settings", [{"rivals": Yielding}, {"conduct": Thief, "traitors": 1}])
def test_acting_agents_are_refused(settings: dict[str, Any]) -> None:
    with pytest.raises(InputError, match="needs alternating offers"):
        cleared(**JOBS | settings)


def test_it_calls_the_hooks_of_a_conduct_and_none_of_a_tactic() -> None:
    assert cleared(**JOBS, conduct=Breaking(), traitors=7).outcome()["caught_by"] == "settlement"
    with pytest.warns(NoEffectWarning, match="tactic has no effect"):
        model = cleared(**JOBS, tactic=Answering(), conduct=Breaking(), traitors=1)
    assert {hook for _, hook in model.scenario.list_called_hooks()} == {"check_dealing", "claim", "honours"}


def test_the_same_deals_have_the_same_means_as_with_haggling() -> None:
    people = pd.DataFrame({"name": [*"ABCD"], "role": ["buyer", "seller"] * 2, "limit": [70, 20, 10, 80]})
    domain = "trade(value=attribute(name=limit), cost=attribute(name=limit))"
    market = {
        "parties": people,
        "roles": "attribute(name=role)",
        "network": "complete(n=4)",
        "domain": domain,
    }
    for procedure in ("deferred-acceptance", "alternating-offers"):
        outcome = cleared(**market, procedure=procedure).outcome()
        assert [outcome[name] for name in ("deals", "tables", "outbid", "welfare")] == [1, 2, 2, 25]
