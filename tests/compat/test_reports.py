from pathlib import Path

import pytest
from accord.analysis.questions import report_parts
from accord.analysis.questions.report_parts import reproduction_lines
from accord.analysis.reports import answer, interactions, methods, tables
from accord.analysis.reports.first_screen import FirstScreen
from accord.analysis.reports.methods import describe_provenance
from accord.analysis.statistics.directions import choose_baseline
from accord.experiments import sweep
from accord.experiments.frames import column_page
from accord.models import Averaging
from matplotlib.figure import Figure

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")


def test_provenance_has_the_command_of_the_given_session(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    result = sweep(Averaging, {"network": ["ring(n=5)"]}, out=tmp_path / "runs", workers=1)
    sessions = [{**result.sessions[0], "command": f"/bin/accord run {study}"} for study in ("a", "b", "c")]
    monkeypatch.setattr(type(result), "sessions", property(lambda _: sessions), raising=False)
    expected = ["```\naccord run b\n```", *list(describe_provenance(result))[1:]]
    assert list(methods.provenance(result, 1)) == expected
    assert reproduction_lines(result, session=1) == ["## How to reproduce", "", *expected]


def test_tables_have_their_number_of_rows() -> None:
    assert tables.ROWS == 40


def test_lines_become_a_file(tmp_path: Path) -> None:
    write_lines = getattr(report_parts, "write_lines")  # noqa: B009  # type checkers do not know released names
    assert write_lines(["a", "b", ""], tmp_path / "report.md").read_text() == "a\nb\n"


def test_one_page_has_the_columns_of_all_models() -> None:
    headings = [line for line in column_page.page().splitlines() if line.startswith("#")]
    assert headings[:4] == ["# Columns", "## Every model", "## Averaging", "## Biased averaging"]


@pytest.mark.usefixtures("blank_figures")
def test_a_first_screen_accepts_the_lines_of_a_figure(tmp_path: Path) -> None:
    lines = report_parts.figure_lines(Figure(), "Nothing", tmp_path, "empty")
    assert lines[0] == "![Nothing](figures/empty.png)"
    assert FirstScreen("Why?", ["Because."], lines).lines()[-4:] == lines


def test_comparisons_give_their_lines_and_tables(tmp_path: Path) -> None:
    result = sweep(Averaging, {"network": ["ring(n=5)", "ring(n=7)"], "max_steps": [2, 3]}, seed=1, workers=1)
    pairs = choose_baseline(result)
    comparison = answer.Comparison(result, "final_disagreement", pairs)
    assert comparison.line() == answer.describe_comparison(comparison)
    assert comparison.table()[0].shape == (2, 3)
    lines = interactions.write_interaction(result, ["final_disagreement"], pairs, tmp_path)
    assert lines[0] == "## Differences of differences"


def test_a_first_screen_has_its_released_fields() -> None:
    screen = FirstScreen("Why?", [], caveats=["A note."], warnings=["A caution."])
    assert (screen.notes, screen.cautions, screen.signs) == (["A note."], ["A caution."], [])
