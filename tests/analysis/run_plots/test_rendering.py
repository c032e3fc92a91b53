from accord.analysis.run_plots.diagrams.plots import Axis, Mark, Plot, ways
from accord.analysis.run_plots.diagrams.sessions import sessions
from accord.analysis.run_plots.diagrams.sketch import Sketch
from accord.analysis.run_plots.rendering import draw_plot
from accord.models import Negotiation
from matplotlib.figure import Figure


def test_rows_run_downwards_and_the_key_has_only_what_is_drawn() -> None:
    marks = [
        Mark("bar", "Yes", "blue", [(3, 0)]),
        Mark("bar", "No", "grey", []),
        Mark("dot", "", "red", [(1, 1)], ["a"]),
    ]
    ax = Figure().add_subplot()
    draw_plot(ax, Plot("Title", Axis("Share", 0, 4), Axis("", names=["ann", "bob"]), marks))
    assert ax.yaxis_inverted()
    assert [each.get_text() for each in (*ax.get_yticklabels(), *ax.texts, *ax.get_legend().texts)] == [
        "ann",
        "bob",
        "a",
        "Yes",
    ]


def test_the_parties_of_sessions_have_names() -> None:
    model = Negotiation(network=[("hub", "ann"), ("hub", "bob")], domain="pie", deadline=10, rng=1).run()
    ax = Figure().add_subplot()
    draw_plot(ax, sessions(model))
    assert {"hub", "ann", "bob"} <= {each.get_text() for each in ax.texts}
    assert ax.get_title().endswith("2 deals in 2 sessions")


def test_a_sketch_has_its_texts_and_its_key() -> None:
    sketch = Sketch(["A title"])
    sketch.box((0.5, 0.5), (0.5, 0.25), "blue", "W1", "write")
    sketch.name((0.2, 0.5), "{a} $x$", is_traitor=True)
    ax = Figure().add_subplot()
    draw_plot(ax, sketch.plot())
    assert [each.get_text() for each in (ax.texts[0], *ax.get_legend().texts)] == ["W1", "write", "traitor"]
    assert ax.yaxis_inverted()


def test_the_tip_of_an_arrow_is_at_the_edge_of_its_dot() -> None:
    marks = [
        Mark("line", "", "red", ways([(0, 0)], [(1, 1)]), arrows_to=2),
        Mark("dot", "", "red", (1, 1), size=2),
    ]
    ax = Figure().add_subplot()
    draw_plot(ax, Plot("", Axis(""), Axis(""), marks))
    assert ax.patches[0].shrinkB == ax.collections[0].get_sizes()[0] ** 0.5 / 2


def test_a_wide_line_ends_at_its_point_and_does_not_shrink_the_symbols_of_the_key() -> None:
    marks = [Mark("line", "Bar", "red", [(0, 0), (1, 1)], size=5), Mark("dot", "Party", "red", (1, 1))]
    ax = Figure().add_subplot()
    draw_plot(ax, Plot("", Axis(""), Axis(""), marks))
    assert ax.lines[0].get_solid_capstyle() == "butt"
    assert ax.get_legend().markerscale == 1
