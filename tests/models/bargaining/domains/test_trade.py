"""A buyer and a seller."""

import numpy as np
import pandas as pd
import pytest
from accord.agents.bargaining.solutions import nash, rational
from accord.core.errors import InputError, SettingWarning
from accord.experiments import Result, compare, merge, sweep
from accord.models import Negotiation
from accord.models.bargaining.domains import domains
from accord.models.bargaining.domains.trade import Trade

pytestmark = pytest.mark.quick


def test_the_zone_of_agreement_lies_between_cost_and_value() -> None:
    bargain = Trade(value=80, cost=30).build()
    zone = rational(bargain.utilities, bargain.disagreement)
    prices = bargain.space.issues[0].quantities[zone]
    assert (prices.min(), prices.max()) == (30, 80)
    assert bargain.space.outcome(nash(bargain.utilities)) == {"price": 55}  # type: ignore[arg-type]
    assert bargain.utilities.sum(axis=1).tolist() == [50] * 101
    assert [profile.name for profile in bargain.profiles] == ["buyer", "seller"]


def test_no_zone_is_a_result() -> None:
    bargain = Trade(value=30, cost=80).build()
    assert rational(bargain.utilities, bargain.disagreement).size == 0
    assert nash(bargain.utilities, bargain.disagreement) is None


@pytest.mark.slow
def test_drawn_values_are_uniform_and_independent_and_follow_the_seed() -> None:
    domain = Trade(low=0, high=1, steps=1)
    assert domain.is_random
    rng = np.random.default_rng(5)
    drawn = np.array(
        [domain.build(rng).utilities[0] * [1, -1] for _ in range(2000)]  # at price 0: value, cost
    )
    # mean of max(v - c, 0) is 1/6, its variance 1/18; a correlation of 0 has a standard error of 1/sqrt(2000): allow 5
    gains = np.maximum(drawn[:, 0] - drawn[:, 1], 0)
    assert gains.mean() == pytest.approx(1 / 6, abs=5 * (1 / 18 / 2000) ** 0.5)
    assert drawn.mean(axis=0) == pytest.approx([0.5, 0.5], abs=5 * (1 / 12 / 2000) ** 0.5)
    assert abs(np.corrcoef(drawn.T)[0, 1]) < 5 / 2000**0.5
    again = Trade().build(np.random.default_rng(1)).digest
    assert Trade().build(np.random.default_rng(1)).digest == again
    assert Trade().build(np.random.default_rng(2)).digest != again


def test_one_side_may_be_known() -> None:
    domain = Trade(cost=20)
    assert domain.is_random
    assert not Trade(value=1, cost=0).is_random
    assert domain.build(np.random.default_rng(1)).utilities[0, 1] == -20


def test_invalid_input_is_refused() -> None:
    with pytest.raises(InputError, match="low=5 must be less than high=5"):
        Trade(low=5, high=5)
    with pytest.raises(InputError, match="finite"):
        Trade(value=float("nan"))
    with pytest.raises(InputError, match="discount has 1 entries for 2 parties"):
        Trade(value=1, cost=0, discount=[0.5]).build()


def test_each_side_has_its_own_limit_and_discount() -> None:
    domain = Trade(low=10, high=40, steps=3, value=33, cost=14, discount=[0.9, 0.8])
    buyer, seller = (
        ([23, 13, 3, -7], 0, 0.9, 33),
        ([-4, 6, 16, 26], 0, 0.8, 14),
    )  # at the prices 10, 20, 30, 40
    profiles = [*domain.build().profiles, *domain.for_nodes([1, 0, 1], np.random.default_rng(0))]
    found = [
        (list(party.utilities), party.reservation, party.discount, domain.limit(party)) for party in profiles
    ]
    assert found == [buyer, seller, seller, buyer, seller]
    assert [domain.limit(party.reserving(2)) for party in profiles[:2]] == [31, 16]


def test_limits_are_drawn_from_the_range_in_the_order_of_the_parties() -> None:
    domain, drawn = Trade(low=10, high=40), 10 + 30 * np.random.default_rng(3).random(3)
    assert list(map(domain.limit, domain.build(np.random.default_rng(3)).profiles)) == pytest.approx(
        drawn[:2]
    )
    assert list(map(domain.limit, domain.for_nodes([1, 0, 1], np.random.default_rng(3)))) == pytest.approx(
        drawn
    )


