"""An averaging step of a million parties, with its records and its verdict, compared with the matrix product alone."""

from collections.abc import Iterator

from accord.models import Averaging
from accord.models.networks import weights

from ._turns import Work, compare_times

SPEC = "erdos-renyi(n=1000000, p=1e-5, connected=any, seed=1)"


def measure() -> Iterator[str]:
    model = Averaging(network=SPEC, weights="metropolis", tolerance=1e-300, max_steps=10_000, rng=1)
    matrix = weights(model.network, "metropolis")
    opinions = model.opinions.copy()
    yield compare_times("a step", Work(model.step), Work(lambda: matrix @ opinions))
    assert model.running
