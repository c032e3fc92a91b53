"""A synchronous averaging step, compared with plain Mesa agents."""

from collections.abc import Iterator
from functools import partial

import mesa
import numpy as np
from accord.models import Averaging
from accord.models.networks import network, weights
from scipy.sparse import csr_array

from ._turns import Work, compare_times

STEPS = 50
SPEC = "random-regular(n=10000, d=8, seed=1)"


class Averager(mesa.Agent):
    """An agent that averages over its neighbours, written as in Mesa's tutorials."""

    def __init__(self, model: mesa.Model, opinion: float) -> None:
        super().__init__(model)
        self.opinion = self.next = opinion
        self.neighbours: list[tuple[Averager, float]] = []

    def look(self) -> None:
        self.next = self.opinion + sum(w * (other.opinion - self.opinion) for other, w in self.neighbours)

    def move(self) -> None:
        self.opinion = self.next


class Crowd(mesa.Model):
    def __init__(self, opinions: np.ndarray, matrix: csr_array) -> None:
        super().__init__(rng=1)
        people = [Averager(self, opinion) for opinion in opinions]
        for i, person in enumerate(people):
            row = slice(matrix.indptr[i], matrix.indptr[i + 1])
            pairs = zip(matrix.indices[row], matrix.data[row], strict=True)
            person.neighbours = [(people[j], float(w)) for j, w in pairs if j != i]

    def step(self) -> None:
        self.agents.do("look")
        self.agents.do("move")


def _create_model() -> Averaging:
    return Averaging(network=SPEC, tolerance=1e-300, max_steps=100_000, rng=1)


def _make_steps(model: Averaging | Crowd) -> None:
    for _ in range(STEPS):
        model.step()
    assert model.running


def measure() -> Iterator[str]:
    matrix = weights(network(SPEC), "metropolis")
    opinions = np.random.default_rng(1).random(matrix.shape[0])
    ours = Work(_make_steps, _create_model, units=STEPS)
    theirs = Work(_make_steps, partial(Crowd, opinions, matrix), units=STEPS)
    yield compare_times("a step of 10,000 parties with 8 neighbours", ours, theirs)
