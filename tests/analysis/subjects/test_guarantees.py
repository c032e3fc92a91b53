"""Guarantees against all strategies of the traitors, and the runs that confirm, break or do not test them."""

import math
from typing import Any

import pandas as pd
import pytest
from accord import sweep
from accord.analysis.runs.verdicts import JUDGED
from accord.analysis.subjects.guarantees import (
    expected_share,
    guarantee_counts,
    guaranteed,
)
from accord.models import Averaging, Generals


@pytest.mark.parametrize(
    ("model", "factors", "names"),
    [
        ("averaging", {"network": "complete(n=5)", "rule": "w-msr"}, {"agreement", "validity"}),
        # the network is 2-robust, but equivocating traitors need 3-robustness
        ("averaging", {"network": "complete(n=4)", "rule": "w-msr"}, {"validity"}),
        ("averaging", {"network": "petersen", "rule": "w-msr"}, {"validity"}),
        ("averaging", {"network": "complete(n=5)", "rule": "w-msr(f=0)"}, set()),
        ("averaging", {"network": "complete(n=5)", "rule": "linear"}, set()),
        ("generals", {"conduct": "silent"}, {"agreement", "validity", "weak_validity", "integrity"}),
        ("generals", {"network": "complete(n=3)", "allow_below_bound": True}, set()),
        ("negotiation", {}, set()),
    ],
)
@pytest.mark.filterwarnings("ignore::accord.agents.NoEffectWarning")
def test_guarantees(model: str, factors: dict[str, Any], names: set[str]) -> None:
    runs = sweep(model, {"traitors": 1, "max_steps": 3, **factors}, record=()).runs
    assert set(guaranteed(runs).iloc[0]) == names


def test_in_a_settlement_the_bound_for_liars_needs_proofs() -> None:
    runs = sweep("settlement", {"traitors": 1, "periods": 1, "proofs": [True, False]}, record=()).runs
    assert list(map(set, guaranteed(runs))) == [
        {"conservation", "uniqueness", "balance"},
        {"conservation", "uniqueness"},
    ]


@pytest.mark.parametrize(
    ("traitors", "conduct", "share"),
    # complete networks with 7 nodes are (4, 4)-robust, and 4-robust
    [(3, "stubborn(value=2)", 1.0), (1, "random", 1.0), (2, "random", 0.0)],
)
def test_w_msr_tolerates_traitors_on_robust_networks(traitors: int, conduct: str, share: float) -> None:
    model = Averaging(network="complete(n=7)", rule="w-msr", traitors=traitors, conduct=conduct)
    assert expected_share(model, "tolerated") == share


def test_without_a_theorem_the_share_is_unknown() -> None:
    assert math.isnan(expected_share(Averaging(network="ring(n=7)"), "agreement"))
    assert math.isnan(expected_share(Averaging(network="erdos-renyi(n=9, p=0.9)", rule="w-msr"), "agreement"))
    assert math.isnan(expected_share(Generals(), "termination"))


RUNS = pd.DataFrame(
    {
        "protocol": "bracha",
        "status": ["ok", "ok", "ok", "timeout"],
        "covered": [True, True, False, True],
        "vacuous": ["", "agreement", "agreement", ""],
        **dict.fromkeys(JUDGED, "held"),
    }
)


def test_only_finished_and_covered_runs_count() -> None:
    table = pd.DataFrame(guarantee_counts(RUNS, ["protocol"]))
    assert table.to_dict("records") == [{"covered": 2, "covered_untested": 1, "broken": 0}]


def test_a_run_without_its_guaranteed_decisions_breaks_the_guarantee() -> None:
    table = pd.DataFrame(guarantee_counts(RUNS.assign(termination="violated"), ["protocol"]))
    assert table.to_dict("records") == [{"covered": 2, "broken": 2}]
