"""Folders of version 0.11.0 with gaps on the diagonal of a matrix. Only "named" was read correctly."""

import tarfile
from pathlib import Path

import pytest
from accord import InputError, sweep
from accord.experiments import Result
from accord.experiments.past_faults.corrections import CORRECTIONS

pytestmark = pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")

SETTINGS = {"max_steps": 2, "seed": 1, "record": (), "replicates": 2}


@pytest.fixture(autouse=True)
def _unpack_folders(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(Path(__file__).with_name("released_0110_gaps.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            Path(member.name).parent.mkdir(exist_ok=True, parents=True)
            Path(member.name).write_bytes(archive.extractfile(member).read())


@pytest.mark.parametrize(("name", "nodes"), [("empty", 4), ("na", 3)])
def test_a_folder_with_a_misread_matrix_opens_but_gets_no_new_runs(caplog, name, nodes):
    assert Result.open(name).runs["nodes"].tolist() == [nodes]
    assert "matrix-gaps" in caplog.text
    with pytest.raises(InputError, match=CORRECTIONS["matrix-gaps"].meaning):
        sweep("averaging", network=f"{name}.csv", **SETTINGS, out=name)


def test_a_folder_with_names_and_an_empty_diagonal_grows():
    assert sweep("averaging", network="named.csv", **SETTINGS, out="named").runs["nodes"].tolist() == [3, 3]
