"""Paired comparisons of runs with their control runs."""

import pandas as pd
import pytest
from accord import sweep
from accord.core.errors import InputError
from accord.experiments import Result
from accord.experiments.designs.design import grid
from accord.experiments.frames.controls import honest_gains, subtract_control_runs

CONTROL = {"conduct": "honest"}


def test_each_control_point_occurs_once_and_has_all_other_levels() -> None:
    design = grid(
        {"conduct": ["bluff", "honest", "breach"], "traitors": [1, 2], "trader": ["zip", "truthful"]},
        where="traitors == 1 or trader == 'zip'",
        control=CONTROL,
    )
    points = [design.point(number) for number in range(len(design))]
    assert len(points) == 3 * 3  # three of the four combinations of traitors and trader, for each conduct
    for point, control in zip(points, design.find_control_points(range(len(points))), strict=True):
        assert points[control] == {**point, **CONTROL}


@pytest.mark.parametrize(
    ("factors", "control", "message"),
    [
        ({"traitors": [1, 2]}, {"conduct": "honest"}, "control='conduct' is not a factor"),
        ({"traitors": [1, 2]}, {"traitors": [1, 2]}, "the control has 2 levels of traitors; give one level"),
        ({"traitors": 1}, {"traitors": 1}, "traitors=1 is the control and the only level"),
    ],
)
def test_invalid_controls(factors: dict, control: dict, message: str) -> None:
    with pytest.raises(InputError, match=message):
        grid(factors, control=control)


@pytest.mark.heavy
def test_a_party_that_tells_the_truth_gains_nothing_from_it(tmp_path) -> None:
    """The placebo test: the old comparison with the mean of all parties found a gain of 0.33."""
    lies = ["misreport(factor=1)", "misreport(factor=1.3)"]
    result = sweep(
        "market", {"traitors": [1, 3], "conduct": lies}, control=CONTROL, replicates=20, seed=1, out=tmp_path
    )
    changes = result.changes()
    assert len(changes) == 80
    assert len(result.runs) == 120
    truth = changes[changes["conduct"] == "misreport(factor=1.0)"]
    assert (truth[["traitor_gain", "honest_gain", "efficiency"]] == 0).all(axis=None)
    assert (changes["traitor_gain"] != 0).any()
    # a result that has only some of the runs still finds their control runs
    pd.testing.assert_frame_equal(
        result.select(conduct="misreport(factor=1)").changes(), truth.reset_index(drop=True)
    )
    pd.testing.assert_frame_equal(Result.open(tmp_path).changes(), changes)


def test_a_control_needs_no_other_level_of_its_factor() -> None:
    runs = sweep("market", {"traitors": 1}, control=CONTROL).runs
    assert runs[["conduct", "control"]].to_numpy().tolist() == [["bluff", 1], ["honest", 1]]


def test_missing_control_runs() -> None:
    runs = pd.DataFrame({"run": [0, 1], "traitor_gain": [3.0, 1.0], "traitor_due": [2.0, 2.0]})
    assert honest_gains(runs).tolist() == [2, 2]
    with pytest.raises(InputError, match="repeat the sweep with a control"):
        subtract_control_runs(runs, ["traitor_gain"])
    assert subtract_control_runs(runs.assign(control=[1, 2]), ["traitor_gain"])[
        "traitor_gain"
    ].isna().tolist() == [
        False,
        True,
    ]


def test_only_a_cut_control_run_has_no_gain() -> None:
    runs = pd.DataFrame({"run": [0, 1], "control": [0, 1], "traitor_gain": [3.0, 1.0], "steps": [9, 4]})
    gains = honest_gains(runs.assign(termination="inconclusive", max_steps=9))
    assert gains.fillna(-1).tolist() == [-1, 1]
