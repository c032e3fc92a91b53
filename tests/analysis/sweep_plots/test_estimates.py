"""The numbers of a picture follow the rule for runs that did not end normally."""

import pandas as pd
import pytest
from accord import sweep
from accord.analysis.sweep_plots.estimates import by_setting, over_time
from accord.core.errors import InputError

VOTERS = {"network": "complete(n=10)", "rule": "voter", "initial": "halves"}


def test_failed_runs_are_counted_and_their_setting_stays() -> None:
    runs = pd.DataFrame({"runs": [1, 1, 2], "status": ["ok", "ok", "failed"], "failed": [3.0, 5.0, None]})
    found = by_setting(runs, "failed", ["runs"])  # names that a summary also uses
    assert found.levels["runs"].tolist() == [1, 2]
    assert found.numbers["mean"].fillna(-1).tolist() == [4, -1]
    assert found.note == "Of 3 runs, 1 failed."


def test_a_column_without_values_is_refused() -> None:
    with pytest.raises(InputError, match="no run has a value of price"):
        by_setting(pd.DataFrame({"n": [1, 2], "price": float("nan")}), "price", ["n"])


def test_runs_that_ended_keep_their_last_value() -> None:
    result = sweep("averaging", VOTERS, replicates=12)
    found = over_time(result, "range", ["model"])
    expected = result.steps.pivot(index="step", columns="run", values="range").ffill().mean(axis=1)
    assert found.numbers["mean"].tolist() == pytest.approx(expected.tolist())
    assert not found.note


def test_a_curve_ends_where_its_runs_were_cut() -> None:
    result = sweep("averaging", {**VOTERS, "max_steps": [4, 500]}, replicates=12)
    assert (result.runs["steps"] < 4).any()
    found = over_time(result, "range", ["max_steps"])
    assert found.levels.groupby("max_steps")["step"].max().tolist() == [4, result.runs["steps"].max()]
    assert "A run that hit the step limit has no later values." in found.remarks


def test_long_runs_are_thinned_out() -> None:
    result = sweep("averaging", {"network": "ring(n=60)", "max_steps": 1500})
    found = over_time(result, "range", ["model"])
    assert 500 <= len(found.levels) <= 1000
    assert found.levels["step"].iloc[[0, 1, -1]].tolist() == [0, 1, 1500]
    assert "of 1,501 steps" in " ".join(found.remarks)


def test_the_axis_does_not_magnify_errors_of_convergence_or_small_changes_of_a_fraction() -> None:
    grid = sweep("biased-averaging", {"bias": [0, 0.2]}, replicates=3, record=()).plot()
    assert grid.ax.get_ylim()[1] >= 1e-6
    assert "apart from errors" in grid.caption
    assert sweep("negotiation", {"deadline": [9, 10]}, replicates=3, record=()).plot().ax.get_ylim()[0] <= 0


@pytest.mark.heavy
def test_a_share_with_cut_runs_has_a_range_and_a_lower_bound_no_upper_end() -> None:
    factors = {**VOTERS, "network": "complete", "network.n": [10, 80], "max_steps": 30}
    result = sweep("averaging", factors, replicates=30, record=())
    (broad,) = result.plot().ax.collections[-1].get_segments()
    assert broad[:, 1] == pytest.approx([8 / 30, 1])
    bar = result.plot("steps").ax.collections[0].get_segments()[1]
    assert bar[:, 1].max() == pytest.approx(26.93, abs=0.01)


@pytest.mark.parametrize("levels", [2, 12])
def test_only_the_caption_says_how_many_runs_tested_a_share(levels: int) -> None:
    factors = {"network": "petersen", "max_steps": range(1, levels + 1)}
    result = sweep("averaging", factors, replicates=2, record=())
    result.runs = result.runs.assign(agreement="held", vacuous=["", "agreement"] * levels)
    grid = result.plot("agreement")
    assert not grid.ax.texts
    assert "did not test this result are left out, so each point rests on only 1 run." in grid.caption
