"""A study that runs unchanged shows its expected cautions only in its report and in `result.cautions`."""

import zipfile

import numpy as np
import pytest
from accord import InputError, sweep
from accord.analysis.vocabulary.cautions import list_paper_cautions
from accord.commands.sweeps import resume, run
from accord.experiments import Result, read_study
from accord.experiments.expected_cautions import list_unexpected_cautions
from accord.experiments.sharing.bundling import bundle

FINDING = "runs reached a limit of steps"
REASON = "Only the first steps matter."
TOML = f"""
question = "How does averaging begin?"
model = "averaging"
replicates = 2
record = []
factors.max_steps = [2, 3]
small.replicates = 1
expected_cautions.cut-runs = "{REASON}"
"""


@pytest.fixture
def file(tmp_path):
    path = tmp_path / "start.toml"
    path.write_text(TOML, encoding="utf-8")
    return path


@pytest.fixture
def study(file):
    return read_study(file)


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures", "no_suggestions")
def test_only_the_report_and_the_list_have_an_expected_caution(file, tmp_path, capsys, caplog):
    folder = tmp_path / "out"
    run(str(file), out=folder)
    resume(folder)
    assert FINDING not in "".join([*capsys.readouterr(), caplog.text])

    first_screen, _, rest = (folder / "report.md").read_text(encoding="utf-8").partition("# What was run")
    assert "Caution" not in first_screen
    assert f"4 of 4 {FINDING}" in rest
    assert f"The study expects this. {REASON}" in rest

    selection = Result.open(folder).select(max_steps=2)
    assert [caution.kind for caution in selection.cautions] == ["cut-runs"]
    assert "Caution" not in str(selection.summary())
    assert list_paper_cautions(selection, ["steps"]) == []


def test_a_caution_of_another_kind_is_issued(study, caplog):
    study.but(expected_cautions={"mild-conduct": REASON}).run()
    assert f"4 of 4 {FINDING}" in caplog.text


@pytest.mark.parametrize(
    "changes",
    [
        {"factors": {"max_steps": 1}},
        {"factors": {"max_steps": np.array([4, 5])}},
        {"factors": {"traitors": 1}},
        {"where": "max_steps == 2"},
        {"replicates": 3},
        {"seed": 7},
    ],
)
def test_a_copy_with_other_runs_expects_nothing(study, changes):
    assert study.but(**changes).expected_cautions == {}
    assert study.but(**changes).at_small_size().expected_cautions == {}


def test_the_small_version_and_a_copy_with_the_same_runs_expect_the_same(study):
    same = study.but(question="Why?", factors={}, replicates=2)
    assert same.at_small_size().expected_cautions == {"cut-runs": REASON}


def test_a_folder_that_a_plain_sweep_extends_expects_nothing(study, tmp_path):
    study.run(out=tmp_path / "out")
    larger = sweep("averaging", max_steps=[2, 3, 4], replicates=2, record=(), out=tmp_path / "out")
    (caution,) = list_unexpected_cautions(larger)
    assert f"6 of 6 {FINDING}" in caution


def test_the_study_in_an_archive_expects_the_same(study, tmp_path):
    study.run(out=tmp_path / "out")
    with zipfile.ZipFile(bundle(tmp_path / "out", tmp_path / "out.zip")) as archive:
        archive.extractall(tmp_path / "copy")
    (copy,) = (tmp_path / "copy").rglob("study.toml")
    assert read_study(copy).expected_cautions == {"cut-runs": REASON}


@pytest.mark.parametrize(
    ("reasons", "message"),
    [
        ({"failed-runs": REASON}, "cannot expect the kind 'failed-runs'; use one of cut-runs"),
        ({"cut-runs": " "}, "cut-runs has no reason"),
    ],
)
def test_a_fault_or_a_missing_reason_is_refused(study, reasons, message):
    with pytest.raises(InputError, match=message):
        study.but(expected_cautions=reasons)
