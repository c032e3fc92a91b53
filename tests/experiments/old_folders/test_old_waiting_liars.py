"""Folders that version 0.5.0 wrote with a class of servers whose witnesses wait for 0 or 10 rounds."""

import tarfile
from pathlib import Path

import pytest
from accord import InputError, sweep
from accord.experiments import Result


@pytest.fixture(autouse=True)
def released(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(Path(__file__).with_name("released_050_waiting_liars.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            Path(member.name).parent.mkdir(exist_ok=True, parents=True)
            Path(member.name).write_bytes(archive.extractfile(member).read())


def sweep_voters(wait, **options):
    factors = {"mechanism": "late_voter.py:Voter", "mechanism.wait": wait, "traitors": 2}
    return sweep("price-ledger", factors, seed=1, **options)


def test_a_folder_grows_only_if_its_liars_did_not_wait():
    assert Result.open("wait-10").runs["false_share"].item() < 0.5
    assert sweep_voters(10, replicates=1).runs["false_share"].item() > 0.9
    with pytest.raises(InputError, match="lies without data start in round 1"):
        sweep_voters(10, replicates=2, out="wait-10")

    assert sweep_voters(0, replicates=2, out="wait-0").counts == {"ok": 2}
