"""The study of treaties: no conflicts if any two quorums share an honest party, and the theoretical shares of deals."""

from accord.analysis.measures.ratification import ratification
from accord.experiments.studies import studies

STUDY = studies["treaty"]


def test_its_design_is_complete() -> None:
    assert STUDY.factors["protocol.quorum"] == ["majority", "two-thirds", "unanimity"]
    assert {"silent", "forging", "colluding"} <= set(STUDY.factors["conduct"])
    assert max(STUDY.factors["network.n"]) == 16


def test_its_small_size_matches_theory(small) -> None:
    result = small("treaty")
    assert set(result.runs["status"]) == {"ok"}
    assert (result.runs[["validity", "rationality"]] == "held").all(axis=None)
    table = ratification(result.runs)
    safe = table["traitors"] <= table["safe"]
    assert (table.loc[safe, "conflict"] == 0).all()
    assert (table.loc[~safe & (table["proposer"] == "traitor"), "conflict"] > 0).all()
    # with a theoretical share of 0 or 1, the result is not random
    certain = table["theory"].isin([0, 1])
    assert certain.sum() > 15
    assert (table.loc[certain, "ratified"] == table.loc[certain, "theory"]).all()
    # silent traitors block a deal if and only if the honest parties are fewer than the quorum
    silent = certain & (table["conduct"] == "silent") & (table["domain"] == "random(parties=10, issues=1)")
    assert ((table["blocked"] == 1) == (table["traitors"] > table["live"]))[silent].all()
