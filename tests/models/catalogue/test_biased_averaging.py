"""Averaging with a bias: known residuals, stable gains, and the limits of integrators."""

from typing import Any

import numpy as np
import pytest
from accord.analysis.subjects.regulation import final_disagreement
from accord.core.errors import InputError
from accord.models import BiasedAveraging

PETERSEN = {"network": "petersen", "placement": "given(nodes=[3])", "bias": 1, "rng": 1}


def test_plain_averaging_leaves_the_known_disagreement() -> None:
    model = BiasedAveraging(controller="proportional(proportional=0.25)", **PETERSEN).run()
    assert model.outcome()["final_disagreement"] == pytest.approx(1.501999, abs=1e-6)
    assert model.verdict.agreement == "violated"


@pytest.mark.parametrize(
    ("controller", "kind", "agreement"),
    [
        ("proportional", "constant", "violated"),
        ("integral", "constant", "held"),
        ("integral", "growing", "violated"),
        ("double-integral", "growing", "held"),
        ("double-integral", "sensor", "violated"),
        ("average-estimator", "constant", "held"),
        ("average-estimator", "sensor", "violated"),
    ],
)
def test_the_internal_model_principle(controller: str, kind: str, agreement: str) -> None:
    model = BiasedAveraging(controller=controller, kind=kind, **PETERSEN)
    expected = final_disagreement(model)
    model.run()
    assert model.verdict.termination == "held"
    assert model.verdict.agreement == agreement
    assert model.outcome()["final_disagreement"] == pytest.approx(expected, abs=1e-6)


def test_a_growing_bias_defeats_plain_averaging() -> None:
    model = BiasedAveraging(controller="proportional", kind="growing", max_steps=300, **PETERSEN)
    assert final_disagreement(model) == np.inf
    disagreement = model.run().step_columns()["disagreement"]
    assert disagreement[300] > 1.9 * disagreement[150]


def test_an_integrator_does_not_stop_the_drift_of_the_mean() -> None:
    model = BiasedAveraging(controller="integral", **PETERSEN).run()
    assert model.outcome()["drift"] == pytest.approx(1 / 10)  # the mean of the bias
    assert model.verdict.validity == "violated"


def test_the_average_estimator_keeps_the_average() -> None:
    still = BiasedAveraging(controller="average-estimator(memory=0.2)", **PETERSEN).run()
    assert still.outcome()["mean_error"] == pytest.approx(1 / 10 / 0.2)  # it is constant
    assert still.outcome()["drift"] == pytest.approx(0, abs=1e-9)
    unbiased = BiasedAveraging(controller="average-estimator", network="petersen", biased=0, rng=1)
    unbiased._state = (np.random.default_rng(1).normal(size=10), np.random.default_rng(2).normal(size=10))
    unbiased.run()  # the start does not matter
    assert unbiased.opinions == pytest.approx([unbiased._initial.mean()] * 10, abs=1e-6)


@pytest.mark.parametrize("controller", ["proportional", "integral", "double-integral"])
def test_a_run_does_not_end_while_an_integrator_still_changes(controller) -> None:
    # on a complete network, the opinions do not change in the second step, but in later ones
    run = BiasedAveraging(controller=controller, kind="sensor", network="complete", rng=1).run()
    assert run.outcome()["final_disagreement"] == pytest.approx(0.1 * 0.9**0.5)


def test_an_error_of_a_sensor_cannot_be_removed() -> None:
    model = BiasedAveraging(controller="integral", kind="sensor", **PETERSEN).run()
    # they agree on what they measure
    assert np.ptp(model.opinions + model.bias) == pytest.approx(0, abs=1e-6)
    assert np.ptp(model.opinions) == pytest.approx(1, abs=1e-6)


@pytest.mark.parametrize(
    ("parameters", "message"),
    [
        ({"controller": "integral(proportional=0.2, integral=0.21)"}, "opinions on petersen diverge"),
        ({"controller": "proportional(proportional=0.41)"}, "allow_unstable=true"),
        ({"biased": 11}, "use biased <= 10"),
        ({"bias": 1e200}, "too large"),
    ],
)
def test_wrong_settings_are_refused(parameters: dict[str, Any], message: str) -> None:
    with pytest.raises(InputError, match=message):
        BiasedAveraging(network="petersen", **parameters)


def test_unstable_gains_are_possible_on_request() -> None:
    controller = "integral(proportional=0.2, integral=0.3)"
    model = BiasedAveraging(controller=controller, allow_unstable=True, max_steps=9000, **PETERSEN).run()
    assert model.verdict["termination"].reason == "the opinions diverged"


def test_the_estimator_waits_until_its_mean_has_arrived():
    controller = "average-estimator(proportional=0.1, memory=0.01)"
    model = BiasedAveraging(network="petersen", controller=controller, bias=0.3, rng=1).run()
    assert model.verdict.termination == "held"
    assert model.outcome()["mean_error"] == pytest.approx(0.3 / 10 / 0.01, abs=1e-5)


def test_a_mean_that_creeps_for_ever_does_not_end_the_run_within_its_tolerance():
    model = BiasedAveraging(network="path(n=3)", bias=1e-5, tolerance=0.1, max_steps=200, rng=1).run()
    assert (model.clock, model.verdict.termination) == (200, "inconclusive")
