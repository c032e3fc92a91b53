"""A continuous double auction with 1,000 traders. Zero-intelligence traders are compared with plain Mesa agents.

The Mesa model is written in the usual way. Each agent has a method `shout`, which quotes a price. Open quotes are in
two heaps. The quotes of traders that have already traded are removed when they reach the top of a heap. Either all
agents shout in each round, in a new random order, or one random agent shouts at a time. Mesa's generator draws the
prices. In both programs, the values of the units are the same, and a trader stops after its deal. A deal leaves other
quotes valid, except in accord's open outcry. Rates are shouts per second of processor time, as medians of several runs.

After each shout, traders of the type ZIP need two random numbers each. The time that numpy takes to draw them shows how
fast the machine is. The last benchmark compares many small markets with the same number of Mesa models in
`mesa.batch_run`.
"""

from collections.abc import Callable, Iterator
from functools import partial
from heapq import heappop, heappush
from itertools import product
from math import ceil
from statistics import median
from time import process_time

import mesa
import numpy as np
from accord.experiments import sweep
from accord.models import Market
from accord.models.market.supply_demand import Schedules

from ._batch_run import run_batch
from ._timing import fastest

TRADERS, HIGH, SHOUTS, REPEATS = 1000, 200, 100_000, 5
LEARNING = 20_000  # shouts of traders that learn from each quote
RUNS, ROUNDS = 1000, 10  # small markets, and the number of shouts of each trader
SIZES = (100, 22)  # numbers of traders in small markets


def measure() -> Iterator[str]:
    """Yield the rates and their ratios."""
    peers = {name: _median(lambda turn=turn: _plain(turn)) for name, turn in TURNS.items()}
    for name, (rate, deals) in peers.items():
        yield f"Mesa, {name}: {rate:,.0f} shouts per second, {deals:.0f} deals"
    best = max(rate for rate, _ in peers.values())
    # compiles, because these traders need much time otherwise
    _own("continuous-double-auction", "zip", LEARNING)
    for name, institution in (
        ("order book", "continuous-double-auction(clear=false)"),
        ("open outcry", "continuous-double-auction"),
    ):
        rate, deals = _median(lambda institution=institution: _own(institution))
        yield (
            f"accord, {name}: {rate:,.0f} shouts per second (target 100,000), {deals:.0f} deals; {rate / best:.1f} "
            "times as fast as the faster Mesa model (target 3)"
        )

    rng = np.random.default_rng(1)
    for trader in ("zip", "gjerstad-dickhaut"):
        rate, deals = _median(lambda trader=trader: _own("continuous-double-auction", trader, LEARNING))
        [drawn] = fastest(REPEATS, lambda: [rng.random(2 * TRADERS) for _ in range(1000)])
        yield (
            f"accord, traders {trader}: {rate:,.0f} shouts per second (target 100,000), {deals:.0f} deals; a shout "
            f"takes {1e6 / rate:.1f} us, and numpy's {2 * TRADERS:,} random numbers {drawn * 1e3:.1f} us"
        )
    yield from small_markets()


def small_markets() -> Iterator[str]:
    """Yield the times of many small markets."""
    kinds = (("zip", _Learning, 2), ("zero-intelligence", _Plain, 50))
    for (trader, peer, runs), size in product(kinds, SIZES):
        _many(trader, size)  # compiles
        own, theirs = [], []
        for _ in range(REPEATS):
            ours, peers = fastest(1, partial(_many, trader, size), partial(_many_of_mesa, peer, size, runs))
            own.append(ours / RUNS)
            theirs.append(peers / runs)
        yield (
            f"{RUNS:,} markets with {size} traders {trader}: {median(own) * 1e3:.2f} ms for each run, and "
            f"{median(theirs) * 1e3:.2f} ms in mesa.batch_run; {median(theirs) / median(own):.1f} times as fast "
            "(target 10)"
        )


def _many(trader: str, size: int) -> None:
    valuation = f"uniform(buyers={size // 2}, sellers={size // 2}, low=0, high={HIGH})"
    settings = {"valuation": valuation, "trader": trader, "periods": 1, "shouts": size * ROUNDS, "tick": 1}
    sweep("market", settings, replicates=RUNS)


def _many_of_mesa(model: type[mesa.Model], size: int, runs: int) -> None:
    run_batch(lambda run: model(traders=size), runs, ROUNDS)


