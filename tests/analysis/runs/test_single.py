import pandas as pd
from accord.analysis.figures import figures
from accord.analysis.measures import measures
from accord.analysis.runs.single import convert_to_result
from accord.models import Averaging
from accord.models.seeds import Seed


def test_the_result_of_a_model_has_its_run() -> None:
    model = Averaging(network="petersen", traitors=1, rng=Seed(5, 2))
    row = convert_to_result(model).runs.iloc[0]
    assert (row["seed"], row["replicate"], row["traitors"]) == (5, 2, 1)
    assert row["steps"] == model.run().clock


def test_frames_are_no_results() -> None:
    assert convert_to_result(pd.DataFrame()) is None


def test_figures_and_measures_accept_a_model() -> None:
    model = Averaging(network="petersen", traitors=1, rng=1)
    assert figures["trajectories"](model).axes
    assert measures["validity"](model)["runs"].tolist() == [1]
