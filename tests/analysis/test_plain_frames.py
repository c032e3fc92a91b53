"""Plain pandas on `Result.to_pandas` gives the numbers of accord's summaries and plots."""

from functools import cache
from pathlib import Path

import accord
import mesa
import pandas as pd
import pytest
from accord.analysis.runs.headlines import find_headlines
from accord.analysis.statistics import carried_steps
from accord.analysis.statistics.endings import read_outcome
from accord.analysis.sweep_plots.estimates import over_time
from accord.experiments import estimates
from accord.models import models


@cache
def sweep_model(name: str) -> accord.Result:
    deals = {"deals"} & {*models[name].frame_outcomes}
    return accord.sweep(name, max_steps=12, replicates=2, seed=1, record=["steps", "parties", *deals])


@pytest.mark.heavy_except("registers")
@pytest.mark.parametrize("name", models)
def test_pandas_gives_the_means_of_the_summary_and_of_the_plot(name: str) -> None:
    result = sweep_model(name)
    frame, summary = result.to_pandas(), result.summary().iloc[0]
    for headline in find_headlines(result).names:
        column = f"{headline}_held" if f"{headline}_held" in result.runs else headline
        if f"{headline}_inconclusive" in summary:
            assert result.runs[column].isna().sum() == summary[f"{headline}_inconclusive"]
        elif pd.notna(summary[headline]):
            assert frame[column].mean() == pytest.approx(summary[headline])

    means = result.to_pandas("steps").groupby("step").mean(numeric_only=True)
    for column in means.columns.intersection([*models[name].step_outcomes])[:2]:
        drawn = over_time(result, column, ["max_steps"]).numbers
        assert means[column].tolist() == pytest.approx(drawn["mean"].tolist(), nan_ok=True)


@pytest.mark.heavy_except("steps")
@pytest.mark.parametrize("table", ["runs", "steps", "parties", "deals"])
def test_the_frames_of_all_models_can_be_joined(table: str, tmp_path: Path) -> None:
    frames = [result.to_pandas(table) for result in map(sweep_model, models) if table in result.columns]
    pd.concat(frames).to_parquet(tmp_path / "all.parquet")


def test_ended_runs_keep_their_state_and_cut_runs_do_not(monkeypatch: pytest.MonkeyPatch) -> None:
    result = accord.sweep("averaging", network=["complete(n=4)", "ring(n=30)"], max_steps=[40, 90])
    steps = result.to_pandas("steps")
    assert steps.groupby("run")["step"].max().tolist() == [90, 90, 40, 90]
    recorded = steps[~steps["carried"]].reset_index(drop=True)
    pd.testing.assert_frame_equal(recorded, result.to_pandas("steps", carry=False))
    assert result.runs["tolerated"].isna().tolist() == [False, False, True, True]
    assert result.select(network="ring(n=30)").summary()["tolerated_upper"].tolist() == [1, 1]

    with pytest.raises(accord.InputError, match=r"record=..parties"):
        result.to_pandas("agents")
    monkeypatch.setattr(carried_steps, "LARGE_MEMORY", 1000)
    with pytest.warns(accord.agents.SettingWarning, match=r"314 rows.*may need"):
        result.to_pandas("steps")
    monkeypatch.setattr(carried_steps, "_BYTES_PER_CELL", 10**15)
    with pytest.raises(accord.InputError, match=r"314 rows.*carry=False"):
        result.to_pandas("steps")


def test_until_accepts_derived_columns() -> None:
    until = {"deal_share": 0.9, "agreement_held": 0.9, "issue_price": 99}
    result = accord.sweep("negotiation", domain="trade", deadline=5, replicates=4, most=8, until=until)
    assert estimates(result)[[*until]].iloc[0].tolist() == pytest.approx(
        result.runs[[*until]].mean().tolist()
    )


def test_a_column_of_the_user_keeps_its_meaning() -> None:
    runs = pd.DataFrame({"model": "mine.py:Mine", "deals": [1], "tables": [4], "deal_share": [0.7]})
    assert read_outcome(runs, "deal_share").values.tolist() == [0.7]


class Court(mesa.Model):
    def __init__(self, witnesses: int = 1, rng: int | None = None) -> None:
        super().__init__(rng=rng)
        self.datacollector = mesa.DataCollector({"heard": lambda _: 2 * witnesses})

    def step(self) -> None:
        self.datacollector.collect(self)


def test_a_model_can_have_the_factor_witnesses() -> None:
    frame = accord.sweep(Court, witnesses=[3, 1], max_steps=1).to_pandas()
    assert frame[["witnesses", "heard"]].to_numpy().tolist() == [[3, 6], [1, 2]]


def test_only_a_copy_of_affected_is_left_out() -> None:
    names = {"affected", "witnesses"}
    assert names & {*accord.sweep(Court, max_steps=1).to_pandas()} == {"affected"}
    assert names <= {*sweep_model("price-ledger").to_pandas()}


@pytest.mark.parametrize(("model", "headline"), [("averaging", "tolerated"), ("servers", "latency_median")])
def test_a_headline_without_values_keeps_its_column(model, headline):
    assert accord.sweep(model, max_steps=1).to_pandas()[headline].isna().all()


def test_a_sweep_without_traitors_has_no_column_for_their_gain():
    assert len(accord.sweep("negotiation", replicates=4, seed=1).to_pandas().dropna()) == 4
