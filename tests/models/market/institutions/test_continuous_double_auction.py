"""Gode and Sunder's traders without intelligence, and Cliff's answer to them."""

from typing import Any, ClassVar

import numpy as np
import pytest
from accord.agents.market.traders import Mind, Seats, Shout, Unlearning
from accord.agents.market.traders.truthful import Truthful
from accord.models import Market
from accord.models.market.supply_demand import Schedules, equilibrium

pytestmark = pytest.mark.quick

PRINTED = {True: [99.9, 99.2, 99.0, 98.2, 97.1], False: [90.0, 90.0, 76.7, 48.8, 86.0]}
RUNS = 12


def market(**parameters: Any) -> Market:
    return Market(**{"rng": 1, "tick": 1, **parameters}).run()


def efficiency(number: int, constrained: bool, runs: int = RUNS, **but: Any) -> list[float]:
    return [
        100
        * market(
            valuation=f"gode-sunder(market={number})",
            trader=f"zero-intelligence(constrained={constrained})",
            replicate=replicate,
            **{"periods": 1, "shouts": 2000, **but},
        ).outcome()["efficiency"]
        for replicate in range(runs)
    ]


@pytest.mark.parametrize(("number", "expected"), list(enumerate([99.9, 99.8, 99.6, 99.5, 96.9], 1)))
@pytest.mark.slow
def test_constrained_traders_of_gode_and_sunder(number: int, expected: float) -> None:
    # Gode, Sunder 1993, table 2: 99.9 99.2 99.0 98.2 97.1; a plain double auction with 2000 shouts makes the numbers
    # expected here, of 60 runs, standard error up to 0.1. Both are uncertain; one in a thousand would be farther off.
    found = efficiency(number, constrained=True)
    error = np.hypot(np.std(found, ddof=1) / RUNS**0.5, 0.1)
    assert abs(np.mean(found) - expected) < 3.9 * error
    assert abs(np.mean(found) - PRINTED[True][number - 1]) < 1.5 + 3.9 * error


@pytest.mark.parametrize(("number", "expected"), list(enumerate([90.0, 90.0, 76.7, 48.8, 86.7], 1)))
def test_unconstrained_traders_trade_everything(number: int, expected: float) -> None:
    # Gode, Sunder 1993, table 2: 90.0 90.0 76.7 48.8 86.0; determined by the schedules where every unit is traded
    for found in efficiency(number, constrained=False, runs=2):
        assert round(found, 1) == expected


def test_few_shouts_leave_gains_unmade() -> None:
    # the known trap: the number of shouts decides the level
    few = [np.mean(efficiency(number, constrained=True, runs=5, shouts=100)) for number in range(1, 6)]
    assert max(few) < 90


@pytest.mark.parametrize("clear", [True, False])
@pytest.mark.parametrize(
    ("kind", "mean"),
    [("symmetric", 200), ("flat-supply", 233.3), ("excess-demand", 125), ("excess-supply", 260)],
)
@pytest.mark.slow
def test_without_wits_prices_miss_the_equilibrium_where_schedules_are_lopsided(
    kind: str, mean: float, clear: bool
) -> None:
    # Cliff 1997: the mean price of ZI-C is 200, 233.3, 125 and 260 where a bid and an ask happen to be the same, while
    # the equilibrium price is 200. In a book the best of several quotes meets, so that they miss it by less, but the
    # same way.
    prices = np.array(
        [
            market(
                valuation=f"cliff(kind={kind})",
                institution=f"continuous-double-auction(clear={clear})",
                periods=3,
                shouts=600,
                replicate=replicate,
            ).outcome()["price"]
            for replicate in range(10)
        ]
    )
    error = prices.std(ddof=1) / len(prices) ** 0.5
    if kind == "symmetric":
        assert abs(prices.mean() - 200) < 4.8 * error  # but for once in a thousand, Student's t
    else:
        assert np.sign(mean - 200) * (prices.mean() - 200) > 4.8 * error
        assert abs(prices.mean() - 200) < abs(mean - 200)


