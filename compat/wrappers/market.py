"""Old names of the model of a market."""

from collections.abc import Callable, Sequence
from operator import attrgetter
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...models.deals.deal import Deal
from ...models.market.judge import Account
from ...models.market.results import Benchmark, Results, Values
from ...models.market.session import Session

due = property(lambda results: results.benchmark.due[:, 0])
price = property(lambda results: results.benchmark.price[:, 0])
surplus = property(lambda results: results.benchmark.surplus[:, 0])


class MarketAccount(Account):
    """The facts that the judge needs. `constrained` has one value for all buyers, and one for all sellers."""

    floor = property(attrgetter("session"))

    def __init__(
        self,
        floor: Session,
        periods: Sequence[Sequence[Deal]],
        planned: int,
        running: bool,
        tolerance: float,
        constrained: tuple[bool, bool],
        traitors: frozenset[int],
    ) -> None:
        by_trader = np.where(floor.buys, *constrained).tolist()
        super().__init__(floor, periods, planned, running, tolerance, by_trader, traitors)


def results(
    initialise: Callable[..., None],
    self: Results,
    paid: Values,
    trades: NDArray[np.intp],
    gained: Values,
    due: Values,
    price: Values,
    surplus: Values,
    shouted: NDArray[np.intp],
) -> None:
    """Create the results of runs with one equilibrium each. The equilibrium quantity and the revenue are NaN."""
    unknown: Any = np.full((len(price), 1), np.nan)
    benchmark = Benchmark(due[:, None], price[:, None], unknown, surplus[:, None], surplus[:, None])
    initialise(self, paid, trades, gained, benchmark, shouted, unknown[:, 0])


def mean_price(self: Benchmark) -> Values:
    """Return the mean price of all units, (runs,); without any units, the mean price of the periods."""
    if self.price.shape[1] == 1:
        return self.price[:, 0]
    weights = self.quantity + ~self.quantity.any(axis=1, keepdims=True)
    mean: Values = np.average(self.price, axis=1, weights=weights)
    return mean
