"""The study `selfish-mining`: its results match theory."""

from accord.analysis.measures.selfish_mining import selfish_mining


def test_its_small_size_matches_theory(small) -> None:
    result = small("selfish-mining")
    assert set(result.runs["status"]) == {"ok"}
    assert selfish_mining.of(result)["within"].all()
