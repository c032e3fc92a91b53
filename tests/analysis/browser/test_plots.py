from math import nan

from accord.analysis.browser.plots import plotted
from accord.analysis.diagrams.plots import Axis, Mark, Plot


def test_two_panels_share_a_key_and_are_stacked_on_a_narrow_screen() -> None:
    plot = Plot("Title", Axis("x"), Axis("y"), [Mark("line", "Deal", "blue", [(0, 1), (nan, nan)])])
    chart = plotted([plot, plot])
    assert [each["name"] for each in chart["legend"]["data"]] == ["Deal"]
    assert chart["series"][1]["data"] == [[0, 1], [None, None]]
    assert chart["series"][1]["xAxisIndex"] == 1
    narrow = chart["media"][0]["option"]
    assert [len({each["left"] for each in layout["grid"]}) for layout in (chart, narrow)] == [2, 1]
