"""A negotiation asks for a price range if the default would decide who gains."""

import re

import accord
import pandas as pd
import pytest
from accord.models import Negotiation

pytestmark = pytest.mark.quick

INFORMED = {"tactic": "zeuthen", "rivals": "zeuthen", "information": "complete"}


def measure_buyer_share(value, cost, **settings):
    model = Negotiation(domain=f"trade(value={value}, cost={cost})", **settings, rng=1).run()
    return model.gains()[0] / (value - cost)


def test_error_names_the_favoured_side_and_equal_margins():
    with pytest.raises(accord.InputError, match=r"seller 100 % .* domain.low=0 and domain.high=11,"):
        Negotiation(domain="trade(value=8, cost=3)")
    with pytest.raises(accord.InputError, match=r"buyer \d+ % .* domain.low=75 and domain.high=105,"):
        Negotiation(domain="trade(value=95, cost=85)")
    with pytest.raises(accord.InputError, match=r"no price permits a deal.*low=980 and domain.high=1130,"):
        Negotiation(domain="trade(value=1080, cost=1030)")


@pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning")  # a limit can lie outside the range
@pytest.mark.parametrize("value", [0.8, 8, 33, 52, 70, 80, 97, 130, 8000])
def test_split_is_even_with_the_default_or_the_suggested_range(value):
    for cost in (-2, 0, 0.3 * value, round(0.86 * value, 1), value - 0.5):
        try:
            share = measure_buyer_share(value, cost)
        except accord.InputError as error:
            suggested = dict(re.findall(r"(domain\.\w+)=(-?[\d.]*\d)", str(error)))
            share = measure_buyer_share(value, cost, **suggested)
        assert 0.35 <= share <= 0.65, cost


def test_one_late_concession_can_decide_although_the_margins_are_equal():
    assert measure_buyer_share(52, 48, **{"domain.low": 0, "domain.high": 100}) == 0.25
    with pytest.raises(accord.InputError, match="seller 75 %"):
        Negotiation(domain="trade(value=52, cost=48)")


def test_ordinary_and_random_trades_keep_the_default():
    assert measure_buyer_share(80, 30) == 0.56
    for domain in ("trade", "trade(value=8)", "trade(cost=95)", "trade(value=3, cost=8)"):
        assert Negotiation.Scenario(domain=domain).domain.ends == (0, 100)


@pytest.mark.parametrize(("value", "cost", "share"), [(8, 3, 0), (20, 10, 0.2)])
def test_typing_the_default_range_restores_version_0_14(value, cost, share):
    assert measure_buyer_share(value, cost, **{"domain.low": 0, "domain.high": 100}) == share


def test_typing_the_range_from_cost_to_value_restores_version_0_14():
    assert measure_buyer_share(8000, 3000, **{"domain.low": 3000, "domain.high": 8000}) == 0.49


def test_question_depends_on_the_tactics():
    assert measure_buyer_share(90, 50) < 0.65
    with pytest.raises(accord.InputError, match="buyer 100 %"):  # both meet at 50
        measure_buyer_share(90, 50, tactic="micro", rivals="micro")
    with pytest.raises(accord.InputError, match="no deal"):  # the bid is 48, and the ask 52
        measure_buyer_share(60, 40, procedure="sealed-offers")

    assert measure_buyer_share(20, 10, **INFORMED) == 0.5
    with pytest.raises(accord.InputError, match="buyer 80 %"):  # the highest price is 100
        measure_buyer_share(140, 90, **INFORMED)


def test_table_is_judged_by_the_lowest_cost_and_the_highest_value():
    people = pd.DataFrame({"name": [*"abc"], "role": ["buyer", "buyer", "seller"], "limit": [9, 7, 4]})
    domain = "trade(value=attribute(name=limit), cost=attribute(name=limit))"
    with pytest.raises(accord.InputError, match=r"domain\.low=0 and domain\.high=13,"):
        Negotiation(domain=domain, parties=people, roles="attribute(name=role)", network="complete(n=3)")


def test_sweep_asks_before_any_run():
    with pytest.raises(accord.InputError, match=r"low and high.*domain\.value=20"):
        accord.sweep("negotiation", {"domain": "trade(cost=10)", "domain.value": [80, 20]})


@pytest.mark.parametrize(
    "domain", ["trade(value=8, cost=3, low=0)", "trade(value=9500, cost=9000, high=10000)"]
)
def test_one_given_end_leaves_the_other_to_decide(domain):
    with pytest.raises(accord.InputError, match="give low and high"):
        Negotiation(domain=domain)


@pytest.mark.parametrize("domain", ["trade(value=8, cost=3, high=11)", "trade(value=80, cost=30, high=400)"])
def test_one_given_end_is_enough_if_it_balances_or_causes_the_split(domain):
    assert Negotiation(domain=domain, rng=1).run().outcome()["deals"] == 1
