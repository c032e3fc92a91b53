"""What a report does with the files of earlier reports."""

from pathlib import Path

import pytest
from accord import InputError, sweep
from accord.analysis.reports import report as report_module
from accord.analysis.reports.report import write_report
from accord.core.file_record import RECORD
from accord.experiments import Result, Study
from accord.experiments.maintenance.contents import besides_results

pytestmark = pytest.mark.usefixtures("blank_figures")


@pytest.fixture(autouse=True)
def _elsewhere(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def run_sweep(replicates: int = 1, out: str = "runs") -> Result:
    factors = {"network": "petersen", "traitors": [0, 1], "max_steps": 9}
    return sweep("averaging", factors, replicates=replicates, out=out)


def draw(result: Result, figure: str, folder: str = "runs") -> str:
    """Write a report with one figure, and return its text."""
    study = Study(
        name="mine", question="", model="averaging", factors={}, measures=["tolerance"], figures=[figure]
    )
    return write_report(result, study, folder).read_text(encoding="utf-8")


def list_figures(folder: str = "runs") -> list[str]:
    return sorted(path.name for path in Path(folder, "figures").iterdir())


DISAGREEMENT = ["disagreement.pdf", "disagreement.png"]
MAP = ["tolerance-map.pdf", "tolerance-map.png"]


def test_figures_stay_until_their_runs_change() -> None:
    draw(run_sweep(), "tolerance-map")
    Path("runs/figures/gini.png").write_text("the user's")
    text = draw(run_sweep().select(traitors=1), "disagreement")
    assert "not drawn again: [tolerance-map](figures/tolerance-map.png)." in text
    assert list_figures() == [*DISAGREEMENT, "gini.png", *MAP]

    Path("runs/figures/tolerance-map.pdf").write_text("edited")
    text = draw(run_sweep(replicates=2), "disagreement")
    assert "earlier report" not in text
    assert list_figures() == [*DISAGREEMENT, "gini.png", "tolerance-map.pdf"]
    assert not list(Path("runs").glob("set-aside*"))


@pytest.mark.heavy
def test_no_figure_is_removed_outside_the_folder_of_its_runs() -> None:
    draw(run_sweep(), "tolerance-map", "paper")
    assert "earlier report" not in draw(run_sweep(replicates=2), "disagreement", "paper")
    assert list_figures("paper") == [*DISAGREEMENT, *MAP]

    draw(run_sweep(out="other"), "tolerance-map", "runs")
    draw(run_sweep(replicates=2), "disagreement", "runs")
    assert list_figures("runs") == [*DISAGREEMENT, *MAP]


def test_a_folder_without_a_record_loses_nothing(caplog: pytest.LogCaptureFixture) -> None:
    old_text = draw(run_sweep(), "tolerance-map")
    Path("runs", RECORD).unlink()
    draw(run_sweep(replicates=2), "disagreement")
    assert Path("runs/set-aside-1/report.md").read_text(encoding="utf-8") == old_text
    assert list_figures() == [*DISAGREEMENT, *MAP]
    assert sum("set-aside-1" in message for message in caplog.messages) == 1
    assert besides_results("runs") == {}


@pytest.mark.heavy
def test_an_interrupted_report_changes_nothing(monkeypatch: pytest.MonkeyPatch) -> None:
    draw(run_sweep(), "tolerance-map")
    result = run_sweep(replicates=2)
    before = {path: path.read_bytes() for path in Path("runs").rglob("*") if path.is_file()}

    def interrupt(*_: object) -> None:
        raise KeyboardInterrupt

    monkeypatch.setattr(report_module, "write_document", interrupt)
    with pytest.raises(KeyboardInterrupt):
        draw(result, "disagreement")
    assert {path: path.read_bytes() for path in Path("runs").rglob("*") if path.is_file()} == before


@pytest.mark.heavy
@pytest.mark.parametrize("name", ["manifest.json", "search.json"])
def test_a_file_of_another_program_makes_no_results_folder(name: str) -> None:
    Path("paper").mkdir()
    Path("paper", name).write_text('{"name": "my site"}')
    Path("paper/report.md").write_text("mine")
    with pytest.raises(InputError, match=r"does not replace paper.report\.md,"):
        run_sweep().report("paper")
    assert sorted(path.name for path in Path("paper").iterdir()) == sorted([name, "report.md"])


def test_a_report_in_a_subfolder_follows_no_link_to_the_record() -> None:
    result = run_sweep()
    Path("notes.txt").write_text("mine")
    Path("runs", RECORD).symlink_to(Path("notes.txt").absolute())
    with pytest.raises(InputError, match="is a link"):
        draw(result, "disagreement", "runs/sub")
    assert Path("notes.txt").read_text() == "mine"
