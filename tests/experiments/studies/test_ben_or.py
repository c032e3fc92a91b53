"""The study of Ben-Or's protocol: the number of rounds is between the best and the worst case."""

from accord.analysis.measures.consensus_rounds import consensus_rounds
from accord.experiments.studies import studies


def test_its_small_size_lies_between_the_exact_means(small) -> None:
    study = studies["ben-or"]
    assert {"earliest", "random", "blind", "omniscient"} <= set(study.factors["scheduler"])
    result = small("ben-or")
    assert set(result.runs["status"]) == {"ok"}
    table = consensus_rounds(result.runs)
    assert (table["decided"] == 1).all()
    assert (table["unsafe"] == 0).all()
    assert table["within"].all()
    assert set(zip(table["nodes"], table["f"], strict=True)) == {(5, 1), (5, 2), (7, 1), (7, 2), (7, 3)}
