"""Folders of version 0.10.0 with a `Lattice` of 36 links. In "stale", the runs got the 12 links of an earlier sweep."""

import tarfile
from pathlib import Path

import pytest
from accord import sweep
from accord.core.errors import SettingWarning

from ..user_code.test_own_parts import forget

SETTINGS = {"network": "lattice.py:Lattice", "max_steps": 2, "seed": 1, "record": (), "replicates": 3}


@pytest.fixture(autouse=True)
def _unpack_folders(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(Path(__file__).with_name("released_0100_parts.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            Path(member.name).parent.mkdir(exist_ok=True, parents=True)
            Path(member.name).write_bytes(archive.extractfile(member).read())
    yield
    forget()


def test_a_folder_with_a_stale_network_grows_with_a_warning_that_names_the_correction():
    with pytest.warns(SettingWarning, match="built for an earlier sweep.*correction own-parts"):
        grown = sweep("averaging", **SETTINGS, out="stale")
    assert grown.runs["edges"].tolist() == [12, 12, 36]
    assert any("may not be comparable" in caution for caution in grown.cautions)


def test_a_folder_with_the_right_network_grows_without_a_warning():
    grown = sweep("averaging", **SETTINGS, out="fresh")
    assert grown.runs["edges"].tolist() == [36, 36, 36]
    assert not any("repeat" in caution for caution in grown.cautions)


def test_a_new_folder_includes_the_correction():
    assert "own-parts" in sweep("averaging", **SETTINGS).manifest["corrections"]
