"""The choice of rows and columns of levels for a digest."""

from itertools import product

import pandas as pd
import pytest
from accord.analysis.statistics.main_settings import (
    by_parameters,
    some_levels,
    some_settings,
    without_implied,
)


def test_levels_are_evenly_spread() -> None:
    assert some_levels(pd.DataFrame({"quota": range(20, 101)}), "quota", 3)["quota"].tolist() == [20, 60, 100]


def test_a_long_table_keeps_the_ends_of_all_settings() -> None:
    table = pd.DataFrame(product(range(4), range(7), (None, 1, 2, 3)), columns=["a", "b", "c"]).assign(runs=1)
    some = some_settings(table).fillna(-1)
    assert [sorted({*some[name]}) for name in "abc"] == [[0, 3], [0, 3, 6], [-1, 3]]
    assert len(some_settings(table.head(40))) == 40


def test_a_setting_stays_if_it_tells_rows_apart() -> None:
    table = pd.DataFrame({"a": [1, 1, 2], "b": [1, 2, 2], "c": [5, 6, 6], "runs": 1})
    assert [*without_implied(table, "c", "b")] == ["a", "b", "runs"]


@pytest.mark.parametrize(
    "levels", [["pie", "pie(size=2)"], ["pie(size=1)", "trade(size=2)"], ["a b.csv", "c d.csv"]]
)
def test_levels_that_differ_in_more_than_values_stay(levels: list[str]) -> None:
    assert by_parameters(pd.DataFrame({"domain": levels, "runs": 1}), "domain")["domain"].tolist() == levels
