"""Digests keep what tells rows apart, and the ranges of undecided shares."""

from itertools import product

import pandas as pd
import pytest
from accord.analysis.statistics.digests import (
    build_digest,
    drop_implied_settings,
    select_levels,
    select_representative_rows,
    split_into_parameters,
)

pytestmark = pytest.mark.quick

TABLE = pd.DataFrame(
    {
        "rule": "linear",
        "f": 1,
        "traitors": [0, 2],
        "runs": 4,
        "solved": [1, 0.25],
        "solved_upper": [1, 0.75],
        "steps": 3,
    }
)


def test_shared_settings_are_left_out_unless_they_are_first_or_kept() -> None:
    assert [*build_digest(TABLE, "solved")] == ["rule", "traitors", "solved", "solved_upper"]
    assert [*build_digest(TABLE, "steps", keep="f")] == ["rule", "f", "traitors", "steps"]


def test_levels_become_columns_with_their_upper_ends() -> None:
    row = build_digest(TABLE, "solved", across="traitors").iloc[0]
    assert row[["rule", "traitors=2", "traitors=2_upper"]].tolist() == ["Linear", 0.25, 0.75]


def test_levels_are_evenly_spread() -> None:
    assert select_levels(pd.DataFrame({"quota": range(20, 101)}), "quota", 3)["quota"].tolist() == [
        20,
        60,
        100,
    ]


def test_a_long_table_begins_with_the_ends_of_all_settings_and_has_all_levels() -> None:
    table = pd.DataFrame(product(range(4), range(7), (None, 1, 2, 3)), columns=["a", "b", "c"]).assign(runs=1)
    some = select_representative_rows(table).fillna(-1)
    assert [sorted({*some[name][:12]}) for name in "abc"] == [[0, 3], [0, 3, 6], [-1, 3]]
    assert (len(some), *some[[*"abc"]].nunique()) == (12 + 2 + 4 + 2, 4, 7, 4)
    assert len(select_representative_rows(table.head(40))) == 40


def test_a_setting_stays_if_it_tells_rows_apart() -> None:
    table = pd.DataFrame({"a": [1, 1, 2], "b": [1, 2, 2], "c": [5, 6, 6], "runs": 1})
    assert [*drop_implied_settings(table, "c", "b")] == ["a", "b", "runs"]


@pytest.mark.parametrize(
    "levels", [["pie", "pie(size=2)"], ["pie(size=1)", "trade(size=2)"], ["a b.csv", "c d.csv"]]
)
def test_levels_that_differ_in_more_than_values_stay(levels: list[str]) -> None:
    assert (
        split_into_parameters(pd.DataFrame({"domain": levels, "runs": 1}), "domain")["domain"].tolist()
        == levels
    )
