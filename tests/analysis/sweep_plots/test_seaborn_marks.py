"""Options that change the marks are passed to seaborn."""

import accord
import pytest
from accord.core.errors import InputError
from matplotlib.figure import Figure


@pytest.fixture(scope="module")
def result() -> accord.Result:
    factors = {"network": ["petersen", "complete(n=5)"], "traitors": [0, 1], "max_steps": 4}
    return accord.sweep("averaging", factors, replicates=3)


def test_bars_have_the_means_of_the_summary(result: accord.Result) -> None:
    grid = result.plot("final_mean", x="network", kind="bar")
    means = result.summary("final_mean").sort_values("traitors", kind="stable")["final_mean"]
    assert [bar.get_height() for bars in grid.ax.containers for bar in bars] == pytest.approx(means.tolist())
    assert [each.get_text() for each in grid.legend.get_texts()] == ["0", "1"]


@pytest.mark.heavy
def test_options_of_lines_also_apply_over_time(result: accord.Result) -> None:
    line = result.select(traitors=0).plot("range", linewidth=3).ax.lines[0]
    assert line.get_linewidth() == 3
    assert line.get_ydata() == pytest.approx(result.select(traitors=0).plot("range").ax.lines[0].get_ydata())


def test_intervals_can_be_left_out(result: accord.Result) -> None:
    assert not result.plot("final_mean", errorbar=None).ax.collections


def test_an_unknown_kind_is_refused(result: accord.Result) -> None:
    with pytest.raises(InputError, match="use one of line, scatter"):
        result.plot(kind="pie")


@pytest.mark.parametrize("how", ["option", "axes"])
def test_a_logarithmic_axis_shows_arithmetic_means(how):
    result = accord.sweep("averaging", {"network": ["ring(n=6)", "star(n=6)"], "rule": "voter"}, replicates=8)
    ax = Figure().subplots()
    if how == "axes":
        ax.set_yscale("log")
    result.plot("steps", x="network", kind="bar", ax=ax, **({"log_scale": True} if how == "option" else {}))
    means = result.runs.groupby("network", sort=False)["steps"].mean().tolist()
    assert [bar.get_height() for bar in ax.patches] == pytest.approx(means)
    assert ax.get_yscale() == "log"
