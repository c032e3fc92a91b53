"""Old names of the model of a market. The expected values come from the released commits."""

from types import SimpleNamespace

import numpy as np
import pytest


def opened(old):
    trader = old("models").Market.Scenario(trader="truthful").trader
    floor = old("models.floor").Floor(
        network=old("models").Averaging(network="complete(n=3)").network,
        public=True,
        worths=[[9.0, 4.0], [2.0], [6.0]],
        buys=np.array([True, False, False]),
        prices=(0.0, 10.0, 1.0),
        traders=(trader, trader),
        traitors=np.arange(0),
        conduct=old("agents.conducts.silent").Silent(),
        shouts=20,
        seed=old("models.seeds").Seed(1),
        catch=print,
    )
    floor.open()
    return floor


@pytest.mark.parametrize(
    ("name", "prices"),
    [
        ("call-auction", [5]),
        ("continuous-double-auction", [2]),
        ("posted-prices", [2]),
        ("second-price", [6, 2]),
    ],
)
def test_an_institution_trades_on_a_floor(old, name, prices):
    floor = opened(old)
    old("models.institutions").institutions[name]().trade(floor=floor)
    assert [deal.outcome for deal in floor.deals] == prices


@pytest.mark.parametrize(("constrained", "validity"), [((True, False), "held"), ((False, True), "violated")])
def test_an_account_constrains_each_side(old, constrained, validity):
    monitors, floor = old("models.market_monitors"), opened(old)
    floor.deal(0, 2, 5, makers=())
    account = monitors.MarketAccount(floor, [floor.deals], 1, False, 0.1, constrained, frozenset())
    statuses = [judgement.status for judgement in monitors.judged(account)]
    assert statuses[:6] == ["held", "inconclusive", validity, "held", "violated", "held"]
    assert account.floor is floor


def test_results_take_the_parts_of_a_benchmark(old):
    results = old("models.market.results").Results
    deals = np.array([4.0, 7.0, 6.0]), np.array([[2, 1]]), np.array([[[3.0, 1.0], [5.0, 4.0]]])
    theory = {"due": np.array([[4.0, 2.0]]), "price": np.array([5.0]), "surplus": np.array([6.0])}
    shouted = np.array([11])
    for made in (results(*deals, *theory.values(), shouted), results(*deals, **theory, shouted=shouted)):
        outcomes = made.outcomes()
        names = "efficiency", "equilibrium_price", "alpha", "profit_dispersion", "shouts_made"
        assert [outcomes[name][0] for name in names] == pytest.approx([0.75, 5, 28.284271, 1.2905694, 11])
        assert made.step_columns()["efficiency"][0, 1:] == pytest.approx([4 / 6, 5 / 6])
        assert (made.due.tolist(), made.price.tolist(), made.surplus.tolist()) == ([[4, 2]], [5], [6])


def test_the_mean_price_weighs_periods_by_their_quantity(old):
    prices, quantities = np.array([[2.0, 6.0], [1.0, 4.0]]), np.array([[3, 1], [0, 0]])
    benchmark = old("models.market.results").Benchmark(None, prices, quantities, None, None)
    assert benchmark.mean_price().tolist() == [3, 2.5]


def test_offers_take_what_was_told(old):
    offers, links = old("models.balanced").offers, SimpleNamespace(worths=np.full(2, 10.0), reverse=[1, 0])
    assert offers(links, told=np.array([1.0, 4.0])).tolist() == [6.5, 3.5]
