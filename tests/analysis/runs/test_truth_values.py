"""A reporter that returns True or False is a result, whose mean is a share."""

from typing import Any

import accord
import matplotlib.pyplot as plt
import mesa
import numpy as np
import pandas as pd
import pytest
from accord.__main__ import main
from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.selection import outcomes
from accord.analysis.browser.small_sweep import SmallSweep
from accord.analysis.questions.response import Response
from accord.analysis.runs.replicates import describe_equal_replicates
from accord.analysis.sweep_plots.estimates import over_time
from accord.core.errors import NoEffectWarning
from accord.experiments.frames.outcomes import fill_idle_runs
from accord.experiments.user_code.loading import load_model
from scipy.stats import binomtest


class Coin(mesa.Model):
    """A coin that is tossed once. With a `gap`, about a quarter of the runs have no result."""

    def __init__(self, bias: float = 0.3, gap: str = "no", rng: Any = None) -> None:
        super().__init__(rng=rng)
        self.bias = bias
        self.gap = gap if self.random.random() < 0.25 else "no"
        self.heads: Any = False
        self.datacollector = mesa.DataCollector({"heads": "heads"})
        self.datacollector.collect(self)

    def step(self) -> None:
        if self.gap == "error":
            raise RuntimeError("the coin is lost")
        self.heads = None if self.gap == "edge" else np.bool_(self.random.random() < self.bias)
        self.running = False
        self.datacollector.collect(self)


class Jury(accord.Society):
    def __init__(self, **settings: Any) -> None:
        super().__init__(mesa.Agent, **settings)
        self.datacollector = mesa.DataCollector(
            {"is_safe": lambda model: not model.at[0].is_traitor},
            {"is_first": lambda agent: agent.node == 0},
        )

    def step(self) -> None:
        self.running = False
        self.datacollector.collect(self)


@pytest.fixture(scope="module", params=["no", "error", "edge"])
def result(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> accord.Result:
    factors = {"bias": [0.3, 1.0], "gap": request.param}
    result = accord.sweep(Coin, factors, replicates=16, seed=1, out=tmp_path_factory.mktemp("coins"))
    assert result.runs["heads"].hasnans == (request.param != "no")
    return result


def estimate_share(result: accord.Result, bias: float) -> list[float]:
    """Return the share of heads with the interval of Clopper and Pearson, from SciPy."""
    tosses = result.select(bias=bias).runs["heads"].dropna()
    test = binomtest(int(tosses.sum()), len(tosses))
    return [test.statistic, *test.proportion_ci()]


def test_the_default_summary_has_the_share(result: accord.Result) -> None:
    rows = result.summary()[["heads", "heads_low", "heads_high"]].to_numpy()
    assert rows[0] == pytest.approx(estimate_share(result, 0.3))
    assert rows[1] == pytest.approx(estimate_share(result, 1.0))
    assert result.summary(against={"bias": 1.0})["heads"][0] == pytest.approx(rows[0, 0] - 1)


def test_plots_show_the_share(result: accord.Result) -> None:
    for x in ("bias", "step"):
        ax = plt.subplots()[1]
        result.plot(x=x, ax=ax)
        plt.close("all")
        assert ax.get_ylabel() == "Heads (share of runs)"

    first_step = over_time(result, "heads", ["bias"]).numbers.iloc[1]
    assert first_step[["mean", "low", "high"]].tolist() == pytest.approx(estimate_share(result, 0.3))


@pytest.mark.usefixtures("blank_figures")
def test_the_shell_and_the_browser_show_it(result: accord.Result, capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(SystemExit, match="0"):
        main(["plot", str(result.folder)])
    assert "Heads: share of runs" in capsys.readouterr().out
    assert next(iter(outcomes(result))) == "heads"
    assert describe_equal_replicates(result) == ""


def test_a_small_sweep_allows_missing_values() -> None:
    playback = Playback(load_model(Coin), Address("coin", {"gap": "edge"}, seed=1))
    sweep = SmallSweep(playback, {"bias": "0.3,1"}, replicates=16)
    list(sweep.compute())
    assert sweep.results[0] == "heads"
    assert sweep.title("heads") == "Heads (share of runs)"
    assert "yes" in sweep.texts((1,), "heads")


def test_a_sweep_reaches_a_precision_despite_missing_values() -> None:
    result = accord.sweep(Coin, {"gap": "edge"}, replicates=16, until={"heads": 0.4}, most=200, seed=1)
    row = result.summary().iloc[0]
    assert 16 < row["runs"] < 200
    assert row["heads_high"] - row["heads_low"] <= 0.4


@pytest.mark.heavy
@pytest.mark.parametrize("gap", ["error", "edge"])
def test_a_threshold_survives_rounds_without_a_value(gap: str) -> None:
    factors = {"bias": [0.0, 1.0], "gap": gap}
    answer = accord.threshold(Coin, "bias", response="heads", factors=factors, runs=60)
    assert answer.table["failed"][0] > 0
    assert (answer.shares["successes"] / answer.shares["runs"]).tolist() == [0, 1]


def test_a_response_can_lack_a_value_in_the_trial_run() -> None:
    model = accord.models.observed(Coin, reporters={"is_decided": lambda model: None})
    assert Response.of(load_model(model), "heads", lambda: accord.sweep(model)).is_share


def test_changes_are_differences() -> None:
    result = accord.sweep(Coin, {"bias": [0.0, 1.0]}, control={"bias": 1.0}, replicates=2)
    assert result.changes()["heads"].tolist() == [-1, -1]


def test_a_comparison_has_the_shares(result: accord.Result) -> None:
    table = accord.compare(result.select(bias=0.3), result.select(bias=1.0)).set_index("column")
    assert table.loc["heads", "mean_a"] == pytest.approx(estimate_share(result, 0.3)[0])


@pytest.mark.heavy
def test_traitors_attack_a_truth_value() -> None:
    factors = {"network": "star(n=4)", "traitors": 1, "conduct": "extreme"}
    with pytest.warns(
        NoEffectWarning, match="no conduct of the search could act"
    ):  # Jury reads only is_traitor
        answer = accord.attack(Jury, factors, "is_safe", smallest=True, budget=6, replicates=3, checks=4)
    assert answer.response.is_share
    assert answer.table["mean"][0] == 0


def test_a_reporter_of_agents_is_a_share_of_them() -> None:
    table = accord.sweep(Jury, {"network": "ring(n=5)"}).summary()
    assert table.filter(["is_safe", "is_first"]).iloc[0].tolist() == [1, 0.2]


def test_an_idle_run_needs_no_model_seed() -> None:
    runs = pd.DataFrame(np.nan, [0, 1], ["model_seed", "price", "contracts", "lies", "seconds"])
    filled = fill_idle_runs(runs.assign(status=["ok", "failed"]), has_means=True)
    assert filled["contracts"].fillna(-1).tolist() == [0, -1]


def test_missing_settings_do_not_make_replicates_seem_equal() -> None:
    result = accord.sweep("averaging", network=["star(n=5)", "star(n=6)", "star(n=7)"], replicates=4, seed=1)
    vars(result)["runs"] = result.runs.iloc[[0, 0, 1, 1]]  # one setting with two different outcomes
    assert result.runs["network"].nunique() == 1
    assert describe_equal_replicates(result) == ""
