"""The rule for runs that did not end normally."""

from typing import Any

import accord
import numpy as np
import pandas as pd
import pytest
from accord.agents import InputError
from accord.analysis.statistics.endings import is_cut, read_outcome
from accord.analysis.statistics.step_values import read_values_at_steps
from accord.analysis.statistics.summary import summarise
from accord.experiments.frames.outcomes import is_stopped
from mesa.examples import BoltzmannWealth

VOTERS = {"network": "complete(n=10)", "rule": "voter", "initial": "halves"}


def test_a_share_with_inconclusive_runs_is_a_range_without_the_untested_runs() -> None:
    runs = pd.DataFrame(
        {
            "group": 0,
            "status": ["ok"] * 6 + ["failed"],
            "validity": ["held", "held", "violated", "held", "held", "inconclusive", None],
            "vacuous": ["", "weak_validity", "", "validity", "agreement validity", "validity", None],
        }
    )
    row = summarise(runs, ["group"], outcomes=["validity"]).iloc[0]
    assert row[["runs", "failed", "validity_untested", "validity_inconclusive"]].tolist() == [6, 1, 2, 1]
    # Clopper and Pearson's lower limit for 2 of 4, and their upper limit for 3 of 4
    assert row[["validity", "validity_upper", "validity_low", "validity_high"]].tolist() == pytest.approx(
        [2 / 4, 3 / 4, 0.0676, 0.9937], abs=1e-4
    )


@pytest.mark.parametrize(
    ("model", "factors", "cut"),
    [
        ("averaging", {"max_steps": 1}, True),
        ("averaging", {"traitors": 1, "conduct": "random"}, True),  # at the limit that the model chooses
        ("averaging", {}, False),
        ("generals", {"max_events": 5}, True),
        ("generals", {"traitors": 2, "placement": "last", "allow_below_bound": True}, False),  # blocked
        ("negotiation", {"max_steps": 1}, True),
        ("negotiation", {"deadline": 1}, False),
        ("market", {"max_steps": 1}, True),
        ("settlement", {"faulty_servers": 2}, False),  # termination is inconclusive, but the run ended
        ("locks", {"max_steps": 200}, False),  # the limit is its length
    ],
)
def test_which_runs_are_cut(model: str, factors: dict[str, Any], cut: bool) -> None:
    assert is_cut(accord.sweep(model, factors, record=()).runs).tolist() == [cut]


def test_a_model_without_a_verdict_is_cut_only_if_it_can_end() -> None:
    assert is_cut(pd.DataFrame({"steps": [3, 9], "max_steps": 9})).tolist() == [False, True]
    assert not is_cut(pd.DataFrame({"steps": [9, 9], "max_steps": 9})).any()


@pytest.mark.parametrize(
    ("model", "factors", "name", "value", "gap"),
    [
        ("generals", {}, "solved", 1, None),
        (
            "generals",
            {"traitors": 1, "placement": "first", "conduct": "silent"},
            "solved",
            np.nan,
            "untested",
        ),
        ("generals", {"max_steps": 1}, "solved", np.nan, "inconclusive"),
        ("generals", {"traitors": 2, "placement": "last", "allow_below_bound": True}, "solved", 0, None),
        ("generals", {"max_steps": 1}, "last_decision", np.nan, "unfinished"),
        (
            "averaging",
            {"network": "petersen", "traitors": 1, "conduct": "extreme", "max_steps": 20},
            "tolerated",
            0,
            None,
        ),
        ("negotiation", {"max_steps": 1}, "deal_share", np.nan, "inconclusive"),
        ("negotiation", {"tactic": "stubborn", "rivals": "stubborn"}, "deal_share", 0, None),
        ("registers", {"reads": 0.0}, "any_wrong", np.nan, "untested"),
        ("registers", {"max_steps": 10}, "all_answered", np.nan, "inconclusive"),
        ("registers", {"max_steps": 10}, "latency", 4, "unfinished"),
    ],
)
def test_results_of_single_runs(
    model: str, factors: dict[str, Any], name: str, value: float, gap: str | None
) -> None:
    outcome = read_outcome(accord.sweep(model, factors, record=()).runs, name)
    assert outcome.values.item() == pytest.approx(value, nan_ok=True)
    assert [each for each, marks in outcome.gaps.items() if marks.item()] == ([gap] if gap else [])


