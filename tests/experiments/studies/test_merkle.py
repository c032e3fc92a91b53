"""The study of Merkle proofs: every lie is detected with at most log2 B + 1 hashes."""

from accord.analysis.measures.proof_cost import proof_cost
from accord.experiments.studies import studies

STUDY = studies["merkle"]


def test_its_design_is_complete() -> None:
    keys = STUDY.factors["keys"]
    assert {2**k for k in range(1, 21)} <= set(keys)
    assert max(keys) >= 10**6


def test_its_small_size_detects_every_lie_at_the_expected_cost(small) -> None:
    result = small("merkle")
    assert set(result.runs["status"]) == {"ok"}
    assert result.runs["covered"].all()
    assert (result.runs[["agreement", "validity", "authenticity", "termination"]] == "held").all(axis=None)
    table = proof_cost(result.runs)
    assert table["lies"].sum() > 500
    assert table["believed"].sum() == 0
    assert (table["hashes_max"] == table["longest"] + 1).all()
    assert ((table["hashes"] - table["mean_path"] - 1).abs() < 0.3).all()
