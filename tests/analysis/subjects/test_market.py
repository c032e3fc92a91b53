"""Markets: the predictions of theory, the price of each deal, and the last prices of runs."""

from typing import Any

import numpy as np
import pandas as pd
import pytest
from accord.analysis.subjects.market import DealPrices, Forecast, auction_revenue, forecast, last_prices
from accord.models import Averaging, Dispatch, Exchange, Market
from pandas import DataFrame


def predicted(prediction: Any, **run: Any) -> Any:
    """Return what a prediction says about a run, given as it stands in a frame."""
    return prediction.of(DataFrame([run])).iloc[0]


CDA, CALL = "continuous-double-auction", "call-auction"
FREE = "zero-intelligence(constrained=false)"


@pytest.mark.parametrize(
    ("settings", "expected"),
    [
        ((CDA, FREE, "gode-sunder(market=2)"), Forecast(efficiency=0.9)),
        ((CDA, "zero-intelligence", "cliff(kind=excess-supply)"), Forecast()),  # quotes stay open
        ((CALL, "truthful", "smith"), Forecast(1, 2)),
        (("call-auction(k=1)", "truthful", "gode-sunder(market=5)"), Forecast(1, 131)),
        ((CALL, "zero-intelligence", "smith"), Forecast()),
        ((CDA, "truthful", "smith"), Forecast()),
        ((CDA, FREE, "uniform"), Forecast()),
        ((CDA, FREE, "given('mine#0123')"), Forecast()),
    ],
)
def test_forecasts_of_markets_are_the_known_values(
    settings: tuple[str, str, str], expected: Forecast
) -> None:
    institution, trader, valuation = settings
    row = {"model": "market", "institution": institution, "trader": trader, "valuation": valuation}
    assert predicted(forecast, **row) == pytest.approx(expected, nan_ok=True)
    for more in ({"traitors": 1}, {"sellers": "zip"}, {"network": "karate"}):
        assert predicted(forecast, **{**row, **more}) == pytest.approx(Forecast(), nan_ok=True)


def test_missing_columns_have_their_defaults() -> None:
    found = forecast.of(DataFrame({"model": "market", "trader": FREE, "periods": [1, 2]}))
    assert [each.efficiency for each in found] == [0, 0]


def test_a_market_of_truthful_traders_is_as_predicted() -> None:
    model = Market(
        institution=CALL, trader="truthful", valuation="gode-sunder(market=4)", periods=1, rng=1
    ).run()
    outcome = model.outcome()
    row = {"model": "market", "institution": CALL, "trader": "truthful", "valuation": "gode-sunder(market=4)"}
    assert (outcome["efficiency"], outcome["price"]) == predicted(forecast, **row)


@pytest.mark.parametrize("rules", [{"tax": 1.1}, {"ceiling": 2.2}, {"floor": 1.0, "tax": 0.3}])
def test_call_auctions_with_shocks_and_interventions(rules: dict[str, float]) -> None:
    valuation = "shocks([smith, shift(demand=1)], starts=[1, 3])"
    settings = {"valuation": valuation, "institution": "call-auction(k=1)", "trader": "truthful", **rules}
    found, row = predicted(forecast, model="market", **settings), Market(**settings, rng=1).run().outcome()
    assert found.price == pytest.approx(row["price"])
    rationed = "ceiling" in rules
    assert found.efficiency == pytest.approx(float("nan") if rationed else row["efficiency"], nan_ok=True)


@pytest.mark.parametrize("mixed", [{"mix": "{zip: 0.5}"}, {"traders": "{'buyer 1': zip}"}])
def test_mixed_traders_have_no_prediction(mixed: dict[str, str]) -> None:
    settings = {"model": "market", "institution": "call-auction", "trader": "truthful"}
    assert predicted(forecast, **settings, **mixed) == Forecast() != predicted(forecast, **settings)


AUCTION = {
    "model": "market",
    "institution": "first-price",
    "trader": "equilibrium",
    "valuation": "private-values(buyers=4)",
    "periods": 1,
}
UNIFORM = {"institution": "uniform-price", "trader": "truthful"}


