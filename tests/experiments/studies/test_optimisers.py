"""The study of optimisers: only trimming keeps the result valid if one party lies."""

from accord.analysis.measures.optimisers import optimisers


def test_its_small_size_shows_the_answer(small) -> None:
    result = small("optimisers")
    assert set(result.runs["status"]) == {"ok"}
    table = optimisers.of(result).set_index(["algorithm", "rule", "traitors"])
    exact = ["extra", "admm"]
    assert (table.loc[(exact, "linear", 0), "optimal"] == 1).all()
    assert (table.loc[(exact, "linear", 1), "valid"] == 0).all()
    assert (table.loc[(exact, "w-msr", 1), "valid"] == 1).all()
