"""Known answers for tables with runs that were cut or tested nothing."""

import pandas as pd
import pytest
from accord import sweep
from accord.analysis.measures import measures
from accord.analysis.reports.tables import format_markdown_table
from accord.analysis.statistics.ending_notes import describe_endings
from accord.analysis.statistics.endings import judge_properties
from accord.analysis.statistics.summary import summarise
from accord.analysis.statistics.summary_tables import spread_levels

pytestmark = pytest.mark.quick

RUNS = pd.DataFrame(
    {
        "network": "karate",
        "traitors": [0] * 4 + [1] * 4 + [2] * 4,
        "agreement": ["held"] * 5 + ["inconclusive"] * 7,
        "validity": "held",
    }
)
"""With one traitor, one run agreed and three are undecided. With two traitors, all runs are undecided."""


def test_a_wide_table_keeps_the_counts() -> None:
    table = summarise(RUNS, ["network", "traitors"], shares={"agreed": judge_properties(RUNS, "agreement")})
    assert format_markdown_table(spread_levels(table, "traitors", "agreed"))[2] == (
        "| karate | 1 | 0.25–1 (3 inconclusive) | 0–1 (4 inconclusive) |"
    )


def test_a_setting_can_have_the_name_cut() -> None:
    runs = pd.DataFrame({"cut": [5, 7], "termination": ["held", "inconclusive"]})
    table = summarise(runs, ["cut"])
    assert table[["cut", "cut_runs"]].to_numpy().tolist() == [[5, 0], [7, 1]]
    assert describe_endings(table) == "Of 2 runs, 1 hit the step or event limit."
    assert describe_endings(summarise(runs[:1], ["cut"])) == ""


@pytest.mark.slow
def test_the_time_of_voters_that_were_cut_is_a_lower_bound() -> None:
    voters = {"rule": "voter", "network": "complete(n=20)", "initial": "bits", "max_steps": 8}
    result = sweep("averaging", voters, replicates=10, seed=1)
    cut, measure = int((result.runs["agreement"] == "inconclusive").sum()), measures["agreement-time"]
    assert 0 < cut < 10
    table = measure.of(result)
    assert table["time"].item() == pytest.approx(result.runs["steps"].mean())
    assert table["time_unfinished"].item() == cut
    assert table[["agreed", "agreed_upper"]].iloc[0].tolist() == pytest.approx([1 - cut / 10, 1])


def test_the_levels_of_the_only_factor_spread_into_one_row() -> None:
    table = pd.DataFrame({"traitors": [0, 1], "runs": 9, "agreed": [1, 0.4]})
    assert spread_levels(table, "traitors", "agreed").to_dict("records") == [
        {"traitors=0": 1, "traitors=1": 0.4}
    ]
