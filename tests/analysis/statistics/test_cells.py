"""Cells: the texts of a table, with each interval in the column of its value."""

from math import inf, nan

import pandas as pd
import pytest
from accord.analysis.statistics.cells import (
    drop_empty_columns,
    find_symbols,
    format_cells,
    format_plain_table,
    round_to_margin,
)

pytestmark = pytest.mark.quick


def test_an_interval_with_a_missing_end_is_left_out() -> None:
    table = pd.DataFrame({"mean": [0.123456, 2], "mean_low": [0.1, 1], "mean_high": [float("nan"), 4]})
    assert format_cells(table) == {"mean": ["0.1235", "2 (1 to 4)"]}


def test_a_long_table_says_how_many_rows_it_shows() -> None:
    lines = format_plain_table(pd.DataFrame({"size": range(1000), "note": ""})).splitlines()
    assert (lines[0], lines[-2]) == ("Size", "39")
    assert lines[-1] == "These are the first 40 of 1,000 rows, with 40 of the 1,000 levels of size."


def test_a_dash_in_a_label_is_not_a_range() -> None:
    table = pd.DataFrame({"network": ["Erdős–Rényi"], "bid–ask": ["1–5"], "share": [0.5]})
    assert find_symbols(table) == set()
    assert find_symbols(table.assign(share_upper=0.7, tolerated="≥ 3")) == {"–", "≥"}


def format_means(*rows: tuple[float, float]) -> list[str]:
    """Return the cells for pairs of a mean and its margin of error."""
    table = pd.DataFrame(
        [{"x": mean, "x_low": mean - margin, "x_high": mean + margin} for mean, margin in rows]
    )
    return format_cells(table, equal_decimals=True)["x"]


@pytest.mark.parametrize(
    ("mean", "margin", "text"),
    [
        (31.4159, 2.5, "31.4 (28.9 to 33.9)"),
        (31.4159, 0.9, "31.42 (30.52 to 32.32)"),
        (31.4159, 1.1, "31.4 (30.3 to 32.5)"),
        (31.4159, 0.0025, "31.42 (31.41 to 31.42)"),
        (3.14159, 25, "3.1 (-21.9 to 28.1)"),
        (0.314159, 0.002, "0.314 (0.312 to 0.316)"),
        (1, 0.002, "1.000 (0.998 to 1.002)"),
        (31.4159, 0, "31.4 (31.4 to 31.4)"),
        (-31.4159, nan, "-31.4"),
        (0, nan, "0.00"),
        (1e-4, nan, "0.000100"),
        (9.87e-5, nan, "9.87e-05"),
        (9_999_999, nan, "9999999"),
        (1e7, nan, "1.00e+07"),
        (3e8, nan, "3.00e+08"),
    ],
)
def test_the_margin_of_error_decides_the_decimals(mean: float, margin: float, text: str) -> None:
    assert format_means((mean, margin)) == [text]


@pytest.mark.parametrize(
    ("mean", "margin", "text"),
    [
        (0.051, 0.02, "0.051 (0.031 to 0.071)"),
        (-0.051, 0.02, "-0.051 (-0.071 to -0.031)"),
        (0.051, nan, "0.051"),
        (1.3, 0.1, "1.3 (1.2 to 1.4)"),
        (0.001, 0.2, "0.00 (-0.20 to 0.20)"),
        (3.2e-5, 1e-5, "3.2e-05 (2.2e-05 to 4.2e-05)"),
        (1e-4, nan, "0.00010"),
        (1.5e-6, nan, "1.5e-06"),
        (2, 1, "2 (1 to 3)"),
        (0.3, 4, "0 (-4 to 4)"),
        (17.2, 0.6, "17 (17 to 18)"),
        (2, nan, "2"),
        (-3e-9, 1e-9, "0 (0 to 0)"),
        (inf, nan, "inf"),
        (nan, nan, ""),
    ],
)
def test_a_precise_mean_keeps_two_digits_beside_a_large_one(mean: float, margin: float, text: str) -> None:
    assert format_means((1999.4, 30), (mean, margin)) == ["1999 (1969 to 2029)", text]


def test_small_means_in_a_column_with_decimals() -> None:
    assert format_means((2e-4, nan), (3.1e-7, nan), (3.14e-5, nan)) == ["0.000200", "3.1e-07", "0.000031"]
    cells = format_means((0.5, 0.1), (0.0021, 0.0009), (0.0021, 0.0012))
    assert cells[1:] == ["0.0021 (0.0012 to 0.0030)", "0.002 (0.001 to 0.003)"]


def test_gaps_follow_the_interval_and_a_lower_bound_has_none() -> None:
    table = pd.DataFrame({"x": [3, 3, nan], "x_low": 2, "x_high": 5})
    table = table.assign(x_unfinished=[0, 1, 2], x_missing=[1, 0, 4])
    assert format_cells(table)["x"] == ["3 (2 to 5; 1 missing)", "≥ 3 (1 unfinished)", "(2 unfinished)"]
    assert format_cells(table, intervals=False)["x"][0] == "3 (1 missing)"
    assert find_symbols(table) == {"≥"}

    table.attrs["against"] = {"traitors": 0}
    assert format_cells(table)["x"][1] == "3 (2 to 5; 1 unfinished)"


def test_a_range_needs_two_ends_that_print_differently() -> None:
    table = pd.DataFrame({"x": [0.2, 0.5], "x_upper": [0.2001, 0.5], "x_low": nan, "x_high": nan})
    assert format_cells(table)["x"] == ["0.2–0.2001", "0.5"]
    assert find_symbols(table) == {"–"}
    assert find_symbols(table, equal_decimals=True) == set()


def test_an_empty_column_stays_only_if_it_has_a_reason() -> None:
    table = pd.DataFrame(
        {"x": [nan], "x_missing": 2, "y": nan, "y_untested": 2, "z": nan, "z_inconclusive": 1}
    )
    assert set(table) - set(drop_empty_columns(table)) == {"x"}
    assert format_cells(table) == {"y": ["(2 untested)"], "z": ["(1 inconclusive)"]}
    assert format_cells(table.head(0)) == {"x": [], "y": [], "z": []}


@pytest.mark.parametrize(
    ("value", "margin", "rounded"),
    [
        (0.23456, 0.031, 0.235),
        (127.46, 4.2, 127.5),
        (0.23456, 0, 0.23456),
        (0.23456, inf, 0.23456),
        (inf, 0.3, inf),
    ],
)
def test_a_value_gets_the_decimals_of_two_digits_of_its_margin(value, margin, rounded):
    assert round_to_margin(value, margin) == rounded