@pytest.mark.parametrize("kind", ["symmetric", "flat-supply"])
def test_learners_of_cliff_find_the_equilibrium_within_four_days(kind: str) -> None:
    # Cliff 1997: ZIP converges to 200 within about four days: from then on it is there but for a percent and for chance
    steps = [
        market(
            valuation=f"cliff(kind={kind})", trader="zip", periods=4, shouts=500, replicate=replicate
        ).step_columns()
        for replicate in range(6)
    ]
    prices, alphas = (np.array([each[name][1:] for each in steps]) for name in ("price", "alpha"))
    error = prices[:, 3].std(ddof=1) / 6**0.5
    assert abs(prices[:, 3].mean() - 200) < 2 + 3.9 * error
    assert alphas[:, 3].mean() < alphas[:, 0].mean() / 2


@pytest.mark.parametrize(
    ("trader", "learns"), [("zip", True), ("gjerstad-dickhaut", True), ("zero-intelligence", False)]
)
@pytest.mark.slow
def test_smiths_alpha_falls_if_traders_learn(
    monkeypatch: pytest.MonkeyPatch, trader: str, learns: bool
) -> None:
    # The compiled form of this trader makes the same deals, and takes long to compile.
    monkeypatch.setattr("accord.agents.market.traders.gjerstad_dickhaut._Beliefs.form", lambda self: None)

    # Smith 1962, chart 1: the coefficient of convergence falls from period to period
    alphas = np.array(
        [
            market(trader=trader, tick=0.01, periods=4, shouts=150, replicate=replicate).step_columns()[
                "alpha"
            ][1:]
            for replicate in range(6)
        ]
    )
    first, last = alphas[:, 0].mean(), alphas[:, 2:].mean()
    assert (last < 0.6 * first) == learns


def test_orders_never_lose_and_deals_are_at_the_earlier_price() -> None:
    # a true bid at 9 stands, then asks at 1 take it; or the other way round
    schedules = Schedules(((9.0,),), ((1.0,),), 0.0, 10.0)
    prices = {
        market(valuation=schedules, trader="truthful", periods=1, rng=seed).deals[0].outcome
        for seed in range(20)
    }
    assert prices == {1.0, 9.0}


def test_on_a_path_only_neighbours_deal() -> None:
    model = market(valuation="smith", tick=0.25, network="path(n=22)", shouts=500)
    assert model.deals
    assert all(abs(buyer - seller) == 1 for buyer, seller in (deal.parties for deal in model.deals))
    assert model.outcome()["efficiency"] < 1


def test_only_traders_with_units_left_have_turns() -> None:
    schedules = Schedules(((9.0,),) * 50, ((1.0,),) * 50, 0.0, 10.0)
    row = market(valuation=schedules, trader="truthful", periods=1, shouts=2000).outcome()
    # the last two need three shouts on average; drawn among all a hundred they would need a hundred and fifty
    assert row["trades"] == 50
    assert row["shouts_made"] < 300


class Listening:
    """Hears, and remembers all."""

    def __init__(self, trader: Unlearning) -> None:
        self.prices = trader.prices
        self.heard: list[Shout] = []

    def hear(self, shout: Shout) -> None:
        self.heard.append(shout)


class Listener(Truthful):
    """Names the truth, and listens."""

    learns: ClassVar[bool] = True

    def mind(self, seats: Seats, rng: np.random.Generator) -> Mind:
        """Return a mind that remembers."""
        return Listening(self)


@pytest.mark.parametrize("network", [None, "ring(n=22)"])
def test_every_quote_is_heard_once_left_or_taken(network: str | None) -> None:
    model = market(trader=Listener(), network=network, tick=0.25, periods=1, shouts=100)
    heard = model.session.population.all[0].heard
    assert sum(shout.taken for shout in heard) == len(model.deals) > 0
    # each shout is heard as it is left, but for those that take a quote, of which the taken quote is heard
    assert len(heard) == model.outcome()["shouts_made"]
    for shout in heard:
        if network is not None and not shout.taken:
            expected = {shout.party, *model.network.neighbours(shout.party).tolist()}
            assert set(shout.hearers.tolist()) == expected


def test_the_period_ends_when_a_side_has_nothing_left() -> None:
    schedules = Schedules(((9.0,),), ((1.0,), (2.0,)), 0.0, 10.0)
    model = market(valuation=schedules, trader="truthful", periods=1, shouts=100_000)
    assert len(model.deals) == 1
    assert model.outcome()["shouts_made"] < 100
    assert equilibrium(schedules).quantity == 1


def test_the_shouts_are_those_that_were_made() -> None:
    row = market(valuation=Schedules(((1.0,),), ((9.0,),), 0.0, 10.0), periods=2, shouts=1500).outcome()
    assert row["shouts_made"] == 3000
    assert row["trades"] == 0
