"""Convergence of price consensus: theory compared with runs."""

import warnings

import numpy as np
import pytest
from accord.models import Dispatch
from accord.models.dispatch.convergence import expected_rounds, feedback_limit, growth
from accord.models.dispatch.units import Units


def test_feedback_limits() -> None:
    units = Units.of([(0.25, 0, 0, 0, 9)] * 2, demand=5)
    # of equal units: (1 + the least eigenvalue of W)^2 / 2 over what a unit adds
    for between, least in ((0.5, 0.0), (0.25, 0.5), (0.75, -0.5), (1.0, -1.0)):
        weights = np.array([[1 - between, between], [between, 1 - between]])
        assert feedback_limit(units, weights) == pytest.approx((1 + least) ** 2 / 2 / 2)


@pytest.mark.parametrize("network", ["ring(n=3)", "complete(n=3)", "path(n=3)"])
def test_the_expected_number_of_rounds(network: str) -> None:
    model = Dispatch(network=network, feedback=0.0008, rng=1).run()
    weights = model.scenario.weights.matrix(model.network).toarray()
    assert model.clock == pytest.approx(expected_rounds(model.units, weights, 0.0008, rest=1e-10), rel=0.25)


@pytest.mark.heavy
def test_a_run_that_needs_many_rounds_may_take_them() -> None:
    slow = Dispatch(feedback=1e-6, rng=1).run()  # this needs more than 50,000 rounds
    assert slow.verdict.termination == "held"
    assert slow.clock > 50_000


@pytest.mark.parametrize("leader", [None, 0])
@pytest.mark.parametrize("feedback", [0.01, 0.04, 0.3])
def test_prices_converge_if_and_only_if_distances_shrink(leader: int | None, feedback: float) -> None:
    case = "given(units=[[0, 3, 0, 0, 60], [0, 3, 0, 0, 60], [0.02, 1, 0, 0, 100], [0.05, 2, 0, 0, 40]], demand=130)"
    with warnings.catch_warnings(record=True) as told:
        warnings.simplefilter("always")
        model = Dispatch(case=case, leader=leader, feedback=feedback / 10, max_steps=1500, rng=1).run()
    weights = model.scenario.weights.matrix(model.network).toarray()
    shrinks = growth(model.units, weights, feedback / 10, leader) < 1
    assert shrinks == (model.verdict.optimality == "held") == (not told)
