"""Edited data files, with the real time limits of repeats. The model advances a fake clock."""

import runpy
import sys
from pathlib import Path
from types import ModuleType, SimpleNamespace
from zipfile import ZipFile

import numpy as np
import pytest
from accord import InputError, Result, sweep
from accord.analysis.reports.circumstances import describe_circumstances
from accord.core.errors import SettingWarning
from accord.experiments import bundle
from accord.experiments.designs.design import grid
from accord.experiments.executors import block
from accord.experiments.user_code import repeats
from accord.experiments.user_code.joined_files import find_joined_files
from accord.experiments.user_code.repeat_order import cover_levels

from ...latex_texts import read_comments, read_note, read_rows

SOURCE = """
from pathlib import Path
import accord, numpy

DATA = Path("data")

class Town(accord.Society):
    def step(self):
        liars = sum(agent.is_traitor for agent in self.at)
        numpy.spend_time(liars)
        harm = float((DATA / "harm.txt").read_text())
        self.spread(50, self.at[:3], "quorum", prices=(0, 100))
        for agent in self.at:
            agent.gain = 50 - harm * liars
"""
HARM = Path("data/harm.txt")


@pytest.fixture(autouse=True)
def clock(monkeypatch, tmp_path):
    """Return a clock on which each run takes `seconds`. `runs` has the number of traitors in each run."""
    clock = SimpleNamespace(now=0.0, seconds=0.25, runs=[])

    def spend_time(traitors):
        clock.now += clock.seconds
        clock.runs.append(traitors)

    monkeypatch.setattr(np, "spend_time", spend_time, raising=False)  # accord does not examine libraries
    for module in (block, repeats):
        monkeypatch.setattr(module, "perf_counter", lambda: clock.now)
    real = runpy.run_path(repeats.__file__, run_name=f"{repeats.__package__}.real_limits")
    for name in ("_SECONDS", "_LONGEST"):  # conftest.py has lifted them
        monkeypatch.setattr(repeats, name, real[name])

    monkeypatch.chdir(tmp_path)
    monkeypatch.setitem(sys.modules, "__main__", ModuleType("__main__"))
    HARM.parent.mkdir()
    HARM.write_text("1")
    return clock


def sweep_town(source=SOURCE, **options):
    notebook = sys.modules["__main__"]
    exec(source, vars(notebook))
    return sweep(notebook.Town, traitors=[0, 3, 1], max_steps=1, seed=1, out="out", **options)


def list_doubts():
    return [caution for caution in Result.open("out").cautions if caution.kind == "differing-repeat"]


@pytest.mark.heavy_except("0.125-1-repeated0")
@pytest.mark.parametrize(
    ("seconds", "replicates", "repeated"),
    [
        (0.125, 1, [0, 3, 1]),
        (0.1875, 1, [3, 1]),
        (2, 1, [3]),
        (2.5, 1, []),
        (3, 2, [0, 3, 1]),
        (4, 2, [3, 1]),
        (11, 2, []),
    ],
)
def test_the_most_traitors_are_repeated_first_within_the_limits(clock, seconds, replicates, repeated):
    clock.seconds = seconds
    sweep_town()
    clock.runs.clear()
    sweep_town(replicates=replicates)
    assert clock.runs == repeated + [0, 3, 1] * (replicates - 1)


def test_an_honest_control_is_not_repeated_first():
    design = grid({"traitors": [3, 1], "conduct": ["bluff", "honest"]})
    assert cover_levels(design, np.arange(4)).tolist() == [0, 2, 1]


def test_an_edit_that_changes_a_repeat_is_refused():
    sweep_town()
    HARM.write_text("9.0")
    with pytest.raises(InputError, match=r"^the file harm\.txt has changed .* was 47\.0 and is now 23\.0"):
        sweep_town(replicates=2)
    assert sweep_town(overwrite=True).runs["honest_gain"].tolist() == [50, 23, 41]
    assert not list_doubts()


