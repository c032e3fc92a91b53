from accord.analysis.diagrams.plots import Axis, Mark, Plot
from accord.analysis.diagrams.sessions import sessions
from accord.analysis.drawing.plots import draw_plot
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
