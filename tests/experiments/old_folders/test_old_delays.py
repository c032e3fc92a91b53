"""Folders with `link-delay` that version 0.5.0 wrote from a file that lists each link in both directions."""

import tarfile
from pathlib import Path

import pytest
from accord import InputError, sweep
from accord.experiments import Result
from accord.experiments.past_faults.corrections import CORRECTIONS

pytestmark = pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")


@pytest.fixture(autouse=True)
def released(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(Path(__file__).with_name("released_050_delays.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            Path(member.name).parent.mkdir(exist_ok=True, parents=True)
            Path(member.name).write_bytes(archive.extractfile(member).read())


def test_only_a_folder_with_added_delays_is_corrected(caplog):
    factors = {"network": "pings.csv", "channel": "link-delay(per_round=20)"}
    options = {"replicates": 2, "seed": 1, "record": []}

    assert len(sweep("servers", {**factors, "network.directed": True}, **options, out="apart").runs) == 2
    Result.open("merged")
    assert CORRECTIONS["mean-delays"].meaning in caplog.text
    with pytest.raises(InputError, match="before a correction"):
        sweep("servers", factors, **options, out="merged")


@pytest.mark.filterwarnings("ignore:a society ignores directions")
def test_the_folder_of_a_society_grows_only_if_no_delays_were_added():
    factors = {"network": "pings.csv", "channel": "link-delay(per_round=20)", "max_steps": 1}
    options = {"replicates": 3, "seed": 1, "record": []}
    town = "delayed_town.py:Town"

    with pytest.raises(InputError, match=CORRECTIONS["society-delays"].meaning):
        sweep(town, factors, **options, out="town-merged")
    assert sweep(town, factors | {"network.directed": True}, **options, out="town-apart").counts == {"ok": 3}
