"""The study of deadlocks: only some recoveries end them."""

from accord.analysis.measures.recovery import recovery


def test_its_small_size_matches_theory(small) -> None:
    result = small("deadlock")
    assert set(result.runs["status"]) == {"ok"}
    table = recovery.of(result)
    assert table["within"].all()
    assert set(table.loc[table["repeated"] > 0, "recovery"]) == {"equal-back-off"}
    assert table.loc[table["inconsistent"] > 0, "recovery"].str.startswith("agreement").all()
