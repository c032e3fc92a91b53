"""Links with delays, compared with a larger linear system without delays."""

import numpy as np
import pytest
from accord.core.errors import InputError
from accord.models import Averaging


def test_delays_are_those_of_an_augmented_system() -> None:
    model = Averaging(network="delayed(of=petersen, low=0, high=3, seed=1)", tolerance=1e-9, rng=1)
    n, weights, delays = 10, model.matrix.toarray(), np.zeros((10, 10), dtype=int)
    delays[model.network.rows, model.network.indices] = model.network.delays
    assert set(delays.ravel().tolist()) == {0, 1, 2, 3}
    assert np.array_equal(delays, delays.T)
    augmented = np.zeros((4 * n, 4 * n))
    augmented[n:, :-n] = np.eye(3 * n)  # the past moves on by one step
    for i in range(n):
        for j in range(n):
            augmented[i, delays[i, j] * n + j] = weights[i, j]
    state = np.tile(model.opinions, 4)
    for _ in range(20):
        model.step()
        state = augmented @ state
        assert model.opinions == pytest.approx(state[:n], abs=1e-14)
    model.run()
    assert model.verdict.agreement == "held"
    limit = np.linalg.matrix_power(augmented, 10_000) @ state
    assert model.opinions == pytest.approx(limit[:n], abs=1e-8)


def test_one_delay_for_all_slows_agreement_down() -> None:
    steps = [Averaging(network=f"delayed(of=petersen, low={d}, high={d})", rng=1).run().clock for d in (0, 2)]
    assert steps[1] > 1.5 * steps[0]


def test_wrong_orders_are_refused() -> None:
    with pytest.raises(InputError, match="low=4 is greater than high=3"):
        Averaging(network="delayed(low=4)", rng=1)
    with pytest.raises(InputError, match="add the delays first"):
        Averaging(network="delayed(of=failing(of=karate))", rng=1)
