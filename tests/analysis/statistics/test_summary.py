"""Summaries: nothing is dropped in silence, and the intervals are those of the groups."""

import numpy as np
import pandas as pd
import pytest
from accord.analysis.statistics.intervals import mean_interval, share_interval
from accord.analysis.statistics.summary import factors, summarise
from accord.core.errors import InputError

pytestmark = pytest.mark.quick

RUNS = pd.DataFrame(
    {
        "rule": ["b", "b", "a", "a", "a", "a", "c"],
        "f": [1, 1, 1, 1, 2, 2, 1],
        "status": ["ok", "ok", "ok", "failed", "ok", "timeout", "crashed"],
        "agreement": ["held", "violated", "held", None, "held", None, None],
        "steps": pd.array([4, 8, 5, None, None, None, None], dtype="Int64"),
    }
)


def test_counts_and_order() -> None:
    table = summarise(RUNS, ["rule", "f"])
    assert table.to_dict("list") == {
        "rule": ["b", "a", "a", "c"],
        "f": [1, 1, 2, 1],
        "runs": [2, 1, 1, 0],
        "failed": [0, 1, 1, 1],
    }


def test_shares_and_means_are_of_the_finished_runs() -> None:
    table = summarise(RUNS, ["rule"], shares={"agreed": "agreement == 'held'"}, means={"steps": "steps"})
    assert table["agreed"].tolist()[:2] == [0.5, 1.0]
    assert np.isnan(table["agreed"][2])
    low, high = share_interval([1, 2], 2)
    assert np.allclose(table["agreed_low"][:2], low)
    assert np.allclose(table["agreed_high"][:2], high)
    assert table[["agreed_low", "agreed_high"]][2:].isna().all(axis=None)
    assert table["steps"].tolist()[:2] == [6.0, 5.0]
    assert (table["steps_low"][0], table["steps_high"][0]) == (0, mean_interval([4, 8])[1])  # a count
    assert table[["steps_low", "steps_high"]][1:].isna().all(axis=None)


REPLICATES = pd.DataFrame(
    {
        "point": [1, 1, 1, 2, 2, 2],
        "seed": 5,
        "replicate": [0, 1, 2] * 2,
        "agreement": ["held", "held", "violated"] * 2,
        "steps": [4.0, 6.0, 9.0] * 2,
        "seconds": np.arange(6.0),
    }
)


def test_runs_of_one_replicate_are_one_observation() -> None:
    shares, means = {"agreed": "agreement == 'held'"}, ["steps"]
    one = summarise(REPLICATES[:3], ["seed"], shares=shares, means=means)
    # the second point repeats the random numbers of the first one, so it adds no information
    both = summarise(REPLICATES, ["seed"], shares=shares, means=means)
    assert both["runs"].item() == 6
    pd.testing.assert_frame_equal(both.drop(columns="runs"), one.drop(columns="runs"))
    assert [*one[["agreed_low", "agreed_high"]].iloc[0]] == pytest.approx([*map(float, share_interval(2, 3))])
    assert [*one[["steps_low", "steps_high"]].iloc[0]] == pytest.approx(mean_interval([4, 6, 9]))


def test_runs_without_randomness_have_no_interval() -> None:
    alike = REPLICATES.assign(agreement=["held"] * 5 + ["violated"], steps=[5.0] * 5 + [6.0])
    table = summarise(alike, ["point"], shares={"agreed": "agreement == 'held'"}, means=["steps"])
    assert table[["agreed", "steps"]].iloc[0].tolist() == [1, 5]
    assert table.filter(regex="_low|_high").isna().all(axis=1).tolist() == [True, False]
    rare = summarise(alike, ["point"], shares={"agreed": "agreement == 'held'"}, is_known_random=True)
    assert rare["agreed_low"][0] == share_interval(3, 3)[0]


def test_a_single_replicate_has_no_interval() -> None:
    table = summarise(REPLICATES[::3], ["seed"], shares={"agreed": "agreement == 'held'"}, means=["steps"])
    assert table.filter(regex="_low|_high").isna().all(axis=None)


def test_intervals_end_at_the_limits_of_a_quantity() -> None:
    runs = pd.DataFrame(
        {"rule": "a", "replicate": range(3), "share": [0.8, 1.0, 1.0], "gain": [0.8, 1.0, 1.0]}
    )
    row = summarise(runs, ["rule"], means=["share", "gain"], ranges={"share": (0, 1)}).iloc[0]
    assert row["gain_high"] > row["share_high"] == 1
    assert row["share_low"] == row["gain_low"] < 0.8


def test_means_of_columns_have_their_names() -> None:
    named = summarise(RUNS, ["rule"], means={"steps": "steps"})
    pd.testing.assert_frame_equal(summarise(RUNS, ["rule"], means=["steps"]), named)


def test_a_series_is_aligned_by_its_index() -> None:
    flags = pd.Series([True, False, True], index=[4, 0, 2])
    table = summarise(RUNS[RUNS["rule"] != "c"].drop(index=1), ["rule"], shares={"flag": flags})
    assert table["flag"].tolist() == [0.0, 1.0]


def test_missing_levels_are_a_group() -> None:
    table = summarise(pd.DataFrame({"f": [1.0, None, None]}), ["f"])
    assert table["runs"].tolist() == [1, 2]


def test_says_what_is_missing() -> None:
    with pytest.raises(InputError, match="'placement'"):
        summarise(RUNS, ["placement"])
    with pytest.raises(InputError, match=r"agreed=.*'nothing' is not defined"):
        summarise(RUNS, ["rule"], shares={"agreed": "nothing > 3"})
    with pytest.raises(InputError, match="rows"):
        summarise(RUNS[:0], ["rule"])


def test_factors_are_the_settings_that_vary() -> None:
    runs = pd.DataFrame(
        {"model": "generals", "protocol": ["bracha", "paxos"] * 2, "pace": [1, 1, 2, 2], "seconds": 1}
    )
    runs = runs.assign(nodes=[4, 4, 7, 7], max_steps=[9, 9, 50, 50])
    assert factors(runs, "protocol") == ["protocol", "pace"]  # the limit of steps follows from the pace
    assert factors(runs, "nodes", named=["pace"]) == ["nodes", "protocol"]
    assert factors(runs, pooled=["pace"]) == ["protocol", "max_steps"]
    assert factors(runs, pooled=["pace", "protocol"]) == ["max_steps"]


def test_factors_of_unknown_models_are_the_columns_before_the_replicate() -> None:
    runs = pd.DataFrame(
        {"run": [0, 1], "model": "lost.py:Lost", "greed": [1, 2], "replicate": 0, "agreement": ["a", "b"]}
    )
    assert factors(runs) == ["greed"]
