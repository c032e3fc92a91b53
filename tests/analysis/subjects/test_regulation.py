"""The disagreement that a bias leaves: the theory agrees with runs of every controller."""

import numpy as np
import pytest
from accord.analysis.subjects.regulation import final_disagreement
from accord.models import BiasedAveraging


@pytest.mark.parametrize(
    ("controller", "kind"),
    [
        ("proportional", "constant"),
        ("proportional", "sensor"),
        ("integral", "constant"),
        ("integral", "growing"),
        ("double-integral", "growing"),
        ("average-estimator", "constant"),
        ("average-estimator", "sensor"),
    ],
)
def test_runs_end_with_the_predicted_disagreement(controller: str, kind: str) -> None:
    model = BiasedAveraging(controller=controller, kind=kind, network="complete(n=4)", max_steps=3000, rng=1)
    expected = final_disagreement(model)
    assert model.run().outcome()["final_disagreement"] == pytest.approx(expected, abs=1e-4)


def test_plain_averaging_on_a_complete_network_by_hand() -> None:
    model = BiasedAveraging(controller="proportional", network="complete(n=4)", rng=1)
    # all positive eigenvalues of the Laplacian matrix are 4, so its pseudo-inverse divides deviations by 4
    deviations = model.bias - model.bias.mean()
    gain = model.controller.gain("proportional")
    assert final_disagreement(model) == pytest.approx(np.linalg.norm(deviations) / 4 / gain)


def test_a_growing_bias_has_no_final_disagreement_without_an_integrator() -> None:
    assert final_disagreement(BiasedAveraging(controller="proportional", kind="growing")) == np.inf
