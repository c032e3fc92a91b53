"""The expected values come from the released commits."""

from pathlib import Path

import numpy as np
import pytest
from accord.experiments import sweep
from accord.experiments.folders import shards
from accord.experiments.folders.identities import difference
from accord.experiments.folders.manifest import read_manifest_and_layout
from accord.experiments.maintenance import verifying
from accord.experiments.user_code.level_contents import compute_object_checksum
from accord.models import Averaging

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    factors = {"traitors": [0, 1], "network": ["ring(n=5)"], "max_steps": [3]}
    return sweep(Averaging, factors, replicates=2, seed=7, out=tmp_path / "runs", workers=1).folder


def test_shards_are_read_and_rewritten_without_a_layout(folder: Path) -> None:
    told = read_manifest_and_layout(folder)[1].told(np.array([1, 2]))
    assert (told["traitors"].to_pylist(), told["replicate"].to_pylist()) == ([0, 1], [1, 0])
    shards.forget_runs(folder, ["failed"])
    runs, statuses = shards.read_shard(folder / "runs-00000.parquet")
    assert (runs.tolist(), statuses) == ([0, 1, 2, 3], {"ok"})
    assert shards.read_shard(folder / "steps-00000.parquet")[1] == set()
    shards.forget_runs(folder, ["ok"])
    assert not any(len(shards.read_shard(path)[0]) for path in folder.glob("runs-*"))


def test_a_damaged_shard_is_found_and_removed(folder: Path) -> None:
    (folder / "steps-00000.parquet").write_bytes(b"x")
    found = verifying.faults(folder, ["steps"])
    assert found == [verifying.Fault(0, "steps-00000.parquet", "damaged")]
    verifying.remove(folder, found)
    assert not list(folder.glob("*.parquet"))
    assert verifying.faults(folder, record=["steps"]) == []


def test_renamed_keywords() -> None:
    assert difference(here={"a": 2}, there={"a": 1}) == "a was 1 and is now 2"
    assert compute_object_checksum(level=[1, "a"]) == compute_object_checksum([1, "a"])
