"""A continuous double auction with 1,000 traders. Zero-intelligence traders are compared with plain Mesa agents.

The Mesa model is written in the usual way. Each agent has a method `shout`, which quotes a price. Open quotes are in
two heaps. The quotes of traders that have already traded are removed when they reach the top of a heap. All agents
shout in each round, in a new random order. In both programs, the values of the units are the same, a trader stops after
its deal, and a deal leaves the other quotes valid. The times leave out the creation of the models.

A second comparison shows what traitors and networks cost. It times sweeps of the default market with ZIP traders, with
two traitors or on a network, against the same market without either. All sweeps record their deals, so that none
simulates its runs in a batch. The traitors of `bluff` and `breach` stay in the compiled loop of a public market.
Networks and false quotes need the loop for local quotes, which pauses whenever a liar speaks or a deal is made.
"""

from collections.abc import Iterator
from functools import partial
from heapq import heappop, heappush

import accord
import mesa
from accord.models import Market
from accord.models.market.supply_demand import Schedules

from ._turns import Work, compare_times

TRADERS, HIGH, SHOUTS = 1000, 200, 100_000
REPLICATES = 10
NETWORK = "watts-strogatz(n=22, k=6, p=0.2)"
LIMITS = [(37 * number) % (HIGH + 1) for number in range(TRADERS)]


def measure() -> Iterator[str]:
    market = _create_market().run()
    plain = _Plain()
    plain.run()
    yield f"deals: {len(market.deals)} in accord, and {len(plain.deals)} in plain Mesa"

    ours = Work(Market.run, _create_market, units=market.session.shouted)
    theirs = Work(_Plain.run, _Plain, units=plain.shouts)
    yield compare_times("a shout", ours, theirs)

    honest = Work(partial(_sweep_zip_traders, traitors=0), units=REPLICATES)
    for conduct in ("bluff", "breach", "equivocating", "random"):
        disturbed = Work(partial(_sweep_zip_traders, traitors=2, conduct=conduct), units=REPLICATES)
        yield compare_times(f"a run of ZIP traders with {conduct}", disturbed, honest)

    linked = Work(partial(_sweep_zip_traders, network=NETWORK), units=REPLICATES)
    yield compare_times("a run of ZIP traders on a network", linked, honest)


def _sweep_zip_traders(**factors: int | str) -> None:
    factors["trader"] = "zip"
    accord.sweep("market", factors, replicates=REPLICATES, record=("deals",), seed=1, progress=False)


def _create_market() -> Market:
    units = tuple((limit,) for limit in LIMITS)
    return Market(
        valuation=Schedules(units[: TRADERS // 2], units[TRADERS // 2 :], 0, HIGH),
        institution="continuous-double-auction(clear=false)",
        trader="zero-intelligence",
        periods=1,
        shouts=SHOUTS,
        tick=1,
        rng=1,
    )


class _Trader(mesa.Agent):  # type: ignore[misc]
    def __init__(self, model: _Plain, limit: int, buys: bool) -> None:
        super().__init__(model)
        self.limit, self.buys, self.done = limit, buys, False

    def shout(self) -> None:
        if self.done:
            return
        model = self.model
        model.shouts += 1
        if self.buys:
            price = int(model.random.random() * (self.limit + 1))
            while model.asks and model.asks[0][2].done:
                heappop(model.asks)
            if model.asks and model.asks[0][0] <= price:
                ask, _, seller = heappop(model.asks)
                model.trade(self, seller, ask)
            else:
                heappush(model.bids, (-price, model.shouts, self))
        else:
            price = self.limit + int(model.random.random() * (HIGH - self.limit + 1))
            while model.bids and model.bids[0][2].done:
                heappop(model.bids)
            if model.bids and -model.bids[0][0] >= price:
                bid, _, buyer = heappop(model.bids)
                model.trade(buyer, self, -bid)
            else:
                heappush(model.asks, (price, model.shouts, self))


class _Plain(mesa.Model):  # type: ignore[misc]
    def __init__(self) -> None:
        super().__init__(rng=1)
        self.shouts, self.bids, self.asks, self.deals = 0, [], [], []
        for number, limit in enumerate(LIMITS):
            _Trader(self, limit, buys=number < TRADERS // 2)

    def run(self) -> None:
        while self.shouts < SHOUTS:
            self.agents.shuffle_do("shout")

    def trade(self, buyer: _Trader, seller: _Trader, price: int) -> None:
        buyer.done = seller.done = True
        self.deals.append((buyer.unique_id, seller.unique_id, price))
