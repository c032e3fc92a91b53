"""The study of Rubinstein bargaining: the shares equal the theoretical ones."""

from accord.analysis.measures.first_share import first_share


def test_its_small_size_matches_the_theoretical_shares(small) -> None:
    result = small("rubinstein")
    table = first_share(result.runs)
    assert len(table) == 8
    assert table["within"].all()
    assert (table["round"] == 0).all()
    share = table.set_index(["first", "second", "deadline"])["share"]
    assert abs(share.loc[0.5, 0.5, float("nan")] - 2 / 3) < 0.002
    assert share.loc[0.9, 0.8, 2] == 0.2
