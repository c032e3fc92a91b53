"""Folders of version 0.10.0 with a 4 x 3 matrix. In "decimal", it has 0.0 and 1.0, and was misread."""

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
    with tarfile.open(Path(__file__).with_name("released_0100_zeros.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            Path(member.name).parent.mkdir(exist_ok=True, parents=True)
            Path(member.name).write_bytes(archive.extractfile(member).read())


def test_a_folder_with_the_misread_matrix_opens_but_gets_no_new_runs(caplog):
    assert Result.open("decimal").runs["nodes"].tolist() == [3]
    assert "decimal-zeros" in caplog.text
    with pytest.raises(InputError, match=CORRECTIONS["decimal-zeros"].meaning):
        sweep("averaging", network="decimal.txt", **SETTINGS, out="decimal")


def test_a_folder_with_whole_numbers_grows():
    assert sweep("averaging", network="whole.txt", **SETTINGS, out="whole").runs["nodes"].tolist() == [7, 7]
