"""Folders of version 0.11.0 match new ones, although the classes of their levels are now in other modules."""

import tarfile
from copy import deepcopy
from functools import partial
from pathlib import Path

import mesa
import pytest
from accord import Result, Says, Society, compare, sweep
from accord.core.parameters import get_public_name
from accord.experiments.user_code.level_contents import compute_object_checksum
from accord.models import Averaging, Column

LEVELS = {
    "says": [Says(price=(0, 7)), Says(price=(1, 3), vote=["yes", "no"])],
    "scenarios": [Averaging.Scenario(traitors=1), partial(Averaging.Scenario, traitors=2)],
    "classes": [Says, Society, Averaging.Scenario],
}


@pytest.fixture
def recorded_draws(monkeypatch):
    """Call a reporter twice in the first collection, as in the stored runs, whose reporter draws a random number."""

    def call_twice(collector, name, reporter, model):
        reporter(model)
        return reporter(model)

    monkeypatch.setattr(mesa.DataCollector, "_validate_model_reporter", call_twice)


@pytest.mark.usefixtures("recorded_draws")
@pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")
@pytest.mark.parametrize("name", LEVELS)
def test_a_released_folder_equals_a_new_one(name, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(Path(__file__).with_name("released_0110_moved.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            Path(member.name).parent.mkdir(exist_ok=True, parents=True)
            Path(member.name).write_bytes(archive.extractfile(member).read())

    new = sweep("gossip.py:Gossip", setting=LEVELS[name], max_steps=2)

    factors = deepcopy(new.manifest["identity"]["factors"])
    if name == "scenarios":
        for later_parameter in ("patience", "corruptible"):
            del factors["setting"][0][later_parameter]
    assert Result(name).manifest["identity"]["factors"] == factors
    assert compare(name, new).empty


def test_moved_classes_keep_their_public_names():
    assert get_public_name(Society) == "society"
    assert get_public_name(Averaging.Scenario) == "averaging-scenario"


def test_a_column_keeps_its_checksum_of_version_0_14():
    assert compute_object_checksum(Column) == "1c2225ed4e4c8842"
