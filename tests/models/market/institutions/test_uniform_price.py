"""The uniform-price auction: another name for the call auction at the lowest price."""

import numpy as np
import pytest
from accord.agents.errors import InputError
from accord.models import Market


def test_it_is_the_call_auction_with_k_0() -> None:
    named, call, middle = (
        Market(institution=name, rng=1).run().deals
        for name in ("uniform-price", "call-auction(k=0)", "call-auction")
    )
    assert named == call != middle
    with pytest.raises(InputError, match="'k'"):
        Market.Scenario(institution="uniform-price(k=1)")


@pytest.mark.slow
def test_three_units_for_six_buyers_bring_nine_sevenths() -> None:
    # Vickrey 1961: the price is the fourth highest of six values, whose mean is 3/7
    received = []
    for seed in range(200):
        model = Market(
            valuation="private-values(buyers=6, units=3, high=1)",
            institution="uniform-price",
            trader="equilibrium",
            periods=1,
            tick=1e-6,
            rng=seed,
        ).run()
        received.append(model.outcome()["revenue"])
        assert received[-1] == pytest.approx(3 * model.schedules.demand[3], abs=3e-6)
    assert abs(np.mean(received) - 9 / 7) < 3.3 * np.std(received) / np.sqrt(len(received))
