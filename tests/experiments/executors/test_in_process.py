"""Runs in this process: blocks run one after the other, and a failed block is repeated with single runs."""

from typing import Any

import numpy as np
from accord.experiments.executors.in_process import compute_in_process
from accord.experiments.executors.scheduling import split_into_blocks
from accord.experiments.plans.plan import Plan
from threadpoolctl import threadpool_info


def test_a_failing_block_is_repeated_with_single_runs(walks: Any) -> None:
    plan = Plan.of(walks, {"trouble": ["none", "raise"]}, 3, 0, ())
    packets = list(compute_in_process(plan.job, split_into_blocks(plan, np.zeros(6, dtype=bool), 1)))
    assert [each.runs for each in packets] == [(0, 1, 2), (3,), (4,), (5,)]
    assert [each.statuses for each in packets] == [("ok",) * 3, ("ok",), ("failed",), ("ok",)]


def test_linear_algebra_uses_one_thread(walk: Any) -> None:
    class Asking(walk):  # type: ignore[misc]
        def setup(self) -> None:
            np.linalg.inv(np.eye(2))
            threads.extend(each["num_threads"] for each in threadpool_info() if each["user_api"] == "blas")
            super().setup()

    threads: list[int] = []
    plan = Plan.of(Asking, {}, 1, 0, ())
    (packet,) = compute_in_process(plan.job, split_into_blocks(plan, np.zeros(1, dtype=bool), 1))
    assert packet.statuses == ("ok",)
    assert set(threads) == {1}
