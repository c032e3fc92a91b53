"""Differences of differences, and the remarks that summaries and reports share."""

import accord
import mesa
import pandas as pd
import pytest
from accord.experiments.storage.manifest import write_manifest

BASELINES = {"against": {"traitors": 0}, "versus": {"network": "ring"}}


class Town(mesa.Model):
    def __init__(self, size=1, network="ring", traitors=0, seed=None):
        super().__init__(rng=seed)
        self.datacollector = mesa.DataCollector({"y": "y"})
        self.y = 0.5

    def step(self):
        self.datacollector.collect(self)
        self.running = False


@pytest.fixture
def towns():
    result = accord.sweep(Town, size=[1, 10], network=["ring", "star"], traitors=[0, 2], replicates=3)
    runs = result.runs
    cost = 7 * runs["replicate"] + (runs["network"] == "star") * runs["size"] * (1 + runs["replicate"])
    runs["y"] = 100.0 * runs["replicate"] + 5 * (runs["network"] == "star") - runs["traitors"] * cost
    result.runs = runs
    return result


@pytest.mark.heavy
def test_a_difference_of_differences_has_a_paired_interval(towns, tmp_path, blank_figures, no_suggestions):
    report = towns.report(tmp_path).read_text()
    assert "Does the effect of `traitors` depend on `network`?" in report
    assert "minus the same difference in runs on the network “ring”" in towns.latex("y", **BASELINES)

    stored = pd.read_csv(tmp_path / "tables" / "differences-of-differences.csv")
    for table in (towns.summary("y", **BASELINES), stored):
        assert table["y"].tolist() == [-4, -40]
        assert table["y_high"].tolist() == pytest.approx(
            [0.9683, 9.683], abs=1e-3
        )  # -4 + 4.3027 * 2 / sqrt(3)


@pytest.mark.parametrize("run", [0, 3, 6, 9])
def test_a_replicate_needs_all_four_values(towns, run):
    runs = towns.runs
    runs.loc[run, "y"] = None
    towns.runs = runs
    assert towns.summary("y", **BASELINES).loc[0, ["y", "y_missing"]].tolist() == [-5, 1]


@pytest.mark.parametrize("against", [None, {"network": "star"}])
def test_versus_needs_the_baseline_of_another_factor(towns, against):
    with pytest.raises(accord.InputError, match="versus"):
        towns.summary("y", against=against, versus={"network": "ring"})


def test_a_mean_of_steps_names_its_violations():
    result = accord.sweep("averaging", network="complete(n=4)", replicates=3)
    assert "violated" not in str(result.summary("termination_step"))
    runs = result.runs
    runs.loc[0, "termination"] = "violated"
    result.runs = runs
    assert "In 1 of 3 runs with a value, termination_step is" in str(result.summary("termination_step"))


@pytest.mark.heavy
def test_the_doubt_of_an_earlier_version_stays_a_caution(tmp_path, blank_figures, no_suggestions):
    for replicates in (2, 3):
        manifest = accord.sweep("averaging", max_steps=1, replicates=replicates, out=tmp_path).manifest
    manifest["sessions"][-1]["repeat_differed"] = True
    write_manifest(tmp_path, manifest)
    result = accord.Result.open(tmp_path)
    assert "runs were added although" in str(result.summary())
    assert "runs were added although" in result.report().read_text()
