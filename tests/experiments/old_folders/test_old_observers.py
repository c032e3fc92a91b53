"""Folders of version 0.11.0, whose society has a visitor without a node. It gains `pay` in each step."""

import tarfile
from pathlib import Path

import pytest
from accord import InputError, sweep

pytestmark = pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")


def grow_folder(pay):
    return sweep(
        "fair.py:Fair", pay=pay, max_steps=3, record=["trajectories"], replicates=2, out=f"pay-{pay}"
    )


def test_a_folder_grows_unless_it_has_lost_a_gain(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(Path(__file__).with_name("released_0110_observers.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            Path(member.name).parent.mkdir(exist_ok=True, parents=True)
            Path(member.name).write_bytes(archive.extractfile(member).read())

    with pytest.raises(InputError, match="keeps the last gain of an agent without a node"):
        grow_folder(pay=7)
    grown = grow_folder(pay=0)
    assert len(grown.runs) == 2
    assert not grown.cautions
