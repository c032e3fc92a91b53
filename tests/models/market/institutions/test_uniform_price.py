"""The uniform-price auction: another name for the call auction at the lowest price."""

import numpy as np
import pytest
from accord.core.errors import InputError
from accord.models import Market

pytestmark = pytest.mark.quick


def test_it_is_the_call_auction_with_k_0() -> None:
    named, call, middle = (
        Market(institution=name, trader="zero-intelligence", rng=1).run().deals
        for name in ("uniform-price", "call-auction(k=0)", "call-auction")
    )
    assert named == call != middle
    with pytest.raises(InputError, match="'k'"):
        Market.Scenario(institution="uniform-price(k=1)")


def test_three_units_for_six_buyers_bring_nine_sevenths() -> None:
    # Vickrey 1961: the price is the fourth highest of six values, whose mean is 3/7
    valuation = "private-values(buyers=6, units=3, high=1, redraw=true)"
    settings = {"institution": "uniform-price", "trader": "equilibrium", "periods": 200, "tick": 1e-6}
    model = Market(valuation=valuation, **settings, rng=1).run()
    received = [sum(deal.outcome for deal in model.period(period)) for period in range(1, 201)]
    fourth = np.array([model.schedules.at(period).demand[3] for period in range(1, 201)])
    assert received == pytest.approx(3 * fourth, abs=3e-6)
    assert model.outcome()["revenue"] == pytest.approx(sum(received))
    assert abs(np.mean(received) - 9 / 7) < 3.3 * np.std(received) / np.sqrt(len(received))
