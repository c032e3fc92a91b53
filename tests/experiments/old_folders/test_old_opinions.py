"""Folders of version 0.10.0 with traitors whose faults have not begun, and with the user's rules in `means.py`."""

import tarfile
from pathlib import Path

import pytest
from accord import InputError, sweep
from accord.core.errors import SettingWarning
from accord.experiments import Result
from accord.experiments.past_faults import stored_parts, truthful_traitors
from accord.experiments.past_faults.corrections import CORRECTIONS
from accord.models import Averaging

pytestmark = pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")

WHEEL = {"network": "wheel(n=7)", "max_steps": 8}
GOSSIP = WHEEL | {"rule": "pairwise-gossip", "traitors": 1}
DELAYED = WHEEL | {"network": "delayed(of=wheel(n=7), low=1, high=2)", "traitors": 1}
WAVE = {
    "network": "path(n=5)",
    "rule": "max",
    "initial": "given(values=[1, 0, 0, 0, 0])",
    "traitors": 1,
    "placement": "given(nodes=[2])",
}
FOLDERS = {
    "stale-gossip": ("averaging", GOSSIP | {"conduct": "honest"}),
    "named-gossip": ("vectors", WHEEL | {"rule": "pairwise-gossip", "conduct": {2: "crash(at=3)"}}),
    "undelayed-quotes": ("averaging", DELAYED | {"conduct": "crash(at=4)"}),
    "early-rest": ("averaging", WAVE | {"conduct": "honest"}),
    "lying-gossip": ("averaging", GOSSIP | {"conduct": "stubborn"}),
    "single-meetings": ("averaging", GOSSIP | {"rule": "pairwise-gossip(meetings=1)", "conduct": "honest"}),
    "early-crash": ("averaging", DELAYED | {"conduct": "crash(at=1)"}),
    "agreed-maximum": ("averaging", WHEEL | {"rule": "max", "traitors": 1, "conduct": "honest"}),
    "plain-mean": ("averaging", WHEEL | {"rule": "means.py:PlainMean", "traitors": 1}),
    "counting-mean": ("averaging", WHEEL | {"rule": "means.py:CountingMean"}),
    "sleeper": ("averaging", GOSSIP | {"conduct": "means.py:Sleeper"}),
}


@pytest.fixture(autouse=True)
def released(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(Path(__file__).with_name("released_0100_opinions.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            Path(member.name).parent.mkdir(exist_ok=True, parents=True)
            Path(member.name).write_bytes(archive.extractfile(member).read())


def run_sweep(folder, out):
    """Return the results of three replicates with the settings of a folder, which has two."""
    model, settings = FOLDERS[folder]
    factors = {name: [level] for name, level in settings.items()}
    runs = sweep(model, factors, replicates=3, seed=1, workers=1, record=[], out=out).runs
    return runs[["steps", "messages", "final_disagreement"]].to_numpy().tolist()


@pytest.mark.parametrize(
    ("folder", "correction"),
    [
        ("stale-gossip", "stale-gossip"),
        ("named-gossip", "stale-gossip"),
        ("undelayed-quotes", "undelayed-quotes"),
        ("early-rest", "early-rest"),
    ],
)
def test_an_affected_folder_names_its_correction_and_gets_no_new_runs(folder, correction, caplog):
    old = Result.open(folder)
    assert [name for name, fix in CORRECTIONS.items() if fix.meaning in caplog.text] == [correction]
    assert CORRECTIONS[correction].fits_levels(old.manifest["identity"]["factors"])
    assert run_sweep(folder, None)[0][-1] != old.runs["final_disagreement"][0]
    with pytest.raises(InputError, match=CORRECTIONS[correction].meaning):
        run_sweep(folder, folder)


@pytest.mark.heavy_except("agreed-maximum", "lying-gossip")
@pytest.mark.parametrize(
    "folder", ["lying-gossip", "single-meetings", "early-crash", "agreed-maximum", "plain-mean"]
)
def test_other_folders_keep_their_numbers_and_grow(folder, caplog):
    Result.open(folder)
    assert run_sweep(folder, folder) == run_sweep(folder, None)
    assert "correct" not in caplog.text


@pytest.mark.parametrize("folder", ["counting-mean", "sleeper"])
def test_a_repeated_run_shows_that_the_code_of_the_user_is_affected(folder):
    with pytest.warns(SettingWarning, match="upgrading"):
        grown = run_sweep(folder, folder)
    assert [old == new for old, new in zip(grown, run_sweep(folder, None), strict=True)] == [
        False,
        False,
        True,
    ]


def test_conducts_by_name_are_found_on_a_random_network():
    settings = {"network": "erdos-renyi(n=9, p=0.6)", "rule": "voter"}
    assert truthful_traitors.has_stale_gossip(Averaging.Scenario(**settings, conduct={2: "crash(at=4)"}))
    assert not truthful_traitors.has_stale_gossip(Averaging.Scenario(**settings, conduct={2: "crash(at=0)"}))


def test_the_stored_levels_rule_out_liars_and_synchronous_rules():
    by_name = {"name": "conduct", "parties": [["2", {"name": "drift"}]]}
    assert not stored_parts.may_tell_truth({"conduct": [{"name": "stubborn"}, by_name]})
    assert not stored_parts.may_gossip({"rule": [{"name": "median"}, {"name": "push-sum"}]})
    assert stored_parts.may_gossip({"rule": [{"name": "mine.py:Mine"}]})
