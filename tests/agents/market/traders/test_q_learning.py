"""Q-learning: updates worked out by hand, and known limits."""

from math import log
from typing import Any

import numpy as np
import pytest
from accord.agents.market.traders import Asked, Report, Seats
from accord.agents.market.traders.q_learning import QLearning
from accord.models import Market
from accord.models.market.supply_demand import Schedules

pytestmark = pytest.mark.quick

SEATS = Seats(np.array([True]), 0, 100, tick=0.1)  # the price range is 10


def played(mind: Any, luck: float, gain: float, period: int = 1) -> float:
    """Play one period with the value 8, and return the bid in ticks."""
    mind.period_begins(period)
    (bid,) = mind.prices(Asked(np.arange(1), SEATS.buys, np.array([80.0]), 0, 100, np.array([luck])))
    mind.period_ends(Report(period, {0: gain}, []))
    return float(bid)


def learner(**parameters: float) -> Any:
    return QLearning(prices=3, rate=0.5, discount=0.5, **parameters).mind(SEATS, np.random.default_rng(1))


def test_updates_worked_out_by_hand() -> None:
    mind = learner(explore=0)  # all estimates start at 1 / (1 - 0.5)
    assert [played(mind, 0.5, 4), played(mind, 0.4, 0), played(mind, 0, -2)] == [40, 20, 60]
    assert mind.scores[0] == pytest.approx([1.5, 1.7, 1.4])
    assert played(mind, 0, 4) == 40
    assert mind.scores[0] == pytest.approx([1.5, 1.7 + 0.5 * (0.4 + 0.85 - 1.7), 1.4])


def test_a_random_choice_learns_from_the_best_estimate() -> None:
    mind = learner(explore=1)
    assert [played(mind, 0, 0), played(mind, 0, 0)] == [20, 20]
    assert mind.scores[0] == pytest.approx([1.5 + 0.5 * (0.5 * 2 - 1.5), 2, 2])


def test_exploration_decays() -> None:
    mind = learner(explore=0.4, decay=log(2), optimism=0)
    assert played(mind, 0.01, 9) == 20  # from now on, this is the best choice
    assert [played(mind, luck, 0, 2) for luck in (0.19, 0.1, 0.21)] == [60, 40, 20]


def test_a_gain_above_the_range_of_prices_keeps_the_other_choices_attractive() -> None:
    mind = learner(explore=0)
    assert [played(mind, 0, 30), played(mind, 0.9, 20)] == [20, 60]
    assert mind.scores[0] == pytest.approx([6, 6, 5.5])


def last_prices(institution: str, values: tuple[float, ...], cost: float, **more: Any) -> set[float]:
    schedules = Schedules(values=tuple((each,) for each in values), costs=((cost,),), low=0, high=20)
    market = Market(valuation=schedules, institution=institution, tick=1, periods=400, rng=1, **more).run()
    return {deal.outcome for deal in market.deals[-20:]}


QUICK = "q-learning(rate=0.5, discount=0, explore=0)"


def test_a_single_learner_finds_the_best_price_as_in_a_bandit() -> None:
    assert last_prices("first-price", (20,), 7, trader=QUICK, sellers="truthful") == {7}
    assert last_prices("posted-prices", (13,), 0, trader="truthful", sellers=QUICK) == {13}


@pytest.mark.slow
def test_the_highest_bid_is_dominant_in_a_second_price_auction() -> None:
    schedules = Schedules(values=((20,), (20,)), costs=((0,),), low=0, high=20)
    market = Market(
        valuation=schedules, institution="second-price", sellers="truthful", tick=1, periods=1500, max_steps=1500,
        traders={"buyer 1": "q-learning(prices=3, rate=0.02, discount=0, explore=0.5, decay=0)"}, rng=1,
        trader="zero-intelligence",
    ).run()  # fmt: skip
    (mind,) = (each for each in market.session.population.all if hasattr(each, "scores"))
    # the rival bids 0 to 20 at random, and a tie is won half of the time; estimates vary by about 0.04
    gains = [(sum(range(21 - bid, 21)) + (20 - bid) / 2) / 21 / 20 for bid in (5, 10, 15)]
    assert mind.scores[0] == pytest.approx(gains, abs=0.12)
    assert np.argmax(mind.scores[0]) == 2


def test_choices_and_estimates_at_other_rates() -> None:
    trader = QLearning(prices=3, rate=0.2, discount=0.75, explore=0.4, decay=log(2), optimism=0.6)
    mind: Any = trader.mind(SEATS, np.random.default_rng(1))  # estimates start at 0.6 / 0.25 = 2.4
    for period, luck, gain, bid, estimates in [
        (
            1,
            0.79,
            1,
            40,
            [2.4, 2.3, 2.4],
        ),  # (0.79 - 0.4) / 0.6 is in the middle third; 2.4 + 0.2 (0.1 + 1.8 - 2.4)
        (1, 0.71, 6, 60, [2.4, 2.3, 2.4]),  # the second of two best choices
        (1, 0.69, 6, 20, [2.4, 2.3, 2.4]),
        (1, 0.4, 6, 20, [2.4, 2.3, 2.4]),  # just no random choice
        (1, 0.999, 6, 60, [2.4, 2.3, 2.4]),
        (4, 0.03, 10, 40, [2.4, 2.4, 2.4]),  # random below 0.4 / 8; 2.3 + 0.2 (1 + 1.8 - 2.3)
        (4, 0.01, 15, 20, [3.72, 3.6, 3.6]),  # all rise by 0.5 * 2.4; 3.6 + 0.2 (1.5 + 2.7 - 3.6)
        (4, 0.9, 12, 20, [3.774, 3.6, 3.6]),  # no new record; 3.72 + 0.2 (1.2 + 2.79 - 3.72)
        (4, 0.9, 20, 20, [5.1253, 4.8, 4.8]),  # all rise by 0.5 * 2.4; 4.974 + 0.2 (2 - 4.974 / 4)
    ]:
        assert played(mind, luck, gain, period) == bid
        assert mind.scores[0] == pytest.approx(estimates)
