"""The answer says what the tables say."""

from types import SimpleNamespace
from typing import Any

import pandas as pd
from accord.analysis.questions.fitting.fit_answer import Fit
from accord.analysis.questions.fitting.observed import Observed


def answer(
    fits: list[bool], probabilities: list[float], row: tuple[Any, ...] = ("a", 0.31234, 0.2, 0.4, 0.8)
) -> str:
    names = ["b=1", "b=2"][: len(fits)]
    settings = pd.DataFrame({"setting": names, "probability": probabilities, "fits": fits})
    table = pd.DataFrame([row], columns=["parameter", "median", "low", "high", "determined"])
    unused: Any = None
    rivals: Any = (SimpleNamespace(_defeat=""),) * (len(fits) - 1)
    return Fit(
        "line",
        "b=1",
        {},
        Observed(table, (), (), "data"),
        table,
        unused,
        unused,
        settings,
        (),
        {},
        100,
        None,
        rivals,
    ).answer


def test_values_have_enough_digits() -> None:
    assert answer([True], [1]).endswith("a = 0.312 (0.2 to 0.4).")
    assert "1000.2 (1000.1 to 1000.3)" in answer([True], [1], ("a", 1000.2, 1000.1, 1000.3, 0.9))
    assert "do not determine a" in answer([True], [1], ("a", 0.5, 0, 1, 0.05))


def test_a_setting_that_does_not_fit_gives_no_values() -> None:
    assert answer([False], [1]) == "The model does not reproduce the data."
    assert answer([False, False], [0.2, 0.8]).startswith("None of the 2 settings reproduces the data")
    assert answer([False, True], [0.2, 0.8]) == (
        "The most probable of the 2 settings is b=2 (80 %). The setting b=1 does not reproduce the data."
    )
