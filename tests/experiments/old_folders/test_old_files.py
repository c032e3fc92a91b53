"""Folders with misread files that version 0.4.0 wrote. The archive also contains these files."""

import tarfile
from pathlib import Path

import pytest
from accord import InputError, sweep
from accord.experiments import Result
from accord.experiments.past_faults.corrections import CORRECTIONS

pytestmark = pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")

SWEEPS = {
    "yed-arrowheads": {"network": "map.gml"},
    "commas-in-names": {"network": "file(path=routers.txt, connected=giant)"},
    "column-types": {"parties": "people.tab"},
    "directed": {"network": "file(path=map.gml, directed=true)"},
}


def sweep_file(name, replicates):
    factors = {**SWEEPS[name], "max_steps": 2}
    return sweep("averaging", factors, replicates=replicates, seed=1, record=[], workers=1, out=name)


@pytest.fixture(autouse=True)
def released(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(Path(__file__).with_name("released_040_files.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            Path(member.name).parent.mkdir(exist_ok=True, parents=True)
            Path(member.name).write_bytes(archive.extractfile(member).read())


@pytest.mark.parametrize("name", ["yed-arrowheads", "commas-in-names", "column-types"])
def test_a_corrected_folder_opens_but_does_not_grow(name, caplog):
    assert Result.open(name).runs["status"].tolist() == ["ok"]
    assert CORRECTIONS[name].meaning in caplog.text
    with pytest.raises(InputError, match=CORRECTIONS[name].meaning):
        sweep_file(name, 2)


def test_a_drawing_with_stated_directions_grows(caplog):
    assert len(sweep_file("directed", 2).runs) == 2
    assert "corrected" not in caplog.text
