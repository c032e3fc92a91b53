"""Folders with a relay that version 0.4.0 wrote, each with one replicate and the seed 1."""

import tarfile
from pathlib import Path

import pytest
from accord import InputError, sweep
from accord.experiments import Result
from accord.experiments.past_faults.corrections import CORRECTIONS

pytestmark = pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")

LIARS = {"traitors": 4, "conduct": "random", "allow_below_bound": True}
SWEEPS = {
    "repeated-requests": ("disks", {"network": "torus(n=16)", "max_events": 50_000, **LIARS}),
    "split-votes": ("servers", {"network": "ring(n=24)", "protocol": "raft(patience=3)", "max_steps": 2500}),
    "cut": ("servers", {"network": "ring(n=16)"}),
    "finished": ("servers", {"network": ["torus(n=16)", "scale-free(n=16)"], "traitors": 1}),
}


def sweep_relay(name, replicates=1, out=None):
    model, factors = SWEEPS[name]
    return sweep(model, {**factors, "relay": True}, replicates=replicates, seed=1, record=[], out=out)


@pytest.fixture(autouse=True)
def released(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(Path(__file__).with_name("released_040_relays.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            Path(member.name).parent.mkdir(exist_ok=True, parents=True)
            Path(member.name).write_bytes(archive.extractfile(member).read())


@pytest.mark.parametrize("name", ["repeated-requests", "split-votes"])
def test_a_corrected_folder_opens_but_does_not_grow(name, caplog):
    assert Result.open(name).runs["ended"][0].endswith("limit")
    assert CORRECTIONS[name].meaning in caplog.text
    assert sweep_relay(name).runs["ended"][0] == "answered"
    with pytest.raises(InputError, match="before a correction"):
        sweep_relay(name, 2, name)


def test_a_folder_keeps_its_limits():
    model = Result.open("cut").replay(0)
    assert (model.scenario.max_steps, model.scenario.max_events) == (1000, 1_000_000)
    assert sweep_relay("cut", 2, "cut").runs["ended"][0] == "step-limit"
    assert sweep_relay("cut").runs["ended"][0] == "answered"


def test_finished_runs_keep_their_rows():
    old, new = Result.open("finished").runs, sweep_relay("finished").runs
    assert old.drop(columns="seconds").equals(new.drop(columns=["seconds", "quorum_lost"]))
