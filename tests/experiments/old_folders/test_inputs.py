"""Folders that the released commits 714d4108 and c6e0ccd0 wrote with tables. Each has one replicate, and its table."""

import tarfile
from pathlib import Path

import pytest
from accord.agents import InputError
from accord.experiments import Result, resume, sweep
from accord.experiments.past_faults.corrections import CORRECTIONS

pytestmark = pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")

PEOPLE = {"initial": "attribute(name=income)", "max_steps": 3}
SWEEPS = {
    "thousands": ("averaging", "parties", PEOPLE, "name;income\nAnn;1.500\nBob;899,50\nCy;950\n"),
    "total": ("averaging", "parties", PEOPLE, "name,income\nAnn,50\nBob,30\nCy,20\nTotal,100\n"),
    "pairs": ("averaging", "network", {}, "ego,alter,tie\n1,2,1\n1,3,0\n2,3,1\n"),
    "values": ("market", "valuation", {}, "trader;side;value\na;buyer;1.500\nb;seller;899,50\n"),
    "plain-people": ("averaging", "parties", PEOPLE, "name;income\nAnn;1500\nBob;899,50\nCy;950\n"),
    "plain-links": ("averaging", "network", {"traitors": [0, 1]}, "source,target\n1,2\n2,3\n3,1\n"),
}


@pytest.mark.parametrize("name", SWEEPS)
def test_a_folder_gets_new_runs_only_if_its_table_was_read_correctly(name, tmp_path, monkeypatch):
    with tarfile.open(Path(__file__).with_name("released_714d4108.tar.xz")) as archive:
        for member in (each for each in archive if each.isfile() and each.name.startswith(f"tables/{name}/")):
            (tmp_path / member.name).parent.mkdir(parents=True, exist_ok=True)
            (tmp_path / member.name).write_bytes(archive.extractfile(member).read())
    model, factor, factors, text = SWEEPS[name]
    table, folder = tmp_path / "tables" / name / "table.csv", tmp_path / "tables" / name / "results"
    assert table.read_text() == text
    monkeypatch.chdir(table.parent)
    old = Result.open(folder).runs
    assert resume(folder).runs.equals(old)
    given = {factor: table.name, **factors}
    if name.startswith("plain"):
        assert len(sweep(model, given, replicates=2, record=(), out=folder).runs) == 2 * len(old)
    else:
        with pytest.raises(InputError, match=CORRECTIONS["one-reader"].meaning):
            sweep(model, given, replicates=2, record=(), out=folder)


@pytest.mark.parametrize("name", ["r-names", "plain-matrix"])
def test_a_folder_of_c6e0ccd0_gets_new_runs_only_if_its_matrix_was_read_correctly(
    name, tmp_path, monkeypatch
):
    with tarfile.open(Path(__file__).with_name("released_c6e0ccd0_tables.tar.xz")) as archive:
        for member in (member for member in archive if member.isfile()):
            (tmp_path / member.name).parent.mkdir(parents=True, exist_ok=True)
            (tmp_path / member.name).write_bytes(archive.extractfile(member).read())
    monkeypatch.chdir(tmp_path / "tables" / name)
    given = {"network": "table.csv", "max_steps": 3}
    if name.startswith("plain"):
        assert len(sweep("averaging", given, replicates=2, record=(), out="results", workers=1).runs) == 2
    else:
        with pytest.raises(InputError, match=CORRECTIONS["checked-tables"].meaning):
            sweep("averaging", given, replicates=2, record=(), out="results", workers=1)
