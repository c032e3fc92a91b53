"""One call draws any run or result, and objects display themselves in notebooks."""

from inspect import signature
from typing import Any

import accord
import mesa
import pytest
from accord.core.errors import InputError
from accord.models import Averaging
from matplotlib.figure import Figure
from mesa.examples import BoltzmannWealth


def test_models_and_results_have_the_method_plot() -> None:
    model = Averaging(network="petersen", rng=1).run()
    assert isinstance(model.plot(), Figure)
    assert isinstance(accord.plot(model), Figure)
    result = accord.sweep("averaging", {"network": "petersen"}, progress=False)
    assert isinstance(result.plot(figure="trajectories"), Figure)


def test_a_model_that_was_written_for_mesa_is_drawn() -> None:
    model: mesa.Model = accord.sweep(BoltzmannWealth, {"n": 10, "max_steps": 3}).replay(0).mesa_model
    space, _, reporters = accord.plot(model).axes  # the second one is the colour bar
    assert len(space.collections[0].get_offsets()) == 10
    assert len(reporters.lines[0].get_ydata()) == len(model.datacollector.model_vars["Gini"])


@pytest.mark.parametrize(
    ("call", "told"),
    [
        (lambda: accord.plot(3), "3 cannot be drawn; plot a model"),
        (lambda: Averaging(rng=1).plot("opinion"), "a single run has no columns"),
        (lambda: Averaging(rng=1).plot(x="step"), "x: a single run has no columns"),
    ],
)
def test_other_objects_and_options_are_refused(call: Any, told: str) -> None:
    with pytest.raises(InputError) as error:
        call()
    assert told in str(error.value)


def test_a_run_is_drawn_on_given_axes() -> None:
    model, ax = Averaging(network="petersen", rng=1).run(), Figure().add_subplot()
    with pytest.raises(InputError, match="has two; add panel=0"):
        model.plot(ax=ax)
    with pytest.raises(InputError, match="use panel=0 or panel=1"):
        model.plot(ax=ax, panel=2)
    assert accord.plot(model, ax=ax, panel=1) is ax
    assert len(ax.lines) == 10


def test_a_sequence_chart_needs_high_axes(monkeypatch: pytest.MonkeyPatch) -> None:
    # as for a user's model with messages, which has no main picture
    monkeypatch.setattr("accord.analysis.run_plots.picture.main_diagrams", lambda model: [])
    model = accord.models.Generals(rng=1).run()
    with pytest.raises(InputError, match="make it higher"):
        model.plot(ax=Figure(figsize=(4, 1)).add_subplot())
    assert model.plot(ax=Figure(figsize=(4, 8)).add_subplot()).has_data()
    assert model.plot(width=3.4).get_figwidth() == 3.4


@pytest.mark.heavy
def test_a_run_fits_a_column(flaws: Any) -> None:
    page = Averaging(network="petersen", traitors=1, max_steps=5, rng=1).run().plot(width=3.4)
    assert page.get_figwidth() == 3.4
    assert flaws(page) == []


def test_help_shows_the_parameters() -> None:
    assert {"y", "x", "by", "figure", "ax", "width"} <= {*signature(accord.Result.plot).parameters}
    assert {"ax", "width", "panel"} <= {*signature(Averaging.plot).parameters}
