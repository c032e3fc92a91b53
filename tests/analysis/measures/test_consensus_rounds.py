"""Rounds of Ben-Or's consensus, compared with the exact means."""

from typing import Any

import numpy as np
import pandas as pd
import pytest
from accord.analysis.measures.consensus_rounds import consensus_rounds
from accord.analysis.runs.verdicts import JUDGED


def run(taken: int | None, scheduler: str = "random", n: int = 5, f: int = 2, **more: Any) -> dict[str, Any]:
    judged = dict.fromkeys(JUDGED, "held") | ({"termination": "inconclusive"} if taken is None else {})
    return {
        "protocol": "ben-or", "network": f"complete(n={n})", "nodes": n, "f": f, "traitors": 0, "covered": True,
        "scheduler": scheduler, "rounds": taken, "undecided": int(taken is None), **judged, **more,
    }  # fmt: skip


RUNS = pd.DataFrame([run(1), run(5), run(None), run(7, "omniscient"), run(9, traitors=1)]).assign(
    model="generals"
)


def test_means_between_the_exact_ones() -> None:
    table = consensus_rounds(RUNS)
    assert table[["scheduler", "runs", "rounds"]].to_numpy().tolist() == [
        ["random", 3, 3],
        ["omniscient", 1, 7],
    ]
    # the worst case is 2**4 + 1 for mixed inputs and 1 for equal inputs; 30 of 32 inputs are mixed
    assert np.allclose(table["worst"], (30 * 17 + 2) / 32)
    assert table["within"].all()
    assert table["rounds_unfinished"].tolist() == [1, 0]
    digest = consensus_rounds.digest(table)
    assert digest[["random", "random_unfinished", "omniscient", "best_case"]].iloc[
        0
    ].tolist() == pytest.approx([3, 1, 7, 1])


def test_a_mean_beyond_the_worst_case_is_reported() -> None:
    table = consensus_rounds(pd.DataFrame([run(1000), run(1001), run(1002)]).assign(model="generals"))
    assert not table["within"].any()
    assert consensus_rounds.check is not None
    assert consensus_rounds.check(table).all()


def test_violated_safety_is_reported() -> None:
    table = consensus_rounds(pd.DataFrame([run(1, agreement="violated"), run(2)]).assign(model="generals"))
    assert consensus_rounds.check is not None
    assert consensus_rounds.check(table).all()


def test_other_protocols_have_no_exact_means() -> None:
    table = consensus_rounds(RUNS.assign(protocol="ben-or-byzantine"))
    assert table["worst"].isna().all()
