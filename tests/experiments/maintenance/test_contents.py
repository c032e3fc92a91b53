"""Contents: everything in a results folder is a result, or is named with its kind."""

from pathlib import Path
from zipfile import ZipFile

import pytest
from accord.analysis.questions.sensitivity import sensitivity
from accord.analysis.reports.odd import write_odd
from accord.analysis.reports.report import write_report
from accord.commands.outcome_lines import show_result
from accord.experiments import Result, Study, bundle, merge, sweep, write_run
from accord.experiments.maintenance.contents import besides_results
from accord.models import Generals


@pytest.mark.usefixtures("blank_figures")
def test_accord_knows_all_files_that_it_writes(tmp_path: Path) -> None:
    study = Study(
        name="mine",
        question="",
        model="averaging",
        factors={},
        measures=["tolerance"],
        figures=["disagreement"],
    )
    (tmp_path / "ring.csv").write_text("a,b\nb,c\nc,a\n")
    out = tmp_path / "out"
    for part in ("1/2", "2/2"):
        factors = {"network": [str(tmp_path / "ring.csv"), "petersen"], "max_steps": 3, "traitors": [0, 1]}
        sweep("averaging", factors, replicates=2, out=out, part=part)
    result = merge(out)
    write_report(result, study, out)
    write_odd(result, out)
    write_run(Generals(rng=1).run(), out / "shrunk" / "1.json")
    assert besides_results(out) == {}
    with ZipFile(bundle(out)) as archive:
        archive.extractall(tmp_path / "other")
    assert besides_results(tmp_path / "other" / "out") == {}

    until = sweep("averaging", {"max_steps": 3}, replicates=2, out=tmp_path / "until", until={"steps": 9})
    show_result(until)
    sensitivity(
        "averaging", {"traitors": "0..3", "max_steps": "1..3"}, "steps", samples=4, out=tmp_path / "which"
    )
    for name in ("until", "which"):
        assert besides_results(tmp_path / name) == {}
        assert len([*(tmp_path / name).iterdir()]) > 3


def test_other_things_are_named_with_their_kind(tmp_path: Path, walks_file: Path) -> None:
    out = tmp_path / "out"
    sweep(f"{walks_file}:Walk", {}, out=out)
    (copy,) = out.glob("files/*/walks.py")
    (out / "figures").mkdir()
    (out / "figures" / "paper.docx").write_text("")
    (out / "figures" / "install").write_text("#! /bin/sh")
    (out / "steps-00000 (copy).parquet").write_text("")
    (out / "report.md").symlink_to(tmp_path / "nowhere")
    (out / "tables").symlink_to(tmp_path)
    (out / "networks").write_text("")
    assert besides_results(out) == {
        copy.relative_to(out).as_posix(): "code",
        "figures/install": "code",
        "figures/paper.docx": "other",
        "networks": "other",
        "report.md": "link",
        "steps-00000 (copy).parquet": "other",
        "tables": "link",
    }
    assert Result.open(out).counts == {"ok": 1}
