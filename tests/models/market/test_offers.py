"""The frame of bids and asks."""

from typing import Any

import pandas as pd
import pytest
from accord import sweep
from accord.analysis.questions.fitting.own_statistics import OwnStatistics
from accord.models import Market

pytestmark = pytest.mark.quick


def offers_of(**setting: Any) -> tuple[Market, pd.DataFrame]:
    model = Market(periods=2, rng=3, record=["offers"], **setting).run()
    assert model.deals == Market(periods=2, rng=3, **setting).run().deals
    return model, pd.DataFrame(model.frame_columns("offers"))


@pytest.mark.parametrize("trader", ["zero-intelligence", "zip"])
@pytest.mark.parametrize("network", [None, "complete(n=22)"])
def test_each_deal_follows_the_shout_of_one_of_its_parties(trader: str, network: str | None) -> None:
    model, offers = offers_of(valuation="smith", trader=trader, network=network, shouts=150)
    assert len(offers) == model.outcome()["shouts_made"]
    assert model.deals
    for place, deal in enumerate(model.deals):
        last = offers[offers["deals_before"] == place].iloc[-1]
        assert last["party"] == deal.parties[last["move"] == "ask"]
        assert last["price"] >= deal.outcome if last["move"] == "bid" else last["price"] <= deal.outcome


@pytest.mark.parametrize("institution", ["call-auction", "posted-prices", "first-price", "english", "dutch"])
def test_truthful_traders_offer_their_values(institution: str) -> None:
    model, offers = offers_of(valuation="smith", trader="truthful", institution=institution)
    assert set(offers["move"]) == {"bid", "ask"}
    assert set(offers["period"]) == {1, 2}
    assert len(offers) == model.outcome()["shouts_made"]
    assert offers["price"].tolist() == [model.session.worths[node][0] for node in offers["party"]]


def test_a_liar_has_a_row_for_each_listener() -> None:
    model, offers = offers_of(valuation="smith", traitors=1, conduct="equivocating", shouts=100)
    assert set(offers.query("listener >= 0")["party"]) == set(model.traitors)


def test_a_sweep_stores_offers(tmp_path: Any) -> None:
    result = sweep("market", {"periods": 1, "shouts": 7}, replicates=2, record=["offers"], out=tmp_path / "a")
    assert result.offers.groupby("run").size().tolist() == [7, 7]


def test_a_fit_records_offers_only_for_a_function_that_reads_them() -> None:
    for frame in ("deals", "offers"):
        own = OwnStatistics.of(
            Market,
            {"periods": 1},
            lambda result, name=frame: getattr(result, name).groupby("run")[["price"]].max(),  # type: ignore[misc]
        )
        assert ("offers" in own.record) == (frame == "offers")
