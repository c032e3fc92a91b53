"""Folders of `averaging` that version 0.11.0 wrote. In each of them, the runs violated agreement."""

import tarfile
from pathlib import Path

import pytest
from accord import InputError, Result, sweep
from accord.experiments.past_faults.corrections import CORRECTIONS

pytestmark = pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")

LARGE = {"network": "ring(n=20)", "initial": "uniform(low=1e9, high=3e9)", "max_steps": 5000}
SWEEPS = {"rounding": LARGE, "stubborn": {**LARGE, "rule": "friedkin-johnsen(stubbornness=0.3)"}}


@pytest.fixture(autouse=True)
def released(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(Path(__file__).with_name("released_0110_rounding.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            Path(member.name).parent.mkdir(exist_ok=True, parents=True)
            Path(member.name).write_bytes(archive.extractfile(member).read())


def test_a_folder_with_violations_by_rounding_opens_but_does_not_grow(caplog):
    assert Result.open("rounding").runs["agreement"].eq("violated").all()
    assert "rounded-agreement" in caplog.text
    with pytest.raises(InputError, match=CORRECTIONS["rounded-agreement"].meaning):
        sweep("averaging", SWEEPS["rounding"], replicates=3, seed=1, record=(), out="rounding")


def test_a_folder_with_real_disagreement_grows(caplog):
    Result.open("stubborn")
    grown = sweep("averaging", SWEEPS["stubborn"], replicates=3, seed=1, record=(), out="stubborn")
    assert grown.runs["agreement"].tolist() == ["violated"] * 3
    assert "corrected" not in caplog.text
