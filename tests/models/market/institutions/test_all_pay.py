"""The all-pay auction: who pays what."""

import pytest
from accord.core.errors import InputError
from accord.models import Market
from accord.models.market.supply_demand import Schedules

pytestmark = pytest.mark.quick


def test_all_bids_are_paid_unless_they_are_below_the_reserve_price() -> None:
    schedules = Schedules(((10,), (6,), (2,)), ((2,),), 0, 10)
    model = Market(
        valuation=schedules,
        institution="all-pay",
        trader="shaded(share=0.5)",
        sellers="truthful",
        periods=1,
        rng=1,
    ).run()
    assert [deal[:2] for deal in model.deals] == [((0, 3), 5)]
    assert model.gains().tolist() == [5, -3, 0, 6]
    assert (model.outcome()["revenue"], model.outcome()["efficiency"]) == (8, 1)
    assert model.verdict.violated == ()


def test_negative_bids_are_refused() -> None:
    with pytest.raises(InputError, match="cannot be negative"):
        Market.Scenario(valuation="uniform(low=-1)", institution="all-pay")


@pytest.mark.parametrize(("p", "gains", "caught"), [(1, [0, 0, -2, 12], 1), (0, [0, -6, -2, 18], 0)])
def test_a_traitor_that_breaches_does_not_pay_its_losing_bid(p: int, gains: list[int], caught: int) -> None:
    model = Market(
        valuation=Schedules(((10,), (6,), (2,)), ((0,),), 0, 10),
        institution="all-pay",
        trader="truthful",
        traitors=1,
        placement="first(after=1)",
        conduct=f"breach(p={p})",
        periods=1,
        rng=1,
    ).run()
    row = model.outcome()
    assert (model.gains().tolist(), row["revenue"], row["caught"]) == (gains, gains[-1], caught)
    assert model.verdict.violated == ()