@pytest.mark.parametrize(
    ("given", "prices"),
    [
        ({"value": 8000, "cost": 3000}, "3,000 to 8,000 in steps of 50"),
        ({"value": 8000, "cost": 3000, "steps": 20}, "3,000 to 8,000 in steps of 250"),
        ({"value": 0.8, "cost": 0.3}, "0.3 to 0.8 in steps of 0.005"),
        ({"value": -5, "cost": -30}, "-30 to -5 in steps of 0.25"),
        ({"value": 0.8, "cost": 0.3, "steps": 1000}, "0 to 100 in steps of 0.1"),
        ({"value": 35, "cost": 30}, "0 to 100 in steps of 1"),
        ({"value": 3000, "cost": 8000}, "0 to 100 in steps of 1"),
        ({"value": 8000, "cost": 3000, "high": 4000}, "0 to 4,000 in steps of 40"),
    ],
)
def test_the_range_follows_the_limits_only_if_no_default_price_permits_a_deal(
    given: dict, prices: str
) -> None:
    domain = Trade(**given)
    assert (domain.price_ranges(), domain.cautions()) == ([f"prices from {prices}"], [])
    assert domains.choose(str(domain)) == domains.choose(domain.canonical()) == domain


@pytest.mark.parametrize(
    ("given", "sentence"),
    [
        ({"value": 120, "cost": 30}, "the value lies outside .*low=30 and domain.high=120"),
        ({"value": 90, "cost": -7}, "the cost lies outside .*low=-7 and domain.high=90"),
        ({"cost": 300}, "the cost lies outside .*low=0 and domain.high=600"),
        ({"value": 60, "cost": 40, "steps": 10}, "a few steps apart.*low=40 and domain.high=60"),
        ({"value": 800, "cost": 300, "high": 100}, "no price permits a deal.*low=300 and domain.high=800"),
        ({"value": 40, "cost": 30, "steps": 2}, "in steps of 50, so no price permits a deal"),
    ],
)
def test_a_range_that_does_not_fit_stays_with_a_warning(given: dict, sentence: str) -> None:
    with pytest.warns(SettingWarning, match=sentence):
        domain = Negotiation(domain=Trade(**given)).scenario.domain
    assert domain.ends == (0, 100)
    assert domains.choose(str(domain)) == domain


def test_a_changed_copy_derives_its_range_again() -> None:
    dear = Trade(value=8000, cost=3000)
    assert [other.ends for other in (dear.but(value=4000), dear.but(cost=30))] == [
        (3000, 4000),
        (0, 100),
    ]


def test_a_table_with_high_limits_trades_in_the_given_range() -> None:
    people = pd.DataFrame({"name": [*"abc"], "role": ["buyer", "seller", "seller"], "limit": [800, 300, 500]})
    domain = "trade(low=300, high=800, value=attribute(name=limit), cost=attribute(name=limit))"
    model = Negotiation(parties=people, roles="attribute(name=role)", domain=domain).run()
    assert model.scenario.price_ranges() == ["prices from 300 to 800 in steps of 5"]
    assert model.gains().tolist() == [430, 255, 115]
    assert model.deal_text(model.deals[0]).startswith("a, b: price=555.0")


@pytest.mark.slow
def test_the_fix_of_a_warning_works() -> None:
    for low in (0, 2000):
        factors = {"domain": "trade(value=8000)", "domain.low": low, "domain.high": 16000, "deadline": 2}
        assert sweep("negotiation", factors).replay(0).scenario.domain.ends == (low, 16000)
    for given in ({"domain": "trade(value=8000, low=2000)"}, {"domain": Trade(), "domain.low": 2000}):
        with pytest.raises(InputError, match="high=100; give both low and high"):
            Negotiation.Scenario(**given)


@pytest.mark.slow
def test_a_given_range_is_another_level_than_the_default(tmp_path) -> None:
    levels = ["trade", Trade(low=0, high=100, steps=100, value=None, cost=None, discount=1)]
    result = sweep("negotiation", {"domain": levels, "domain.value": 80, "domain.cost": 30})
    assert result.runs["total_gain"].tolist() == [50, 50]
    assert result.select(domain="trade(low=0,high=100)").runs["run"].tolist() == [1]
    assert Result.open(result.folder).replay(1).scenario.domain.ends == (0, 100)
    assert compare(result, result).empty
    for place, level in enumerate(levels):
        folder = sweep("negotiation", {"domain": level}, out=tmp_path / str(place)).folder
        with pytest.raises(InputError, match="another sweep"):
            sweep("negotiation", {"domain": levels[1 - place]}, replicates=2, out=folder)
        sweep("negotiation", {"domain": level}, replicates=2, part=f"{place + 1}/2", out=tmp_path / "parts")
    with pytest.raises(InputError, match="another sweep"):
        merge(tmp_path / "parts")


def test_the_text_of_a_given_range_keeps_it_for_limits_that_a_sweep_adds() -> None:
    assert domains.choose(str(Trade(low=0, high=100))).but(value=800, cost=300).high == 100
