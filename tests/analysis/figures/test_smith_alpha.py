"""The figure of Smith's alpha."""

from accord.analysis.figures.smith_alpha import smith_alpha
from matplotlib.figure import Figure
from pandas import DataFrame


def test_each_strategy_has_a_line() -> None:
    steps = DataFrame(
        {"step": [1, 2] * 2, "alpha": [20, 4, 30, 31], "trader": ["zip", "zip", "shaded", "shaded"]}
    )
    ax = smith_alpha(steps, ax=Figure().add_subplot())
    shown = {each.get_label(): each.get_ydata().tolist() for each in ax.lines}
    assert (shown, ax.get_ylim()[0]) == ({"Trader: ZIP": [20, 4], "Trader: Shaded": [30, 31]}, 0)
