"""Shares beside power indices."""

import pytest
from accord import sweep
from accord.analysis.measures.voting_power import voting_power


def test_the_council_of_1958() -> None:
    weights = {"F": 4, "D": 4, "I": 4, "B": 2, "NL": 2, "L": 1}
    result = sweep("legislature", {"weights": weights, "quota": 12}, replicates=4, record=["parties"])
    table = voting_power.of(result)
    assert table[["label", "weight", "runs", "failed"]].to_numpy().tolist() == [
        [*each, 4, 0] for each in weights.items()
    ]
    assert table["share"].sum() == pytest.approx(1)
    belgium = table.loc[3, ["expected_share", "vote_share", "shapley_shubik", "banzhaf"]]
    assert belgium.tolist() == pytest.approx([5 / 42, 2 / 17, 3 / 20, 1 / 7])
    assert voting_power.digest(table)["expected_share"].max() == pytest.approx(5 / 21)
