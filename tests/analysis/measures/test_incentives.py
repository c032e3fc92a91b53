"""The gain of one more liar, in games with known answers."""

import accord
import pytest
from accord.analysis.measures.incentives import incentives
from accord.core.errors import InputError
from accord.models.market.valuations.given import Given, Schedules

TRUTHFUL = {"trader": "truthful", "periods": 1}
VALUES = Given(Schedules(values=((20,), (8,), (8,)), costs=((4,),) * 3, low=0, high=20))
CALL = {**TRUTHFUL, "valuation": VALUES, "institution": "call-auction"}


def table_of(model, factors, replicates=2, **options):
    return incentives.of(accord.sweep(model, factors, replicates=replicates, record=["parties"], **options))


def test_only_the_strong_buyer_gains_from_a_large_lie():
    places = [f"given(nodes=[{node}])" for node in range(6)]
    table = table_of(
        "market", {**CALL, "conduct": "misreport(factor=4)", "placement": places, "traitors": [0, 1]}
    )
    assert table["temptation"].tolist() == pytest.approx([1.5, -2, -2, -2, -2, -2])
    assert table["temptation_of_buyer"].notna().tolist() == [True] * 3 + [False] * 3


def test_no_bidder_gains_in_a_second_price_auction():
    auction = {**TRUTHFUL, "valuation": "private-values(buyers=3)", "institution": "second-price"}
    lies = ["misreport(factor=0.5)", "misreport(factor=2)"]
    table = table_of(
        "market", {**auction, "conduct": lies, "traitors": [0, 1, 2, 3], "placement": "first"}, 8
    )
    assert table["temptation_of_buyer"].max() <= 0
    assert table["temptation_of_buyer"].min() < 0


def test_two_bluffers_play_their_exact_game():
    hagglers = {"domain": "pie(size=24, steps=24)", "deadline": 24, "conduct": "bluff(share=0.6)"}
    hagglers |= {"tactic": "time-dependent(beta=1)", "rivals": "time-dependent(beta=1)"}
    table = table_of("negotiation", {**hagglers, "traitors": [0, 1, 2], "placement": "first"})
    assert table["temptation"].tolist() == [17 - 12, 0 - 7]
    assert table["temptation_of_second"].tolist()[1] == -7


def test_own_traitors_and_their_parameters():
    class Thief(accord.Traitor):
        def __init__(self, model, steals=True):
            super().__init__(model)
            self.steals = steals

        def honours(self, deal):
            return not self.steals

    factors = {**CALL, "network": "complete(n=6)", "escrow": False, "traitors": [0, 1], "conduct": Thief}
    factors["institution"] = "call-auction(price_rule=pairs)"
    table = table_of("market", {**factors, "conduct.steals": [True, False]})
    assert table["temptation"][0] > 0 == table["temptation"][1]


def test_it_refuses_runs_that_differ_by_more_than_one_liar():
    with pytest.raises(InputError, match="differ only by one traitor"):
        table_of("market", {**CALL, "traitors": [0, 2]})
    result = accord.sweep("market", {**CALL, "traitors": [1, 2], "placement": "first"}, record=["parties"])
    moved = result.parties.assign(traitor=lambda rows: rows["party"].between(rows["run"], 2 * rows["run"]))
    with pytest.raises(InputError, match="moves other traitors"):
        incentives(result.runs.assign(conduct="misreport"), moved)


@pytest.mark.parametrize(("matching", "has_welfare"), [("replacement(rounds=5)", False), ("leaving", True)])
def test_parties_that_are_replaced_have_no_welfare(matching, has_welfare):
    factors = {"network": "path(n=3)", "matching": matching, "conduct": "breach", "traitors": [0, 1, 2, 3]}
    points = table_of("matching", factors, 10).query("kind == 'stable'")
    assert points["welfare"].notna().tolist() == [has_welfare]
