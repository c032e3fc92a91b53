"""The study of truncated hashes: false blocks are accepted as often as the formulas predict."""

import pytest
from accord.analysis.measures.false_accepts import false_accepts
from accord.experiments.studies import studies

STUDY = studies["truncation"]


@pytest.mark.heavy
def test_every_run_has_one_lie(small) -> None:
    assert STUDY.replicates >= 1000
    runs = small("truncation").runs
    assert (runs["lies"] == 1).all()
    assert not runs["covered"].any()
    table = false_accepts(runs)
    assert len(table) == 12
    assert (table["runs"] == 100).all()
    # a correct program has more than three misses in twelve intervals for about one seed in 500; this seed is fixed
    assert table["within"].sum() >= 9
    assert set(table["law"].round(4)) >= {0.25, 0.0625, 0.0156, 0.8665, 0.3635, 0.1044}
