"""Folders of version 0.8.0 with the user's classes, which must not be refused or doubted without reason."""

import sys
import tarfile
from importlib import import_module
from pathlib import Path

import pytest
from accord import InputError, Result, sweep
from accord.experiments.past_faults.corrections import CORRECTIONS

pytestmark = [
    pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning"),
    pytest.mark.usefixtures("towns"),
]

ALL_ARCS = "erdos-renyi(n=4, p=1, directed=true)"
PAIRS = {"rule": "pairwise-gossip", "weights": "uniform", "max_steps": 5, "record": ()}


@pytest.fixture
def towns(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(Path(__file__).with_name("released_080_programs.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            Path(member.name).parent.mkdir(exist_ok=True, parents=True)
            Path(member.name).write_bytes(archive.extractfile(member).read())
    monkeypatch.syspath_prepend(tmp_path)
    yield import_module("given_towns")
    del sys.modules["given_towns"]


@pytest.mark.parametrize("name", ["Cached", "Hidden"])
def test_a_folder_continues_if_a_cache_in_a_given_object_was_filled(towns, name):
    config = getattr(towns, name)()
    assert towns.list_areas(config) == [9, 49]
    assert towns.list_areas(config, widths=(3, 7, 5)) == [9, 49, 25]
    assert towns.list_areas(config, widths=(3, 7, 5), replicates=2) == [9, 9, 49, 49, 25, 25]
    assert config.areas == {2: 4}


def test_another_object_is_still_refused(towns):
    with pytest.raises(InputError, match="config"):
        towns.list_areas(towns.Cached(areas={11: 121}))


def test_a_cache_that_gave_wrong_results_is_refused(towns):
    with pytest.raises(InputError, match=CORRECTIONS["inner-settings"].meaning):
        towns.list_areas(towns.Stale())


@pytest.mark.parametrize(
    ("folder", "expected"),
    [
        ("own-conduct-fixed", []),
        ("own-conduct-failing", []),
        ("own-conduct-momentum", ["isolated-parties"]),
        ("own-rule-fixed", []),
        ("own-rule-failing", ["isolated-parties", "final-opinions", "one-way-pairs"]),
        (
            "own-rule-dotted",
            [
                "isolated-parties",
                "delayed-mass",
                "batched-delays",
                "unison-flips",
                "final-opinions",
                "one-way-pairs",
            ],
        ),
    ],
)
def test_the_stored_network_and_rule_rule_out_corrections(folder, expected, caplog):
    Result.open(folder)
    assert [name for name in CORRECTIONS if f" {name}" in caplog.text] == expected


def test_pairs_continue_on_a_delayed_network_with_all_arcs(caplog):
    settings = {**PAIRS, "network": f"delayed(of={ALL_ARCS}, low=1, high=1)", "replicates": 3}
    grown = sweep("averaging", **settings, out="pairs").runs
    assert grown["final_mean"].tolist() == pytest.approx(
        sweep("averaging", **settings).runs["final_mean"].tolist()
    )
    assert "corrected" not in caplog.text
    with pytest.raises(InputError, match="the network is directed"):
        sweep("averaging", **PAIRS, network=f"failing(of={ALL_ARCS})")
