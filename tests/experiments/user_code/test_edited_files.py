"""Data files that the user's code names. A compiled reader can open them unseen, so their checksums decide."""

import sys
from pathlib import Path
from types import ModuleType
from zipfile import ZipFile

import pytest
from accord import InputError, Result, sweep
from accord.analysis.reports.circumstances import describe_circumstances
from accord.core.errors import SettingWarning
from accord.experiments import bundle
from accord.experiments.user_code.joined_files import find_joined_files

from ...latex_texts import read_comments, read_note, read_rows

SOURCE = """
from pathlib import Path
import accord

DATA = Path("data")

class Town(accord.Society):
    def step(self):
        liars = sum(agent.is_traitor for agent in self.at)
        harm = (DATA / "harm.txt").stat().st_size
        self.spread(50, self.at[:3], "quorum", prices=(0, 100))
        for agent in self.at:
            agent.gain = 50 - harm * liars
"""
READING = '(DATA / "harm.txt").stat().st_size'  # no file is opened
HARM = Path("data/harm.txt")


@pytest.fixture(autouse=True)
def in_project(monkeypatch, tmp_path):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setitem(sys.modules, "__main__", ModuleType("__main__"))
    HARM.parent.mkdir()
    HARM.write_text("1")


def sweep_town(source=SOURCE, **options):
    notebook = sys.modules["__main__"]
    exec(source, vars(notebook))
    return sweep(notebook.Town, traitors=[0, 3, 1], max_steps=1, seed=1, out="out", **options)


def test_an_edit_is_refused_until_it_is_undone():
    sweep_town()
    assert not Path("out/opened-files.jsonl").exists()
    HARM.write_text("9.0")
    with pytest.raises(
        InputError, match=r"^the file harm\.txt has changed since the first runs in out; restore"
    ):
        sweep_town(replicates=2)
    HARM.write_text("1")
    assert sweep_town(replicates=2).counts == {"ok": 6}
    HARM.write_text("9.0")
    assert sweep_town(overwrite=True).runs["honest_gain"].tolist() == [50, 41, 47]


def test_a_caution_does_not_outlive_its_fix():
    warning = '        accord.core.cautions.issue_caution(accord.agents.Caution("mend this"))\n'
    with pytest.warns(SettingWarning, match="mend this"):
        sweep_town(SOURCE + warning)
    with pytest.raises(InputError, match=r"Town\.step has changed"):
        sweep_town()
    assert "mend this" not in str(sweep_town(overwrite=True).cautions)


def test_a_path_can_have_several_parts(tmp_path):
    Path("data/rates").write_text("2")
    assert find_joined_files([str(tmp_path), "/data/", "rates", "x" * 5000, "\0"]) == {
        tmp_path / "data/rates"
    }


@pytest.mark.parametrize("reading", [READING, 'float((DATA / "HARM.TXT ".lower().strip()).read_text())'])
def test_a_bundle_names_the_data_that_it_lacks(reading, caplog):
    sweep_town(SOURCE.replace(READING, reading))
    with ZipFile(bundle("out")) as archive:
        path = "harm.txt" if reading == READING else "data/harm.txt"
        assert f"- `{path}`" in archive.read("out/README.md").decode()
    assert f"lacks these data files of your code: {path};" in caplog.text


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
    sweep_town()
    HARM.unlink()
    with pytest.raises(InputError, match=r"^the file harm\.txt has changed"):
        sweep_town(replicates=2)
