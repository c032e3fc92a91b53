"""The measure of checks, on runs written by hand."""

import pandas as pd
from accord.analysis.measures.lie_checks import lie_checks

RUNS = pd.DataFrame(
    {
        "model": "settlement",
        "rule": "w-msr",
        "quorum": True,
        "proofs": True,
        "traitors": 4,
        "nodes": 22,
        "honest_due": 1.0,
        "traitor_due": 1.0,
        "replicate": [0, 1],
        "lies": [10, 30],
        "lies_caught": [10, 20],
        "caught_ownership": [10, 10],
        "caught_comparison": 0,
        "caught_partner": 0,
        "caught_quorum": [0, 10],
        "caught_ledger": 0,
        "caught_receipt": 0,
    }
)


def test_each_check_has_its_share_of_all_lies() -> None:
    (row,) = lie_checks(RUNS).to_dict("records")
    found = [row[each] for each in ("defences", "lies", "caught", "ownership", "quorum", "receipt")]
    assert found == ["all defences", 20, 0.75, 0.5, 0.25, 0]
