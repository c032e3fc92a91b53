"""The search for the most profitable lie, in markets with known answers."""

from dataclasses import replace
from unittest.mock import patch

import accord
import pytest
from accord.analysis.measures import measures
from accord.analysis.questions.attack_report import answer
from accord.analysis.questions.game.replies import Search
from accord.analysis.questions.incentives_report import write_incentives
from accord.core.errors import InputError
from accord.models.market.valuations.given import Given, Schedules

TRUTHFUL = {"trader": "truthful", "periods": 1}
VALUES = Given(Schedules(values=((20,), (8,), (8,)), costs=((4,),) * 3, low=0, high=20))
CALL = {**TRUTHFUL, "valuation": VALUES, "institution": "call-auction", "conduct": "misreport(factor=1.9)"}
BIDDERS = {**TRUTHFUL, "valuation": "private-values(buyers=3)", "placement": "first"}


@pytest.mark.heavy
def test_a_weak_buyer_gains_most_although_the_strong_one_is_richest():
    found = accord.incentives("market", CALL, budget=10, replicates=2, checks=2)
    assert found.best["temptation"] == pytest.approx(1.9)
    assert found.best["role"] == "buyer"
    assert "buyer 1" not in found.best["placement"]
    assert "a lie paid in every run" in str(found)
    assert "gains +1.9 (no interval). Too few runs differ for a reliable interval: all 2 " in str(found)
    assert found.curve["others"].tolist() == [*range(6)]
    assert found.check.runs["seed"][0] != found.sweep.runs["seed"][0] != 0
    losing = replace(found, curve=found.curve.assign(temptation_of_seller_high=-1.0), is_gang=True)
    assert "the role `seller` loses" in str(losing)
    assert "joining the gang" in str(losing)
    richest = accord.attack(
        "market", {**CALL, "traitors": 1}, "traitor_gain", budget=3, replicates=1, checks=2
    )
    assert "`accord incentives`" in " ".join(answer(richest))


@pytest.mark.heavy
def test_a_bidder_gains_under_the_first_price_but_not_under_the_second():
    factors, sizes = {**BIDDERS, "conduct": "misreport(factor=1.5)"}, {"budget": 1, "replicates": 2}
    with patch.object(Search, "best_reply", return_value=(None, {})):  # the gain is measured before any reply
        first = accord.incentives("market", {**factors, "institution": "first-price"}, **sizes, checks=60)
    assert 0 < first.best["temptation_low"] < 3.70 < first.best["temptation_high"]
    second = accord.incentives("market", {**factors, "institution": "second-price"}, **sizes, checks=10)
    assert second.best["temptation"] <= 0
    assert str(second).startswith("None of the 1 lie tried surely paid; others may.")
    assert "equilibrium" not in str(second)
    assert set(first.equilibria["kind"]) == {"undecided"}
    assert "The share of liars is undecided." in str(first)


@pytest.mark.heavy
def test_it_chooses_among_the_parameters_of_an_own_traitor():
    class Thief(accord.Traitor):
        def __init__(self, model, kind="honest"):
            super().__init__(model)
            self.kind = kind

        def honours(self, deal):
            return self.kind != "greedy"

    factors = {**CALL, "escrow": False, "conduct": Thief, "conduct.kind": ["shy", "greedy"]}
    found = accord.incentives("market", {**factors, "placement": "first"}, budget=1, replicates=2, checks=2)
    assert "greedy" in found.best["conduct"]
    assert found.best["temptation"] > 0


@pytest.mark.parametrize(
    ("model", "factors", "message"),
    [
        ("averaging", {}, "no liars that make deals; use one of dispatch, "),
        ("market", {"traitors": 4}, "remove this setting"),
        ("market", {"periods": [1, 2]}, "periods has several levels"),
    ],
)
def test_invalid_questions_are_refused(model, factors, message):
    with pytest.raises(InputError, match=message):
        accord.incentives(model, factors)


@pytest.mark.heavy
def test_only_the_seller_lies_in_a_second_price_auction(tmp_path):
    values = Schedules(values=((9,), (5,)), costs=((0,),), low=0, high=10)
    auction = {**TRUTHFUL, "valuation": values, "institution": "second-price", "conduct": "bluff(share=0.6)"}
    found = accord.incentives("market", auction, budget=4, replicates=12, checks=4, out=tmp_path)
    rows = found.equilibria.query("kind == 'stable'")
    assert rows[["role", "share", "welfare"]].to_numpy().tolist() == [["buyer", 0, 1], ["seller", 1, 1]]
    assert "honesty and `bluff(share=0.6)`" in str(found)
    assert "0 % in the role `buyer` and 100 % in the role `seller`" in str(found)
    assert "no other lie that surely beats" in str(found)
    measured = measures["incentives"].of(found.sweep)
    assert measured["share"].isna().all()
    assert "depends on the role" in measured["share_note"].dropna().iloc[0]
    write_incentives(found, tmp_path)
    assert "## Equilibria" in (tmp_path / "report.md").read_text()
    assert "The figure pools the roles" in (tmp_path / "report.md").read_text()


@pytest.mark.heavy
def test_the_answer_says_that_another_lie_beats_the_result():
    """Two large bluffs prevent the sale of the second unit, so a smaller one gains against them."""
    two_units = Given(Schedules(values=((100, 70),), costs=((0, 30),), low=0, high=100))
    factors = CALL | {"valuation": two_units, "conduct": ["bluff(share=0.333)", "bluff(share=0.15)"]}
    found = accord.incentives("market", factors, budget=2, replicates=2, checks=2)
    assert found.best["conduct"] == "bluff(share=0.333)"
    assert "Another lie beats" in str(found)
    assert {*found.replies["reply"]} == {"bluff(share=0.15)"}
