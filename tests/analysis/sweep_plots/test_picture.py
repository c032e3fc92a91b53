"""Any column of a result is drawn against its factors, with accord's intervals."""

from collections.abc import Callable
from typing import Any

import accord
import pytest
from accord.analysis.statistics.intervals import mean_interval, share_interval
from accord.analysis.sweep_plots.picture import draw, without_pooling
from accord.core.errors import InputError
from accord.experiments.result import Result
from matplotlib import pyplot as plt
from mesa.examples import BoltzmannWealth


@pytest.fixture(scope="module")
def result() -> Result:
    factors = {
        "traitors": [0, 1, 2],
        "rule": ["linear", "w-msr"],
        "network": ["petersen", "karate"],
        "conduct": "extreme",
        "max_steps": 60,
    }
    return accord.sweep("averaging", factors, replicates=6, progress=False)


@pytest.mark.heavy
def test_means_and_intervals_are_those_of_accord(result: Result) -> None:
    only = result.select(network="petersen", rule="w-msr")
    ax = draw(only, "steps", x="traitors").ax
    steps = [part["steps"].to_numpy(float) for _, part in only.runs.groupby("traitors")]
    line = next(each for each in ax.lines if len(each.get_xdata()) == 3)
    assert line.get_ydata() == pytest.approx([each.mean() for each in steps])
    bars = [segment[:, 1] for segment in ax.collections[0].get_segments()]
    for values, bar in zip(steps, bars, strict=True):
        low, high = mean_interval(values)
        expected = (low, high) if low == low else (values.mean(),) * 2
        assert sorted(bar) == pytest.approx(sorted(expected))


def test_a_property_is_the_share_of_runs_in_which_it_held(result: Result) -> None:
    only = result.select(network="petersen", rule="linear")
    ax = draw(only, "validity", x="traitors").ax
    assert ax.get_ylabel() == "Validity held (share of runs)"
    held = [int((part["validity"] == "held").sum()) for _, part in only.runs.groupby("traitors")]
    bars = [sorted(segment[:, 1]) for segment in ax.collections[0].get_segments()]
    for bar, count in zip(bars, held, strict=True):
        assert bar == pytest.approx([float(each) for each in share_interval(count, 6)])


@pytest.mark.heavy
def test_further_factors_have_colours_and_panels(result: Result) -> None:
    grid = draw(result)
    assert grid.axes.size == 2  # by network
    assert [each.get_text() for each in grid.legend.get_texts()] == ["Linear", "W-MSR"]


@pytest.mark.heavy
def test_values_over_time(result: Result) -> None:
    grid = draw(result, "disagreement", x="step", by="rule")
    assert grid.axes.shape == (2, 3)
    assert grid.axes.flat[-1].get_xlabel() == "Step"


def test_the_first_reporter_of_a_mesa_model_is_the_default() -> None:
    result = accord.sweep(BoltzmannWealth, {"n": [10, 20], "max_steps": 5}, replicates=2, progress=False)
    assert draw(result).ax.get_ylabel() == "Gini"


@pytest.mark.parametrize(
    ("columns", "options", "told"),
    [
        (["stepss"], {}, "did you mean 'steps'"),
        (["traitor_nodes"], {}, "contains strings, which have no mean"),
        ([], {"x": "traitor"}, "did you mean 'traitors'"),
        ([], {"figure": "tolerance-mapp"}, "did you mean 'tolerance-map'"),
    ],
)
def test_a_wrong_name_gets_a_suggestion(result: Result, columns: list, options: dict, told: str) -> None:
    with pytest.raises(InputError) as error:
        result.plot(*columns, **options)
    assert told in str(error.value)


@pytest.mark.parametrize(
    ("columns", "options", "told"),
    [
        (["steps"], {"figure": "tolerance-map"}, "chooses its own columns"),
        (["steps", "validity"], {}, "one column, or one list"),
        ([], {"x": "rule", "by": "rule"}, "another factor for by"),
        ([], {"hue": "rule", "by": "traitors"}, "both choose the colours"),
        ([], {"col": "rule", "row": "rule"}, "give only one"),
        ([], {"col": ["rule"]}, "name of one factor"),
        (["validity"], {"x": "step"}, "one number for each run"),
    ],
)
def test_arguments_that_do_not_fit_are_refused(
    result: Result, columns: list, options: dict, told: str
) -> None:
    with pytest.raises(InputError, match=told):
        result.plot(*columns, **options)


@pytest.mark.heavy
def test_the_factor_of_the_colours_is_not_the_default_axis(result: Result) -> None:
    assert draw(result.select(network="petersen"), "steps", by="traitors").ax.get_xlabel() == "Update rule"


@pytest.mark.heavy
def test_equal_replicates_have_no_interval_and_a_remark(result: Result) -> None:
    factors = {"network": "ring(n=3)", "initial": "given(values=[0, 1, 2])", "max_steps": [1, 99]}
    equal = accord.sweep("averaging", factors, replicates=3, progress=False)
    assert not draw(equal, "agreement").ax.collections
    assert equal._repr_html_().count("one replicate is enough") == 1
    assert "one replicate is enough" not in result._repr_html_()


def _list_entries(grid):
    return [text.get_text() for text in grid.legend.get_texts()]


def _note(grid: Any) -> str:
    return str(grid.figure.get_suptitle()).replace("\n", " ")


