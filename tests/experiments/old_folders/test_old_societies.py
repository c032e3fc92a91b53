"""Folders of societies that version 0.4.0 wrote. The archive contains their code."""

import tarfile
from pathlib import Path

import pytest
from accord import InputError, Result, sweep

SWEEPS = {  # `Media` has its own parameters says, spread and channel, and `Ballot` has a reporter named channel
    "wrong": ("Ballot", {"conduct": "random"}),
    "right": ("Ballot", {"conduct": "stubborn(value=1)"}),
    "names": ("Media", {"conduct": "stubborn", "channel": ["tv", "radio"], "spread": 2, "says": "hello"}),
}


def run_sweep(name, replicates, root, out=None):
    model, factors = SWEEPS[name]
    factors = {**factors, "traitors": 2, "max_steps": 2}
    return sweep(f"{root / 'ballots.py'}:{model}", factors, replicates=replicates, seed=1, out=out)


@pytest.fixture(scope="module")
def released(tmp_path_factory):
    root = tmp_path_factory.mktemp("released")
    with tarfile.open(Path(__file__).with_name("released_040_societies.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            (root / member.name).parent.mkdir(exist_ok=True, parents=True)
            (root / member.name).write_bytes(archive.extractfile(member).read())
    return root


@pytest.mark.filterwarnings("ignore:.*an earlier version of accord")
@pytest.mark.parametrize("name", SWEEPS)
def test_a_folder_grows_unless_it_has_impossible_lies(released, name):
    old, new = Result.open(released / name).runs, run_sweep(name, 2, released).runs
    assert old["channel"].equals(new["channel"])
    assert old["total"].equals(new["total"]) == (name != "wrong")
    if name == "wrong":
        with pytest.raises(InputError, match="a lie about a truth value"):
            run_sweep(name, 3, released, released / name)
    else:
        assert len(run_sweep(name, 4, released, released / name).runs) == 2 * len(old)
