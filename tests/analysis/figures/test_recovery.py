"""The figure of recoveries: mean times by number of processes, and theory."""

import pandas as pd
from accord.analysis.figures.recovery import recovery
from matplotlib.figure import Figure


def test_marks_are_means_and_lines_are_theory() -> None:
    runs = pd.DataFrame(
        {
            "model": "deadlock",
            "recovery": ["random-back-off"] * 3 + ["equal-back-off"],
            "processes": [2, 2, 3, 2],
            "recovery_time": [1.0, 2.0, 1.0, None],
        }
    )
    ax = recovery(runs, ax=Figure(layout="constrained").add_subplot())
    assert next(line.get_ydata().tolist() for line in ax.lines if line.get_marker() == "o") == [1.5, 1]
    assert next(line.get_ydata().tolist() for line in ax.lines if line.get_linestyle() == "--") == [2, 4 / 3]
    labels = [text.get_text() for text in ax.get_legend().get_texts()]
    assert labels == ["Random back-off", "Equal back-off (never)"]


def test_the_legend_says_how_often_a_recovery_fails() -> None:
    times = {"processes": [2, 2, 2, 2, 3], "recovery_time": [1.0, 1.0, 1.0, None, 1.0]}
    runs = pd.DataFrame({"model": "deadlock", "recovery": "agreement", **times})
    ax = recovery(runs, ax=Figure().add_subplot())
    assert ax.get_legend().get_texts()[0].get_text() == "Agreement: fails in up to 25 %"
