"""Capture: how far the honest mean moves towards the value of a stubborn traitor."""

import numpy as np
import pytest
from accord import Result, sweep
from accord.analysis.measures.capture import capture


def test_one_stubborn_traitor_captures_every_run(result: Result) -> None:
    table = capture(result.runs)
    assert table[["network", "placement"]].to_numpy().tolist() == [
        [network, placement]
        for network in ("complete(n=6)", "petersen")
        for placement in ("random", "highest-degree")
    ]
    assert (table["captured"] == 1).all()
    assert (table["to_traitor"] < 1e-5).all()
    assert np.allclose(table["way"], 1, atol=1e-5)
    # in the complete network of six parties with weights 1/6, the rate is 5/6
    assert table["longest"][0] == np.ceil(np.log(0.01) / np.log(5 / 6))
    assert capture.check is not None
    assert capture.check(table).tolist() == [False] * 4


def test_the_way_starts_at_the_honest_mean(result: Result) -> None:
    runs = result.runs.copy()
    runs["final_mean"] = runs["initial_mean"] + 0.25 * (3 - runs["initial_mean"])
    table = capture(runs)
    assert np.allclose(table["way"], 0.25)
    assert np.allclose(table["from_average"] * 3, table["to_traitor"])
    assert (table["captured"] == 0).all()
    assert capture.check is not None
    assert capture.check(table).tolist() == [True] * 4


def test_a_traitor_that_keeps_its_initial_opinion() -> None:
    runs = sweep("averaging", {"network": "complete(n=6)", "traitors": 1}, replicates=4, seed=0).runs
    assert capture(runs)["way"].item() == pytest.approx(1, abs=1e-3)


def test_a_traitor_with_the_mean_opinion_has_captured_everybody() -> None:
    settings = {"network": "complete(n=5)", "initial": "ramp", "placement": "given(nodes=[2])"}
    runs = sweep("averaging", settings | {"traitors": 1, "conduct": "stubborn(value=0.5)"}).runs
    table = capture(runs)
    assert table["captured"].item() == 1
    assert np.isnan(table["way"].item())
