"""The study of nemeses: runs within the proven bounds are safe, and only Raft has no guarantee after lost disks."""

import pytest
from accord.analysis.measures.nemesis import nemesis
from accord.experiments.studies import studies

NAMES = {
    *("Calm", "One-way partition", "Bridge", "Majority ring", "Late stabilisation", "Leaders hunted"),
    *("Rolling restarts", "Lost disks", "Lost disks, majority ring"),
}


@pytest.mark.heavy
def test_its_small_size_is_safe_within_the_proven_bounds(small) -> None:
    study = studies["nemesis"]
    assert study.replicates >= 30
    result = small("nemesis")
    assert set(result.runs["status"]) == {"ok"}
    table = nemesis(result.runs)
    assert table["broken"].sum() == 0
    assert {protocol: set(part["nemesis"]) for protocol, part in table.groupby("protocol")} == dict.fromkeys(
        ["raft", "pbft", "hotstuff"], NAMES
    )
    lost = table[table["covered"] < table["runs"]]
    assert {tuple(row) for row in lost[["protocol", "nemesis"]].to_numpy()} == {
        ("raft", "Lost disks"),
        ("raft", "Lost disks, majority ring"),
    }
    covered = table[table["covered"] == table["runs"]]
    assert (covered[["safe", "answered"]] == 1).all(axis=None)
    calm = table[table["nemesis"] == "Calm"].set_index("protocol")["latency"]
    hunted = table[table["nemesis"] == "Leaders hunted"].set_index("protocol")["latency"]
    assert (hunted > calm).all()
