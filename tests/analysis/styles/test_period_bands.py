"""Means by period, with bands."""

from accord.analysis.styles.period_bands import period_bands
from matplotlib.figure import Figure
from pandas import DataFrame


def test_each_level_has_its_mean_and_a_band_for_nine_tenths_of_the_runs() -> None:
    rows = [(step, ceiling, run * step) for step in (0, 1, 2) for ceiling in (None, 3) for run in range(101)]
    ax = Figure().add_subplot()
    period_bands(DataFrame(rows, columns=["step", "ceiling", "price"]), "price", ax)
    shown = {each.get_label(): each.get_ydata().tolist() for each in ax.lines}
    assert shown == {"Ceiling: None": [50, 100], "Ceiling: 3": [50, 100]}
    assert set(ax.collections[0].get_paths()[0].vertices[:, 1]) == {5, 95, 10, 190}


def test_a_period_after_one_without_deals_has_its_band() -> None:
    rows = [(step, None if step == 3 else run) for step in (1, 2, 3, 4) for run in range(101)]
    ax = Figure().add_subplot()
    period_bands(DataFrame(rows, columns=["step", "price"]), "price", ax)
    assert [each.vertices.tolist() for each in ax.collections[1].get_paths()] == [[[4, 5], [4, 95]]]
