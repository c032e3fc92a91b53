"""The expected values come from commit 4da5140."""

from math import nan

import accord
import numpy as np
import pandas as pd
import pytest
from accord.analysis.runs import frames, headlines
from accord.analysis.statistics import intervals, of_result, summary
from accord.analysis.subjects import legislature
from accord.core.errors import InputError

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")


def test_wilson_gives_score_intervals() -> None:
    low, high = intervals.wilson([8, 0, 3, 0], [10, 20, 3, 0], 0.9)
    assert low == pytest.approx([0.54079281, 0, 0.52580443, 0])
    assert high == pytest.approx([0.93144201, 0.11915784, 1, 1])
    with pytest.raises(InputError, match="successes=3"):
        intervals.wilson(3, 2)


def test_bootstrap_draws_the_same_resamples() -> None:
    assert intervals.bootstrap([20, 1, 2, 2, 3, 9], 0.8, seed=3) == pytest.approx((19 / 6, 11))
    np.testing.assert_equal([intervals.bootstrap([2, 2]), intervals.bootstrap([1])], [(2, 2), (nan, nan)])


def test_a_missing_value_is_a_level() -> None:
    runs = pd.DataFrame({"a": [None, 9, None, None], "b": ["x", "x", "y", "x"], "c": 1})
    assert summary.varying(runs, ["c", "b", "z", "a"]) == ["b", "a"]
    assert summary.varying(runs, ["b", "a"], "c", "a") == ["c", "a", "b"]
    assert frames.like_the_first(runs, ["a", "b"]).index.tolist() == [0, 3]


def test_the_worst_is_that_of_all_rows_of_a_point_together() -> None:
    rows = [
        ("b", 2, "x", 4, 1.0),
        ("b", 2, "y", 4, 0.5),  # on one network
        ("b", 2, "y", 4, 1.0),  # and on another
        ("b", 2, "z", 0, np.nan),
        ("a", 1, "x", 2, 1.0),
    ]
    table = pd.DataFrame(rows, columns=["protocol", "k", "conduct", "runs", "solved"])
    worst = summary.under_worst(table, "solved", ["protocol", "k"], ["conduct", "placement"])
    assert worst.to_numpy().tolist() == [["b", 2, 6, 8, 0.75], ["a", 1, 2, 2, 1.0]]


def test_the_worst_share_counts_the_undecided_runs_of_all_attacks() -> None:
    runs = pd.DataFrame({"network": "karate", "traitors": np.repeat([0, 1, 2], 4)})
    table = summary.summarise(
        runs, ["network", "traitors"], shares={"agreed": pd.Series([1] * 5 + [nan] * 7)}
    )
    worst = summary.under_worst(table, "agreed", ["network"], ["traitors"])
    assert worst.to_numpy().tolist() == [["karate", 0, 4, 0, 1, 7]]
    assert summary.under_worst(table, "agreed", ["traitors"], [])["runs"].tolist() == [4, 4, 4]


def test_some_quotas_are_evenly_spread() -> None:
    table = pd.DataFrame({"quota": [2, 2, 3, 4, 5, 6]})
    assert legislature.some_quotas(table, 3)["quota"].to_dict() == {0: 2, 1: 2, 2: 4, 3: 6}
    assert legislature.some_quotas(table, 5) is table


@pytest.mark.parametrize("keeps_gain", [False, True])
def test_a_keyword_of_version_0_10_keeps_the_honest_gain(keeps_gain: bool) -> None:
    result = accord.sweep("negotiation", traitors=[0, 1], conduct="bluff", workers=1)
    names = headlines.find_frame_headlines(result, keeps_honest_gain=keeps_gain).names
    table = of_result.summarise_result(result, keeps_honest_gain=keeps_gain)
    assert ("honest_gain" in names) == ("honest_gain" in table) == keeps_gain
