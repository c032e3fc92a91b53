"""Share of wrong reads, by number and conduct of the liars."""

from typing import Any

import numpy as np
import pandas as pd
import pytest
from accord.analysis.measures.wrong_reads import wrong_reads
from accord.analysis.statistics.intervals import share_interval


def run(
    traitors: int, wrong: int, *, blank: int = 0, conduct: str = "corrupting", **more: Any
) -> dict[str, Any]:
    return {
        "protocol": "masking", "network": "complete(n=9)", "nodes": 9, "f": 2, "traitors": traitors,
        "conduct": conduct, "covered": traitors <= 2, "answered_reads": 10, "wrong_reads": wrong, "blank_reads": blank,
        "consistency": "violated" if wrong else "held", "durability": "held", **more,
    }  # fmt: skip


RUNS = pd.DataFrame(
    [
        run(0, 0),
        run(2, 0),
        run(3, 4, blank=1),
        run(3, 0),
        run(3, 9, conduct="forging"),
        run(3, 1, conduct="forging"),
    ]
).assign(model="registers")


def test_reads_are_counted_over_all_runs() -> None:
    table = wrong_reads(RUNS).set_index(["traitors", "conduct"])
    point = table.loc[(3, "corrupting")]
    assert point[["runs", "reads", "wrong", "blank", "spoilt"]].tolist() == [2, 20, 0.2, 0.05, 0.5]
    low, high = share_interval(0.4, 2)  # reads in one run are not independent
    assert (point["wrong_low"], point["wrong_high"]) == (low, high)
    assert table["wrong"].tolist() == [0, 0, 0.2, 0.5]
    assert table["covered"].tolist() == [1, 1, 0, 0]
    assert not table["broken"].any()


def test_digest_and_check() -> None:
    table = wrong_reads(RUNS)
    digest = wrong_reads.digest(table).squeeze()
    assert (digest["covered_up_to"], digest["wrong_from"], digest["worst_conduct"]) == (2, 3, "forging")
    assert (digest["worst"], digest["of_these_blank"]) == (0.5, 0)
    assert wrong_reads.digest(wrong_reads(RUNS[:2]))["wrong_from"].isna().all()
    broken = wrong_reads(pd.DataFrame([run(1, 2)]).assign(model="registers"))
    assert wrong_reads.check is not None
    assert wrong_reads.check(broken).all()
    assert not wrong_reads.check(table).any()


def test_blank_reads_that_are_not_wrong_are_a_share_of_all_reads() -> None:
    table = wrong_reads(pd.DataFrame([run(3, 1, blank=4)]).assign(model="registers"))
    assert wrong_reads.digest(table).squeeze()["of_these_blank"] == 0.4


def test_runs_without_answered_reads_have_no_share() -> None:
    table = wrong_reads(pd.DataFrame([run(3, 0, answered_reads=0)]).assign(model="registers"))
    assert np.isnan(table["wrong"].item())
    assert table[["wrong_low", "wrong_high"]].isna().all(axis=None)
    assert wrong_reads.answer(table)


@pytest.mark.parametrize("status", ["failed", "timeout"])
def test_failed_runs_are_not_counted(status: str) -> None:
    lost = run(
        3, 0, answered_reads=np.nan, wrong_reads=np.nan, blank_reads=np.nan, consistency=None, nodes=np.nan
    )
    table = wrong_reads(
        pd.DataFrame([run(3, 5, status="ok"), {**lost, "status": status}]).assign(model="registers")
    )
    assert table[["runs", "failed", "reads", "wrong"]].to_numpy().tolist() == [[1, 1, 10, 0.5]]
