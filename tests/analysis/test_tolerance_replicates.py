"""The search of `Result.tolerance` has at least ten replicates, whatever the sweep had."""

import accord
import pandas as pd
import pytest
from accord import Result, sweep
from accord.experiments import verify
from mesa import DataCollector

TYPED = {
    "mechanism": "merkle",
    "conduct": "silent",
    "placement": "random",
    "network": "ring(n=9)",
    "pairs": 1,
}


def read_findings(table):
    return table.to_pandas().drop(columns="run")


def test_typed_attacks_get_ten_replicates_and_a_start_without_traitors():
    short = sweep("price-ledger", TYPED, traitors=[2, 3])
    full = sweep("price-ledger", TYPED, traitors=[0, 2, 3], replicates=10)
    table = short.tolerance()
    pd.testing.assert_frame_equal(read_findings(table), read_findings(full.tolerance()))
    assert "(silent) with 10 replicates" in " ".join(repr(table).split())
    assert table.loc[0, ["tolerated", "fails_at"]].tolist() == [0, 2]
    assert short.replay(table["run"][0]).outcome()["true_share"] < 1
    assert not (full.folder / "added-runs").exists()


def test_a_sweep_that_gains_the_replicates_keeps_its_table(tmp_path):
    tables = [
        sweep("price-ledger", TYPED, traitors=[1, 2], replicates=count, out=tmp_path / "runs").tolerance()
        for count in (3, 10)
    ]
    pd.testing.assert_frame_equal(*(table.to_pandas() for table in tables))
    assert verify(tmp_path / "runs") == []


def test_further_replicates_of_the_sweep_are_kept():
    result = sweep("price-ledger", TYPED, traitors=1, replicates=12)
    assert "with 12 replicates" in " ".join(repr(result.tolerance()).split())
    assert set(Result.open(result.folder / "added-runs").runs["traitors"]) == {0}


def test_an_unfinished_sweep_is_refused():
    result = sweep("price-ledger", TYPED, traitors=1)
    result.counts = {"ok": 1, "missing": 1}
    with pytest.raises(accord.InputError, match=r"unfinished.*accord resume.*stored_only=True"):
        result.tolerance()


class Star(accord.Society):
    def __init__(self, **settings):
        super().__init__(**settings)
        self.datacollector = DataCollector({"hub_is_honest": lambda town: not town.at[0].is_traitor})

    def step(self):
        self.datacollector.collect(self)


def test_a_list_of_seeds_is_continued():
    result = sweep(
        Star, network="star(n=6)", conduct="honest", placement="last", traitors=1, max_steps=1, seed=[5, 2]
    )
    assert result.tolerance("hub_is_honest")["tolerated"].tolist() == [1]
    seeds = Result.open(result.folder / "added-runs").runs["seed"].unique()
    assert seeds.tolist() == [5, 2, 0, 1, 3, 4, 6, 7, 8, 9]
    assert verify(result.folder) == []
