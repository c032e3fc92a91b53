"""Reserve prices: the known answers of Myerson (1981) and of Riley and Samuelson (1981), and traitors."""

from typing import Any

import numpy as np
import pytest
from accord.agents.conducts import conducts
from accord.agents.language.records import kept_in
from accord.agents.language.scripted import scripted_server
from accord.analysis.subjects.market import auction_revenue, forecast
from accord.analysis.theory.auctions import all_pay_bid, first_price_bid, revenue, surplus
from accord.core.errors import InputError
from accord.models import Market
from accord.models.market.institutions import institutions
from accord.models.market.institutions.second_price import SecondPrice
from accord.models.market.supply_demand import Schedules

pytestmark = pytest.mark.quick

AUCTIONS = ["first-price", "second-price", "english", "dutch", "uniform-price", "all-pay"]
THREE = Schedules(values=((8,), (7,), (3,)), costs=((1,),), low=0, high=10)


def auction(institution: Any, valuation: Any = THREE, **settings: Any) -> Market:
    usual = {"trader": "truthful", "periods": 1, "tick": 1, "rng": 1}
    return Market(institution=institution, valuation=valuation, **usual | settings).run()


def test_the_theory_has_the_known_answers() -> None:
    assert revenue(2, reserve=0.5) == pytest.approx(5 / 12)
    assert surplus(2, reserve=0.5) == pytest.approx(7 / 8 * 2 / 3)
    assert (surplus(3, units=2), surplus(2, units=5, reserve=0.5)) == pytest.approx((3 / 4 + 2 / 4, 3 / 4))


@pytest.mark.heavy_except("all-pay")
@pytest.mark.slow
@pytest.mark.parametrize("name", AUCTIONS)
def test_two_uniform_values_bring_five_twelfths_and_seven_eighths(name: str) -> None:
    # In an all-pay auction, a buyer with the value 50 wins with the chance 1/2, so it bids at most 25.
    institution = f"{name}(reserve={25 if name == 'all-pay' else 50})"
    valuation = "private-values(buyers=2, redraw=true)"
    model = Market(
        institution=institution, valuation=valuation, trader="equilibrium", tick=1e-4, periods=200, rng=1
    )
    rows = []
    for period in range(1, 201):
        before = model.gains()
        model.step()
        values, gains = model.schedules.at(period).demand / 100, model.gains() - before
        first = float(first_price_bid(values[0], 2, 0.5))
        exact = {"first-price": first, "dutch": first, "all-pay": np.nansum(all_pay_bid(values, 2, 0.25))}
        is_sold = values[0] >= 0.5
        # the seller has no cost, so its gain is the revenue
        assert gains[2] / 100 == pytest.approx(
            exact.get(name, max(values[1], 0.5)) if is_sold else 0, abs=1e-5
        )
        assert gains.sum() / 100 == pytest.approx(values[0] * is_sold, abs=1e-9)
        rows.append((gains[2], gains.sum() - 7 / 8 * 100 * values[0]))
    assert model.verdict.violated == ()
    # with 3.3 standard errors, each comparison fails for one seed in a thousand
    assert (abs(np.mean(rows, axis=0) - [500 / 12, 0]) < 3.3 * np.std(rows, axis=0) / np.sqrt(200)).all()
    scenario = model.scenario
    assert auction_revenue(
        scenario.valuation, scenario.institution, scenario.trader, periods=1
    ) == pytest.approx(500 / 12)


@pytest.mark.parametrize("name", AUCTIONS)
def test_an_unsold_unit_is_a_loss_against_the_true_cost(name: str) -> None:
    model = auction(f"{name}(reserve=8.5)")
    row = model.outcome()
    assert (row["trades"], row["revenue"], row["efficiency"]) == (0, 0, 0)
    assert row["deadweight_loss"] == row["realised_loss"] == 8 - 1
    assert (model.verdict.clearing, model.verdict.violated) == ("held", ())