def test_the_default_is_the_first_headline_with_the_numbers_of_the_summary() -> None:
    market = accord.sweep("market", {"conduct": "breach", "traitors": [8, 0], "periods": 1}, replicates=4)
    ax, table = market.plot().ax, market.summary().sort_values("traitors")
    assert ax.get_ylabel() == "Allocative efficiency"
    assert ax.lines[0].get_xydata().tolist() == table[["traitors", "efficiency"]].to_numpy().tolist()
    bars = [segment[:, 1].tolist() for segment in ax.collections[0].get_segments()]
    assert bars == table[["efficiency_low", "efficiency_high"]].to_numpy().tolist()


@pytest.mark.heavy
def test_cut_runs_are_counted_and_marked() -> None:
    cut = accord.sweep("averaging", {"network": "petersen", "max_steps": [2, 500]}, replicates=3)
    grid = cut.plot("steps")
    assert _note(grid).startswith(
        "Caution: the results include runs that were cut short. Of 6 runs, 3 hit the step or event limit."
    )
    assert _note(grid).endswith("are lower bounds.")
    assert _list_entries(grid) == ["Lower bound"]
    assert grid.ax.lines[1].get_xydata().tolist() == [[2, 2]]
    grid = cut.plot()
    assert "3 were inconclusive" in _note(grid)
    assert _list_entries(grid) == ["Range with inconclusive runs"]
    assert grid.ax.lines[0].get_xydata().tolist() == [[2, 0], [500, 1]]
    grid = accord.sweep("market", {"periods": 1, "traitors": [0, 2]}, record=()).plot("traitor_gain")
    assert _list_entries(grid) == ["No value"]
    assert [list(line.get_xdata()) for line in grid.ax.lines if line.get_marker() == "x"] == [[0]]


def test_a_missing_headline_is_named(result, monkeypatch, caplog):
    monkeypatch.setattr(accord.models.Averaging, "headlines", ("later", "steps"))
    grid = result.select(rule="linear", network="karate").plot()
    assert "These runs lack the result later, so the next one is shown." in caplog.messages
    assert "later" not in _note(grid) + grid.caption


def test_without_a_factor_the_runs_stand_behind_their_mean() -> None:
    voters = accord.sweep("averaging", {"network": "complete(n=6)", "rule": "voter"}, replicates=9)
    ax = voters.plot("steps").ax
    assert ax.lines[0].get_ydata() == pytest.approx([voters.runs["steps"].mean()])
    assert ax.collections[-1].get_offsets()[:, 1].tolist() == sorted(voters.runs["steps"])
    assert voters.plot("tolerated").ax.get_ylabel() == "Agreement and validity held\n(share of runs)"


@pytest.mark.heavy
def test_only_samples_are_scattered() -> None:
    fixed = {"network": "petersen", "rule": "deffuant", "max_steps": 5}
    grid = accord.sweep("averaging", {**fixed, "rule.epsilon": [k / 20 for k in range(1, 14)]}, replicates=2)
    assert len(grid.plot("final_mean").ax.lines[0].get_xdata()) == 13
    ranges = {"rule.epsilon": "0.1..0.9", "rule.mu": "0.1..0.5"}
    drawn = accord.sweep("averaging", {**fixed, **ranges}, design="random", points=14).plot("final_mean")
    assert (len(drawn.ax.lines), len(drawn.ax.collections[0].get_offsets())) == (0, 14)
    assert "also differ in convergence parameter μ" in drawn.caption


@pytest.mark.heavy
def test_one_panel_is_drawn_on_given_axes(result: Result) -> None:
    ax = plt.subplots()[1]
    with pytest.raises(
        InputError, match=r"each level of network needs its own.*select\(network='petersen'\)"
    ):
        result.plot(ax=ax)
    assert result.select(network="petersen").plot("steps", ax=ax) is ax
    assert len(plt.get_fignums()) == 1
    ax.figure.canvas.draw()
    assert ax.get_legend().get_window_extent().y1 < ax.bbox.y0


@pytest.mark.heavy
def test_four_factors_with_long_labels_fit_a_column(flaws: Callable[[Any], list[str]]) -> None:
    factors = {
        "network": ["complete(n=10)", "watts-strogatz(n=10, p=0.25)", "barabasi-albert(n=10)"],
        "rule": ["friedkin-johnsen", "hegselmann-krause"],
        "traitors": [1, 2],
        "conduct": ["extreme", "silent"],
    }
    result = accord.sweep("averaging", {**factors, "max_steps": 3})
    with plt.rc_context({"font.family": "serif"}):
        assert flaws(result.plot("steps", x="network", width=3.4).figure) == []
        assert flaws(result.plot("steps", by="network", width=3.4).figure) == []


@pytest.mark.heavy
def test_a_list_of_results_and_their_paired_differences() -> None:
    factors = {"conduct": "breach", "traitors": [0, 2, 8], "periods": 1}
    result = accord.sweep("market", factors, replicates=3, record=())
    names, against = ["efficiency", "honest_gain"], {"traitors": 0}
    table, grid = result.summary(names, against=against), result.plot(names, against=against)
    for name, ax in zip(names, grid.axes.flat, strict=True):
        assert ax.lines[0].get_xydata().tolist() == table[["traitors", name]].to_numpy().tolist()
    labels = [" ".join(ax.get_ylabel().split()) for ax in grid.axes.flat]
    assert labels == ["Difference in allocative efficiency", "Difference in gain per honest party"]


def test_a_report_draws_one_level_of_the_factors_that_have_no_room() -> None:
    factors = {"periods": [1, 2], "shouts": [1, 2], "escrow": [False, True], "traitors": [0, 1]}
    result = accord.sweep("market", {**factors, "conduct": ["bluff", "breach"]}, record=())
    some, levels = without_pooling(result)
    assert (levels, len(some.runs)) == ("conduct of traitors = Bluff", 16)
