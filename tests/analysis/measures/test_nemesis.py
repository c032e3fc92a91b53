"""Safety, latency and throughput of a store under each nemesis."""

from typing import Any

import pandas as pd
import pytest
from accord.analysis.measures.nemesis import nemesis
from accord.analysis.runs.verdicts import JUDGED


def run(latency: float, traitors: int = 0, **more: Any) -> dict[str, Any]:
    return {
        "protocol": "raft", "network": "complete(n=5)", "traitors": traitors, "channel": "constant",
        "conduct": "crash(recover=3.0, loses=disk)", **dict.fromkeys(JUDGED, "held"), "linearizability": "held",
        "durability": "held", "covered": not traitors, "asked": 40, "answered": 40, "latency": latency,
        "latency_max": 2 * latency,
        "throughput": 1 / latency, "reigns": traitors + 1, **more,
    }  # fmt: skip


RUNS = pd.DataFrame(
    [run(4), run(6), run(10, 1), run(20, 1, durability="violated", termination="inconclusive")]
).assign(model="servers")


def test_shares_and_means() -> None:
    table = nemesis(RUNS)
    assert table["nemesis"].tolist() == ["Calm", "Lost disks"]
    assert table[["latency", "latency_max", "reigns"]].to_numpy().tolist() == [[5, 10, 1], [15, 30, 2]]
    assert table[["safe", "answered"]].to_numpy().tolist() == [[1, 1], [0.5, 0.5]]
    assert table["answered_inconclusive"].tolist() == [0, 1]
    assert table[["covered", "broken"]].to_numpy().tolist() == [[2, 0], [0, 0]]


def test_latencies_come_with_the_share_of_unanswered_commands() -> None:
    table = nemesis(pd.DataFrame([run(4, answered=30), run(4)]).assign(model="servers"))
    assert table["unanswered"].tolist() == [0.125]
    assert nemesis.digest(table)[["latency: Raft", "latency: Raft_unfinished"]].to_numpy().tolist() == [
        [4, 1]
    ]


@pytest.mark.parametrize("judged", ["agreement", "linearizability", "durability", "termination"])
def test_a_violated_guarantee_fails_the_check(judged: str) -> None:
    table = nemesis(pd.DataFrame([run(4, **{judged: "violated"}), run(4)]).assign(model="servers"))
    assert table["broken"].tolist() == [1]
    assert nemesis.check is not None
    assert nemesis.check(table).all()
