"""The runs of earlier releases replay with their own settings, and say whether they end as recorded."""

import re
from pathlib import Path

import pytest
from accord import InputError, Result, __version__
from accord.analysis.runs.rebuilding import rebuild_model
from accord.experiments import VersionWarning, read_run

from .archives import unpack_archive

pytestmark = pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")


@pytest.mark.parametrize("commit", ["4da5140", "457ae360", "714d4108"])
def test_a_replay_names_both_versions(commit):
    unpack_archive("commits")
    both = rf"made with .*accord 0\.1\.0 .*replayed with .*accord {re.escape(__version__)} .*; "
    ending = "these columns" if commit == "4da5140" else "it ended as recorded"  # its ZIP traders were wrong
    with pytest.warns(VersionWarning, match=both + ending):
        Result.open(Path(commit, "zip")).replay(0)
    with pytest.warns(VersionWarning, match=both + "it ended as recorded"):
        read_run(Path(commit, "run.json"))


@pytest.mark.parametrize("conduct", ["random", "corrupting", "delaying"])
def test_a_run_file_says_if_it_departs_from_its_schedule(conduct):
    unpack_archive("0120_conducts")
    with pytest.warns(VersionWarning) as warnings:
        model = read_run(f"{conduct}.json")
    is_told = any("replays differently" in str(warning.message) for warning in warnings)
    assert is_told == bool(model.script.skipped) == (conduct == "random")


@pytest.mark.parametrize("run", range(3))
def test_a_replay_names_only_the_columns_that_differ(run):
    unpack_archive("040_ledgers")
    with pytest.warns(VersionWarning, match="it ended as recorded"):
        Result.open("unchanged").replay(run)
    with pytest.warns(VersionWarning, match="these columns differ: agreement_violation_step, validity_step$"):
        Result.open("ledger-verdicts").replay(run)


def test_a_folder_keeps_its_limits():
    unpack_archive("040_relays")
    model = Result.open("cut").replay(0)
    assert (model.scenario.max_steps, model.scenario.max_events) == (1000, 1_000_000)


@pytest.mark.parametrize("name", ["idle-shouts", "idle-inputs"])
def test_a_run_with_an_idle_setting_replays(name):
    unpack_archive("714d4108")
    old = Result.open(name)
    assert old.replay(1).clock == old.runs["steps"][1]


def test_a_run_of_a_society_replays_with_its_class():
    unpack_archive("090_classes")
    with pytest.warns(VersionWarning, match="it ended as recorded"):
        Result.open("gains", "shop.py:Shop").replay(0)


@pytest.mark.parametrize(
    ("folder", "network"),
    [
        ("ring", "ring"),
        ("hubs", "complete-bipartite(b=35)"),
        ("torus", "torus(columns=4)"),
        ("failing", "failing(of=grid(rows=3, columns=4))"),
    ],
)
def test_the_typed_words_restore_the_network(folder, network):
    unpack_archive("0100_typed")
    result = Result.open(folder)
    assert str(result.replay(0).scenario.network) == network
    assert str(rebuild_model(result.runs.iloc[0].to_dict()).scenario.network) == network


def test_a_run_on_another_network_than_its_settings_give_is_not_replayed():
    unpack_archive("0100_typed")
    result = Result.open("mixed-ring")
    assert result.runs["nodes"].tolist() == [20, 22, 20, 22]
    assert result.replay(2).network.n == 20
    with pytest.raises(InputError, match="run 3 in mixed-ring had 22 nodes and 22 links"):
        result.replay(3)
    with pytest.raises(InputError, match="had 22 nodes"):
        result.robustness("efficiency")
    with pytest.raises(InputError, match=r"had 20 nodes.*does not say how this network was typed"):
        Result.open("object").replay(0)
