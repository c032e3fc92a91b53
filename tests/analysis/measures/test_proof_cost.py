"""Cost of Merkle proofs, compared with theory, and the numbers of rejected and accepted lies."""

from typing import Any

import numpy as np
import pandas as pd
import pytest
from accord.analysis.measures.proof_cost import proof_cost


def run(keys: int, hashes: float, most: float, lies: int, **more: Any) -> dict[str, Any]:
    return {
        "keys": keys, "conduct": "corrupting", "protocol": "merkle-disk", "covered": True, "claims": lies + 5,
        "rejected": lies, "lies": lies, "accepted_false": 0, "hashes": hashes, "hashes_max": most,
        "hashes_read": 2 * hashes, "proof_bytes": 32 * (hashes - 1), **more,
    }  # fmt: skip


RUNS = pd.DataFrame([run(8, 4, 4, 3), run(8, 4, 4, 4), run(100, 7.9, 8, 5)]).assign(model="disks")


def test_costs_and_theory() -> None:
    table = proof_cost(RUNS)
    assert table[["keys", "runs", "hashes", "mean_path", "longest", "lies", "claims"]].round(
        2
    ).to_numpy().tolist() == [
        [8, 2, 4, 3, 3, 7, 17],
        [100, 1, 7.9, 6.88, 7, 5, 10],
    ]
    assert table["hashes_read"].tolist() == [8, 15.8]
    assert table["proof_bytes"].tolist() == pytest.approx([96, 220.8])


def test_accepted_lies_without_truncation_and_too_many_hashes_fail_the_check() -> None:
    cut = run(8, 4, 4, 3, accepted_false=2, covered=False, protocol="merkle-disk(bits=2)")
    runs = pd.DataFrame([cut, run(8, 4, 4, 3, accepted_false=1), run(16, 5, 6, 3)])
    table = proof_cost(runs.assign(model="disks"))
    assert table[["believed", "broken"]].to_numpy().tolist() == [[2, 0], [1, 1], [0, 0]]
    assert proof_cost.check is not None
    assert proof_cost.check(table).tolist() == [False, True, True]


def test_the_digest_covers_all_conducts() -> None:
    runs = [run(8, np.nan, np.nan, 1), run(100, 5, 6, 2), run(100, 7, 8, 3, conduct="stale")]
    digest = proof_cost.digest(proof_cost(pd.DataFrame(runs).assign(model="disks")))
    assert digest.fillna(-1).to_numpy().tolist() == [[100, 8, 8, 5, 0], [8, -1, 4, 1, 0]]
