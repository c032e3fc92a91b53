"""Folders and run files with traitors that version 0.12.0 wrote. Each sweep had one replicate and the seed 1."""

import tarfile
from pathlib import Path

import pytest
from accord import InputError, Result, sweep
from accord.experiments import VersionWarning, read_run
from accord.experiments.past_faults.corrections import CORRECTIONS

pytestmark = pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")

RELAYED = {"network": "ring(n=5)", "traitors": 1, "placement": "first", "conduct": "equivocating"}
PBFT = {"network": "complete(n=7)", "protocol": "pbft", "traitors": 2, "conduct": "random", "commands": 2}
SWITCHING = {"network": "switching(of=ring(n=6))", "traitors": 1, "conduct": "equivocating", "max_steps": 20}
AFFECTED = {
    "relayed-lies": ("generals", RELAYED),
    "random-floods": ("servers", PBFT | {"commands": 20, "max_events": 20_000}),
    "switching-lies": ("averaging", SWITCHING),
    "stale-queues": ("servers", PBFT | {"conduct": "stale", "service": 0.01}),
}
UNAFFECTED = {
    "covered": ("generals", RELAYED | {"network": "wheel(n=5)"}),
    "complete": ("generals", RELAYED | {"network": "complete(n=3)"}),
    "corrupting": ("generals", RELAYED | {"conduct": "corrupting"}),
    "no-flood": ("servers", PBFT),
    "stubborn": ("averaging", SWITCHING | {"conduct": "stubborn"}),
    "no-queue": ("servers", PBFT | {"conduct": "stale"}),
}


@pytest.fixture(autouse=True)
def released(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(Path(__file__).with_name("released_0120_conducts.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            Path(member.name).parent.mkdir(exist_ok=True, parents=True)
            Path(member.name).write_bytes(archive.extractfile(member).read())


@pytest.mark.parametrize("name", AFFECTED)
def test_an_affected_folder_opens_but_does_not_grow(name, caplog):
    result = Result.open(name)
    assert len(result.runs) == 1
    assert f"{name}: {CORRECTIONS[name].meaning}" in caplog.text
    assert CORRECTIONS[name].fits_levels(result.manifest["identity"]["factors"])
    with pytest.raises(InputError, match=CORRECTIONS[name].meaning):
        sweep(*AFFECTED[name], replicates=2, seed=1, record=(), out=name)


@pytest.mark.parametrize("name", UNAFFECTED)
def test_a_folder_with_similar_settings_grows(name, caplog):
    Result.open(name)
    assert len(sweep(*UNAFFECTED[name], replicates=2, seed=1, record=(), out=name).runs) == 2
    assert "corrected" not in caplog.text


@pytest.mark.parametrize("conduct", ["random", "corrupting", "delaying"])
def test_a_run_file_opens_and_says_if_it_replays_differently(conduct):
    with pytest.warns(VersionWarning) as warnings:
        model = read_run(f"{conduct}.json")
    is_told = any("replays differently" in str(warning.message) for warning in warnings)
    assert is_told == bool(model.script.skipped) == (conduct == "random")
