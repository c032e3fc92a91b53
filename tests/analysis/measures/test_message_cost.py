"""Number of messages for a decision, compared with the formula."""

from typing import Any

import numpy as np
import pandas as pd
import pytest
from accord.analysis.measures.message_cost import message_cost
from accord.core.errors import InputError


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
    assert table[["nodes", "runs", "messages", "formula"]].to_numpy().tolist() == [
        [4, 3, 28, 27],
        [8, 1, 119, 119],
        [16, 1, 495, 495],
    ]
    assert table["messages_unfinished"].tolist() == [1, 0, 0]
    assert table["bytes"].tolist() == [252, 1071, 4455]
    assert table["exact"].tolist() == pytest.approx([1 / 3, 1, 1])
    assert table["exact_upper"].tolist() == pytest.approx([2 / 3, 1, 1])


def test_only_runs_that_the_formula_assumes_can_contradict_it() -> None:
    assert message_cost.check is not None
    equal = RUNS.assign(initial="bits(p=1.0)")
    assert message_cost.check(message_cost(equal)).tolist() == [True, False, False]
    for other in (RUNS.assign(initial="bits"), equal.assign(channel="exponential")):
        assert not message_cost.check(message_cost(other)).any()


def test_growth_is_the_slope_at_the_upper_end() -> None:
    digest = message_cost.digest(message_cost(RUNS)).squeeze()
    assert digest["growth_exponent"] == pytest.approx(np.log2(495 / 119))
    assert (digest["smallest_n"], digest["largest_n"]) == (4, 16)
    assert np.isnan(message_cost.digest(message_cost(RUNS[:1])).squeeze()["growth_exponent"])
    # exponential growth has no exponent
    exponential = pd.DataFrame([run(4, 9), run(7, 156), run(10, 3609), run(13, 108384)]).assign(
        model="generals"
    )
    assert np.isnan(message_cost.digest(message_cost(exponential)).squeeze()["growth_exponent"])


def test_protocols_without_a_formula() -> None:
    table = message_cost(RUNS.assign(protocol="my-own"))
    assert table["formula"].isna().all()
    assert not table["formula_applies"].any()


def test_runs_with_traitors_are_refused() -> None:
    with pytest.raises(InputError, match="runs without traitors in which all parties decided"):
        message_cost(RUNS[RUNS["traitors"] == 1])
