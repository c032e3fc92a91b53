"""Conservation: only weights that conserve the mean in theory are measured."""

import pandas as pd
from accord import Result, sweep
from accord.analysis.measures.conservation import conservation


def test_linear_averaging_conserves_it(result: Result) -> None:
    table = conservation(result.runs)
    assert table["network"].tolist() == ["complete(n=6)", "petersen"]
    assert table["runs"].tolist() == [3, 3]  # without traitors, runs with the other placement are duplicates
    assert table["conserved"].tolist() == [1, 1]
    assert (table["greatest_departure"] <= 1e-14).all()
    assert conservation.check is not None
    assert conservation.check(table).tolist() == [False, False]


def test_departures_are_relative_to_the_size_of_the_opinions() -> None:
    runs = pd.DataFrame({"average": ["held", "violated"], "mean_error": [4e-12, 8e-9]}).assign(
        model="averaging"
    )
    table = conservation(runs.assign(initial_low=-2000.0, initial_high=2000.0))
    assert table["greatest_departure"].tolist() == [2e-12]
    assert table["conserved"].tolist() == [0.5]
    assert conservation.check is not None
    assert conservation.check(table).tolist() == [True]


def test_weights_that_do_not_conserve_the_mean_are_left_out() -> None:
    runs = sweep("averaging", {"network": "star(n=5)", "weights": ["uniform", "metropolis"]}).runs
    assert conservation(runs)["runs"].tolist() == [1]
