"""The study `sampling`: 30 liars stop 100 voters, but not 1,000."""

from accord.analysis.measures.sampling import sampling


def test_small_groups_cannot_decide(small) -> None:
    result = small("sampling")
    assert set(result.runs["status"]) == {"ok"}
    table = sampling.of(result).set_index(["voters", "traitors"])["decided"]
    assert table.to_dict() == {(100, 0): 1, (100, 30): 0, (1000, 0): 1, (1000, 30): 1, (1000, 75): 0}
