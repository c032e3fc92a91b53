"""Guarantees against all strategies of the traitors."""

from typing import Any

import pytest
from accord import sweep
from accord.analysis.predictions.guarantees import guaranteed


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
