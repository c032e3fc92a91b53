"""A figure or a table that builds a stored run again compares it with its row."""

import os

import accord
import numpy as np
import pytest
from accord.analysis.figures import figures
from accord.analysis.reports.report import write_report
from accord.analysis.reports.result_report import rebuild_study
from accord.analysis.runs.comparing import OtherRunError, require_same_numbers
from accord.analysis.runs.rebuilding import rebuild_models, repeat_run
from accord.analysis.subjects.opinions import trajectory

pytestmark = pytest.mark.quick


class Follower(accord.Negotiator):
    settles = True

    def __init__(self, model):
        super().__init__(model)
        self.opinion += float(os.environ["SHIFT"])

    def step(self):
        self.opinion += float(os.environ["PULL"]) * (
            sum(self.heard.values()) / len(self.heard) - self.opinion
        )


@pytest.fixture
def result(tmp_path, monkeypatch):
    monkeypatch.setenv("PULL", "0.2")
    monkeypatch.setenv("SHIFT", "0")
    return accord.sweep(
        "averaging", rule=f"{__file__}:Follower", network="ring(n=6)", max_steps=9, seed=1, out=tmp_path
    )


def test_a_figure_of_another_run_is_refused(result, monkeypatch):
    assert trajectory(result.runs.iloc[0].to_dict(), most=3)["step"].max() == 3
    monkeypatch.setenv("PULL", "0.7")
    with pytest.raises(OtherRunError, match=r"^run 0 had \w+=.*, but its repetition has"):
        trajectory(result.runs.iloc[0].to_dict(), most=3)
    with pytest.raises(OtherRunError):
        figures["trajectories"].page(result)


def test_another_start_is_refused(result, monkeypatch):
    assert len(result.to_pandas("nodes")) == 6
    monkeypatch.setenv("SHIFT", "0.3")
    with pytest.raises(OtherRunError, match="run 0 had initial_mean="):
        next(rebuild_models(result.runs))
    with pytest.raises(OtherRunError, match="run 0 had initial_mean="):
        result.to_pandas("nodes")


@pytest.mark.slow
@pytest.mark.usefixtures("blank_figures")
def test_a_report_says_why_it_leaves_a_figure_out(result, monkeypatch):
    monkeypatch.setenv("PULL", "0.7")
    study = rebuild_study(result).model_copy(update={"figures": ("trajectories",)})
    write_report(result, study, result.folder)
    assert "but its repetition has" in (result.folder / "report.md").read_text()
    assert not (result.folder / "figures" / "trajectories.png").exists()


@pytest.mark.parametrize(
    "name", ["averaging", "market", "negotiation", "generals", "servers", "price-ledger"]
)
def test_built_in_runs_are_compared_too(name):
    row = accord.sweep(name, traitors=1, seed=1).runs.iloc[0].to_dict()
    with repeat_run(row) as model:
        model.step()
    with pytest.raises(OtherRunError, match="had steps=-1"), repeat_run({**row, "steps": -1}) as model:
        model.step()


def test_rounding_texts_and_missing_numbers_are_no_differences():
    row = {"mean": 0.3, "nodes": "3 5", "later": np.nan, "held": np.True_}
    require_same_numbers({"mean": 0.1 + 0.2, "nodes": "c e", "later": 2, "held": True, "new": 1}, row)
    for results in ({"mean": 0.3001}, {"mean": np.nan}, {"mean": None}, {"held": False}):
        with pytest.raises(OtherRunError):
            require_same_numbers(results, row)
