"""The falling clock: prices by hand, and its equivalence to the first-price auction."""

import pytest
from accord.models import Market
from accord.models.market.supply_demand import Schedules

pytestmark = pytest.mark.quick


def sale(step: int, seed: int = 1) -> tuple[int, float]:
    schedules = Schedules(((15,), (13,), (1,)), ((2,),), 0, 20)
    model = Market(
        valuation=schedules, institution=f"dutch(step={step})", trader="truthful", periods=1, tick=1, rng=seed
    )
    (deal,) = model.run().deals
    return deal.parties[0], deal.outcome


@pytest.mark.parametrize(("step", "price"), [(1, 15), (3, 14), (4, 12), (19, 2)])
def test_the_winner_pays_the_price_on_the_clock_which_ends_at_the_reserve_price(
    step: int, price: int
) -> None:
    assert sale(step)[1] == price


def test_buyers_who_stop_the_clock_together_draw_lots() -> None:
    assert {sale(4, seed)[0] for seed in range(12)} == {0, 1}
    assert {sale(3, seed)[0] for seed in range(12)} == {0}


def test_it_is_the_same_game_as_a_first_price_auction() -> None:
    # Vickrey 1961
    dutch, sealed = (
        Market(institution=name, trader="zero-intelligence", periods=2, rng=1).run().deals
        for name in ("dutch", "first-price")
    )
    assert dutch
    assert dutch == sealed
