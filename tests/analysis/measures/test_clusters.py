"""The number of clusters on evenly spaced opinions, which is known."""

from accord import sweep
from accord.analysis.measures.clusters import clusters


def test_known_numbers_of_clusters() -> None:
    rules = [f"hegselmann-krause(epsilon={epsilon})" for epsilon in (0.15, 0.2)]
    result = sweep(
        "averaging", {"rule": rules, "initial": "ramp", "network": "complete(n=51)"}, record=("parties",)
    )
    table = clusters.of(result)
    assert table["clusters"].tolist() == [3, 1]
    assert table["ended"].tolist() == [1, 1]
    assert clusters.digest(table).to_dict("list") == {
        "epsilon": [0.15, 0.2],
        "rule=Hegselmann-Krause": [3, 1],
    }
