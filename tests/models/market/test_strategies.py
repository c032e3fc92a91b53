"""Different strategies on one side, by name and by share."""

from collections import Counter
from typing import Any

import numpy as np
import pytest
from accord.core.errors import InputError
from accord.models import Market
from accord.models.market.strategies import Mix, OwnStrategies

pytestmark = pytest.mark.quick


def test_shares_apply_to_each_side_with_exact_counts() -> None:
    settings = {
        "valuation": "uniform(buyers=8, sellers=4)",
        "sellers": "shaded",
        "mix": "{zip: 0.5, truthful: 0.25}",
    }
    first, other = (Market(**settings, rng=seed).party_columns()["type"].tolist() for seed in (1, 2))
    for types in (first, other):
        assert Counter(types[:8]) == {"zip": 4, "truthful": 2, "zero-intelligence": 2}
        assert Counter(types[8:]) == {"zip": 2, "truthful": 1, "shaded": 1}
    assert first != other


@pytest.mark.parametrize(("side", "mixed"), [("buyers", slice(0, 11)), ("sellers", slice(11, 22))])
def test_a_mix_can_apply_to_one_side(side: str, mixed: slice) -> None:
    one, both = (
        Market(trader="shaded", mix={"zip": 0.5}, mix_side=each, rng=1).types for each in (side, "both")
    )
    assert one[mixed] == both[mixed]
    assert Counter(one) == {"zip": 6, "shaded": 16}


@pytest.mark.parametrize("mix", [{"zip": 0.5}, {"zip": 1}, {"zip": 0.5, "shaded": 0.5}])
def test_the_only_seller_keeps_its_strategy(mix: dict[str, float]) -> None:
    auction = {"valuation": "private-values(buyers=4)", "institution": "first-price"}
    *buyers, seller = Market(**auction, sellers="truthful", mix=mix, rng=1).types
    assert (buyers.count("zip"), seller) == (4 * mix["zip"], "truthful")


def test_a_full_mix_leaves_the_other_side_its_strategy() -> None:
    mix = {"zip": 0.5, "truthful": 0.5}
    for name in ("trader", "sellers"):
        assert Market(**{name: "shaded"}, mix=mix, mix_side="buyers", rng=1).types[11:] == ["shaded"] * 11
    assert Market(trader="shaded", mix=mix, mix_side="sellers", rng=1).types[:11] == ["shaded"] * 11


@pytest.mark.parametrize(
    ("shares", "n", "counts"),
    [((0.5, 0.5), 11, [6, 5, 0]), ((1 / 3, 2 / 3), 3, [1, 2, 0]), ((0.29, 0.0), 100, [29, 0, 71])],
)
def test_largest_remainders_are_rounded_up(shares: tuple[float, ...], n: int, counts: list[int]) -> None:
    assert Mix(("zip", "truthful"), shares).counts(n) == counts


def test_a_named_trader_quotes_by_its_own_strategy() -> None:
    model = Market(trader="shaded", traders={"buyer 2": "truthful"}, mix={"shaded": 1}, rng=1)
    model.session.open()
    is_truthful = model.session.prices(np.arange(11)) == model.session.limits[:11]
    assert np.flatnonzero(is_truthful).tolist() == [1]
    assert model.types[:3] == ["shaded", "truthful", "shaded"]


def test_a_mix_of_one_strategy_trades_as_this_strategy() -> None:
    mixed, pure = (
        Market(**each, periods=2, rng=1).run() for each in ({"mix": {"zip": 1}}, {"trader": "zip"})
    )
    assert mixed.deals == pure.deals


@pytest.mark.heavy
@pytest.mark.slow
def test_convergence_depends_on_the_shares() -> None:
    # Posada and López-Paredes, "How to choose the bidding strategy in continuous double auctions", Journal of
    # Artificial Societies and Social Simulation 11 (2008), report this dependence for mixes with ZIP traders.
    def alpha(share: float) -> float:
        runs = (Market(mix={"zip": share}, shouts=150, rng=seed).run() for seed in range(5))
        return float(np.mean([each.step_columns()["alpha"][3:] for each in runs]))

    assert alpha(0) > alpha(0.5) > alpha(1)


@pytest.mark.heavy
@pytest.mark.slow
def test_learning_traders_get_more_of_their_dues_than_random_ones() -> None:
    settings = {"valuation": "gode-sunder(market=1)", "mix": {"zip": 0.5}, "tick": 1}
    runs = [Market(**settings, rng=seed).run() for seed in range(3)]
    more, types = (
        np.concatenate(each)
        for each in zip(*((one.gains() - one.dues(), one.types) for one in runs), strict=True)
    )
    assert more[types == "zip"].mean() > more[types != "zip"].mean()


def test_only_unconstrained_traders_may_deal_beyond_their_limits() -> None:
    model = Market(mix={"zero-intelligence(constrained=false)": 0.5}, rng=1).run()
    assert model.verdict.violated == ("rationality",)


@pytest.mark.parametrize(
    "made",
    [
        Mix.given({"zip(spread=0.1)": 0.25, "truthful": 0.5}),
        OwnStrategies.given({"buyer 1": "zip", 3: "shaded"}),
    ],
)
def test_text_and_json_describe_the_same(made: Any) -> None:
    assert made.given(str(made)) == made.given(made.canonical()) == made


def test_a_share_can_be_a_factor() -> None:
    for mix in ("{truthful: 0.5}", Mix.given("{truthful: 0.5}")):
        assert str(Market.Scenario(**{"mix": mix, "mix.zip": 0.2}).mix) == "{truthful: 0.5, zip: 0.2}"


@pytest.mark.parametrize(
    ("settings", "told"),
    [
        ({"mix": {"zip": 0.7, "truthful": 0.7}}, "sum is at most 1"),
        ({"mix": {"zip": -0.1}}, "at least 0"),
        ({"mix": {"zap": 0.5}}, "zip"),
        ({"mix": "zip"}, "must name strategies and their shares"),
        ({"mix": {"zip": 0.5, "zip()": 0.5}}, "exactly one share"),
        ({"mix": {"zip": 0.5, "truthful": 0.5}, "sellers": "shaded"}, "sellers=shaded has no effect"),
        ({"traders": {"ann": "zip"}, "valuation": "uniform"}, "ann"),
        ({"traders": "zip"}, "must name traders and their strategies"),
    ],
)
def test_invalid_strategies_are_refused(settings: dict[str, Any], told: str) -> None:
    with pytest.raises(InputError, match=told):
        Market.Scenario(**settings)


def test_named_traders_keep_their_strategies_beside_a_mix_of_two_sellers() -> None:
    own = {"buyer 1": "shaded", "buyer 3": "gjerstad-dickhaut"}
    mix = {"zip": 0.5, "truthful": 0.25}
    types = Market(
        valuation="uniform(buyers=6, sellers=2)", traders=own, mix=mix, sellers="truthful", rng=1
    ).types
    assert (types[0], types[2], sorted(types[6:])) == (*own.values(), ["truthful", "zip"])
    assert Counter(types[1:2] + types[3:6]) == {"zip": 2, "truthful": 1, "zero-intelligence": 1}
