"""A call auction of traders with their own `name_price`, compared with the same market in plain Mesa."""

from collections.abc import Iterator
from functools import partial
from math import ceil, floor
from typing import Any

import mesa
from accord.agents import Dealer
from accord.models import Market

from ._turns import Work, compare_times

PERIODS = 50
SHARE, TICK = 0.1, 0.01


class Shader(Dealer):
    gain = 0.0

    def name_price(self, turn: Any) -> float:
        return float(turn.value + SHARE * ((turn.low if turn.buys else turn.high) - turn.value))

    def remember_deal(self, deal: Any) -> None:
        self.gain += deal.gain


class PlainShader(mesa.Agent):
    def __init__(self, model: mesa.Model, value: float, buys: bool) -> None:
        super().__init__(model)
        self.value, self.buys, self.gain = value, buys, 0.0

    def submit(self) -> None:
        model = self.model
        price = float(self.value + SHARE * ((model.low if self.buys else model.high) - self.value))
        if self.buys:
            model.bids.append((floor(price / TICK + 1e-6), self))
        else:
            model.asks.append((ceil(price / TICK - 1e-6), self))

    def remember_deal(self, price: float) -> None:
        self.gain += self.value - price if self.buys else price - self.value


class Plain(mesa.Model):
    """The market of a `Market` before its first period. Like that, it records deals, prices and gains."""

    def __init__(self, low: float, high: float, traders: list[tuple[int, bool]]) -> None:
        super().__init__(rng=1)
        self.low, self.high = low, high
        for ticks, buys in traders:
            PlainShader(self, ticks * TICK, buys)
        self.deals: list[tuple[int, int, float]] = []
        self.datacollector = mesa.DataCollector({"price": "price"}, {"gain": "gain"})

    def step(self) -> None:
        self.bids: list[Any] = []
        self.asks: list[Any] = []
        self.agents.shuffle_do("submit")
        bids = sorted(self.bids, key=lambda order: -order[0])
        asks = sorted(self.asks, key=lambda order: order[0])
        count = sum(bid >= ask for (bid, _), (ask, _) in zip(bids, asks, strict=True))
        low, high = max(asks[count - 1][0], bids[count][0]), min(bids[count - 1][0], asks[count][0])
        self.price = round((low + high) / 2) * TICK
        for (_, buyer), (_, seller) in zip(bids[:count], asks, strict=False):
            buyer.remember_deal(self.price)
            seller.remember_deal(self.price)
            self.deals.append((buyer.unique_id, seller.unique_id, self.price))
        self.datacollector.collect(self)

    def run(self) -> None:
        for _ in range(PERIODS):
            self.step()


def _create_market() -> Market:
    valuation = "uniform(buyers=500, sellers=500)"
    return Market(valuation=valuation, institution="call-auction", trader=Shader, periods=PERIODS, rng=1)


def measure() -> Iterator[str]:
    market = _create_market()
    roles = zip(market.session.claims, market.session.buys.tolist(), strict=True)
    traders = [(ticks, buys) for (ticks,), buys in roles]
    create_plain = partial(Plain, market.schedules.low, market.schedules.high, traders)
    plain = create_plain()
    market.run()
    plain.run()
    assert [round(deal.outcome, 6) for deal in market.deals] == [round(deal[2], 6) for deal in plain.deals]

    ours = Work(Market.run, _create_market, units=PERIODS)
    theirs = Work(Plain.run, create_plain, units=PERIODS)
    yield compare_times("a period of 1,000 traders", ours, theirs)
