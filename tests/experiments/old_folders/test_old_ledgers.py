"""Folders of `price-ledger` that version 0.4.0 wrote, each with one replicate and the seed 1."""

import tarfile
from pathlib import Path

import pytest
from accord import InputError, sweep
from accord.experiments import Result, VersionWarning
from accord.experiments.past_faults.corrections import CORRECTIONS

SWEEPS = {
    "ledger-verdicts": {"mechanism": ["quorum", "averaging", "trimmed-averaging"], "traitors": 6},
    "ledger-patience": {"mechanism": "waiting.py:Waiting"},
    "worst-witnesses": {"mechanism": "signed-quorum", "witnesses": 5, "traitors": 3, "placement": "worst"},
    "ledger-trajectories": {"mechanism": "merkle"},
    "unchanged": {"mechanism": ["quorum", "signed-quorum", "merkle"]},
}


def sweep_ledger(name, replicates=1, out=None):
    record = ["trajectories"] if name == "ledger-trajectories" else []
    return sweep("price-ledger", SWEEPS[name], replicates=replicates, seed=1, record=record, out=out)


@pytest.fixture(autouse=True)
def released(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(Path(__file__).with_name("released_040_ledgers.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            Path(member.name).parent.mkdir(exist_ok=True, parents=True)
            Path(member.name).write_bytes(archive.extractfile(member).read())


@pytest.mark.parametrize(
    ("name", "frame", "column"),
    [
        ("ledger-verdicts", "runs", "validity_step"),
        ("ledger-patience", "runs", "true_share"),
        ("worst-witnesses", "runs", "false_share"),
        ("ledger-trajectories", "parties", "step"),
    ],
)
def test_a_corrected_folder_opens_but_does_not_grow(name, frame, column, caplog):
    new, old = sweep_ledger(name), Result.open(name)
    assert getattr(old, frame)[column].tolist() != getattr(new, frame)[column].tolist()
    assert CORRECTIONS[name].meaning in caplog.text
    with pytest.raises(InputError, match="before a correction"):
        sweep_ledger(name, 2, name)


@pytest.mark.parametrize("run", range(3))
def test_all_other_results_replay_exactly(run):
    with pytest.warns(VersionWarning, match="it ended as recorded"):
        Result.open("unchanged").replay(run)
    with pytest.warns(VersionWarning, match="these columns differ: agreement_step, validity_step$"):
        Result.open("ledger-verdicts").replay(run)


def test_an_unaffected_folder_grows():
    assert sweep_ledger("unchanged", 2, "unchanged").counts == {"ok": 6}
