"""Cells: the texts of a table, with each interval in the column of its value."""

import pandas as pd
from accord.analysis.statistics.cells import find_symbols, format_cells, format_plain_table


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
