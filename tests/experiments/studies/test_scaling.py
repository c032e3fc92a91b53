"""The study `scaling`: only shards become faster with more nodes."""

from accord.analysis.measures.scaling import scaling


def test_only_shards_become_faster(small) -> None:
    result = small("scaling")
    assert set(result.runs["status"]) == {"ok"}
    speeds = scaling.of(result).pivot(index="ledger", columns="nodes", values="throughput")
    faster = speeds[100] > 1.1 * speeds[4]
    assert faster[faster].index.tolist() == ["shards"]
