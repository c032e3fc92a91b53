"""The rising clock: prices by hand, and bidders that react to exits."""

from typing import Any

import numpy as np
import pytest
from accord.agents.market.traders import Asked, Seats, Shout, Trader
from accord.models import Market
from accord.models.market.supply_demand import Schedules

pytestmark = pytest.mark.quick


def auction(values: tuple[float, ...], costs: tuple[float, ...] = (2,), **but: Any) -> Market:
    schedules = Schedules(tuple((each,) for each in values), (costs,), 0, 20)
    settings = {"institution": "english", "trader": "truthful", "periods": 1, "tick": 1, "rng": 1}
    return Market(valuation=schedules, **settings | but).run()


@pytest.mark.parametrize(("step", "price"), [(1, 8), (4, 10), (20, 2)])
def test_the_winner_pays_the_first_price_at_which_it_is_alone(step: int, price: int) -> None:
    assert [deal.outcome for deal in auction((15, 7, 4), institution=f"english(step={step})").deals] == [
        price
    ]


def test_the_clock_starts_at_the_reserve_price_for_each_unit() -> None:
    assert [deal[:2] for deal in auction((15, 7, 1), (2, 3, 4)).deals] == [((0, 3), 8), ((1, 3), 3)]


def test_buyers_who_leave_together_draw_lots_and_the_price_stays_permitted() -> None:
    deals = {auction((20, 20, 4), rng=seed).deals[0][:2] for seed in range(12)}
    assert deals == {((0, 3), 20), ((1, 3), 20)}


class Timid(Trader):
    """Lower the bid by 3 for each exit."""

    def mind(self, seats: Seats, rng: np.random.Generator) -> Any:
        return Exits()


class Exits:
    count = 0

    def prices(self, asked: Asked) -> Any:
        return asked.limits - 3 * self.count * asked.buys

    def hear(self, shout: Shout) -> None:
        self.count += shout.bid and not shout.taken


def test_bidders_react_to_exits_but_the_clock_never_falls() -> None:
    assert auction((19, 12, 4), trader=Timid()).deals[0][:2] == ((0, 3), 10)
    assert auction((19, 12, 11), trader=Timid()).deals[0][:2] == ((0, 3), 13)


class Attentive(Trader):
    """Bid the value, but listen to each exit. The clock then stops at each of them."""

    def mind(self, seats: Seats, rng: np.random.Generator) -> Any:
        return Unmoved()


class Unmoved:
    def prices(self, asked: Asked) -> Any:
        return asked.limits

    def hear(self, shout: Shout) -> None:
        pass


@pytest.mark.parametrize("step", [1, 2, 5])
def test_early_exits_do_not_matter_if_nobody_learns(step: int) -> None:
    for seed in range(10):
        values = tuple(np.random.default_rng(seed).integers(0, 21, 8).tolist())
        short, full = (
            auction(values, (1, 2, 3), institution=f"english(step={step})", trader=trader, rng=seed).deals
            for trader in ("truthful", Attentive())
        )
        assert short == full != []


@pytest.mark.parametrize(
    ("values", "step", "price"),
    [((15, 8), 3, 11), ((11, 10), 3, 11), ((10, 9, 3), 3, 8), ((3, 2), 1, 3), ((15,), 3, 2)],
)
@pytest.mark.filterwarnings(r"ignore:.*can trade \(2 to 3\)")
def test_the_clock_shows_only_whole_steps_above_the_ask(
    values: tuple[int, ...], step: int, price: int
) -> None:
    # with step=3, the clock shows 2, 5, 8, 11
    for trader in ("truthful", Attentive()):
        assert auction(values, institution=f"english(step={step})", trader=trader).deals[0].outcome == price


def test_a_random_bidder_draws_one_bid_even_if_somebody_learns():
    auction = {"valuation": "private-values(buyers=6)", "institution": "english", "trader": "truthful"}
    liar = {"traitors": 1, "placement": "buyer", "conduct": "random", "periods": 30, "record": ["offers"]}
    market = Market(**auction, sellers="zip(margin=[0.1, 0.1])", **liar, rng=1).run()
    (traitor,) = market.traitors.tolist()
    assert [period for period, _, node, *_ in market.session.offers if node == traitor] == list(range(1, 31))
    assert any(traitor in deal.parties for deal in market.deals)
