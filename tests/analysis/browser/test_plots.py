from math import nan

import pytest
from accord.analysis.browser.plots import plots_to_chart
from accord.analysis.run_plots.diagrams.plots import Axis, Mark, Plot, ways
from accord.analysis.run_plots.diagrams.sketch import Sketch


def test_two_panels_share_a_key_and_are_stacked_on_a_narrow_screen() -> None:
    plot = Plot("Title", Axis("x"), Axis("y"), [Mark("line", "Deal", "blue", [(0, 1), (nan, nan)])])
    chart = plots_to_chart([plot, plot])
    assert [each["name"] for each in chart["legend"]["data"]] == ["Deal"]
    assert chart["series"][1]["data"] == [[0, 1], [None, None]]
    assert chart["series"][1]["xAxisIndex"] == 1
    narrow = chart["media"][0]["option"]
    assert [len({each["left"] for each in layout["grid"]}) for layout in (chart, narrow)] == [2, 1]


def test_a_name_in_a_sketch_is_never_a_template() -> None:
    sketch = Sketch(["A title"])
    sketch.box((0.5, 0.5), (0.5, 0.25), "blue", "W1", "write")
    sketch.name((0.2, 0.5), "{a} $x$", is_traitor=True)
    chart = plots_to_chart([sketch.plot()])
    *_, texts, write, traitor = chart["series"]
    assert (texts["label"]["formatter"], texts["data"][0]["name"]) == ("{b}", "{a} $x$")
    assert (write["name"], traitor["name"], chart["yAxis"][0]["inverse"]) == ("write", "traitor", True)


def test_the_tip_of_an_arrow_is_at_the_edge_of_its_dot() -> None:
    marks = [
        Mark("line", "", "red", ways([(0, 0)], [(1, 1)]), arrows_to=2),
        Mark("dot", "", "red", (1, 1), size=2),
    ]
    arrows, dots = plots_to_chart([Plot("", Axis(""), Axis(""), marks)])["series"]
    assert arrows["data"] == [{"coords": [[0, 0], [1, 1]]}]
    assert f"M0,{dots['symbolSize'] / 2}L" in arrows["symbol"][1]


def test_the_ends_of_an_axis_have_few_digits() -> None:
    (axis,) = plots_to_chart([Plot("", Axis("x", 0.1 + 0.2, 10 / 3), Axis("y"), [])])["xAxis"]
    assert (axis["min"], axis["max"]) == (0.3, 3.33)


def test_many_named_rows_get_a_higher_chart_on_a_phone() -> None:
    few, many = (Plot("", Axis("Gain"), Axis("", names=["name"] * rows), []) for rows in (6, 20))
    assert "phoneHeight" not in plots_to_chart([few, few])
    assert plots_to_chart([many, few])["phoneHeight"] == 2 * plots_to_chart([many])["phoneHeight"] == 840


def test_a_name_and_its_halo_keep_clear_of_the_outline_around_its_node() -> None:
    name = Mark("text", "", "", (0.5, 0.5), ["7"], 1.5, "around")
    square = Mark("square", "Witness", "", (0.5, 0.5), (), 3, "tooltip", edge="grey")
    chart = plots_to_chart([Plot("", Axis(""), Axis(""), [name, square])])
    _, drawn, names = chart["series"]
    (label,) = chart["media"][0]["option"]["series"][0]["data"]
    top_of_square = (drawn["symbolSize"] + drawn["itemStyle"]["borderWidth"]) / 2
    foot_of_halo = (
        -label["label"]["offset"][1] - (names["label"]["fontSize"] + names["label"]["textBorderWidth"]) / 2
    )
    assert foot_of_halo == pytest.approx(top_of_square, abs=0.1)


def test_the_legend_omits_bars_without_a_length() -> None:
    marks = [Mark("bar", "Honest party", "blue", [(0, 0), (2, 1)]), Mark("bar", "Traitor", "red", (0, 2))]
    assert plots_to_chart([Plot("", Axis("x"), Axis("y"), marks)])["legend"]["data"] == [
        {"name": "Honest party"}
    ]
