"""The study of settlement on networks: averaging brings prices together, but it saves no gains."""

import pytest
from accord.analysis.measures.defences import defences


def test_its_small_size_shows_when_averaging_helps_and_when_it_harms(small) -> None:
    result = small("settlement-networks")
    assert set(result.runs["status"]) == {"ok"}
    table = defences.of(result)
    table = table.assign(network=table["network"].astype(str).str.partition("(")[0])
    table = table.set_index(["network", "conduct", "defences"]).sort_index()
    apart = table.loc["complete", "equivocating"]["disagreement"]
    assert apart["no proofs"] < 0.05 < 0.15 < apart["no averaging, no proofs"]
    gains = table.xs("extreme", level="conduct")["gain"]
    assert gains["complete", "all defences"] == pytest.approx(gains["complete", "no averaging"])
    assert gains["random-regular", "no proofs"] < gains["random-regular", "no averaging, no proofs"] - 0.2
    assert gains["ring", "all defences"] < gains["ring", "no averaging"] - 0.2
