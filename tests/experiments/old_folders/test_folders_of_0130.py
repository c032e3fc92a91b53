"""Folders that version 0.13.0 wrote. Each sweep had one replicate, the seed 4, and no recorded frames."""

import tarfile
from pathlib import Path

import pytest
from accord import InputError, Result, sweep
from accord.experiments.past_faults.corrections import CORRECTIONS

pytestmark = pytest.mark.filterwarnings("ignore::UserWarning")

RAFT = {"traitors": 2, "placement": "first", "conduct": "replaying", "commands": 2}
LATE = {"network": "complete(n=4)", "protocol": "pbft", "traitors": 3, "placement": "first", "commands": 2}
LATE |= {"conduct": "crash(at=500)", "channel": "partition(groups=[[3]], until=200)"}
FORK = LATE | {"protocol": "pbft(prepare=1, commit=1)", "traitors": 1, "conduct": "honest", "commands": 3}
FORK |= {"channel": "partition(groups=[[0, 4]], until=100)"}
HUNTED = {"network": "complete(n=4)", "protocol": "pbft", "traitors": 1, "commands": 3}
HUNTED |= {"conduct": "hunting(recover=5, loses=memory)"}
HUNTED_VOTE = {"protocol": "pbft", "faulty_servers": 1, "server_conduct": HUNTED["conduct"], "periods": 1}
STALE = {"network": "complete(n=4)", "protocol": "pbft(checkpoint=2)", "traitors": 1, "placement": "last"}
STALE |= {"conduct": "stale", "channel": "leader-partition(at=30, until=90)", "max_events": 5000}
FOLLOWING = {"mechanism": "averaging", "traitors": 1, "conduct": "colluding", "pairs": 1, "max_steps": 80}
MEDIAN = {"mechanism": "signed-median", "network": "barbell(m1=6)", "witnesses": [[0, 1, 2, 8, 9, 10]]}
MEDIAN |= {"traitors": 1, "placement": "cut", "conduct": "silent", "pairs": 1}
DEFERRED = {
    "domain": "trade(value=attribute(name=limit), cost=attribute(name=limit))",
    "parties": "people.csv",
}
DEFERRED |= {"network": "complete(n=4)", "roles": "attribute(name=role)"}
DEFERRED |= {"procedure": "deferred-acceptance", "capacity": 1}

# A folder has the name of its correction, and may add a dot and a variant.
AFFECTED = {
    "logged-answers": ("servers", RAFT),
    "truthful-ledgers": ("servers", LATE),
    "hidden-forks": ("servers", FORK),
    "hunted-again": ("servers", HUNTED),
    "hunted-again.disk": (
        "servers",
        HUNTED | {"protocol": "hotstuff", "conduct": "hunting(recover=5, loses=disk)"},
    ),
    "hunted-again.memory": (
        "servers",
        HUNTED | {"protocol": "hotstuff", "network": "complete(n=7)", "traitors": 2},
    ),
    "hunted-again.vote": ("settlement", HUNTED_VOTE),
    "stale-floods": ("servers", STALE),
    "following-lies": ("price-ledger", FOLLOWING),
    "cut-signed-median": ("price-ledger", MEDIAN),
    "outbid-sessions": ("negotiation", DEFERRED),
}
UNAFFECTED = {
    "honest-leader": ("servers", RAFT | {"placement": "last"}),
    "invented-answers": ("servers", RAFT | {"conduct": "forging"}),
    "lost-disks": ("servers", LATE | {"conduct": "crash(at=5, recover=500, loses=disk)", "max_steps": 60}),
    "timely-ledgers": ("servers", LATE | {"channel": "uniform(low=0.9, high=1)", "traitors": 1}),
    "proven-quorums": ("servers", FORK | {"protocol": "pbft"}),
    "no-partition": ("servers", FORK | {"channel": "uniform(low=0.9, high=1)"}),
    "hunted-raft": ("servers", HUNTED | {"protocol": "raft"}),
    "hunted-hotstuff": ("servers", HUNTED | {"protocol": "hotstuff"}),
    "paused-leader": ("servers", HUNTED | {"conduct": "hunting(recover=5)"}),
    "no-view-change": ("servers", STALE | {"channel": "uniform(low=0.9, high=1)"}),
    "cut-drift": ("price-ledger", FOLLOWING | {"conduct": "drift", "max_steps": 10}),
    "cut-quorum-lies": ("price-ledger", FOLLOWING | {"mechanism": "quorum", "max_steps": 2}),
    "few-votes": ("price-ledger", MEDIAN | {"mechanism": "signed-median(size=2)"}),
    "spare-capacity": ("negotiation", DEFERRED | {"capacity": 3}),
    "possible-deals": ("negotiation", DEFERRED | {"parties": "eager.csv"}),
    "silent-party": ("negotiation", DEFERRED | {"parties": "eager.csv", "traitors": 1, "conduct": "silent"}),
}


@pytest.fixture(autouse=True)
def released(folder, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(Path(__file__).with_name("released_0130_runs.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            path = Path(member.name)
            if path.parent.name in (folder, ""):
                path.parent.mkdir(exist_ok=True)
                path.write_bytes(archive.extractfile(member).read())


def repeat_sweep(folder, replicates, out=None):
    model, factors = (AFFECTED | UNAFFECTED)[folder]
    return sweep(model, factors, replicates=replicates, seed=4, record=(), workers=1, out=out)


def are_runs_reproduced(folder):
    old, new = Result.open(folder).runs, repeat_sweep(folder, 1).runs
    columns = old.columns.intersection(new.columns).difference(["seconds", "results_folder"])
    return old[columns].astype(str).equals(new[columns].astype(str))


@pytest.mark.heavy_except(*(folder for folder in AFFECTED if "." not in folder))
@pytest.mark.parametrize("folder", AFFECTED)
def test_an_affected_folder_opens_but_does_not_grow(folder, caplog):
    name = folder.partition(".")[0]
    correction = CORRECTIONS[name]
    factors = Result.open(folder).manifest["identity"]["factors"]
    assert [key for key, other in CORRECTIONS.items() if other.meaning in caplog.text] == [name]
    assert correction.fits_levels is None or correction.fits_levels(factors)
    assert not are_runs_reproduced(folder)
    with pytest.raises(InputError, match=correction.meaning):
        repeat_sweep(folder, 2, out=folder)


@pytest.mark.heavy_except("few-votes", "hunted-hotstuff", "invented-answers", "silent-party")
@pytest.mark.parametrize("folder", UNAFFECTED)
def test_a_folder_with_similar_settings_is_correct_and_grows(folder, caplog):
    assert are_runs_reproduced(folder)
    assert len(repeat_sweep(folder, 2, out=folder).runs) == 2
    assert "corrected" not in caplog.text
