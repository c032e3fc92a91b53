"""Folders with the placement `cut` that versions 0.10.0 and 0.11.0 wrote."""

import tarfile
from pathlib import Path

import pytest
from accord import InputError, sweep
from accord.experiments import Result
from accord.experiments.past_faults.corrections import CORRECTIONS

pytestmark = pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")

RING = "circulant(n=30, offsets=[1, 2, 3, 4])"
SWEEPS = {
    "cut-quorum": {"mechanism": "quorum", "traitors": [0, 1]},
    "cut-signed-quorum": {
        "mechanism": ["quorum", "signed-quorum"],
        "network": "barbell(m1=8)",
        "traitors": [1],
    },
    "many-witnesses": {"mechanism": "quorum", "witnesses": 30, "traitors": [1, 2]},
    "no-small-cut": {"mechanism": ["signed-quorum", "merkle"], "traitors": [1, 3]},
    # version 0.11.0 wrote the remaining folders
    "cut-quorum-sets": {"mechanism": "quorum(size=3)", "network": RING, "witnesses": 8, "traitors": [1, 2]},
    "single-traitor": {"mechanism": "quorum", "traitors": [0, 1]},
    "single-by-share": {"mechanism": "quorum", "traitor_share": [0.03]},
    "no-blocking-pair": {"mechanism": "quorum", "network": RING, "witnesses": 12, "traitors": [2]},
    "too-many-sets": {"mechanism": "quorum(size=3)", "network": RING, "witnesses": 12, "traitors": [5]},
}


def sweep_cut(name, replicates, out=None):
    factors = {"conduct": "silent", "placement": "cut", "pairs": 1, **SWEEPS[name]}
    return sweep("price-ledger", factors, replicates=replicates, seed=1, record=[], workers=1, out=out)


@pytest.fixture(autouse=True)
def released(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    for file in ("released_0100_stalls.tar.xz", "released_0110_stalls.tar.xz"):
        with tarfile.open(Path(__file__).with_name(file)) as archive:
            for member in filter(tarfile.TarInfo.isfile, archive):
                Path(member.name).parent.mkdir(exist_ok=True, parents=True)
                Path(member.name).write_bytes(archive.extractfile(member).read())


@pytest.mark.parametrize("name", ["cut-quorum", "cut-signed-quorum", "cut-quorum-sets"])
def test_a_folder_that_missed_a_stall_opens_but_does_not_grow(name, caplog):
    old = Result.open(name).runs
    assert [key for key, correction in CORRECTIONS.items() if correction.meaning in caplog.text] == [name]

    new = sweep_cut(name, 4).runs
    assert new["termination"].eq("held").sum() < old["termination"].eq("held").sum()
    with pytest.raises(InputError, match=CORRECTIONS[name].meaning):
        sweep_cut(name, 5, out=name)


@pytest.mark.heavy_except("many-witnesses", "single-by-share")
@pytest.mark.parametrize(
    "name",
    [
        "many-witnesses",
        "no-small-cut",
        "single-traitor",
        "single-by-share",
        "no-blocking-pair",
        "too-many-sets",
    ],
)
def test_a_folder_whose_runs_keep_their_traitors_grows(name, caplog):
    Result.open(name)
    grown = sweep_cut(name, 5, out=name).runs
    assert grown["traitor_nodes"].equals(sweep_cut(name, 5).runs["traitor_nodes"])
    assert "correct" not in caplog.text
