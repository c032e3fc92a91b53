"""Folders with traitors under the Sznajd rule that version 0.5.0 wrote."""

import tarfile
from pathlib import Path

import pytest
from accord import InputError, sweep
from accord.experiments import Result
from accord.experiments.past_faults.corrections import CORRECTIONS

pytestmark = pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")


def sweep_traitors(traitors, replicates):
    factors = {
        "network": "complete(n=6)",
        "rule": "sznajd",
        "initial": "bits",
        "traitors": traitors,
        "max_steps": 5,
    }
    return sweep(
        "averaging", factors, replicates=replicates, seed=1, record=[], workers=1, out=f"traitors-{traitors}"
    )


@pytest.fixture(autouse=True)
def released(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(Path(__file__).with_name("released_050_pairs.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            Path(member.name).parent.mkdir(exist_ok=True, parents=True)
            Path(member.name).write_bytes(archive.extractfile(member).read())


def test_a_folder_with_a_pair_of_traitors_opens_but_does_not_grow(caplog):
    meaning = CORRECTIONS["lying-pairs"].meaning
    assert Result.open("traitors-2").runs["status"].tolist() == ["ok"]
    assert meaning in caplog.text
    with pytest.raises(InputError, match=meaning):
        sweep_traitors(2, replicates=2)


def test_a_folder_with_one_traitor_grows(caplog):
    assert len(sweep_traitors(1, replicates=2).runs) == 2
    assert "corrected" not in caplog.text
