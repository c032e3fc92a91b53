"""The study of quotas: the proposer's share equals the theoretical value."""

from accord.analysis.measures.proposer_share import proposer_share
from accord.experiments.studies import studies

STUDY = studies["quota"]


def test_its_design_is_complete() -> None:
    assert set(STUDY.factors["recognition"]) == {"random", "rotating", "fixed"}
    assert {"majority", "unanimity"} <= set(STUDY.factors["quota"])
    assert max(STUDY.factors["network.n"]) == 101


def test_its_small_size_matches_theory(small) -> None:
    result = small("quota")
    assert set(result.runs["status"]) == {"ok"}
    assert (result.runs[["agreement", "validity", "rationality", "termination"]] == "held").all(axis=None)
    table = proposer_share(result.runs)
    assert len(table) == 81
    assert (table["exact"] == 1).all()
    assert (table["at_once"] == 1).all()
    assert (table["welfare"] == 1).all()
    # a party whose vote is not needed gets no share
    assert (table["coalition"] <= table["needed"]).all()
