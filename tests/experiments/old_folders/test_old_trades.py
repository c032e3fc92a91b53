"""Folders that version 0.6.0 wrote for tables of trades. The archive also contains these tables."""

import tarfile
from pathlib import Path

import pytest
from accord import InputError, sweep
from accord.experiments import Result
from accord.experiments.past_faults.corrections import CORRECTIONS

pytestmark = pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")


def add_replicate(name):
    factors = {"network": f"{name}.csv", "max_steps": 2}
    return sweep("averaging", factors, replicates=2, seed=1, record=[], workers=1, out=name)


@pytest.fixture(autouse=True)
def released(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(Path(__file__).with_name("released_060_trades.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            Path(member.name).parent.mkdir(exist_ok=True, parents=True)
            Path(member.name).write_bytes(archive.extractfile(member).read())


def test_a_folder_that_linked_sellers_to_volumes_opens_but_does_not_grow(caplog):
    meaning = CORRECTIONS["trade-columns"].meaning
    assert Result.open("water").runs["status"].tolist() == ["ok"]
    assert meaning in caplog.text
    with pytest.raises(InputError, match=meaning):
        add_replicate("water")


def test_a_folder_with_the_right_links_grows(caplog):
    assert len(add_replicate("exports").runs) == 2
    assert "corrected" not in caplog.text
