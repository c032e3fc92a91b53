"""A folder in which 0.5.0 ran the small study `mechanisms`, before it broke ties between hubs at random."""

import tarfile
from pathlib import Path

import pytest
from accord import InputError, sweep
from accord.commands.sweeps import resume
from accord.experiments import Result
from accord.experiments.studies import studies

pytestmark = pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")

STUDY = studies["mechanisms"].at_small_size()


@pytest.fixture
def folder(tmp_path):
    (tmp_path / "small").mkdir()
    with tarfile.open(Path(__file__).with_name("released_050_mechanisms.tar.xz")) as archive:
        for member in archive:
            (tmp_path / member.name).write_bytes(archive.extractfile(member).read())
    return tmp_path / "small"


def test_the_study_continues_with_the_old_placement(folder, caplog):
    result = STUDY.but(replicates=3).run(out=folder)
    assert result.counts == {"ok": 90}  # the folder has also grown by the torus
    assert set(result.runs["placement"]) == {"random", "highest-degree"}
    assert "the study now uses ties=random" in caplog.text


@pytest.mark.usefixtures("blank_figures")
def test_resume_restores_the_runs_and_writes_the_report(folder):
    shares = Result.open(folder).runs["true_share"].tolist()
    (folder / "runs-00000.parquet").unlink()
    resume(folder)
    assert Result.open(folder).runs["true_share"].tolist() == shares
    assert "given a trusted root" in (folder / "report.md").read_text(encoding="utf-8")


def test_a_sweep_or_a_fresh_start_never_gets_the_old_placement(folder):
    with pytest.raises(InputError, match="another sweep"):
        sweep(STUDY.model, STUDY.factors, where=STUDY.where, replicates=2, seed=1, record=(), out=folder)
    runs = STUDY.run(out=folder, overwrite=True).runs
    assert set(runs["placement"]) == {"random", "highest-degree(ties=random)"}
