import numpy as np
import pytest
from accord.analysis.browser.plots import plots_to_chart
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


def test_a_number_stands_at_the_end_of_its_bar() -> None:
    values, model = np.array([10.0, 5, 0, -3]), Exchange(network="ring(n=4)", rng=1)
    plot = rows("", "Gain", model, values, {})
    right, left = plot.marks
    assert (right.side, right.texts, right.xy[:, 0].tolist()) == ("right", ["10", "5", "0"], [10, 5, 0])
    assert (left.side, left.texts, left.xy[:, 0].tolist()) == ("left", ["-3"], [-3])
    assert plot.x.low < -4
    assert rows("", "Gain", model, abs(values), {}).x.low == 0


def test_marks_stand_in_their_rows_and_the_numbers_in_a_column_beyond_them() -> None:
    values, compared = np.array([10.0, 5, 0, -3]), np.array([12.0, 5.6, 0.6, 4])
    model = Exchange(network="ring(n=4)", rng=1)
    plot = rows("", "Gain", model, values, {}, [("diamond", "Theory", "grey", compared)])
    diamonds, numbers = plot.marks
    assert diamonds.xy[:, 1].tolist() == numbers.xy[:, 1].tolist() == [0, 1, 2, 3]
    assert (numbers.side, numbers.texts) == ("right", ["10", "5", "0", "-3"])
    assert numbers.xy[:, 0].tolist() == pytest.approx([12.585] * 4)
    assert "symbolOffset" not in plots_to_chart([plot])["series"][0]
