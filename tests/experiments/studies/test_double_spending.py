"""The study `double-spending`: its results match theory."""

from accord.analysis.measures.double_spending import double_spending


def test_its_small_size_matches_theory(small) -> None:
    result = small("double-spending")
    assert set(result.runs["status"]) == {"ok"}
    assert double_spending.of(result)["within"].all()
