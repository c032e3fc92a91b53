"""Folders with the placement `worst` that version 0.8.0 wrote."""

import tarfile
from pathlib import Path

import pytest
from accord import InputError, sweep
from accord.experiments import Result
from accord.experiments.past_faults.corrections import CORRECTIONS

pytestmark = pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")


def sweep_worst(model, channel, replicates, out):
    factors = {"protocol": "bracha", "network": "complete(n=7)", "traitors": 2, "placement": "worst"}
    return sweep(model, factors, channel=channel, replicates=replicates, seed=1, record=[], out=out)


@pytest.fixture(autouse=True)
def released(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(Path(__file__).with_name("released_080_placements.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            Path(member.name).parent.mkdir(exist_ok=True, parents=True)
            Path(member.name).write_bytes(archive.extractfile(member).read())


@pytest.mark.parametrize(("model", "name"), [("generals", "worst-broadcast"), ("treaty", "worst-treaty")])
def test_a_folder_that_missed_stalls_opens_but_does_not_grow(model, name, caplog):
    old = Result.open(model).runs
    new = sweep_worst(model, "loss(p=0.05)", 5, None).runs
    assert new["termination"].eq("held").sum() < old["termination"].eq("held").sum()
    assert CORRECTIONS[name].meaning in caplog.text
    with pytest.raises(InputError, match=CORRECTIONS[name].meaning):
        sweep_worst(model, "loss(p=0.05)", 6, model)


def test_a_folder_whose_runs_could_not_stall_grows(caplog):
    grown = sweep_worst("generals", "constant", 6, "reliable").runs
    assert grown["traitor_nodes"].equals(sweep_worst("generals", "constant", 6, None).runs["traitor_nodes"])
    assert "corrected" not in caplog.text
