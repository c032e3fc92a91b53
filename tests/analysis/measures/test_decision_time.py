"""Time of the last decision, counted from stabilisation, and safety."""

from typing import Any

import numpy as np
import pandas as pd
import pytest
from accord.analysis.measures.decision_time import decision_time
from accord.analysis.runs.verdicts import JUDGED


def run(at: float | None, last: float | None, **more: Any) -> dict[str, Any]:
    channel = (
        "exponential(mean=2)" if at is None else f"exponential(mean=2) + stabilisation(at={at}, bound=1)"
    )
    judged = dict.fromkeys(JUDGED, "held") | ({"termination": "inconclusive"} if last is None else {})
    return {
        "protocol": "paxos", "network": "complete(n=5)", "nodes": 5, "traitors": 0, "conduct": "silent",
        "channel": channel, "covered": True, "last_decision": last, **judged, **more,
    }  # fmt: skip


RUNS = pd.DataFrame([run(10, 13), run(10, 9), run(20, 24), run(None, 50), run(None, None)]).assign(
    model="generals"
)


def test_time_after_stabilisation() -> None:
    table = decision_time(RUNS)
    assert table["stable_from"].tolist() == [10, 20, np.inf]
    assert table["after"].fillna(99).tolist() == [1, 4, 99]
    assert table["latest"].fillna(99).tolist() == [3, 4, 99]
    assert table["last_decision"].tolist() == [11, 24, 50]
    assert table["decided"].tolist() == [1, 1, 0.5]
    assert table[["decided_inconclusive", "last_decision_unfinished"]].to_numpy().tolist() == [
        [0, 0],
        [0, 0],
        [1, 1],
    ]
    assert table["broken"].tolist() == [0, 0, 0]


@pytest.mark.parametrize("judged", ["agreement", "termination"])
def test_a_violated_guarantee_fails_the_check(judged: str) -> None:
    table = decision_time(
        pd.DataFrame([run(10, 12, **{judged: "violated"}), run(10, 12)]).assign(model="generals")
    )
    assert table["broken"].tolist() == [1]
    assert decision_time.check is not None
    assert decision_time.check(table).all()


def test_runs_outside_the_bounds_violate_no_guarantee() -> None:
    table = decision_time(
        pd.DataFrame([run(10, 12, covered=False, agreement="violated")]).assign(model="generals")
    )
    assert table[["safe", "covered", "broken"]].to_numpy().tolist() == [[0, 0, 0]]


def test_a_broadcast_without_delivery_has_no_time() -> None:
    table = decision_time(
        pd.DataFrame([run(10, 12), {**run(10, 12), "last_decision": np.nan}]).assign(
            model="generals", vacuous=["", "agreement termination"]
        )
    )
    assert table[["decided", "decided_untested", "after"]].to_numpy().tolist() == [[1, 1, 2]]


def test_digest_separates_networks_that_never_stabilise() -> None:
    digest = decision_time.digest(decision_time(RUNS))
    columns = ["decided", "decided_if_never_stable", "decided_if_never_stable_upper", "latest"]
    assert digest[columns].to_numpy().tolist() == [[1, 0.5, 1, 4]]
