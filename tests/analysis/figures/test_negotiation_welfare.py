"""The figure of efficiency: one line for each number of issues."""

import pandas as pd
import pytest
from accord.analysis.figures.negotiation_welfare import negotiation_welfare
from matplotlib.figure import Figure


def test_lines_by_issues() -> None:
    runs = pd.DataFrame(
        {"tactic": "micro", "domain": domain, "opposition": opposition, "efficiency": value}
        for domain, opposition, value in [
            ("random(opposition=0.5)", 0.5, 0.8),
            ("random(opposition=0.1)", 0.1, 0.9),
            ("random(opposition=0.1)", 0.1, 1.0),
            ("random(issues=5)", 0.3, 0.7),
            ("random(issues=5, opposition=0.6)", 0.6, float("nan")),
            ("pie", 0.7, 1.0),
        ]
    ).assign(model="negotiation")
    ax = negotiation_welfare(runs, ax=Figure().add_subplot())
    drawn = {line.get_label(): line.get_ydata().tolist() for line in ax.lines}
    assert drawn == {"Other domains": [1.0], "3 issues": pytest.approx([0.95, 0.8]), "5 issues": [0.7]}


def test_a_very_long_interval_runs_off_the_axis() -> None:
    setting = {"model": "negotiation", "tactic": "micro", "domain": "random", "opposition": 0.3}
    runs = pd.DataFrame({**setting, "efficiency": [0.9, 1.0]})
    ax = negotiation_welfare(runs, ax=Figure().add_subplot())

    (bar,) = ax.collections[0].get_segments()
    assert bar[:, 1].tolist() == [0, 1]
    assert 0.6 < ax.get_ylim()[0] < 0.65
