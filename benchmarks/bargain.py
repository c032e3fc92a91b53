"""The processor time of `accord.bargain` in a plain Mesa model, against a nested `Negotiation` with the same deal."""

from collections.abc import Iterator
from functools import partial

import accord
import mesa
import numpy as np
from accord.models import Negotiation

from ._timing import fastest

LIMITS = np.random.default_rng(1).uniform((50, 0), (100, 50), (300, 2)).tolist()  # values and costs


def measure() -> Iterator[str]:
    for conduct in (None, "bluff"):
        called, nested = fastest(5, partial(_called, conduct), partial(_nested, conduct))
        yield (
            f"{conduct or 'honest'} seller: {called / len(LIMITS) * 1e6:.0f} us, {called / nested:.2f} times the "
            f"{nested / len(LIMITS) * 1e6:.0f} us of a nested Negotiation (target 0.2)"
        )


def _called(conduct: str | None) -> None:
    model = mesa.Model(rng=1)
    buyer, seller = mesa.Agent(model), mesa.Agent(model)
    seller.conduct = conduct
    for value, cost in LIMITS:
        accord.bargain(buyer, seller, value, cost, prices=(0, 100))


def _nested(conduct: str | None) -> None:
    lying = {} if conduct is None else {"traitors": 1, "placement": "last", "conduct": conduct}
    for value, cost in LIMITS:
        domain = {"name": "trade", "value": value, "cost": cost, "low": 0, "high": 100}
        Negotiation(domain=domain, rng=1, **lying).run()
