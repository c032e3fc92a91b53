"""Push-sum: the exact decay of the potential of Kempe et al. (2003), and the average on directed networks."""

import numpy as np
import pytest
from accord.agents.conducts import conducts
from accord.agents.opinions.rules import rules
from accord.models import Averaging
from accord.models.networks import network
from accord.models.networks.schemes import schemes
from accord.models.opinions.engine import Opinions
from accord.models.opinions.setup import Setting

pytestmark = pytest.mark.quick


def potential(n: int, seed: int, steps: int) -> list[float]:
    """Return the potential, the variance of the contributions of each party's first opinion, after each step.

    Run j starts with the opinion 1 at party j and 0 elsewhere. All runs use the same random numbers.
    """
    graph = network(f"complete(n={n})")
    matrix, nobody = schemes.choose("metropolis").matrix(graph), np.zeros(0, dtype=np.intp)
    starts = [
        Setting(graph, matrix, row, nobody, np.random.default_rng(0), np.random.default_rng(seed))
        for row in np.eye(n)
    ]
    engine = Opinions(starts, rules.choose("push-sum"), conducts.choose("silent"))
    found = []
    for step in range(1, steps + 1):
        engine.step(step)
        mass = engine.mass  # by party and run
        assert mass is not None
        assert mass.sum(axis=0) == pytest.approx(n)
        contributions = mass * engine.now
        assert contributions.sum(axis=0) == pytest.approx(1)
        found.append(float(((contributions - mass / n) ** 2).sum()))
    return found


@pytest.mark.slow
@pytest.mark.parametrize(("n", "factor"), [(10, 0.475), (50, 0.495)])
def test_potential_decays_by_an_exact_factor(n: int, factor: float) -> None:
    assert factor == 1 / 2 - 1 / (4 * n)
    first = np.array([potential(n, seed, 1)[0] for seed in range(100)]) / (n - 1)
    # a correct model fails with a probability of 1e-4
    assert abs(first.mean() - factor) < 3.9 * first.std() / np.sqrt(len(first))


def test_a_directed_network_agrees_on_the_average() -> None:
    model = Averaging(
        network="erdos-renyi(n=30, p=0.15, directed=true, connected=strong)", rule="push-sum", rng=1
    )
    mean = model.opinions.mean()
    model.run()
    assert model.recorded().run["value"] == pytest.approx(mean, abs=1e-6)
    linear = Averaging(model.scenario.but(rule="linear"), rng=1).run()
    assert abs(linear.recorded().run["value"] - mean) > 1e-3