@pytest.mark.parametrize("name", AUCTIONS)
def test_a_bid_at_the_reserve_price_wins(name: str) -> None:
    model = auction(f"{name}(reserve=8)")
    assert model.gains().tolist() == model.dues().tolist() == [0, 0, 0, 7]


@pytest.mark.parametrize("name", AUCTIONS)
def test_a_reserve_price_below_the_ask_changes_nothing(name: str) -> None:
    settings = {"trader": "zero-intelligence", "periods": 20}
    assert auction(f"{name}(reserve=1)", **settings).deals == auction(name, **settings).deals


@pytest.mark.slow
@pytest.mark.parametrize("name", AUCTIONS)
@pytest.mark.filterwarnings("ignore::accord.agents.NoEffectWarning")  # it tries all conducts
def test_no_traitor_deals_below_the_reserve_price(name: str) -> None:
    lies = [each for each, kind in conducts.items() if kind.works_on("deals")]
    prices = []
    for seed, lie in enumerate([*lies, "extreme(side=low)"]):
        settings = {"traitors": 14, "conduct": lie, "tick": 0.25, "rng": seed, "trader": "zip"}
        model = auction(f"{name}(reserve=2.1)", "smith", network=[None, "ring(n=22)"][seed % 2], **settings)
        assert model.verdict.violated == (), lie
        prices += [deal.outcome for deal in model.deals]
    assert min(prices) == 2.25


def test_a_reserve_price_limits_a_ring_and_a_shill_can_exceed_it() -> None:
    ring = {"traitors": 2, "conduct": "ring", "placement": "first"}
    assert [auction(f"second-price(reserve={each})", **ring).deals[0].outcome for each in (0, 5)] == [3, 5]
    alone = Schedules(values=((2,), (9,)), costs=((0,),), low=0, high=10)
    shill = {"traitors": 1, "conduct": "shill", "placement": "first"}  # it bids 6
    prices = [auction(f"second-price(reserve={each})", alone, **shill).deals[0].outcome for each in (5, 7)]
    assert prices == [6, 7]


def test_a_deal_below_the_reserve_price_is_invalid() -> None:
    class Discount(SecondPrice):
        def paid(self, bids: list[float], reserve: float) -> float:
            return reserve - 1

    assert auction(Discount(reserve=5)).verdict.violated == ("validity",)


def test_the_price_of_several_units_is_predicted() -> None:
    model = auction("uniform-price(reserve=2.5)", "smith", tick=0.01)
    scenario, row = model.scenario, model.outcome()
    assert (row["trades"], row["price"], row["equilibrium_price"]) == (4, 2.5, 2.5)
    assert forecast(scenario.valuation, scenario.institution, scenario.trader).price == 2.5


@pytest.mark.parametrize(
    ("institution", "is_told"), [("first-price(reserve=4.5)", True), ("first-price", False)]
)
def test_language_models_know_the_reserve_price(institution: str, is_told: bool) -> None:
    with kept_in({}), scripted_server() as server:
        auction(institution, trader="language-model(scripted)")
    assert {"The reserve price is 5." in each["messages"][0]["content"] for each in server.received} == {
        is_told
    }


def test_the_reserve_price_is_the_last_parameter() -> None:
    assert str(institutions.choose("english(5)")) == "english(step=5)"
    chosen = institutions.choose("english(5, 50)")
    assert str(chosen) == "english(step=5, reserve=50.0)"
    assert institutions.choose(chosen.canonical()) == institutions.choose(str(chosen)) == chosen


@pytest.mark.parametrize(
    ("settings", "told"),
    [
        ({"institution": "dutch(reserve=101)"}, "use reserve <= 100"),
        ({"institution": "dutch(reserve=50)", "ceiling": 40, "trader": "truthful"}, "use reserve <= 40"),
        (
            {"institution": "dutch(reserve=50)", "valuation": "common-values", "trader": "equilibrium"},
            "<= 25",
        ),
    ],
)
def test_impossible_reserve_prices_are_refused(settings: dict[str, Any], told: str) -> None:
    with pytest.raises(InputError, match=told):
        Market.Scenario(**{"valuation": "private-values", **settings})
