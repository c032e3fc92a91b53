"""Number of messages for a decision, compared with the formula."""

from typing import Any

import numpy as np
import pandas as pd
import pytest
from accord.agents.errors import InputError
from accord.analysis.measures.message_cost import message_cost


def run(n: int, messages: int, **more: Any) -> dict[str, Any]:
    return {
        "protocol": "bracha", "network": f"complete(n={n})", "nodes": n, "f": 1, "traitors": 0, "undecided": 0,
        "covered": True, "messages": messages, "bytes": 9 * messages, **more,
    }  # fmt: skip


RUNS = pd.DataFrame(
    [run(4, 27), run(4, 29), run(8, 119), run(16, 495), run(4, 1, traitors=1), run(4, 2, undecided=1)]
).assign(model="generals")


def test_messages_and_formula() -> None:
    table = message_cost(RUNS)
    assert table[["nodes", "runs", "messages", "formula", "exact"]].to_numpy().tolist() == [
        [4, 3, 28, 27, 0.5],
        [8, 1, 119, 119, 1],
        [16, 1, 495, 495, 1],
    ]
    assert table["messages_unfinished"].tolist() == [1, 0, 0]
    assert table["bytes"].tolist() == [252, 1071, 4455]
    answer = message_cost.answer(table)
    assert "agreed exactly with the formula in 3 of 5 runs (1 inconclusive)" in answer
    assert "Messages per decision with n=16: Bracha 495." in answer


def test_growth_is_the_slope_at_the_upper_end() -> None:
    digest = message_cost.digest(message_cost(RUNS)).squeeze()
    assert digest["growth_exponent"] == pytest.approx(np.log2(495 / 119))
    assert (digest["smallest_n"], digest["largest_n"], digest["exact"]) == (4, 16, 0.75)
    assert np.isnan(message_cost.digest(message_cost(RUNS[:1])).squeeze()["growth_exponent"])
    # exponential growth has no exponent
    exponential = pd.DataFrame([run(4, 9), run(7, 156), run(10, 3609), run(13, 108384)]).assign(
        model="generals"
    )
    assert np.isnan(message_cost.digest(message_cost(exponential)).squeeze()["growth_exponent"])


def test_protocols_without_a_formula() -> None:
    table = message_cost(RUNS.assign(protocol="my-own"))
    assert table["formula"].isna().all()
    assert "in 0 of 0 runs" in message_cost.answer(table)


def test_runs_with_traitors_are_refused() -> None:
    with pytest.raises(InputError, match="runs without traitors in which all parties decided"):
        message_cost(RUNS[RUNS["traitors"] == 1])
