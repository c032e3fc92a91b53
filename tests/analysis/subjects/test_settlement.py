"""Settlements: the bound for lying traders, the names of defences, and the comparison with runs without lies."""

import numpy as np
import pandas as pd
import pytest
from accord import sweep
from accord.analysis.subjects.settlement import imbalance_bound, missing_defences, named_defences, with_lies

FACTORS = {
    "valuation": ["smith", "uniform(buyers=15, sellers=7)"],
    "rule": ["w-msr", "w-msr(f=3)", "linear"],
    "proofs": [True, False],
    "traitors": [0, 3, 7],
    "conduct": ["extreme", "equivocating", "plausible(side=low)"],
    "periods": 2,
}


@pytest.mark.heavy
def test_the_bound_is_that_of_the_runs_and_it_holds() -> None:
    # one conduct is enough if nobody follows it, or if there is no bound for it to break
    where = "conduct == 'extreme' or (traitors > 0 and proofs and rule != 'linear')"
    runs = sweep("settlement", FACTORS, where=where, replicates=3, seed=1, record=()).runs
    bounds = imbalance_bound.of(runs).astype(float)
    assert np.array_equal(bounds, runs["imbalance_bound"].astype(float), equal_nan=True)
    assert bounds.notna().sum() == 90  # without traitors, or with proofs and enough trimming
    covered = runs[bounds.notna()]
    assert (covered["imbalance"] <= covered["imbalance_bound"]).all()
    assert (covered["balance"] == "held").all()
    assert (runs["balance"] == "violated").any()


@pytest.mark.parametrize(
    ("rule", "quorum", "proofs", "name"),
    [
        ("w-msr", True, True, "all defences"),
        ("trimmed-mean(f=1)", True, False, "no proofs"),
        ("linear", False, True, "only proofs"),
        ("w-msr", False, False, "only trimming"),
        ("linear", False, False, "no defences"),
    ],
)
def test_missing_defences_are_named(rule: str, quorum: bool, proofs: bool, name: str) -> None:
    assert missing_defences({"rule": rule, "quorum": quorum, "proofs": proofs}) == name


@pytest.mark.parametrize(
    ("rule", "nodes", "proofs", "name"),
    [
        ("w-msr(f=21)", 22, True, "no averaging"),
        ("w-msr(f=21)", 22, False, "no averaging, no proofs"),
        ("w-msr(f=21)", 23, True, "all defences"),
    ],
)
def test_a_rule_that_ignores_all_others_does_not_average(
    rule: str, nodes: int, proofs: bool, name: str
) -> None:
    assert missing_defences({"rule": rule, "quorum": True, "proofs": proofs, "nodes": nodes}) == name


def test_a_failed_run_has_the_same_defences_as_the_others() -> None:
    runs = pd.DataFrame({"valuation": "smith", "rule": "w-msr(f=21)", "nodes": [22, None]})
    assert named_defences(runs.assign(quorum=True, proofs=True)).tolist() == ["no averaging"] * 2


def test_without_control_runs_the_benchmark_is_theory() -> None:
    runs = pd.DataFrame(
        {"rule": "w-msr", "quorum": True, "proofs": True, "traitors": [0, 2], "nodes": 10}
    ).assign(honest_due=3.0, traitor_due=[float("nan"), 5.0])
    found = with_lies(runs)
    assert found["honest_before"].tolist() == [3, 3]
    assert found["surplus_before"].tolist() == [30, 8 * 3 + 2 * 5]
