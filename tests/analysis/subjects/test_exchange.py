"""Random exchanges of money: the predictions, and the lines that figures of wealth draw."""

import numpy as np
import pytest
from accord.analysis.subjects.exchange import Wealth, economies, pays, wealth
from pandas import DataFrame

RUN = {"model": "exchange", "exchange": "coin", "conduct": "breach", "nodes": 2, "mean_wealth": 0.5}


def test_two_parties_with_one_coin() -> None:
    honest, lied = wealth.of(DataFrame([{**RUN, "traitors": 0}, {**RUN, "traitors": 1}]))
    assert honest.gini == pytest.approx(0.5)
    assert lied.traitor == pytest.approx(1)


@pytest.mark.parametrize(
    "settings", [{"exchange": "barter"}, {"network": "erdos-renyi(connected=any)"}, {"mean_wealth": np.nan}]
)
def test_nothing_where_theory_is_silent(settings: dict[str, object]) -> None:
    assert np.isnan(wealth.of(DataFrame([{**RUN, "traitors": 0, **settings}])).item()).all()


def test_a_predicted_tuple_stays_a_tuple() -> None:
    runs = DataFrame([{**RUN, "traitors": 0}] * 3, index=[5, 3, 1])
    assert [type(each) for each in wealth.of(runs)] == [Wealth] * 3
    assert pays.of(runs).to_dict() == {5: 1.0, 3: 1.0, 1: 1.0}


def predicted(**settings: object) -> Wealth:
    return wealth.of(DataFrame([{**RUN, "traitors": 0, "nodes": 100, "mean_wealth": 1.0, **settings}])).item()


def test_two_parties_with_debt() -> None:
    # The first party has -1, 0, 1, 2 or 3 coins with equal probability. The mean difference is 12/5.
    assert predicted(nodes=2, debt=1.0)[:2] == pytest.approx((0.6, 0.4))
    assert predicted(nodes=2, debt=1.0, traitors=1).traitor == pytest.approx(3)


def test_divisible_money() -> None:
    assert predicted(exchange="savings(propensity=0)")[:2] == pytest.approx((0.495, 0))
    assert predicted(exchange="savings(propensity=0)", debt=1.0)[:2] == pytest.approx((0.99, 1 - 0.995**99))
    assert predicted(exchange="yard-sale").gini == pytest.approx(0.99)
    assert predicted(exchange="yard-sale", tax=0.01).gini == pytest.approx(0.295, abs=0.001)


@pytest.mark.parametrize(
    "settings",
    [
        {"exchange": "savings", "network": "ring(n=100)"},
        {"exchange": "savings", "traitors": 1},
        {"exchange": "savings", "tax": 0.5},
        {"exchange": "yard-sale", "network": "ring(n=100)"},
        {"exchange": "yard-sale", "traitors": 1},
        {"exchange": "yard-sale", "tax": 1e-5},
        {"exchange": "yard-sale", "tax": 0.01, "nodes": 10},
        {"exchange": "yard-sale(stake=0.5)", "tax": 0.05},
    ],
)
def test_nothing_where_the_results_for_divisible_money_do_not_apply(settings: dict[str, object]) -> None:
    assert np.isnan(predicted(**settings)).all()


def test_each_rule_and_debt_limit_has_a_line() -> None:
    frame = DataFrame({"exchange": ["coin", "split", "coin", "coin"], "debt": [0.0, 0.0, 2.0, 0.0]})
    lines = {label: part.index.tolist() for label, part in economies(frame)}
    assert lines == {"Coin": [0, 3], "Split": [1], "Coin, debt up to 2": [2]}
