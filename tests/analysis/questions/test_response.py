"""Responses of runs: numbers, properties, quantities, truth values and conditions."""

import numpy as np
import pandas as pd
import pytest
from accord import sweep
from accord.analysis.questions.conditions import success_of, successes
from accord.analysis.questions.response import (
    Response,
    check_response,
    needed_record,
    statistic_values,
    with_steps,
)
from accord.core.errors import InputError
from accord.experiments.plans.plan import Plan
from accord.models import Averaging, Generals, Negotiation

RUNS = pd.DataFrame(
    {
        "agreement": ["held", "violated", None],
        "agreement_step": [3, 2, None],
        "validity": ["held", "held", None],
        "covered": pd.array([True, False, None], dtype="boolean"),
        "network.n": [7, 9, 9],
        "uncovered": ["", "f", None],
    },
    index=[4, 5, 6],
)


@pytest.mark.parametrize(
    ("response", "expected"),
    [
        ("agreement", [True, False, pd.NA]),
        ("tolerated", [True, False, pd.NA]),
        ("covered", [True, False, pd.NA]),
        ("`network.n` > 8 and agreement == 'violated'", [False, True, False]),
    ],
)
def test_a_response_is_true_false_or_missing(response: str, expected: list[object]) -> None:
    found = successes(RUNS, response)
    assert found.tolist() == expected
    assert found.index.tolist() == [4, 5, 6]


@pytest.mark.parametrize("response", ["network.n", "uncovered", "nothing", "3", "agreement ==", "covered +"])
def test_other_responses_are_refused(response: str) -> None:
    with pytest.raises(InputError, match="response"):
        successes(RUNS, response)


NUMBERS = pd.DataFrame(
    {
        "status": ["ok", "ok", "ok", "failed"],
        "agreement": ["violated", "held", "inconclusive", None],
        "covered": [True, False, True, None],
        "steps": [3, 5, 7, None],
    }
).astype({"covered": "boolean", "steps": "Int64"})


@pytest.mark.parametrize(
    ("name", "values"), [("agreement", [1, 0, np.nan]), ("covered", [1, 0, 1]), ("steps", [3, 5, 7])]
)
def test_failed_runs_have_no_value(name: str, values: list[float]) -> None:
    found = Response.of(Generals, name).values(NUMBERS)
    assert found.tolist()[:3] == pytest.approx(values, nan_ok=True)
    assert np.isnan(found[3])


def test_intervals_ignore_missing_values() -> None:
    share, number = Response.of(Generals, "agreement"), Response.of(Generals, "steps")
    assert share.interval([0, 0, np.nan]) == (0, pytest.approx(1 - 0.025**0.5))  # Clopper and Pearson, 0 of 2
    assert number.interval([1, 2, 3, 4, 5, np.nan]) == pytest.approx((1.0368, 4.9632), abs=1e-4)


@pytest.mark.parametrize(
    ("name", "message"),
    [
        (None, "choose one of .*final_mean"),
        ("disagreement", "final_disagreement"),
        ("traitor_nodes", "unknown"),
    ],
)
def test_invalid_names(name: str | None, message: str) -> None:
    with pytest.raises(InputError, match=message):
        Response.of(Averaging, name)


def test_a_cut_run_has_no_value_at_later_steps() -> None:
    factors = {"network": "path(n=3)", "initial": "given(values=[0, 3, 6])", "max_steps": [1, 3]}
    result = sweep("averaging", factors, record=["steps"])
    short, long = (each["range"].tolist() for _, each in result.steps.groupby("run"))
    assert short[1] > long[2] > long[3]
    found = statistic_values(result, ["range@0", "range@2", "steps", "validity"])
    np.testing.assert_array_equal(found, [[6, np.nan, 1, 1], [6, long[2], 3, 1]])
    condition = f"range@2 < {short[1]} and `range@0` == 6"
    assert successes(with_steps(result, condition), condition).tolist() == [pd.NA, True]
    with pytest.raises(InputError, match="column of the steps 'rnge'"):
        statistic_values(result, ["rnge@1"])
    runs = result.runs
    runs.loc[0, "status"] = "timeout"
    result.runs = runs
    assert statistic_values(result, found.columns).isna().sum(axis=1).tolist() == [4, 0]


def test_steps_are_recorded_only_if_they_are_needed() -> None:
    assert needed_record(["steps", "error != 'a@1'"]) == ()
    assert needed_record(["Mean wealth@3"]) == needed_record(["range@1<2"]) == ("steps",)


@pytest.mark.parametrize(
    ("response", "message"),
    [("range@4", "write a comparison"), ("range@-1 < 2", "number of a step"), ("rnge@1 < 2", "'range'")],
)
def test_values_at_a_step_are_checked_before_the_runs(response: str, message: str) -> None:
    with pytest.raises(InputError, match=message):
        check_response(Plan.of("averaging", {}, 1, 0, ()), response)


def test_a_run_that_ended_keeps_its_last_value() -> None:
    result = sweep(
        "averaging", {"network": "complete(n=3)", "initial": "given(values=[0, 3, 6])"}, record=["steps"]
    )
    assert result.runs["steps"][0] < 999
    assert statistic_values(result, ["mean@999"])["mean@999"].tolist() == pytest.approx([3])


ENDINGS = pd.DataFrame(
    {
        "agreement": ["held", "held", "inconclusive", "violated"],
        "agreement_step": [0, 20, None, 9],
        "termination": ["held", "held", "inconclusive", "held"],
        "vacuous": ["agreement", "", "", ""],
        "steps": [0, 20, 50, 9],
    }
)


@pytest.mark.parametrize(
    ("response", "expected"),
    [
        ("agreement", [pd.NA, True, pd.NA, False]),
        ("agreement == 'held'", [True, True, False, False]),
        ("steps < 50", [True, True, False, True]),
        ("steps <= 50", [True, True, pd.NA, True]),
        ("steps > 10", [False, True, True, False]),
        ("steps > 60 and steps < 70", [False, False, pd.NA, False]),
    ],
)
def test_only_runs_that_decided_a_response_count(response: str, expected: list[object]) -> None:
    assert successes(ENDINGS, response).tolist() == expected
    assert sum(success_of(ENDINGS, response).gaps.values()).tolist() == [each is pd.NA for each in expected]


def test_all_searches_count_a_deadlock_as_no_agreement() -> None:
    result = sweep("negotiation", {"break_off": [0, 0.9], "max_steps": [1000, 50]}, seed=1)
    expected = pytest.approx([1, float("nan"), 0, 0], nan_ok=True)  # the second run was cut
    assert success_of(result.runs, "agreement").values.tolist() == expected
    assert statistic_values(result, ["agreement"])["agreement"].tolist() == expected
    assert (1 - Response.of(Negotiation, "agreement").values(result.runs)).tolist() == expected
