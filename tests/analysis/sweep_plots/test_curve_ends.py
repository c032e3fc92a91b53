"""A curve over time ends before the last values of its ended runs would look like a plateau."""

import accord
import numpy as np
import pandas as pd
import pytest
from accord.analysis.statistics.pairs import pair_with_baseline
from accord.analysis.styles.median_lines import median_lines
from accord.analysis.styles.style import axes
from accord.analysis.sweep_plots.curve_ends import find_curve_ends
from accord.analysis.sweep_plots.estimates import over_time
from accord.models import Averaging, Column

NETWORKS = ["ring(n=12)", "watts-strogatz(n=12, p=0.3)"]


@pytest.fixture(scope="module")
def converged():
    return accord.sweep("averaging", network=NETWORKS, replicates=6, seed=1, workers=1)


def find_ends(curves, groups, joined_groups, cut=()):
    """Return the ends of some groups of runs, each of which is a list of values."""
    values = pd.DataFrame(map(pd.Series, curves)).ffill(axis=1)
    last_steps = pd.Series([len(curve) - 1 for curve in curves])
    runs = pd.DataFrame({"termination": ["inconclusive" if run in cut else "held" for run in values.index]})
    ends = find_curve_ends(
        runs, values, last_steps, pd.Series(groups), pd.Series(joined_groups), can_decay=True
    )
    return ends.steps.tolist()


def decay(rate, steps):
    return [0.7 * rate**step for step in range(steps + 1)]


@pytest.mark.parametrize("options", [{}, {"kind": "line"}])
def test_disagreement_falls_until_its_curve_ends(converged, options):
    grid = converged.plot("disagreement", x="step", **options)
    assert grid.ax.get_yscale() == "symlog"
    curves = [line.get_ydata() for line in grid.ax.lines if len(line.get_ydata())]
    assert len(curves) == 2
    for means in curves:
        slopes = np.diff(np.log(means))
        assert means[-1] < 1e-4
        assert slopes[-1] < 0.6 * np.median(slopes) < 0
    assert "A curve ends before 10 % of its mean comes from runs that stopped" in grid.caption


class Spread(Averaging):
    """Has the disagreement in a column that does not declare itself a magnitude."""

    step_outcomes = Averaging.step_outcomes | {
        "spread": Column("float64", "opinion", "range of the opinions")
    }

    def step_columns(self):
        columns = super().step_columns()
        return columns | {"spread": columns["disagreement"]}


def test_an_undeclared_distance_ends_like_the_disagreement():
    result = accord.sweep(Spread, network=NETWORKS, replicates=6, seed=1, workers=1)
    own, built_in = (over_time(result, name, ["network"]) for name in ("spread", "disagreement"))
    assert own.levels.equals(built_in.levels)
    assert any("still falling" in remark for remark in own.remarks)


def test_the_shown_means_cover_all_runs(converged):
    estimates = over_time(converged, "disagreement", ["network"])
    means = converged.to_pandas("steps").groupby(["network", "step"], observed=True)["disagreement"].mean()
    expected = means[pd.MultiIndex.from_frame(estimates.levels)]
    assert estimates.numbers["mean"].tolist() == pytest.approx(expected.tolist())


def test_a_curve_ends_with_its_longest_run():
    result = accord.sweep(
        "averaging",
        network=["complete(n=4)", "complete(n=12)"],
        rule="voter",
        initial="halves",
        replicates=3,
        seed=1,
    )
    estimates = over_time(result, "range", ["network"])
    longest = result.runs.groupby("network")["steps"].max()
    assert longest.nunique() == 2
    assert estimates.levels.groupby("network")["step"].max().tolist() == longest.tolist()
    assert "A curve ends with its longest run." in estimates.remarks


def test_a_difference_lasts_as_long_as_either_run(converged):
    pairs = pair_with_baseline(converged, {"network": NETWORKS[0]})
    estimates = over_time(converged, "disagreement", ["network"], pairs)
    assert estimates.levels["step"].max() == converged.runs["steps"].max()


def test_only_remainders_end_a_curve_before_its_longest_run():
    slow = decay(0.5, 12)
    # The fast run stops at 0.0007, which is more than a ninth of the slow run from step 7 on.
    assert find_ends([decay(0.1, 3), slow], [0, 0], [0, 0]) == [6]
    for settled in ([0.7, 0.1, 0.0], [0.7, 0.001, 0.001, 0.001, 0.001], [0.7, 0.5, 0.3], [90, 9, 1]):
        assert find_ends([settled, slow], [0, 0], [0, 0]) == [12]


def test_the_attacks_behind_a_worst_case_end_together():
    assert find_ends([[0.7, 0.6], decay(0.9, 5)], [0, 1], [0, 1]) == [1, 5]
    assert find_ends([[0.7, 0.6], decay(0.9, 5)], [0, 1], [0, 0]) == [5, 5]
    assert find_ends([[0.7, 0.6], decay(0.9, 5)], [0, 1], [0, 0], cut=[0]) == [1, 1]
    # from step 11 on, the worst value would be the remainder of the fast attack
    assert find_ends([decay(0.1, 3), decay(0.5, 14)], [0, 1], [0, 0]) == [10, 10]


def test_a_median_line_has_no_plateau():
    curves = [decay(0.1, 4), decay(0.2, 6), decay(0.5, 14)]
    rows = [(run, step, value) for run, curve in enumerate(curves) for step, value in enumerate(curve)]
    ax = axes()
    median_lines(pd.DataFrame(rows, columns=["run", "step", "error"]).assign(rule="a"), "rule", "error", ax)
    assert ax.lines[0].get_xdata().tolist() == [1, 2, 3, 4, 5]
