"""Initial states: they have the numbers of the models, to the last bit."""

from typing import Any

import numpy as np
import pytest
from accord import sweep
from accord.analysis.runs.rebuilding import rebuild_models
from accord.analysis.runs.starts import generate_starts
from accord.analysis.subjects.opinions import decay
from accord.models import Averaging


@pytest.mark.parametrize(
    "factors",
    [
        {"network": "karate", "traitors": [0, 3], "conduct": ["stubborn", "stubborn(value=2)"]},
        {"network": "watts-strogatz(n=150, k=4, p=0.2)", "weights": "uniform", "traitors": [0, 1]},
    ],
)
def test_a_start_has_the_numbers_of_its_model(factors: dict[str, Any]) -> None:
    runs = sweep("averaging", {**factors, "max_steps": 1}, replicates=3, seed=1, record=()).runs
    for start, model in zip(generate_starts(runs), rebuild_models(runs), strict=True):
        assert not isinstance(start, Averaging)
        np.testing.assert_array_equal(start.opinions, model.opinions, strict=True)
        np.testing.assert_array_equal(start.traitors, model.traitors, strict=True)
        assert (start.matrix != model.matrix).nnz == 0
        assert start.disagreement == model.disagreement
        assert decay(start) == decay(model)


@pytest.mark.parametrize(
    ("model", "factors"),
    [
        ("averaging", {"network": "star(n=5)", "traitors": 1, "placement": "worst"}),
        ("vectors", {"network": "petersen"}),
    ],
)
def test_other_runs_start_as_their_models(model: str, factors: dict[str, Any]) -> None:
    runs = sweep(model, {**factors, "max_steps": 2}, record=()).runs
    assert type(next(generate_starts(runs))) is type(next(rebuild_models(runs)))


def test_a_large_complete_network_has_a_matrix_for_predictions() -> None:
    factors = {"network": "complete(n=1001)", "weights": "uniform", "max_steps": 1}
    start = next(generate_starts(sweep("averaging", factors, record=()).runs))
    assert start.matrix[3, 7] == pytest.approx(1 / 1001)
