"""The study `stale-blocks`: more blocks become stale if blocks follow each other faster."""

from accord.analysis.measures.stale_blocks import stale_blocks


def test_faster_blocks_become_stale_more_often(small) -> None:
    result = small("stale-blocks")
    assert set(result.runs["status"]) == {"ok"}
    table = stale_blocks.of(result)
    fast, slow = (table[table["interval"] == each].set_index("network")["stale"] for each in (10, 100))
    assert (fast > slow).all()
    assert fast.idxmax() == "ring(n=50)"
