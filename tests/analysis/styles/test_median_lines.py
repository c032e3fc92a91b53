"""Median lines: medians by hand, and values that are too small to show."""

import pandas as pd
from accord.analysis.styles.median_lines import median_lines
from matplotlib.figure import Figure


def test_each_level_has_a_line_without_tiny_values() -> None:
    steps = pd.DataFrame(
        {
            "algorithm": ["a"] * 6 + ["b"] * 3,
            "run": [0, 0, 0, 1, 1, 1, 2, 2, 2],
            "step": [0, 1, 2] * 3,
            "distance": [9, 2, 1e-12, 9, 4, 1e-12, 9, 5, 3],
        }
    )
    ax = Figure().add_subplot()
    median_lines(steps, "algorithm", "distance", ax)
    assert [line.get_ydata().tolist() for line in ax.lines] == [[3], [5, 3]]


def test_panels_with_a_shared_axis_show_all_lines() -> None:
    steps = pd.DataFrame({"algorithm": "a", "run": 0, "step": [0, 1, 2]})
    panels = Figure().subplots(2, sharey=True)
    for ax, last in zip(panels, (1e3, 1e-3), strict=True):
        median_lines(steps.assign(distance=[1, 1, last]), "algorithm", "distance", ax)
    low, high = panels[0].get_ylim()
    assert low < 1e-3 < 1e3 < high