def _median(run: Callable[[], tuple[float, int]]) -> tuple[float, float]:
    runs = [run() for _ in range(REPEATS)]
    return median(rate for rate, _ in runs), median(deals for _, deals in runs)


def _limits(traders: int = TRADERS) -> list[int]:
    return [(37 * number) % (HIGH + 1) for number in range(traders)]


def _own(institution: str, trader: str = "zero-intelligence", shouts: int = SHOUTS) -> tuple[float, int]:
    limits, half = _limits(), TRADERS // 2
    schedules = Schedules(
        tuple((each,) for each in limits[:half]), tuple((each,) for each in limits[half:]), 0, HIGH
    )
    settings = {"periods": 1, "shouts": shouts, "tick": 1, "rng": 1}
    model = Market(valuation=schedules, institution=institution, trader=trader, **settings)
    start = process_time()
    model.run()
    return model.session.shouted / (process_time() - start), len(model.deals)


def _plain(turn: "Callable[[_Plain], None]") -> tuple[float, int]:
    model = _Plain()
    start = process_time()
    while model.shouts < SHOUTS:
        turn(model)
    return model.shouts / (process_time() - start), len(model.deals)


class _Trader(mesa.Agent):  # type: ignore[misc]
    def __init__(self, model: "_Plain", limit: int, buys: bool) -> None:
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
    trader = _Trader

    def __init__(self, traders: int = TRADERS, rng: int = 1) -> None:
        super().__init__(rng=rng)
        self.shouts, self.bids, self.asks, self.deals = 0, [], [], []
        self.traders = [
            self.trader(self, limit, at < traders // 2) for at, limit in enumerate(_limits(traders))
        ]
        self.datacollector = mesa.DataCollector(model_reporters={"deals": lambda model: len(model.deals)})

    def step(self) -> None:
        _shuffled(self)
        self.datacollector.collect(self)

    def trade(self, buyer: _Trader, seller: _Trader, price: int) -> None:
        buyer.done = seller.done = True
        self.deals.append((buyer.unique_id, seller.unique_id, price))


class _Learner(_Trader):
    """A trader of the type ZIP in open outcry. It learns by the rules of `accord.agents.market.traders.zip`."""

    def __init__(self, model: "_Learning", limit: int, buys: bool) -> None:
        super().__init__(model, limit, buys)
        self.sign = -1 if buys else 1
        self.margin = self.sign * model.random.uniform(0.05, 0.35)
        self.rate, self.momentum = model.random.uniform(0.1, 0.5), model.random.uniform(0, 0.1)
        self.moving = 0.0

    def shout(self) -> None:
        if self.done:
            return
        model = self.model
        model.shouts += 1
        price = self.sign * ceil(self.sign * self.limit * (1 + self.margin))
        standing, rival = model.best[not self.buys], model.best[self.buys]
        taken = standing is not None and self.sign * (standing[0] - price) >= 0
        if taken:
            price, other = standing
            model.trade(self, other, price)
            model.best = [None, None]
        elif rival is None or self.sign * (rival[0] - price) > 0:
            model.best[self.buys] = price, self
        bid = self.buys != taken
        for each in model.traders:
            each.hear(price, bid, taken)

    def hear(self, price: int, bid: bool, taken: bool) -> None:
        sign, own = self.sign, self.limit * (1 + self.margin)
        more = sign * (own - price)
        if taken and more <= 0:
            up = sign
        elif (self.buys == bid) != taken and more >= 0 and not self.done:
            up = -sign
        else:
            return
        draw = self.model.random.random
        target = price * (1 + up * 0.05 * draw()) + up * 0.05 * draw()
        self.moving = self.momentum * self.moving + (1 - self.momentum) * self.rate * (target - own)
        margin = (own + self.moving) / max(self.limit, 1) - 1
        self.margin = max(margin, 0.0) if sign > 0 else min(max(margin, -1.0), 0.0)


class _Learning(_Plain):
    trader = _Learner

    def __init__(self, traders: int = TRADERS, rng: int = 1) -> None:
        super().__init__(traders, rng)
        self.best = [None, None]  # the best ask and the best bid, with their owners


def _shuffled(model: _Plain) -> None:
    model.agents.shuffle_do("shout")


def _drawn(model: _Plain) -> None:
    model.random.choice(model.traders).shout()


TURNS = {"rounds in random order": _shuffled, "one random agent at a time": _drawn}
