import pandas as pd
from accord.analysis.styles.levels import draw_curve, draw_means, log_axis
from accord.analysis.styles.style import GREEN, VERMILION
from matplotlib.figure import Figure


def test_means_have_bars_and_the_look_of_their_level() -> None:
    ax = Figure().add_subplot()
    draw_means(ax, [4], pd.DataFrame({"gain": [2], "gain_low": [1], "gain_high": [5]}), "gain", 2, "Ring")
    (line,), (bars,) = ax.lines, ax.collections
    assert line.get_xydata().tolist() == [[4, 2]]
    assert (line.get_color(), line.get_marker(), line.get_label()) == (GREEN, "D", "Ring")
    assert bars.get_segments()[0].tolist() == [[4, 1], [4, 5]]


def test_the_marks_of_equal_curves_alternate() -> None:
    ax = Figure().add_subplot()
    draw_curve(ax, [0, 1], [3, 4], 0, "First")
    draw_curve(ax, [0, 1], [3, 4], 1, "Second")
    draw_curve(ax, [0], [3], 2, "Third")
    assert [line.get_markevery() for line in ax.lines] == [(0, 0.2), (0.03, 0.2), None]
    assert ax.lines[1].get_color() == VERMILION


def test_a_logarithmic_axis_has_ticks_only_at_the_levels() -> None:
    ax = Figure().add_subplot()
    log_axis(ax, [30, 3, 7, 3])
    assert ax.get_xscale() == "log"
    assert [label.get_text() for label in ax.get_xticklabels()] == ["3", "7", "30"]
    assert not len(ax.get_xticks(minor=True))
