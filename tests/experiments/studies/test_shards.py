"""The study `shards`: its results match theory."""

from accord.analysis.measures.shards import shards


def test_its_small_size_matches_theory(small) -> None:
    result = small("shards")
    assert set(result.runs["status"]) == {"ok"}
    assert shards.of(result)["within"].all()
