"""The figure of disagreement: each run has a line below its bound."""

import numpy as np
from accord import Result, sweep
from accord.analysis.figures.disagreement import disagreement
from accord.analysis.runs.scenarios import join_run_settings
from matplotlib.colors import same_color
from matplotlib.figure import Figure


def test_lines_are_below_the_bound(result: Result) -> None:
    runs = result.runs.query("network == 'petersen' and rule == 'linear' and placement == 'random'")
    ax = disagreement(join_run_settings(result, "steps", runs), ax=Figure().add_subplot())
    dashed = [line for line in ax.lines if line.get_linestyle() == "--" and len(line.get_xdata())]
    solid = [(each.get_color()[0], line) for each in ax.collections for line in each.get_segments()]
    assert len(dashed) == 2  # without traitors and with one
    assert len(solid) == len(runs)
    for colour, line in solid:
        (bound,) = (each for each in dashed if same_color(each.get_color(), colour[:3]))
        allowed = np.interp(line[:, 0], bound.get_xdata(), np.log(bound.get_ydata()))
        assert (np.log(line[:, 1]) <= allowed + 1e-6).all()
    assert ax.get_yscale() == "log"
    assert ax.get_ylabel() == "Disagreement (Euclidean norm)"
    labels = [text.get_text() for text in ax.get_legend().get_texts()]
    assert labels == ["Measured, no traitors", "Measured, 1 traitor", "Spectral bound, slowest run"]


def test_no_bound_for_rules_that_are_not_linear(result: Result) -> None:
    steps = join_run_settings(result, "steps", result.runs.query("rule == 'median'")[:2])
    ax = disagreement(steps, ax=Figure().add_subplot())
    assert not [line for line in ax.lines if line.get_linestyle() == "--"]


def test_a_matrix_that_is_not_symmetric_has_a_rate_and_no_bound() -> None:
    result = sweep("averaging", {"network": "star(n=5)", "weights": "uniform"}, seed=1)
    ax = disagreement(join_run_settings(result, "steps"), ax=Figure().add_subplot())
    labels = [text.get_text() for text in ax.get_legend().get_texts()]
    assert labels == ["Measured, no traitors", "Spectral rate, slowest run"]


def test_a_page_reads_only_the_disagreement_and_keeps_all_settings() -> None:
    factors = {"network": ["ring(n=5)", "petersen"], "traitors": [0, 1], "max_steps": [None, 20]}
    result = sweep("averaging", factors, design="paired", replicates=2, seed=1)
    found, whole = disagreement.cases(result), join_run_settings(result, "steps")
    assert set(whole.columns) - set(found.columns) == {"range", "mean", "sd"}
    assert found["network"].dtype == "category"
    assert found.astype(object).equals(whole[found.columns].astype(object))
