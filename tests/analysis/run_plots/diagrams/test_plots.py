import numpy as np
from accord.analysis.run_plots.diagrams.gains import gains
from accord.analysis.run_plots.diagrams.plots import Axis, names_of, rows
from accord.models import Exchange


def test_an_axis_has_room_for_equal_and_missing_values() -> None:
    assert Axis.around("", [2, np.nan, 2], 0.5, 0.5)[1:3] == (1, 3)
    assert Axis.around("", [], 0, 0)[1:3] == (0, 1)


def test_many_parties_are_sorted_and_thinned_but_a_traitor_stays() -> None:
    model = Exchange(network="ring(n=1000)", traitors=1, conduct="misreport", max_steps=2, rng=1).run()
    plot = gains(model)
    honest, traitor = plot.marks[:2]
    assert traitor.xy[:, 0].tolist() == model.gains()[model.traitors].tolist()
    assert len(honest.xy) <= 120
    assert (np.diff(honest.xy[:, 0]) <= 0).all()
    assert plot.y.name.endswith("of 1,000 parties, sorted")
    assert names_of(model, model.traitors.tolist())[0].endswith(" (traitor)")


def test_a_number_stands_at_the_end_of_its_bar_and_covers_no_mark() -> None:
    values, compared = np.array([10.0, 5, 0, -3]), np.array([2.0, 5.6, 0.6, 4])
    model = Exchange(network="ring(n=4)", rng=1)
    plot = rows("", "Gain", model, values, {}, [("diamond", "Theory", "grey", compared)])
    places = {
        text: (x, mark.side)
        for mark in plot.marks[1:]
        for (x, _), text in zip(mark.xy, mark.texts, strict=True)
    }
    assert [*map(places.get, ("10", "5", "0", "-3"))] == [
        (10, "right"),
        (5, "right"),
        (0, "right"),
        (-3, "left"),
    ]
    assert plot.x.low < -4
    assert plot.marks[0].is_raised
    assert rows("", "Gain", model, abs(values), {}, [("diamond", "", "grey", compared)]).x.low == 0
