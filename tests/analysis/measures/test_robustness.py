"""Robustness: known values of small networks, and the results of runs on them."""

import numpy as np
import pandas as pd
import pytest
from accord import Result, sweep
from accord.analysis.measures.robustness import robustness


def test_complete_and_petersen(result: Result) -> None:
    # K6 is 3-robust and (3, s)-robust for all s, so W-MSR tolerates two traitors; Petersen is 1-robust (LeBlanc 2013)
    table = robustness(result.runs).set_index("network")
    assert table["runs"].tolist() == [3, 3, 3, 3]
    assert table.loc["complete(n=6)", "r_robustness"].tolist() == [3, 3]
    assert table.loc["complete(n=6)", "guaranteed"].tolist() == [2, 2]
    assert table.loc["complete(n=6)", "bore"].tolist() == [1, 1]
    assert table.loc["complete(n=6)", "beyond"].tolist() == [0, 0]
    assert table.loc["petersen", "r_robustness"].tolist() == [1, 1]
    assert table.loc["petersen", "guaranteed"].tolist() == [0, 0]
    assert table.loc["petersen", "beyond"].tolist() == [3, 3]


@pytest.mark.parametrize(("conduct", "guaranteed"), [("extreme", 2), ("equivocating", 1), ("colluding", 1)])
def test_fewer_traitors_are_tolerated_if_they_equivocate(conduct: str, guaranteed: int) -> None:
    runs = pd.DataFrame(
        {"network": ["complete(n=6)"], "rule": "w-msr", "traitors": 1, "conduct": conduct}
    ).assign(model="averaging")
    table = robustness(runs.assign(seed=0, replicate=0, agreement="held", validity="held"))
    assert table["guaranteed"].tolist() == [guaranteed]


def test_the_tolerated_number_is_below_the_first_failure() -> None:
    runs = pd.DataFrame(
        {
            "network": "petersen",
            "rule": "w-msr",
            "traitors": [1, 1, 2, 2, 3, 3],
            "agreement": ["held", "held", "held", "violated", "held", "inconclusive"],
            "validity": ["held", "held", "held", "held", "held", "held"],
            "seed": 0,
            "replicate": 0,
        }
    ).assign(model="averaging")
    table = robustness(runs).iloc[0]
    assert (table["bore"], table["first_failure"], table["beyond"]) == (1, 2, 6)
    assert (table["split"], table["unfinished"]) == (1 / 6, 1 / 6)


def test_robustness_is_missing_after_a_timeout(monkeypatch: pytest.MonkeyPatch) -> None:
    def timeout(*_: object, **__: object) -> int:
        raise TimeoutError

    monkeypatch.setattr("accord.analysis.measures.robustness.r_robustness", timeout)
    runs = pd.DataFrame({"rule": ["w-msr"], "traitors": 1, "seed": 0, "replicate": 0}).assign(
        model="averaging"
    )
    table = robustness(runs.assign(agreement="held", validity="held"))
    assert np.isnan(table["r_robustness"][0])
    assert table["beyond"].tolist() == [1]


def test_a_wrong_f_reduces_the_guarantee() -> None:
    runs = sweep(
        "averaging",
        {
            "network": "circulant(n=8, offsets=[1, 2, 3])",
            "rule": ["w-msr", "w-msr(f=0)", "w-msr(f=1)", "w-msr(f=3)"],
            "traitors": [1, 2],
            "conduct": "stubborn(value=2)",
            "max_steps": 500,
        },
        seed=1,
    ).runs
    table = robustness(runs).set_index("rule")
    assert table["guaranteed"].to_dict() == {"w-msr": 2, "w-msr(f=0)": 0, "w-msr(f=1)": 1, "w-msr(f=3)": 0}
    assert (table["bore"] >= table["guaranteed"]).all()


@pytest.mark.parametrize(
    ("network", "agreement", "contradicts"),
    [
        ("complete(n=6)", "violated", True),
        ("complete(n=6)", "inconclusive", False),
        ("petersen", "violated", False),
        ("random-regular(n=6, d=5)", "violated", False),  # the proof covers only some draws
    ],
)
def test_only_a_failure_that_the_proof_excludes_contradicts_it(
    network: str, agreement: str, contradicts: bool
) -> None:
    runs = pd.DataFrame({"network": [network], "rule": "w-msr", "traitors": 1, "seed": 0, "replicate": 0})
    table = robustness(runs.assign(model="averaging", agreement=agreement, validity="held"))
    assert table["contradicts"].tolist() == [contradicts]
