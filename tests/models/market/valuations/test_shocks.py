"""Shocks: each period has its own supply, demand and equilibrium."""

from typing import Any

import numpy as np
import pytest
from accord.core.errors import InputError
from accord.core.loop_cache import Loops
from accord.models import Market
from accord.models.market import batch
from accord.models.market.institutions import continuous_double_auction
from accord.models.market.supply_demand import Schedules
from accord.models.market.valuations import valuations
from accord.models.seeds import Seed

pytestmark = pytest.mark.quick

BOOM = "shocks([smith, shift(smith, demand=1)], starts=[1, 3])"


def test_results_use_the_equilibrium_of_each_period() -> None:
    model = Market(valuation=BOOM, institution="call-auction", trader="truthful", periods=4, rng=1).run()
    steps, row = {name: each[1:].tolist() for name, each in model.step_columns().items()}, model.outcome()
    assert steps["price"] == steps["equilibrium_price"] == [2, 2, 2.5, 2.5]
    assert steps["trades"] == steps["equilibrium_quantity"] == [6, 6, 8, 8]
    assert (steps["equilibrium_surplus"], steps["efficiency"]) == ([7.5, 7.5, 14, 14], [1] * 4)
    assert (steps["alpha"], row["alpha"], row["efficiency"], row["profit_dispersion"]) == ([0] * 4, 0, 1, 0)
    assert row["price"] == pytest.approx(row["equilibrium_price"])
    assert np.array_equal(model.gains(), model.dues())
    assert model.verdict.violated == ()


def test_earlier_deals_are_judged_by_the_values_of_their_period() -> None:
    model = Market(valuation=["shift(demand=2)", "smith", "smith"], rng=1).run()
    assert model.verdict.violated == ()
    alphas, trades = (model.step_columns()[each][1:] for each in ("alpha", "trades"))
    assert model.outcome()["alpha"] == pytest.approx(np.sqrt(np.average(alphas**2, weights=trades)))


def test_zip_traders_follow_a_shift_of_demand() -> None:
    # Cliff, "Minimal-intelligence agents for bargaining behaviors in market-based environments", HPL-97-91:
    # their prices converge to the equilibrium
    valuation = "shocks([smith, shift(smith, demand=1)], starts=[1, 7])"
    runs = [Market(valuation=valuation, trader="zip", periods=12, rng=seed).run() for seed in range(4)]
    prices = np.mean([each.step_columns()["price"] for each in runs], axis=0)
    assert prices[[6, 12]] == pytest.approx([2, 2.5], abs=0.1)


def test_compiled_loops_and_batches_have_the_same_shocks(monkeypatch: pytest.MonkeyPatch) -> None:
    settings, seeds = (
        {"valuation": BOOM, "trader": "zip", "periods": 3, "shouts": 60},
        [Seed(1, 0), Seed(1, 1)],
    )
    deals = []
    for fast in {False, batch.is_worthwhile(10**9, Loops.MARKETS)}:
        monkeypatch.setattr(continuous_double_auction, "is_worthwhile", lambda *_, fast=fast: fast)
        deals.append(Market(**settings, tax=0.5, rng=1).run().deals)
    assert deals[0] == deals[-1]
    together = Market.run_many(Market.Scenario(**settings), seeds)
    assert together == [Market(**settings, rng=seed).run().recorded() for seed in seeds]


def test_a_list_has_one_valuation_for_each_period() -> None:
    chosen = valuations.choose(["uniform", "uniform"])
    assert chosen == valuations.choose(str(chosen)) == valuations.choose(chosen.canonical())
    market = chosen.build(np.random.default_rng(1))
    assert market.at(1).values != market.at(2).values == market.at(9).values


@pytest.mark.parametrize(
    ("choice", "told"),
    [
        ([], "is empty"),
        (["smith", "gode-sunder"], "11 and 11 in period 1, but 6 and 6 in period 2"),
        (["shocks", "gode-sunder"], "cannot be part of another"),
        ("shocks([smith, smith], starts=[2, 3])", "ascending from 1"),
        ("shocks([smith, smith], starts=[1])", "each of the 2 valuations"),
        (
            [Schedules(((1,),), ((0,),), 0, 2, labels=each) for each in ("ab", "ba")],
            "other labels in period 2",
        ),
    ],
)
def test_periods_that_do_not_fit_together_are_refused(choice: Any, told: str) -> None:
    with pytest.raises(InputError, match=told):
        valuations.choose(choice)


def periods(*entries: str) -> list[Schedules]:
    market = valuations.choose(entries).build(np.random.default_rng(1))
    return [market.at(period + 1) for period in range(len(entries))]


@pytest.mark.parametrize("random", ["uniform", "uniform(units=3)", "private-values", "common-values"])
@pytest.mark.parametrize(
    ("entries", "demands"),
    [
        (["X", "shift(X, demand=10)"], [0, 10]),
        (["shift(X, demand=10)", "X"], [10, 0]),
        (["X", "shift(X, demand=10)", "X", "X"], [0, 10, 0, 0]),
        (["X", "shift(shift(X, demand=3), demand=4)", "shift(X)"], [0, 7, 0]),
        (["shift(X, demand=1)", "shift(X, demand=1)", "shift(X, demand=2)"], [1, 1, 2]),
    ],
)
def test_a_shift_moves_the_same_draw(random: str, entries: list[str], demands: list[int]) -> None:
    (drawn,) = periods(random)
    for market, demand in zip(
        periods(*(each.replace("X", random) for each in entries)), demands, strict=True
    ):
        assert market.costs == drawn.costs
        assert np.allclose(market.values, np.add(drawn.values, demand))
        assert np.allclose(market.signals, np.add(drawn.signals, demand))


def test_a_shift_moves_the_latest_draw_of_its_own_valuation() -> None:
    other = "uniform(high=50)"
    before = periods("uniform", "uniform", other, "uniform", "uniform", other)
    after = periods(
        "uniform", "uniform", other, "shift(uniform, demand=5)", f"shift({other})", "uniform(low=1)"
    )
    assert len({each.costs for each in before}) == 6
    assert [each.costs for each in after[:5]] == [before[place].costs for place in (0, 1, 2, 1, 2)]
    assert after[5].costs not in [each.costs for each in before]


@pytest.mark.slow
def test_more_demand_never_lowers_the_price() -> None:
    valuation = "shocks([uniform, shift(uniform, demand=10)], starts=[1, 2])"
    for seed in range(30):
        model = Market(
            valuation=valuation, institution="call-auction", trader="truthful", periods=2, rng=seed
        )
        _, before, after = model.run().step_columns()["equilibrium_price"]
        assert before - 1e-9 <= after <= before + 10 + 1e-9


def test_a_shift_does_not_change_the_seats() -> None:
    first, second = (
        Market(valuation=["uniform", each], network="ring(n=20)", rng=1).seats
        for each in ("uniform", "shift(uniform, demand=10)")
    )
    assert np.array_equal(first, second)
