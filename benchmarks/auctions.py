"""The processor time of a period in a sealed auction with two bidders, and the memory of long runs."""

import tracemalloc
from collections.abc import Iterator
from functools import partial
from itertools import product

from accord.models import Market
from accord.models.market.supply_demand import Schedules
from accord.models.seeds import Seed

from ._timing import fastest

PERIODS = 2000
BIDDERS = Schedules(values=((1,), (1,)), costs=((0,),), low=0, high=1)
INSTITUTIONS = ("first-price", "second-price")
TRADERS = ("zero-intelligence", "truthful", "q-learning")


def measure() -> Iterator[str]:
    works = {", ".join(case): partial(_play, *case, PERIODS) for case in product(INSTITUTIONS, TRADERS)}
    for case, seconds in zip(works, fastest(3, *works.values()), strict=True):
        yield f"{case}: {seconds / PERIODS * 1e6:.0f} us for a period"
    short, long = map(_peak, (20_000, 100_000))
    yield f"100,000 periods without steps: {long / 1e6:.1f} MB, {long / short:.2f} times that of 20,000 (target 1)"


def _peak(periods: int) -> int:
    tracemalloc.start()
    _play("first-price", "q-learning", periods)
    _, peak = tracemalloc.get_traced_memory()
    tracemalloc.stop()
    return peak


def _play(institution: str, trader: str, periods: int) -> None:
    market = {"valuation": BIDDERS, "institution": institution, "trader": trader, "sellers": "truthful"}
    Market.run_many(Market.Scenario(**market, tick=0.05, periods=periods, max_steps=periods), [Seed(1)], ())
