"""Averaging with momentum: the rates of second-order diffusion."""

import math

import numpy as np
import pytest
from accord.agents.opinions.rules.momentum import Momentum
from accord.analysis.theory.spectral import momentum_rate, spectral_rate
from accord.models import Averaging

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(("network", "rate"), [("petersen", 0.225148), ("grid(rows=4, columns=4)", 0.546918)])
def test_known_rates(network: str, rate: float) -> None:
    settings = {"network": network, "weights": "best-constant", "tolerance": 1e-12, "rng": 1}
    rho = spectral_rate(Averaging(**settings).matrix)
    assert momentum_rate(rho) == pytest.approx(rate, abs=1e-6)
    model = Averaging(rule=Momentum(omega=2 / (1 + math.sqrt(1 - rho**2))), **settings)
    decay = []
    for _ in range(14):
        before = model.disagreement
        model.step()
        decay.append(model.disagreement / before)
    # the disagreement is about k rate^k, so the factor approaches the rate from above
    assert np.mean(decay[-4:]) == pytest.approx(rate * 13 / 12, rel=0.08)
    assert model.verdict.average == "held"


def test_the_slowest_mode_of_the_karate_club_decays_at_the_known_rate() -> None:
    rate = 0.723059
    settings = {"network": "karate", "weights": "best-constant", "tolerance": 1e-12, "rng": 1}
    values, vectors = np.linalg.eigh(Averaging(**settings).matrix.toarray())
    rho, slowest = values[-2], vectors[:, -2]  # the greatest eigenvalue is 1
    assert rho == pytest.approx(0.949635, abs=1e-6)
    assert momentum_rate(rho) == pytest.approx(rate, abs=1e-6)
    model = Averaging(rule=Momentum(omega=2 / (1 + math.sqrt(1 - rho**2))), initial=slowest, **settings)
    for step in range(1, 31):
        model.step()
        # the characteristic equation has the double root `rate`, and both initial values are the same
        assert model.disagreement == pytest.approx((1 + (1 - rate) * step) * rate**step, rel=1e-4)


def test_it_is_faster_than_averaging_on_a_long_path() -> None:
    settings = {"network": "path(n=20)", "tolerance": 1e-3, "rng": 1}
    fast = Averaging(rule="momentum(omega=1.75)", **settings).run()
    assert fast.verdict.agreement == "held"
    assert fast.clock < Averaging(rule="linear", **settings).run().clock / 3


def test_a_run_does_not_end_while_opinions_only_pause() -> None:
    # on a complete network, the second step changes no opinion, but the third one does
    model = Averaging(rule="momentum", network="complete(n=10)", rng=1)
    states = [model.opinions.copy()]
    for _ in range(3):
        model.step()
        states.append(model.opinions.copy())
    assert states[2] == pytest.approx(states[1])
    assert states[3] != pytest.approx(states[2])
    assert model.run().verdict.agreement == "held"


def test_plays() -> None:
    assert Momentum(omega=1)(0.0, [1.0, 3.0], [0.25, 0.25], previous=9.0) == 1
    assert Momentum(omega=1.5)(0.0, [1.0, 3.0], [0.25, 0.25], previous=-1.0) == 2
