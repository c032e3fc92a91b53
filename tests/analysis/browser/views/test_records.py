"""Records: curves of all quantities that a model records in each step, also for unknown models."""

from typing import Any

import numpy as np
import pandas as pd
import pytest
from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.views.records import records
from accord.analysis.reports.catalogue_entries import CORE_MODELS
from accord.analysis.vocabulary.results import name_step_result, name_time
from accord.core.columns import Column
from accord.models import Averaging
from accord.models.catalogue import models


class Custom(Averaging):
    """A model with its own columns."""

    def step_columns(self) -> dict[str, Any]:
        """Return columns with two units, one column that is not declared, and one that is not numeric."""
        told = {
            "heat": [1.5, np.nan],
            "cold": [0.5, 0.25],
            "votes": [3, 4],
            "mood": ["a", "b"],
            "strange": [1.0, 2.0],
        }
        return {
            **super().step_columns(),
            **{name: np.array(each)[: self.clock + 1] for name, each in told.items()},
        }


Custom.step_outcomes = {
    **Averaging.step_outcomes,
    "heat": Column("float64", "K", "how hot it is"),
    "cold": Column("float64", "K", "how cold it is"),
    "votes": Column("int64", "votes", "votes that were cast; 0 before"),
}


def drawn(kind: Any, step: int = 0, **settings: str) -> Any:
    return records(Playback(kind, Address("some", settings, seed=1, step=step)))


def test_an_unknown_model_gets_curves() -> None:
    chart = drawn(Custom, 1)
    assert [each["name"] for each in chart["yAxis"]] == ["", "", "Votes", "Strange"]
    heat, cold, votes, _ = chart["series"][3:]
    assert [point["value"] for point in heat["data"]] == [[0, 1.5], [1, None]]
    assert heat["yAxisIndex"] == cold["yAxisIndex"] != votes["yAxisIndex"]
    assert heat["color"] != cold["color"]
    assert [point["step"] for point in votes["data"]] == [0, 1]
    # only panels with several curves have a legend
    assert [legend["data"] for legend in chart["legend"]] == [
        [],
        ["Range of honest opinions", "Mean honest opinion", "Standard deviation of honest opinions"],
        ["Heat (K)", "Cold (K)"],
    ]


def test_curves_show_the_recorded_values() -> None:
    model = Averaging(rng=1)
    for _ in range(5):
        model.step()
    chart = drawn(models["averaging"], 5)
    shown = {each["name"]: [point["value"][1] for point in each["data"]] for each in chart["series"]}
    assert np.allclose(shown["Range of honest opinions"], model.step_columns()["range"], rtol=1e-5)
    assert np.allclose(shown["Mean honest opinion"], model.step_columns()["mean"], rtol=1e-5)


def test_disagreement_is_not_repeated() -> None:
    for name, kind in models.items():
        assert records.fits(kind(rng=1))
        title = name_step_result(pd.DataFrame({"model": [name]}), "disagreement")
        assert str(title) not in {each["name"] for each in drawn(kind)["series"]}, name


@pytest.mark.parametrize("name", CORE_MODELS)
def test_curves_and_time_have_the_words_of_figures(name: str) -> None:
    chart, runs = drawn(models[name], 2), pd.DataFrame({"model": [name]})
    columns = models[name].step_outcomes.keys() - {"disagreement"}
    assert {line["name"] for line in chart["series"]} == {
        str(name_step_result(runs, column)) for column in columns
    }
    assert chart["xAxis"][-1]["name"] == str(name_time(runs))


def test_each_legend_of_a_market_stands_between_its_panel_and_the_one_before() -> None:
    chart = drawn(models["market"], 2)
    _, prices, trades, _ = chart["legend"]
    assert prices["data"] == ["Mean transaction price (monetary units)", "Equilibrium price (monetary units)"]
    assert trades["data"] == ["Number of units traded per period", "Equilibrium quantity (units)"]
    assert {legend["type"] for legend in chart["legend"]} == {"plain"}  # without pages
    *_, above, own, last = chart["grid"]
    assert above["top"] + above["height"] + 20 < trades["top"] < own["top"] - 2 * 15
    assert last["top"] + last["height"] == chart["minHeight"] - 40
