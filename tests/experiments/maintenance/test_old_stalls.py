"""Folders with the placement `cut` that version 0.10.0 wrote."""

import tarfile
from pathlib import Path

import pytest
from accord import InputError, sweep
from accord.experiments import Result
from accord.experiments.maintenance.corrections import CORRECTIONS

pytestmark = pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")

SWEEPS = {
    "cut-quorum": {"mechanism": "quorum", "traitors": [0, 1]},
    "cut-signed-quorum": {
        "mechanism": ["quorum", "signed-quorum"],
        "network": "barbell(m1=8)",
        "traitors": [1],
    },
    "many-witnesses": {"mechanism": "quorum", "witnesses": 30, "traitors": [1, 2]},
    "no-small-cut": {"mechanism": ["signed-quorum", "merkle"], "traitors": [1, 3]},
}


def sweep_cut(name, replicates, out=None):
    factors = {"conduct": "silent", "placement": "cut", "pairs": 1, **SWEEPS[name]}
    return sweep("price-ledger", factors, replicates=replicates, seed=1, record=[], workers=1, out=out)


@pytest.fixture(autouse=True)
def released(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(Path(__file__).with_name("released_0100_stalls.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            Path(member.name).parent.mkdir(exist_ok=True, parents=True)
            Path(member.name).write_bytes(archive.extractfile(member).read())


@pytest.mark.parametrize(
    ("name", "other"), [("cut-quorum", "cut-signed-quorum"), ("cut-signed-quorum", "cut-quorum")]
)
def test_a_folder_that_missed_a_stall_opens_but_does_not_grow(name, other, caplog):
    old = Result.open(name).runs
    assert CORRECTIONS[name].meaning in caplog.text
    assert CORRECTIONS[other].meaning not in caplog.text

    new = sweep_cut(name, 4).runs
    assert new["termination"].eq("held").sum() < old["termination"].eq("held").sum()
    with pytest.raises(InputError, match=CORRECTIONS[name].meaning):
        sweep_cut(name, 5, out=name)


@pytest.mark.parametrize("name", ["many-witnesses", "no-small-cut"])
def test_a_folder_whose_runs_keep_their_traitors_grows(name, caplog):
    Result.open(name)
    grown = sweep_cut(name, 5, out=name).runs
    assert grown["traitor_nodes"].equals(sweep_cut(name, 5).runs["traitor_nodes"])
    assert "correct" not in caplog.text
