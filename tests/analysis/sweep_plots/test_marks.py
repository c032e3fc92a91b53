"""Groups do not hide each other, and unusual means have their own marks."""

import numpy as np
import pandas as pd
from accord.analysis.sweep_plots.marks import Group, curve, dots, points, single_runs
from matplotlib.figure import Figure

NUMBERS = pd.DataFrame(
    {"mean": [1, 2, np.nan], "low": np.nan, "high": np.nan, "is_bound": [False, True, False]}
)


def test_equal_lines_keep_their_places_and_show_behind_each_other() -> None:
    ax = Figure().add_subplot()
    lines = [points(ax, [0, 1, 2], NUMBERS, Group("red", place, 3), joined=True) for place in range(3)]
    ax.autoscale_view()
    for line in lines:
        assert line.get_transform() is ax.transData
        assert line.get_xdata().tolist() == [0, 1, 2]
    assert lines[0].get_markersize() > lines[1].get_markersize() > lines[2].get_markersize()
    assert lines[0].get_linewidth() > lines[1].get_linewidth() > lines[2].get_linewidth()
    assert len({str(line._unscaled_dash_pattern) for line in lines}) == 3
    assert ax.get_xlim()[1] > 2, "the setting without a mean is visible"


def test_equal_groups_stand_side_by_side_on_an_axis_with_names() -> None:
    ax = Figure().add_subplot()
    lines = [points(ax, [0, 1, 2], NUMBERS, Group("red", place, 2), joined=False) for place in (0, 1)]
    ax.autoscale_view()
    left, right = (line.get_transform().transform(line.get_xydata()[0]) for line in lines)
    assert right[0] - left[0] > 3
    assert right[1] == left[1]
    assert ax.get_xlim()[1] > 2, "the setting without a mean is visible"


def test_equal_curves_look_different() -> None:
    ax = Figure().add_subplot()
    one, two = (curve(ax, [0, 1, 2], NUMBERS, Group("red", place, 2)) for place in (0, 1))
    assert one.get_linestyle() != two.get_linestyle()
    assert one.get_markersize() > two.get_markersize()

    numbers = NUMBERS.iloc[[0] * 30]
    one, two = (curve(ax, range(30), numbers, Group("red", place, 2)) for place in (0, 1))
    assert one.get_markevery() != two.get_markevery()


def test_a_sample_has_open_dots_and_crosses() -> None:
    ax = Figure().add_subplot()
    dots(ax, [0, 1, 2], NUMBERS, Group("red"))
    assert ax.collections[1].get_offsets().tolist() == [[1, 2]]
    assert not len(ax.collections[1].get_facecolor())
    assert list(ax.lines[0].get_xdata()) == [2]


def test_many_single_runs_are_quantiles() -> None:
    ax = Figure().add_subplot()
    single_runs(ax, pd.Series(np.arange(10_000.0)))
    shown = np.asarray(ax.collections[0].get_offsets())[:, 1]
    assert (len(shown), shown[0], shown[-1]) == (500, 0, 9999)
