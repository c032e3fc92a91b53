"""The rule of Roth and Erev: updates worked out by hand, and known limits."""

from typing import Any

import numpy as np
import pytest
from accord.agents.market.traders import Asked, Report, Seats
from accord.agents.market.traders.roth_erev import RothErev
from accord.models import Market
from accord.models.market.supply_demand import Schedules

pytestmark = pytest.mark.quick


def learner(**parameters: float) -> Any:
    mind: Any = RothErev(prices=3, **parameters).mind(Seats(np.array([True]), 0, 9), np.random.default_rng(1))
    mind.scores[0] = [1.0, 1.0, 1.0]
    return mind


def test_updates_worked_out_by_hand() -> None:
    mind = learner()
    mind.learn(0, 1, 0.5)
    assert mind.scores[0] == pytest.approx([0.95, 1.3, 0.95])
    mind.learn(0, 0, -1)  # the greatest loss has the reward 0
    assert mind.scores[0] == pytest.approx([0.855, 1.17, 0.855])
    mind.learn(0, 2, 0)  # no gain is now better than this loss
    assert mind.scores[0] == pytest.approx([0.8695, 1.153, 1.5695])


def test_probabilities_are_proportional_to_propensities() -> None:
    chosen = [learner().choose([1.0, 0.0, 3.0], luck) for luck in (0, 0.24, 0.25, 0.999)]
    assert chosen == [0, 0, 2, 2]


def test_long_times_without_gains_keep_the_probabilities() -> None:
    mind = learner(forgetting=0.9)
    mind.learn(0, 1, 1)
    for _ in range(1000):
        mind.learn(0, 0, 0)
    assert np.divide(mind.scores[0], sum(mind.scores[0])) == pytest.approx(np.divide([2, 9, 2], 13))


def test_a_single_buyer_finds_the_only_bid_that_wins() -> None:
    market = Market(
        valuation=Schedules(values=((20,),), costs=((14,),), low=0, high=20), institution="first-price", tick=1,
        trader="roth-erev(prices=3)", sellers="truthful", periods=1000, rng=1,
    ).run()  # fmt: skip
    # only this bid has rewards, so its share of the propensities tends to 1 - experimentation
    assert market.session.population.all[0].scores[0] / np.sum(
        market.session.population.all[0].scores[0]
    ) == pytest.approx([0.1, 0.1, 0.8])
    assert len(market.deals) == pytest.approx(800, abs=50)  # four standard deviations


def test_a_seller_learns_from_its_gains_as_shares_of_the_range() -> None:
    seats = Seats(np.array([True, False]), 20, 120, tick=0.2)  # the price range is 20
    trader = RothErev(prices=4, forgetting=0.25, experimentation=0.3, strength=0.8)
    mind: Any = trader.mind(seats, np.random.default_rng(1))  # propensities start at 0.8 / 4
    for luck, gain, ask, propensities in [
        (0.6, 10, 90, [0.2, 0.2, 0.5, 0.2]),  # 0.15 + 0.5 * 0.3 / 3, and 0.15 + 0.5 * 0.7
        (0.83, -4, 80, [0.15, 0.15, 0.375, 0.15]),  # 0.83 > 0.9 / 1.1; the greatest loss has the reward 0
        (0.18, 2, 110, [0.3225, 0.1425, 0.31125, 0.1425]),  # 0.18 < 0.15 / 0.825; the reward is 0.1 + 0.2
    ]:
        asked = Asked(np.array([1]), np.array([False]), np.array([70.0]), 20, 120, np.array([luck]))
        assert mind.prices(asked).tolist() == [ask]
        mind.period_ends(Report(1, {1: gain}, []))
        assert mind.scores[1] == pytest.approx(propensities)
