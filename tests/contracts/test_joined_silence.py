"""A silent or crashed party says nothing, whichever conduct is joined before or after it."""

import accord
import mesa
import numpy as np
import pytest
from accord.models import Market
from accord.models.catalogue import models

pytestmark = pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning")


@pytest.mark.parametrize(("silence", "lie"), [("silent", "extreme"), ("crash(at=1)", "random")])
@pytest.mark.parametrize(
    "name", ["market", "negotiation", "price-ledger", "dispatch", "exchange", "matching", "settlement"]
)
def test_the_order_does_not_matter(name, silence, lie):
    before, after = (
        models[name](traitors=1, conduct=conduct, max_steps=3, rng=1).run().outcome()
        for conduct in (f"{silence} + {lie}", f"{lie} + {silence}")
    )
    np.testing.assert_equal(before, after)


def test_a_trader_trades_only_until_its_crash():
    market = Market(traitors=3, conduct="crash(at=2) + random", periods=3, rng=1).run()
    traitors = set(market.traitors.tolist())
    has_traded = [any(traitors & set(deal.parties) for deal in market.period(period)) for period in (1, 2, 3)]
    assert has_traded == [True, True, False]


def test_a_later_quote_lets_no_silent_agent_make_a_deal():
    model, society = mesa.Model(), accord.Society(network="path(n=2)", rng=1)
    endings = []
    for buyer, seller in [(mesa.Agent(model), mesa.Agent(model)), society.at]:
        seller.conduct = "silent + stubborn(value=8)"
        endings.append(accord.bargain(buyer, seller, value=100, cost=20).ending)
    assert endings == ["left", "left"]


def test_a_silent_server_moves_no_average():
    def measure_error(conduct):
        model = models["price-ledger"](mechanism="averaging", traitors=2, conduct=conduct, rng=1)
        return model.run().outcome()["price_error"]

    assert measure_error("silent + extreme") == measure_error("silent") < measure_error("extreme")