@pytest.mark.parametrize(
    ("settings", "expected"),
    [
        ({}, 60),
        ({"periods": 3, "institution": "all-pay"}, 180),
        ({"institution": "english", "trader": "truthful"}, 60),
        ({"valuation": "private-values(buyers=4, low=50, cost=20)"}, 80),
        ({"valuation": "private-values(buyers=2, cost=50)"}, 500 / 12),
        ({"valuation": "private-values(buyers=2, low=20, high=120, cost=70)"}, 500 / 12 + 20 * 3 / 4),
        ({"valuation": "private-values(buyers=2, cost=10)", "institution": "dutch(reserve=50)"}, 500 / 12),
        ({"valuation": "private-values(buyers=2, cost=50)", "institution": "dutch(reserve=10)"}, 500 / 12),
        ({"valuation": "private-values(buyers=2)", "institution": "all-pay(reserve=25)"}, 500 / 12),
        ({"valuation": "private-values(buyers=2, cost=25)", "institution": "all-pay"}, 500 / 12),
        ({"institution": "english(reserve=100)"}, 0),
        ({**UNIFORM, "valuation": "private-values(buyers=6, units=3, high=1)"}, 9 / 7),
        ({**UNIFORM, "valuation": "private-values(buyers=2, units=2, low=50, cost=20)"}, 40),
    ],
)
def test_the_revenue_of_auctions_is_the_known_value(settings: dict[str, Any], expected: float) -> None:
    assert predicted(auction_revenue, **{**AUCTION, **settings}) == pytest.approx(expected)


@pytest.mark.parametrize(
    "settings",
    [
        {"trader": "truthful"},
        {"trader": "truthful", "institution": "english(step=500)"},
        {"trader": "truthful", "institution": "second-price", "valuation": "private-values(units=2)"},
        {"valuation": "common-values"},
        {"traitors": 1},
        {"sellers": "shaded"},
        {"mix": "{zip: 0.5}"},
        {"tick": 10},
        {**UNIFORM, "tax": 1},
        {**UNIFORM, "ceiling": 50},
        {**UNIFORM, "network": "ring(n=5)"},
    ],
)
def test_no_revenue_where_the_theory_does_not_apply(settings: dict[str, Any]) -> None:
    assert predicted(auction_revenue, **{**AUCTION, **settings}) == pytest.approx(float("nan"), nan_ok=True)


def test_deals_of_a_market_by_period() -> None:
    model = Market(valuation="smith", periods=3, traitors=6, conduct="breach", rng=1).run()
    found = DealPrices.of(model)
    assert found.deals == model.deals
    assert found.prices.tolist() == [deal.outcome for deal in model.deals]
    assert 0 < (~found.kept).sum() == model.breached < len(model.deals)
    assert found.closes is not None
    assert len(found.closes) == 3
    assert found.closes[-1] == len(model.deals)


def test_an_exchange_has_the_deals_of_its_latest_step() -> None:
    model = Exchange(rng=1)
    assert len(DealPrices.of(model).prices) == 0
    model.step()
    found = DealPrices.of(model)
    assert found.closes is None
    assert len(found.prices) == len(model.deals) > 0


def test_deals_without_a_price_do_not_count() -> None:
    model = Dispatch(rng=1).run()
    assert model.deals
    assert not DealPrices.of(model).deals
    assert not DealPrices.of(Averaging(rng=1)).deals


def test_only_a_price_that_950_of_the_last_periods_have_has_settled() -> None:
    runs = [[9] * 500 + [3] * 50 + [1] * 950, [3] * 51 + [1] * 949, [2] * 5, [np.nan] * 1000]
    steps = pd.concat(
        pd.DataFrame({"run": run, "step": range(len(prices) + 1), "price": [np.nan, *prices]})
        for run, prices in enumerate(runs)
    )
    last = last_prices(steps.reset_index(drop=True))
    assert last["price"].tolist() == pytest.approx([1.1, 1.102, 2, np.nan], nan_ok=True)
    assert last["settled"].tolist() == [True, False, False, False]
