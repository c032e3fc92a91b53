"""By default, an attack on a market maximises the loss of the same traders."""

import pytest
from accord import attack
from accord.models import Schedules

# Node 0 is rich, and its bluff does not reach the price of 51.5. The last seller's bluff raises the price.
MARKET = {
    "valuation": Schedules(values=((200,), (60,), (58,)), costs=((20,), (40,), (45,)), low=0, high=200),
    "institution": "call-auction",
    "trader": "truthful",
    "periods": 1,
    "conduct": "bluff(share=0.05)",
    "placement": ["first", "last"],
}
SIZES = {"budget": 4, "replicates": 1, "checks": 2, "seed": 1}


@pytest.mark.parametrize("count", [{"traitors": 1}, {"traitor_share": 0.2}])
def test_the_default_ranks_by_the_loss_and_keeps_the_mean_gain(count):
    answer = attack("market", MARKET | count, **SIZES)
    worst, _, honest, _ = answer.table.to_dict("records")
    assert (answer.response.name, worst["placement"]) == ("honest_gain", "last")
    assert worst["honest_change"] == pytest.approx(worst["mean"] - honest["mean"])
    assert worst["honest_change"] < 0 == honest["honest_change"]

    by_placement = answer.strategies.groupby("placement")[["value", "honest_change"]].mean()
    assert by_placement.idxmin().to_dict() == {"value": "first", "honest_change": "last"}
    assert answer.check.runs["traitors"].tolist() == [1] * 6
    assert f"placement=last`: `honest_change` is {worst['honest_change']:.4g}." in str(answer)


def test_an_explicit_response_ranks_the_strategies_itself():
    answer = attack("market", MARKET | {"traitors": 1}, "honest_gain", smallest=True, **SIZES)
    assert answer.table["placement"][0] == "first"
    assert [*answer.table.columns[-3:]] == ["mean", "mean_low", "mean_high"]


@pytest.mark.heavy
def test_a_change_can_be_the_response_and_each_level_has_its_own_baseline():
    factors = MARKET | {"traitors": 1, "placement": "last", "periods": [1, 3]}
    answer = attack("market", factors, "honest_change", smallest=True, **SIZES)
    losses = answer.strategies.groupby("periods")["value"].mean()
    assert losses[3] == pytest.approx(3 * losses[1])
    assert losses[1] < 0
