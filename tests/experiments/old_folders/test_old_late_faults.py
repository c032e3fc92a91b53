"""Folders that version 0.10.0 wrote for faults that begin during a run. Each has one run of the settings below."""

import tarfile
from pathlib import Path

import pytest
from accord import InputError, sweep
from accord.experiments import Result
from accord.experiments.past_faults.corrections import CORRECTIONS
from pandas.testing import assert_frame_equal

pytestmark = pytest.mark.filterwarnings("ignore::UserWarning", "ignore::accord.experiments.VersionWarning")

GENERALS = {"network": "complete(n=4)", "protocol": "bracha", "traitors": 1, "max_steps": 30}
RAFT = {"protocol": "raft", "traitors": 2, "commands": 8, "channel": "exponential(mean=2)", "max_steps": 200}
TRADERS = {"valuation": "uniform(buyers=4, sellers=3, units=2)", "traitors": 3, "periods": 2}
MARKET = TRADERS | {"shouts": 40, "conduct": "crash(at=1)"}
GANG = MARKET | {"network": "complete(n=7)", "accidents": 0.5, "reputation": "accusers(q=1)"}
SETTLEMENT = TRADERS | {"faulty_servers": 0}
NEGOTIATION = {"domain": "items", "traitors": 1, "conduct": "crash(at=50)", "deadline": 12}

# For each folder: the model, the settings, and the correction that concerns it.
FOLDERS = {
    "scheduled": ("generals", GENERALS | {"conduct": "crash(at=9)", "scheduler": "random"}, "pending-faults"),
    "in-order": ("generals", GENERALS | {"conduct": "crash(at=9)"}, None),
    "at-once": ("generals", GENERALS | {"conduct": "crash(at=0, recover=2)", "scheduler": "random"}, None),
    "stalled": (
        "generals",
        GENERALS | {"conduct": "crash(at=99)", "channel": "loss(p=0.7)"},
        "faults-after-limit",
    ),
    "finished": ("generals", GENERALS | {"conduct": "crash(at=99)"}, None),
    "undelayed": ("generals", GENERALS | {"conduct": "delaying(by=0)"}, "zero-delays"),
    "delayed": ("generals", GENERALS | {"conduct": "delaying", "scheduler": "random"}, None),
    "disk": ("servers", RAFT | {"conduct": "crash(at=30, recover=3, loses=disk)"}, "lost-disks"),
    "memory": ("servers", RAFT | {"conduct": "crash(at=5, recover=20, loses=memory, every=30)"}, None),
    "learners": ("market", MARKET | {"trader": "zip"}, "crash-in-markets"),
    "gang": ("market", GANG, "crash-in-markets"),
    "no-gang": ("market", GANG | {"gang": False}, None),
    "liars": ("market", MARKET | {"trader": "zip", "conduct": "random"}, None),
    "offers": ("market", MARKET, "crash-offers"),
    "no-offers": ("market", MARKET, None),
    "ties": ("negotiation", NEGOTIATION | {"tactic": "random"}, "crash-in-negotiations"),
    "aspirations": ("negotiation", NEGOTIATION, None),
    "ring": ("settlement", SETTLEMENT | {"conduct": "crash", "network": "ring(n=7)"}, "crash-in-settlement"),
    "complete": ("settlement", SETTLEMENT | {"conduct": "crash"}, None),
    "joined": (
        "town.py:Town",
        {"traitors": 1, "conduct": "crash(at=9) + bluff(share=0)", "max_steps": 2},
        "crash-in-societies",
    ),
    "single": ("town.py:Town", {"traitors": 1, "conduct": "crash(at=9)", "max_steps": 2}, None),
}


def run_sweep(name, replicates, out):
    model, settings, _ = FOLDERS[name]
    record = ["offers"] if name == "offers" else []
    return sweep(model, settings, replicates=replicates, seed=1, record=record, workers=1, out=out)


@pytest.fixture
def released(name, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(Path(__file__).with_name("released_0100_late_faults.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            if Path(member.name).parts[0] in (name, "town.py"):
                Path(member.name).parent.mkdir(exist_ok=True, parents=True)
                Path(member.name).write_bytes(archive.extractfile(member).read())


@pytest.mark.usefixtures("released")
@pytest.mark.parametrize("name", [name for name, (_, _, correction) in FOLDERS.items() if correction])
def test_an_affected_folder_opens_but_does_not_grow(name, caplog):
    correction = FOLDERS[name][2]
    assert Result.open(name).runs["status"].tolist() == ["ok"]
    if name != "joined":  # opening a folder imports no class of the user
        assert correction in caplog.text
    with pytest.raises(InputError) as refusal:
        run_sweep(name, 2, name)
    assert CORRECTIONS[correction].meaning in str(refusal.value)


@pytest.mark.heavy_except("aspirations", "delayed", "memory")
@pytest.mark.usefixtures("released")
@pytest.mark.parametrize("name", [name for name, (_, _, correction) in FOLDERS.items() if not correction])
def test_another_folder_keeps_its_numbers_and_grows(name, caplog):
    stored = Result.open(name).runs
    assert len(run_sweep(name, 2, name).runs) == 2
    assert "corrected" not in caplog.text

    fresh = run_sweep(name, 1, None).runs
    columns = stored.columns.difference(["seconds"])
    assert_frame_equal(fresh[columns], stored[columns], check_dtype=False, check_categorical=False)
