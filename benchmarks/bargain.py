"""The processor time of `accord.bargain` in a plain Mesa model, against two other ways to reach the same prices.

One is the loop that a user of Mesa would write, which checks and records nothing. The other is a nested `Negotiation`.
"""

from collections.abc import Iterator
from functools import partial
from math import ceil, floor

import accord
import mesa
import numpy as np
from accord.models import Negotiation

from ._timing import fastest

LIMITS = np.random.default_rng(1).uniform((50, 0), (100, 50), (300, 2)).tolist()  # values and costs


def measure() -> Iterator[str]:
    for prices in ((0, 100), None):
        assert np.allclose(np.array(_called(None, prices), float), _looped(prices), equal_nan=True)
        called, looped = fastest(15, partial(_called, None, prices), partial(_looped, prices))
        yield (
            f"{prices=}: {called / len(LIMITS) * 1e6:.0f} us, {called / looped:.2f} times the "
            f"{looped / len(LIMITS) * 1e6:.0f} us of a plain loop (target 3)"
        )
    for conduct in (None, "bluff"):
        called, nested = fastest(5, partial(_called, conduct), partial(_nested, conduct))
        yield (
            f"{conduct or 'honest'} seller: {called / len(LIMITS) * 1e6:.0f} us, {called / nested:.2f} times the "
            f"{nested / len(LIMITS) * 1e6:.0f} us of a nested Negotiation (target 0.2)"
        )


def _called(conduct: str | None, prices: tuple[float, float] | None = (0, 100)) -> list[float]:
    model = mesa.Model(rng=1)
    buyer, seller = mesa.Agent(model), mesa.Agent(model)
    seller.conduct = conduct
    return [accord.bargain(buyer, seller, value, cost, prices=prices).price for value, cost in LIMITS]


def _looped(prices: tuple[float, float] | None) -> list[float]:
    return [_haggle(value, cost, *(prices or (cost, value))) for value, cost in LIMITS]


def _haggle(value: float, cost: float, low: float, high: float, deadline: int = 100) -> float:
    step, offer = (high - low) / 100, 0
    for number in range(1, deadline + 1):
        conceded = (number / deadline) ** 5
        if number % 2:
            own = ceil(100 - (high - cost) * conceded / step)
            if offer >= own:
                return low + offer * step
        else:
            own = floor((value - low) * conceded / step)
            if offer <= own:
                return low + offer * step
        offer = own
    return np.nan


def _nested(conduct: str | None) -> None:
    lying = {} if conduct is None else {"traitors": 1, "placement": "last", "conduct": conduct}
    for value, cost in LIMITS:
        domain = {"name": "trade", "value": value, "cost": cost, "low": 0, "high": 100}
        Negotiation(domain=domain, rng=1, **lying).run()
