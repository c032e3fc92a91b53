"""Gode and Sunder's markets, compared with the tables of their paper."""

from contextlib import nullcontext

import pandas as pd
import pytest
from accord import Result, sweep
from accord.analysis.measures.gode_sunder import gode_sunder
from accord.core.errors import InputError
from accord.models.deals.deal import Deal, Ending

FREE = "zero-intelligence(constrained=false)"


@pytest.fixture(scope="module")
def result() -> Result:
    factors = {
        "valuation": ["gode-sunder(market=1)", "gode-sunder(market=4)", "smith"],
        "trader": [FREE, "zero-intelligence", "truthful"],
        "periods": 2,
        "shouts": 2000,
    }
    return sweep("market", factors, replicates=3, seed=1)


def test_values_are_near_those_of_the_paper(result: Result) -> None:
    # D. K. Gode, S. Sunder, Journal of Political Economy 101 (1993) 119-137, tables 2 and 3
    table = gode_sunder(result.runs).set_index(["trader", "market"])
    assert len(table) == 6, "Smith's market is not one of the paper's"
    for market, (efficiency, dispersion) in {1: (90.0, 225.48), 4: (48.8, 363.80)}.items():
        row = table.loc["zero-intelligence(constrained=False)", market]
        assert (row["efficiency_paper"], row["dispersion_paper"]) == (efficiency, dispersion)
        assert row["efficiency"] == pytest.approx(row["efficiency_theory"])
        assert row["efficiency"] == pytest.approx(efficiency, abs=0.05)
    for market, (efficiency, slope) in {1: (99.9, -0.64), 4: (98.2, -3.59)}.items():
        row = table.loc["zero-intelligence", market]
        assert (row["efficiency_paper"], row["slope_paper"]) == (efficiency, slope)
        assert row["efficiency"] == pytest.approx(efficiency, abs=2)
        assert row["slope"] < 0
    assert table.loc["truthful", ["efficiency_paper", "slope"]].isna().all(axis=None)


def test_the_slope_uses_root_mean_squares_by_number_of_the_deal(
    result: Result, monkeypatch: pytest.MonkeyPatch
) -> None:
    class Played:
        clock = 2
        equilibrium = type("Found", (), {"price": 10.0})

        def run(self) -> Played:
            return self

        def period(self, number: int) -> list[Deal]:
            prices = {1: (16, 10, 14), 2: (18, 10, 12)}[number]
            kept, broken = (Deal((0, 1), price, 0, Ending.AGREED) for price in prices[::2]), prices[1]
            return [next(kept), Deal((0, 1), broken, 0, Ending.BREACHED), next(kept)]

    monkeypatch.setattr("accord.analysis.measures.gode_sunder.repeat_run", lambda row: nullcontext(Played()))
    table = gode_sunder(result.runs)
    # distances from the equilibrium price: 6 and 8 for the first deals, 4 and 2 for the second deals
    random = table[table["trader"] == "zero-intelligence"]
    assert random["slope"].tolist() == pytest.approx([10**0.5 - 50**0.5] * 2)


def test_other_institutions_have_no_values_in_the_paper() -> None:
    factors = {"valuation": "gode-sunder(market=1)", "trader": [FREE, "zero-intelligence", "truthful"]}
    table = gode_sunder(sweep("market", factors, institution="call-auction", periods=2, seed=1).runs)
    assert table[["efficiency_paper", "dispersion_paper", "slope_paper"]].isna().all(axis=None)


def test_other_markets_are_refused(result: Result) -> None:
    with pytest.raises(InputError, match="needs runs of the paper's markets without traitors"):
        gode_sunder(result.runs[result.runs["valuation"] == "smith"])


def test_other_traders_have_no_values_in_the_paper(result: Result) -> None:
    table = gode_sunder(result.runs[result.runs["trader"] == "truthful"])
    assert table["efficiency_paper"].isna().all()
    lost = pd.concat([result.runs.assign(status="failed", replicate=9), result.runs], ignore_index=True)
    assert (gode_sunder(lost)["failed"] == 1).all()
