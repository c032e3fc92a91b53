"""One bargain over a price, in the words that an economist tries first."""

from typing import Any

import numpy as np
import pandas as pd
import pytest
from accord import InputError, Result, sweep
from accord.agents import NoEffectWarning
from accord.agents.bargaining.tactics import Tactic
from accord.analysis.reports.short_summary import build_short_summary
from accord.models import Averaging, Market, Negotiation, Settlement

pytestmark = pytest.mark.quick

TRADE = "trade(value=80, cost=30)"
SHOP: dict[str, Any] = {"domain": TRADE, "network": "star(n=4)", "roles": "{0: seller, '*': buyer}"}
NAMES = ["price", "buyer_gain", "seller_gain"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("given", "hint"),
    [
        ({"value": 100, "cost": 40}, 'write domain="trade(value=100.0, cost=40.0)" in'),
        ({"value": 100, "cost": 40, "traitors": 1}, 'write domain="trade(value=100.0, cost=40.0)" in'),
        ({"discount": 0.9, "cost": 40}, 'write domain="trade(cost=40.0, discount=0.9)" in'),
        ({"value": 100}, 'write domain="trade(value=100.0)" in'),
        ({"value": 0.9, "traitors": 1}, "choose among"),
        ({"value": 100, "traitors": 1}, 'write domain="trade(value=100.0)" in'),  # no utility is that high
        ({"beta": 2}, 'among tactic="time-dependent(beta=2.0)"; rivals="time-dependent(beta=2.0)"'),
        ({"share": 0.3, "conduct": "bluff"}, 'write conduct="bluff(share=0.3)" in'),
    ],
)
def test_a_hint_is_unambiguous(given: dict[str, Any], hint: str) -> None:
    with pytest.raises(InputError) as error:
        Negotiation(**given)
    assert hint in str(error.value)


@pytest.mark.parametrize("traitors", [0, 1])
def test_no_hint_leads_to_a_conduct_without_effect(traitors: int) -> None:
    with pytest.raises(InputError) as error:
        sweep("negotiation", factor=2, traitors=traitors)
    assert "misreport" not in str(error.value)


def test_traitors_are_drawn_from_one_side() -> None:
    assert Negotiation(domain=TRADE, traitors=1, placement="buyer").traitors.tolist() == [0]
    assert Negotiation(**SHOP, traitors=1, placement="seller").traitors.tolist() == [0]
    drawn = {Negotiation(**SHOP, traitors=1, placement="buyer", rng=seed).traitors[0] for seed in range(20)}
    assert drawn == {1, 2, 3}

    market = Market(traitors=3, placement="seller", rng=1)
    assert [market.node_roles[node] for node in market.traitors] == ["seller"] * 3


def test_the_sides_are_offered_where_they_exist() -> None:
    for model in (Negotiation, Market, Settlement):
        assert {"buyer", "seller"} <= set(model.Scenario.choices("placement"))
    assert "buyer" not in Averaging.Scenario.choices("placement")
    assert "buyer" not in Settlement.Scenario.choices("server_placement")
    with pytest.raises(InputError, match="did you mean 'buyer'"):
        Negotiation(domain=TRADE, traitors=1, placement="buyers")


@pytest.mark.parametrize("network", [[("Seller", "Buyer")], [("SELLER", "Ann")]])
def test_a_name_that_resembles_a_role_gets_a_warning(network) -> None:
    seller = network[0][0]
    with pytest.warns(NoEffectWarning, match=f"{seller} plays buyer") as caught:
        Negotiation(domain=TRADE, network=network)

    roles = str(caught[0].message).split('"')[1]
    model = Negotiation(domain=TRADE, network=network, roles=roles, traitors=1, placement="seller")
    assert model.label(model.traitors[0]) == seller


def test_capitalised_roles_in_the_right_order_need_no_warning() -> None:
    assert not Negotiation.Scenario(domain=TRADE, network=[("Buyer", "Seller")]).list_all_cautions()


def test_a_column_of_roles_that_is_not_read_gets_a_warning() -> None:
    people = pd.DataFrame({"name": ["Ann", "Bob"], "side": ["Seller", "Buyer"]})
    with pytest.warns(NoEffectWarning, match=r"Ann plays buyer.*roles=attribute\(name=side\)"):
        Negotiation(domain=TRADE, parties=people)
    assert not Negotiation.Scenario(
        domain=TRADE, parties=people, roles="attribute(name=side)"
    ).list_all_cautions()


def test_a_side_needs_enough_parties() -> None:
    with pytest.raises(InputError, match="use traitors=1"):
        Negotiation(**SHOP, traitors=2, placement="seller")
    for model in (Negotiation, Averaging):
        with pytest.raises(InputError, match="no node of the network has the fixed role buyer"):
            model(traitors=1, placement="buyer")


def test_the_gain_of_a_side_is_that_of_its_traitor(tmp_path: Any) -> None:
    factors = {"domain": TRADE, "traitors": 1, "conduct": "bluff", "placement": ["buyer", "seller"]}
    sweep("negotiation", factors, out=tmp_path / "sides")
    frame = Result.open(tmp_path / "sides").to_pandas().set_index("placement")
    for side in ("buyer", "seller"):
        assert frame.loc[side, "traitor_gain"] == frame.loc[side, f"{side}_gain"]


@pytest.mark.slow
def test_only_trades_have_the_further_names() -> None:
    result = sweep("negotiation", domain=[TRADE, "pie"])
    frame = result.to_pandas()
    assert frame[[*NAMES, "issue_price", "first_party_gain"]].iloc[0].tolist() == [52, 28, 22, 52, 28]
    assert frame[NAMES].iloc[1].isna().all()
    assert result.summary(*NAMES)[NAMES].iloc[0].tolist() == [52, 28, 22]


def test_gains_with_roles_are_means_per_party() -> None:
    assert sweep("negotiation", SHOP).to_pandas()[NAMES].iloc[0].tolist() == [52, 28, 3 * 22]


def test_the_total_gain_follows_the_efficiency() -> None:
    result = sweep("negotiation", domain=TRADE)
    assert result.summary()["total_gain"].tolist() == [50]
    assert "Realised efficiency, Total gain" in ", ".join(build_short_summary(result)[0].columns)


class NumpyOffer(Tactic):
    def bid(self, view: Any) -> Any:
        return np.int64(41)

    def respond(self, view: Any, offer: int | None) -> Any:
        return self.bid(view)


@pytest.mark.parametrize("procedure", ["monotonic-concession", "sealed-offers"])
def test_an_offer_can_be_an_integer_of_numpy(procedure: str) -> None:
    model = Negotiation(domain=TRADE, procedure=procedure, tactic=NumpyOffer(), rivals=NumpyOffer(), rng=1)
    assert model.run().gains().tolist() == [39, 11]
