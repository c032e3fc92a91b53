"""Own parts: rules and protocols in the user's own files, in the shell, in studies, in results and in replays."""

import json
import sys
import warnings
from collections.abc import Iterator
from pathlib import Path

import pytest
from accord.__main__ import main
from accord.agents.opinions.rules import rules
from accord.core.errors import InputError
from accord.core.user_classes import OWN
from accord.experiments import Result, read_run, read_study, resume, sweep, write_run
from accord.experiments.designs.own_levels import import_classes_and_rename_levels
from accord.models import Averaging, Generals

from ...waiting import PATIENCE

RULE = '''
from accord.agents import Rule

class Midrange(Rule):
    """Move towards the middle of the range."""

    step: float = 1.0

    def __call__(self, own, heard, weights):
        import numpy as np

        known = np.concatenate([own[None], heard])
        return own + self.step * ((np.nanmin(known, axis=0) + np.nanmax(known, axis=0)) / 2 - own)
'''
PROTOCOL = '''
from accord.agents.messages.protocols.minimum import Minimum

class Least(Minimum):
    """Decide the smallest value."""
'''
STRIKE = "\nopen({!r}, 'w').close()\n"


@pytest.fixture
def place(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    """Return a folder with the user's files. Afterwards, forget their classes."""
    (tmp_path / "mine.py").write_text(RULE)
    (tmp_path / "vr.py").write_text(PROTOCOL)
    monkeypatch.chdir(tmp_path)
    yield tmp_path
    forget()


def forget() -> None:
    """Forget the imported classes, as in a new process."""
    for kind in OWN.values():
        sys.modules.pop(kind.__module__, None)
    OWN.clear()


def run(capsys: pytest.CaptureFixture[str], *words: str) -> str:
    with pytest.raises(SystemExit) as end:
        main([*words])
    told = capsys.readouterr()
    assert not end.value.code, told.err
    return told.out


def test_a_rule_has_one_name_in_the_shell_in_results_and_in_replays(
    place: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    levels = "rule=linear,mine.py:Midrange,mine.py:Midrange(step=0.5)"
    run(capsys, "sweep", "averaging", "--set", levels, "network=ring(n=6)", "max_steps=5", "--out", "out")
    names = ["linear", "mine.py:Midrange", "mine.py:Midrange(step=0.5)"]
    result = Result.open("out")
    assert [*result.runs["rule"]] == names
    assert str(place) not in (place / "out" / "manifest.json").read_text()
    assert len(result.select(rule="mine.py:Midrange").runs) == 1
    forget()
    assert str(Result.open("out").replay(2).scenario.rule) == names[2]
    (place / "out" / "runs-00000.parquet").unlink()
    forget()
    assert resume("out").counts == {"ok": 3}
    assert "Move towards the middle" in run(capsys, "show", "mine.py:Midrange")
    assert "agreement" in run(capsys, "replay", "averaging", "rule=mine.py:Midrange", "max_steps=3")


def test_a_moved_folder_has_the_code_of_its_rules(
    place: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    network = place / "mine.csv"
    network.write_text("a,b\nb,c\nc,a\n")
    factors = {
        "network": str(network),
        "rule": ["linear", import_classes_and_rename_levels("mine.py:Midrange")],
        "max_steps": 5,
    }
    runs = sweep("averaging", factors, out=place / "project" / "out").runs
    moved = (place / "project" / "out").rename(place / "moved")
    (place / "mine.py").unlink()
    network.unlink()
    (moved / "runs-00000.parquet").unlink()
    forget()
    with warnings.catch_warnings():  # neither run was made with other code
        warnings.simplefilter("error")
        assert [Result.open(moved).replay(run).network.n for run in (0, 1)] == [3, 3]
    forget()
    again = resume(moved)
    assert again.runs["value"].tolist() == runs["value"].tolist()
    assert "moved/files" not in (moved / "manifest.json").read_text()

    forget()
    monkeypatch.setenv("XDG_CONFIG_HOME", str(place / "another"))
    with pytest.raises(
        InputError, match=r"not run in this place before; .*: accord show .*mine.py:Midrange"
    ) as told:
        Result.open(moved).replay(1)
    run(capsys, *str(told.value).rpartition(": accord ")[2].split())
    assert Result.open(moved).replay(1).network.n == 3


def test_a_study_finds_files_in_its_own_folder(place: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (place / "study.toml").write_text(
        'question = "How far?"\nmodel = "averaging"\n'
        '[factors]\nrule = ["linear", "mine.py:Midrange"]\nnetwork = "ring(n=6)"\nmax_steps = 3\n'
    )
    (place / "elsewhere").mkdir()
    monkeypatch.chdir(place / "elsewhere")
    assert [*read_study("../study.toml").run().runs["rule"]] == ["linear", "mine.py:Midrange"]


def test_a_protocol_can_be_replayed_from_a_run_file(place: Path) -> None:
    name = import_classes_and_rename_levels("vr.py:Least")
    model = Generals(protocol=name, network="complete(n=3)", rng=1).run()
    path = write_run(model, place / "runs" / "one.json")
    content = json.loads(path.read_text())
    assert (content["format"], content["scenario"]["protocol"]) == (5, "vr.py:Least")
    assert content["parts"]["vr.py:Least"]["address"] == "../vr.py:Least"
    forget()
    assert read_run(path).verdict == model.verdict


def test_results_never_import_code_that_the_user_has_not_named(
    place: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    sweep("averaging", {"rule": "mine.py:Midrange", "max_steps": 3}, out="out")
    (place / "out" / "runs-00000.parquet").unlink()
    forget()
    monkeypatch.setenv("XDG_CONFIG_HOME", str(place / "another"))
    (place / "mine.py").write_text(RULE + STRIKE.format(str(place / "struck")))
    for use in (resume, lambda folder: Result.open(folder).replay(0)):
        with pytest.raises(InputError, match="which has changed"):
            use("out")
    path = place / "out" / "manifest.json"
    manifest = json.loads(path.read_text())
    (place / "mine.py").write_text(RULE)
    with pytest.raises(
        InputError, match=r"have not run in this place before; .*: accord show .*mine.py:Midrange"
    ):
        resume("out")
    # a manifest that hides the origin of the class does not lead to an import either
    del manifest["parts"]
    path.write_text(json.dumps(manifest))
    with pytest.raises(InputError, match="is code that accord has not imported"):
        resume("out")
    with pytest.raises(InputError, match="is code that accord has not imported"):
        Averaging(rule="mine.py:Midrange")
    assert not OWN
    assert not (place / "struck").exists()


@pytest.mark.parametrize(
    ("name", "complaint"),
    [
        ("nowhere.py:Midrange", "there is no file"),
        ("mine.py:Midrang", "did you mean 'Midrange'"),
        ("mine.py:RULE", "is not part of a scenario"),
        ("vr.py:Least", "rule"),
    ],
)
def test_wrong_names_are_reported_before_any_run(place: Path, name: str, complaint: str) -> None:
    (place / "mine.py").write_text(f"{RULE}\nRULE = 1\n")
    with pytest.raises(InputError, match=complaint) as caught:
        sweep("averaging", {"rule": name})
    assert "\n" not in str(caught.value)


def test_two_files_of_one_name_are_not_mixed_up(place: Path) -> None:
    import_classes_and_rename_levels("mine.py:Midrange")
    (place / "other").mkdir()
    (place / "other" / "mine.py").write_text(RULE)
    with pytest.raises(InputError, match="have the same name in results"):
        import_classes_and_rename_levels("other/mine.py:Midrange")
    (place / "mine.py").write_text(RULE.replace("1.0", "0.25"))
    import_classes_and_rename_levels("mine.py:Midrange")  # the file has changed, and is read again
    assert rules.choose("mine.py:Midrange").step == 0.25


@pytest.mark.heavy
def test_a_rule_of_reputation_works_in_workers_and_in_a_replay(place: Path) -> None:
    recipe = Path(__file__).parents[2] / "recipes/agents/reputation/rules/strikes.py"
    (place / "rules.py").write_text(recipe.read_text())
    market = {
        "network": "complete(n=22)",
        "institution": "call-auction(price_rule=pairs)",
        "traitors": 3,
        "conduct": "breach(lure=true)",
    }
    levels = import_classes_and_rename_levels(["own", "rules.py:Strikes(strikes=1)", "rules.py:Strikes"])
    # the time limit needs a worker process
    result = sweep("market", {**market, "reputation": levels}, seed=1, time_limit=PATIENCE, out=place / "out")
    own, once, twice = result.runs["honest_gain"]
    assert own == once != twice
    as_object = OWN["rules.py:Strikes"]()
    assert sweep("market", {**market, "reputation": as_object}, seed=1).runs["honest_gain"][0] == twice
    forget()
    assert Result.open("out").replay(2).outcome()["honest_gain"] == twice


def test_replay_names_the_imported_file_that_has_changed(place: Path) -> None:
    (place / "mine.py").write_text(f"import steps_of_mine\n{RULE}")
    (place / "steps_of_mine.py").write_text("STEP = 1\n")
    sweep("averaging", {"rule": "mine.py:Midrange", "max_steps": 3}, out="out")
    forget()
    del sys.modules["steps_of_mine"]
    (place / "steps_of_mine.py").write_text("STEP = 22\n")
    with pytest.raises(InputError, match=r"file steps_of_mine\.py has changed; .* from .*steps_of_mine\.py$"):
        Result.open("out").replay(0)


def test_a_folder_has_the_code_of_a_file_with_an_umlaut(place: Path) -> None:
    file = "käufer.py"
    (place / file).write_text(RULE)
    result = sweep("averaging", rule=f"{file}:Midrange", network="ring(n=6)", max_steps=2, out="out")
    assert [*result.manifest["parts"]] == [f"{file}:Midrange"]

    forget()
    assert Result.open("out").replay(0).clock == 2


def test_a_replay_needs_no_class_whose_name_is_part_of_another(place: Path) -> None:
    (place / "also_mine.py").write_text(RULE)
    levels = ["mine.py:Midrange", "also_mine.py:Midrange"]
    sweep("averaging", rule=levels, network="ring(n=6)", max_steps=2, out="out")

    forget()
    (place / "mine.py").write_text(RULE.replace("1.0", "0.3"))
    assert Result.open("out").replay(1).scenario.rule.step == 1
