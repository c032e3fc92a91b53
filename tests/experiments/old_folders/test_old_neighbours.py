"""Folders that version 0.5.0 wrote with servers that do or do not look for the sender among their neighbours."""

import tarfile
from pathlib import Path

import pytest
from accord import sweep
from accord.core.errors import SettingWarning


def continue_sweep(folder, checks):
    factors = {"mechanism": "listener.py:Listener", "mechanism.checks": checks}
    return sweep("price-ledger", factors, replicates=2, seed=1, out=folder).runs["true_share"].tolist()


def test_a_folder_warns_only_if_its_servers_looked_for_a_sender(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(Path(__file__).with_name("released_050_neighbours.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            Path(member.name).parent.mkdir(exist_ok=True, parents=True)
            Path(member.name).write_bytes(archive.extractfile(member).read())

    assert continue_sweep("unchecked", checks=False) == [1, 1]
    with pytest.warns(SettingWarning, match=r"different results.*upgrading"):
        assert continue_sweep("checked", checks=True) == [0, 1]