def test_a_run_that_ended_keeps_its_value_and_a_cut_run_has_none() -> None:
    result = accord.sweep("averaging", {**VOTERS, "max_steps": 6}, replicates=20)
    cut = (result.runs["termination"] != "held").to_numpy()
    assert 0 < cut.sum() < 20
    filled = result.steps.pivot(index="run", columns="step", values="range").ffill(axis=1)
    table = read_values_at_steps(result.steps, result.runs, "range", [3, 6, 7])
    assert np.array_equal(table[[3, 6]], filled[[3, 6]])
    assert np.array_equal(table[7], np.where(cut, np.nan, 0), equal_nan=True)


@pytest.mark.parametrize(("model", "column"), [(BoltzmannWealth, "Gini"), ("locks", "turns")])
def test_a_model_that_runs_to_its_limit_has_no_later_values(model: Any, column: str) -> None:
    result = accord.sweep(model, {"max_steps": 200})
    assert read_values_at_steps(result.steps, result.runs, column, [200, 201]).isna().to_numpy().tolist() == [
        [False, True]
    ]


def test_texts_and_unknown_names_are_refused() -> None:
    runs = accord.sweep("negotiation", record=()).runs
    with pytest.raises(InputError, match=r"ended contains strings, .* use one of agreement"):
        read_outcome(runs, "ended")
    with pytest.raises(InputError, match="did you mean 'welfare'"):
        read_outcome(runs, "wellfare")


@pytest.mark.parametrize("model", [{"deals": 0, "tables": 1}, {"proposals": 2, "proposer_share": np.nan}])
def test_a_negotiation_that_ended_without_a_deal_is_no_agreement(model: dict[str, float]) -> None:
    verdicts = {
        "agreement": pd.Categorical(["held", "inconclusive", "inconclusive", "inconclusive"]),
        "termination": ["held", "held", "held", "inconclusive"],
    }
    runs = pd.DataFrame({"group": 0, **verdicts, "agreement_step": np.nan, **model})
    row = summarise(runs, ["group"], outcomes=["agreement"]).iloc[0]
    assert row[["agreement", "agreement_upper", "agreement_inconclusive"]].tolist() == [0.25, 0.5, 1]


def test_a_cut_run_keeps_the_deals_that_it_has() -> None:
    runs = pd.DataFrame({"group": 0, "deals": [1, 2], "tables": 4, "termination": ["held", "inconclusive"]})
    row = summarise(runs, ["group"], outcomes=["deal_share"]).iloc[0]
    assert row[["deal_share", "deal_share_upper"]].tolist() == [3 / 8, 5 / 8]


@pytest.mark.parametrize(
    ("model", "factors", "cut"),
    [
        ("swarm", {"robots": 5, "noise": 1}, [False]),
        (
            "swarm",
            {"robots": 20, "noise": 1, "side": 1, "sight": 0.5, "behaviour": ["vicsek", "rendezvous"]},
            [False, True],
        ),
        ("exchange", {"exchange": "coin"}, [False]),
        ("locks", {}, [False]),
    ],
)
def test_a_run_of_the_planned_length_was_not_cut(
    model: str, factors: dict[str, Any], cut: list[bool]
) -> None:
    runs = accord.sweep(model, {**factors, "max_steps": 2}, record=(), workers=1).runs
    assert {*runs["termination"]} == {"inconclusive"}
    assert is_cut(runs).tolist() == cut
    assert is_stopped(runs).all()


def test_common_names_of_columns_do_not_hide_a_cut_run() -> None:
    runs = pd.DataFrame({"termination": ["held", "inconclusive"], "turns": 3, "starved": 0})
    assert is_cut(runs).tolist() == [False, True]
