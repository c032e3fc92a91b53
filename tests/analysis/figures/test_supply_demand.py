"""The figure of supply and demand: step curves, equilibrium prices, and the price of every deal."""

from typing import Any

import numpy as np
import pandas as pd
import pytest
from accord.analysis.figures.supply_demand import supply_demand
from accord.models import Market
from accord.models.seeds import Seed
from matplotlib.axes import Axes
from matplotlib.figure import Figure
from matplotlib.patches import StepPatch


def drawn(**settings: Any) -> Axes:
    row = {
        "valuation": "smith",
        "trader": "zero-intelligence",
        "seed": 1,
        "replicate": 0,
        "periods": 3,
        **settings,
    }
    return supply_demand(
        pd.DataFrame([row]).assign(model="market"), ax=Figure(layout="constrained").add_subplot()
    )


def test_step_curves_are_supply_and_demand() -> None:
    demand, supply = (each for each in drawn().patches if isinstance(each, StepPatch))
    assert demand.get_data().values.tolist() == [3.25 - 0.25 * step for step in range(11)]
    assert supply.get_data().values.tolist() == [0.75 + 0.25 * step for step in range(11)]


def test_prices_are_those_of_the_run_by_period() -> None:
    ax = drawn()
    model = Market(valuation="smith", periods=3, rng=Seed(1, 0)).run()
    shown = [line for line in ax.lines if line.get_marker() == "." and len(line.get_xdata())]
    assert len(shown) == 3
    assert np.concatenate([line.get_ydata() for line in shown]) == pytest.approx(
        [deal.outcome for deal in model.deals]
    )
    places = np.concatenate([line.get_xdata() for line in shown])
    assert (np.diff(places) > 0).all()
    assert 11 < places[0] < places[-1] < ax.get_xlim()[1]


def test_breached_deals_are_crosses() -> None:
    model = Market(valuation="smith", periods=3, traitors=6, conduct="breach", rng=Seed(1, 0)).run()
    ax = drawn(traitors=6, conduct="breach")
    (crosses,) = (line for line in ax.lines if line.get_marker() == "x")
    assert list(crosses.get_ydata()) == [deal.outcome for deal in model.deals if deal.ending == "breached"]
    shown = [text.get_text() for text in ax.get_legend().get_texts()]
    assert shown == ["Demand", "Supply", "Price of a deal", "Broken deal", "Equilibrium"]


def test_a_market_without_deals_is_drawn() -> None:
    ax = drawn(trader="truthful", traitors=21, conduct="silent")
    assert not [line for line in ax.lines if line.get_marker() == "." and len(line.get_xdata())]


def test_a_shock_has_its_own_curves_and_band() -> None:
    ax = drawn(valuation="shocks([smith, shift(demand=1)], starts=[1, 3])")
    tops = [each.get_data().values[0] for each in ax.patches if isinstance(each, StepPatch)]
    bands = [each.get_center()[1] for each in ax.patches if each.get_label() == "Equilibrium"]
    assert (tops, bands) == ([3.25, 0.75, 4.25, 0.75], pytest.approx([2, 2.5]))


def test_new_values_have_a_band_in_each_period():
    ax = drawn(valuation="uniform(redraw=true)", periods=3)
    assert len([each for each in ax.patches if isinstance(each, StepPatch)]) == 2
    assert len({each.get_center()[1] for each in ax.patches if each.get_label() == "Equilibrium"}) == 3
