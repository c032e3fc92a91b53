"""Folders of version 0.9.0 with adaptive networks, and with listed quorums."""

import tarfile
from pathlib import Path

import pytest
from accord import InputError, Result, sweep
from accord.experiments.past_faults.corrections import CORRECTIONS

pytestmark = pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")

CAMPS = {"network": "adaptive(of=path(n=8), p=0.5)", "rule": "deffuant", "initial": "halves", "max_steps": 60}
LISTED = {
    "network": "complete(n=4)",
    "protocol": "abd(quorums=[[0, 1], [0, 2, 3]])",
    "traitors": 1,
    "conduct": "silent",
    "placement": "first",
    "commands": 1,
    "allow_below_bound": True,
}
FOLDERS = {
    "adaptive-endings": ("averaging", CAMPS),
    "failing": ("averaging", {**CAMPS, "network": "failing(of=path(n=8))"}),
    "unbounded": ("averaging", {**CAMPS, "rule": "median"}),
    "listed-quorums": ("registers", LISTED),
    "spared-quorum": ("registers", {**LISTED, "placement": "last"}),
}


def sweep_folder(name, replicates, out):
    return sweep(*FOLDERS[name], replicates=replicates, seed=1, record=[], workers=1, out=out).runs


@pytest.fixture(autouse=True)
def released(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(Path(__file__).with_name("released_090_endings.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            Path(member.name).parent.mkdir(exist_ok=True, parents=True)
            Path(member.name).write_bytes(archive.extractfile(member).read())


@pytest.mark.parametrize(
    ("name", "column"), [("adaptive-endings", "steps"), ("listed-quorums", "quorum_lost")]
)
def test_a_corrected_folder_opens_but_does_not_grow(name, column, caplog):
    old = Result.open(name).runs
    assert CORRECTIONS[name].meaning in caplog.text
    with pytest.raises(InputError, match=CORRECTIONS[name].meaning):
        sweep_folder(name, 3, name)
    assert (sweep_folder(name, 2, None)[column] > old[column]).all()


@pytest.mark.parametrize("name", [name for name in FOLDERS if name not in CORRECTIONS])
def test_another_folder_grows(name, caplog):
    grown = sweep_folder(name, 3, name)
    assert grown["steps"].equals(sweep_folder(name, 3, None)["steps"])
    assert "corrected" not in caplog.text
