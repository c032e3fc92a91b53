"""Folders that version 0.8.0 wrote for a society that cuts links in a loop over `neighbours`."""

import tarfile
from pathlib import Path

import pytest
from accord import sweep
from accord.core.errors import SettingWarning

pytestmark = pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")


def add_replicate(folder, *, copies):
    """Return the links of each run, after one of ten fully linked agents has tried to cut its nine."""
    result = sweep(
        "audit.py:Audit",
        {"copies": copies},
        max_steps=1,
        replicates=3,
        seed=1,
        workers=1,
        record=[],
        out=folder,
    )
    return result.runs["edges"].tolist()


@pytest.fixture(autouse=True)
def released(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(Path(__file__).with_name("released_080_loops.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            Path(member.name).parent.mkdir(exist_ok=True, parents=True)
            Path(member.name).write_bytes(archive.extractfile(member).read())


def test_a_folder_whose_loops_skipped_neighbours_grows_with_a_warning():
    with pytest.warns(SettingWarning, match=r"edges was 40 and is now 36.*upgrading"):
        assert add_replicate("skipping", copies=False) == [40, 40, 36]


def test_a_folder_whose_loops_used_a_copy_grows():
    assert add_replicate("copying", copies=True) == [36, 36, 36]
