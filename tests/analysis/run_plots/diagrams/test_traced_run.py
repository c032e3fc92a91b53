"""A run without a trace is repeated."""

from accord.analysis.run_plots.diagrams.traced_run import read_trace
from accord.models.catalogue import models


def test_the_repetition_stops_at_the_same_step() -> None:
    model = models["generals"](rng=1)
    model.step()
    trace = read_trace(model)
    assert (len(trace.deeds), trace.omitted) == (model.simulation.events, 0)
    assert trace.choices[-1].time == model.simulation.now
