"""Runs on networks that can be cut. The commit 49274ff7 wrote a folder with one replicate for each of `SWEEPS`."""

import tarfile
from pathlib import Path

import pytest
from accord.core.errors import InputError
from accord.experiments import Result, sweep
from accord.experiments.past_faults.corrections import CORRECTIONS

pytestmark = pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")

APART = "erdos-renyi(n=10, p=0.1, connected=any, seed=1)"
SWEEPS = {
    "cut-ledgers": ("ledgers", {"network": "path(n=16)", "liars": 0.32, "max_steps": 2}, "live"),
    "separate-miners": ("chain", {"network": APART, "delay": 0, "max_steps": 30}, "stale"),
    "stale-relay": (
        "generals",
        {
            "network": "harary(k=3, n=7)",
            "relay": True,
            "traitors": 1,
            "conduct": "stale(at=2)",
            "placement": "first",
        },
        "messages",
    ),
    "no-relay": ("servers", {"commands": 2, "traitors": 1}, "messages"),
    "corner": ("ledgers", {"network": "grid(rows=4, columns=4)", "liars": 0.13, "max_steps": 2}, "live"),
}


@pytest.mark.parametrize("name", SWEEPS)
def test_a_released_folder_grows_unless_a_cut_changes_its_results(tmp_path: Path, name: str) -> None:
    with tarfile.open(Path(__file__).with_name("released_49274ff7_cuts.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            (tmp_path / member.name).parent.mkdir(exist_ok=True)
            (tmp_path / member.name).write_bytes(archive.extractfile(member).read())
    model, factors, column = SWEEPS[name]
    old, new = Result.open(tmp_path / name), sweep(model, factors, seed=1, record=())
    assert old.runs[column].equals(new.runs[column]) == (name not in CORRECTIONS)
    if name in CORRECTIONS:
        with pytest.raises(InputError, match=CORRECTIONS[name].meaning):
            sweep(model, factors, replicates=2, seed=1, record=(), out=tmp_path / name)
    else:
        assert len(sweep(model, factors, replicates=2, seed=1, record=(), out=tmp_path / name).runs) == 2
