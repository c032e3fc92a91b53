"""Private losses: gradients, the central optimum, and losses without a minimum."""

from itertools import pairwise

import numpy as np
import pytest
from accord.agents.optimisation.losses import losses
from accord.core.errors import InputError
from accord.models.networks import network
from accord.models.optimisation.data_sets import Samples
from accord.models.optimisation.data_sets.random import Random
from accord.models.optimisation.private_losses import PrivateLosses
from scipy.optimize import check_grad

LOSSES = ["quadratic", "huber(delta=0.5)", "logistic"]


def private(loss: str, ridge: float = 0.1) -> PrivateLosses:
    samples = Random(features=2, rows=4).samples(network("ring", n=4), np.random.default_rng(3))
    return PrivateLosses(samples, 4, losses.choose(loss), ridge)


@pytest.mark.parametrize("loss", LOSSES)
def test_gradients_are_derivatives(loss: str) -> None:
    some, point = private(loss), np.array([0.3, -0.2, 0.7])

    def everywhere(point: np.ndarray) -> np.ndarray:
        return np.tile(point, (4, 1))

    for party in range(4):
        error = check_grad(
            lambda x, party=party: some.values(everywhere(x))[party],
            lambda x, party=party: some.gradient(everywhere(x))[party],
            point,
        )
        assert error < 1e-6


@pytest.mark.parametrize("loss", LOSSES)
def test_the_gradients_at_the_optimum_cancel(loss: str) -> None:
    some = private(loss)
    best = some.optimum()
    assert some.gradient(np.tile(best.coefficients, (4, 1))).mean(axis=0) == pytest.approx(0, abs=1e-12)
    assert best.loss == pytest.approx(some.mean(best.coefficients))


@pytest.mark.parametrize("loss", LOSSES)
def test_the_local_minimum_has_no_slope(loss: str) -> None:
    some, rng = private(loss), np.random.default_rng(1)
    slopes, centres, strengths = rng.normal(size=(4, 3)), rng.normal(size=(4, 3)), rng.random((4, 1))
    found = some.minimum(slopes, strengths, centres)
    assert some.gradient(found) + slopes + strengths * (found - centres) == pytest.approx(0, abs=1e-10)


@pytest.mark.parametrize("loss", LOSSES)
def test_no_loss_curves_more_than_its_bound(loss: str) -> None:
    some, rng = private(loss), np.random.default_rng(2)
    points = [np.tile(rng.normal(size=3), (4, 1)) for _ in range(50)]
    for one, other in pairwise(points):
        change = np.linalg.norm(some.gradient(one) - some.gradient(other), axis=1)
        assert (change <= some.curvature * np.linalg.norm(one - other, axis=1) * (1 + 1e-9)).all()


def test_the_losses_of_some_parties_stay_the_same() -> None:
    whole = private("quadratic")
    some = whole.of(np.array([True, False, True, True]))
    point = np.array([1.0, 2.0, 3.0])
    assert some.values(np.tile(point, (3, 1))) == pytest.approx(
        whole.values(np.tile(point, (4, 1)))[[0, 2, 3]]
    )


@pytest.mark.parametrize(
    ("loss", "targets", "message"),
    [
        ("logistic", [1, 1, 1, 1], "no minimum for these data.*ridge=0.01"),
        ("logistic", [0, 0, 1, 1], "no minimum for these data"),  # the feature separates the classes
        ("huber(delta=1)", [0, 0, 10, 10], "several coefficients have the same least loss"),
    ],
)
def test_losses_without_a_unique_minimum_are_refused(loss: str, targets: list[float], message: str) -> None:
    features = np.ones((4, 1)) if "huber" in loss else np.column_stack([np.ones(4), np.arange(4)])
    samples = Samples(features, np.array(targets, dtype=float), np.arange(4))
    some = PrivateLosses(samples, 4, losses.choose(loss))
    with pytest.raises(InputError, match=message):
        some.optimum()
    assert np.isfinite(PrivateLosses(samples, 4, losses.choose(loss), 0.01).optimum().loss)


def test_dependent_features_are_refused() -> None:
    features = np.column_stack([np.ones(4), np.arange(4), 2 * np.arange(4)])
    with pytest.raises(InputError, match="features that depend on each other"):
        PrivateLosses(Samples(features, np.ones(4), np.arange(4)), 4, losses.choose("quadratic")).optimum()
