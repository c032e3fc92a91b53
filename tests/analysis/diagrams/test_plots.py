import numpy as np
from accord.analysis.diagrams.plots import Axis, names_of
from accord.analysis.diagrams.shares import gained
from accord.models import Exchange


def test_an_axis_has_room_for_equal_and_missing_values() -> None:
    assert Axis.around("", [2, np.nan, 2], 0.5, 0.5)[1:3] == (1, 3)
    assert Axis.around("", [], 0, 0)[1:3] == (0, 1)


def test_many_parties_are_sorted_and_thinned_but_a_traitor_stays() -> None:
    model = Exchange(network="ring(n=1000)", traitors=1, conduct="misreport", max_steps=2, rng=1).run()
    plot = gained(model)
    honest, traitor = plot.marks[:2]
    assert traitor.xy[:, 0].tolist() == model.gains()[model.traitors].tolist()
    assert len(honest.xy) <= 120
    assert (np.diff(honest.xy[:, 0]) <= 0).all()
    assert plot.y.name.endswith("of 1,000 parties, sorted")
    assert names_of(model, model.traitors.tolist())[0].endswith(" (traitor)")
