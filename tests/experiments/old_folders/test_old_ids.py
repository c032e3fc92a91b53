"""Folders that version 0.11.0 wrote for six parties on a path, with ids from 0 or from 1."""

import tarfile
from pathlib import Path

import pandas as pd
import pytest
from accord import InputError, Result, sweep
from accord.experiments.past_faults.corrections import CORRECTIONS

pytestmark = pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")

WRONG = {
    "market": ("market", {"network": "path-0.csv", "valuation": "traders-0.csv", "periods": 1}),
    "settlement": ("settlement", {"network": "path-0.csv", "valuation": "traders-0.csv"}),
    "dispatch": ("dispatch", {"network": "path-0.csv", "case": "shuffled-units.toml"}),
    "treaty": ("treaty", {"network": "path-0.csv", "domain": "shuffled-countries.toml"}),
}
RIGHT = {
    "from-one": ("market", {"network": "path-1.csv", "valuation": "traders-1.csv", "periods": 1}),
    "generated": ("market", {"network": "path", "valuation": "traders-0.csv", "periods": 1}),
    "complete": ("market", {"network": "complete-0.csv", "valuation": "traders-0.csv", "periods": 1}),
    "in-order": ("dispatch", {"network": "path-0.csv", "case": "sorted-units.toml"}),
}


@pytest.fixture(autouse=True)
def released(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(Path(__file__).with_name("released_0110_ids.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            Path(member.name).parent.mkdir(exist_ok=True, parents=True)
            Path(member.name).write_bytes(archive.extractfile(member).read())


@pytest.mark.parametrize("name", WRONG)
def test_a_folder_with_wrong_seats_opens_but_does_not_grow(name, caplog):
    meaning = CORRECTIONS["ids-from-zero"].meaning
    assert len(Result.open(name).runs) == 2
    assert meaning in caplog.text
    with pytest.raises(InputError, match=meaning):
        sweep(*WRONG[name], replicates=3, seed=1, out=name)


@pytest.mark.heavy_except("complete")
@pytest.mark.parametrize("name", RIGHT)
def test_a_folder_with_right_seats_grows(name, caplog):
    Result.open(name)
    grown = sweep(*RIGHT[name], replicates=3, seed=1, out=name).runs
    fresh = sweep(*RIGHT[name], replicates=3, seed=1).runs
    assert "corrected" not in caplog.text
    incidental = ["seconds", "results_folder"]
    pd.testing.assert_frame_equal(grown.drop(columns=incidental), fresh.drop(columns=incidental))
