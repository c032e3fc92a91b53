"""A round of averaging in price-ledger, compared with a sparse matrix product that has one column for each deal.

A tenth of the servers lie. The time of a round is that of a whole run, divided by its rounds. It includes the
negotiations, but not the creation of the model.
"""

from collections.abc import Iterator

import numpy as np
from accord.models import PriceLedger

from ._turns import Work, compare_times


def measure() -> Iterator[str]:
    model = _create_model().run()
    matrix = model.network.adjacency
    opinions = np.ascontiguousarray(model.guesses)
    ours = Work(PriceLedger.run, _create_model, units=model.clock)
    yield compare_times("a round of 100,000 servers", ours, Work(lambda: matrix @ opinions))


def _create_model() -> PriceLedger:
    network = "random-regular(n=100000, d=4)"
    return PriceLedger(
        mechanism="averaging", network=network, witnesses=100, traitors=10_000, pairs=3, max_steps=200, rng=1
    )