@pytest.mark.heavy
def test_an_unconfirmed_edit_has_a_caution_until_it_is_undone(clock):
    clock.seconds = 11
    sweep_town()
    for replicates, lasting_cautions in [(1, 0), (2, 1)]:  # runs that were added in doubt keep it
        HARM.write_text("9.0")
        with pytest.warns(SettingWarning, match=r"harm\.txt has changed"):
            sweep_town(replicates=replicates)
        assert "harm.txt" in list_doubts()[0]
        HARM.write_text("1")
        sweep_town(replicates=replicates)
        assert len(list_doubts()) == lasting_cautions


@pytest.mark.parametrize(("seconds", "restarts"), [(3, False), (4, True)])
def test_overwrite_restarts_unless_each_level_is_unchanged(clock, seconds, restarts):
    clock.seconds = seconds
    sweep_town()
    HARM.write_text("1.0")
    sweep_town(overwrite=True)
    assert Path("out.old-1").exists() == restarts
    sweep_town()  # the new file is now the known one
    assert not list_doubts()


def test_a_repeat_that_reveals_a_computed_name_leaves_a_caution():
    source = SOURCE.replace('"harm.txt"', '"HARM.TXT ".lower().strip()')
    sweep_town(source)
    HARM.write_text("9.0")
    with pytest.warns(SettingWarning, match="a repeated run gives different results"):
        sweep_town(source)
    assert list_doubts()


def test_a_caution_does_not_outlive_its_fix(clock):
    clock.seconds = 0.0625
    warning = '        accord.core.cautions.issue_caution("mend this", "run")\n'
    with pytest.warns(SettingWarning, match="mend this"):
        sweep_town(SOURCE + warning)
    with pytest.raises(InputError, match="the cautions of run 0 have changed"):
        sweep_town()
    assert "mend this" not in str(sweep_town(overwrite=True).cautions)


def test_a_path_can_have_several_parts(tmp_path):
    Path("data/rates").write_text("2")
    assert find_joined_files([str(tmp_path), "/data/", "rates", "x" * 5000, "\0"]) == {
        tmp_path / "data/rates"
    }


def test_a_bundle_names_the_data_that_it_lacks(caplog):
    sweep_town()
    with ZipFile(bundle("out")) as archive:
        assert "- `harm.txt`" in archive.read("out/README.md").decode()
    assert "lacks these data files of your code: harm.txt" in caplog.text


def test_a_reader_without_the_class_sees_the_same_assumptions():
    result = sweep_town()
    texts = str(result.summary()), result.latex()
    assert all("Assumptions" in text for text in texts)
    del sys.modules["__main__"].Town
    reopened = Result.open("out")
    assert str(reopened.summary()) == texts[0]
    assert read_rows(reopened.latex()) == read_rows(texts[1])
    for latex in (texts[1], reopened.latex()):
        assert "Traitors: misreport (default). Assumptions: placement=random." in read_comments(latex)
        assert "misreport" in read_note(latex).lower()
    assert describe_circumstances(reopened.select(traitors=0))[0].startswith("In the whole sweep")


def test_a_deleted_file_counts_as_changed():
    source = SOURCE.replace(".read_text())", '.read_text()) if (DATA / "harm.txt").exists() else 0.0')
    sweep_town(source)
    HARM.unlink()
    with pytest.raises(InputError, match=r"^the file harm\.txt has changed"):
        sweep_town(source, replicates=2)


def test_an_edit_during_a_sweep_does_not_prevent_later_repeats(monkeypatch):
    with monkeypatch.context() as patch:
        patch.setattr(np, "spend_time", lambda liars: liars == 1 and HARM.write_text("2"))
        assert sweep_town().runs["honest_gain"].tolist() == [50, 47, 48]
    assert sweep_town(overwrite=True).runs["honest_gain"].tolist() == [50, 44, 48]
