"""Answers in words, and the figure for several thresholds."""

from dataclasses import replace
from pathlib import Path

import pandas as pd
import pytest
from accord.analysis.questions.threshold import Threshold
from accord.analysis.questions.threshold_report import answer, first_screen, write_report


@pytest.fixture
def found() -> Threshold:
    inf, nan = float("inf"), float("nan")
    rows = [
        ("karate", 10, 1, 2.0, 1.0, 2.0, "falls", 3.0),
        ("ring", 5, 0, 1.0, 1.0, 1.0, "falls", nan),
        ("path", 3, 0, nan, -inf, inf, "falls", nan),
        ("star", 1, 0, nan, nan, nan, "above", nan),
    ]
    columns = ["network", "runs", "failed", "threshold", "threshold_low", "threshold_high", "trend", "theory"]
    table = pd.DataFrame(rows, columns=columns)
    shares = pd.DataFrame({"traitors": [0, 1, 2, 3], "runs": 5, "successes": [5, 4, 1, 0]})
    return Threshold(
        table=table,
        shares=shares,
        factor="traitors",
        target=0.5,
        response="agreement",
        confidence=0.95,
        grid=400,
        folder=None,
    )


def test_each_threshold_has_a_line(found: Threshold) -> None:
    karate, ring, path, star = answer(found)
    assert karate == "Karate club: traitors = 2 (95 % interval: 1 to 2)"
    assert "only 1" in ring
    assert "too few runs" in path
    assert "above" in star


def test_the_first_screen_counts_the_settings_and_keeps_the_bounds(found: Threshold) -> None:
    first = first_screen(found)
    assert first.answer[0].startswith("At traitors = 1 to 2, in 2 of 4 settings.")
    assert first.answer[0].count("In 1,") == 2
    assert "| path | 3 | 0 |  | -inf | inf | falls |  |" in first.to_markdown()
    assert first_screen(replace(found, table=found.table[2:])).answer[0].startswith("No threshold is known")


def test_the_report_has_the_table_and_the_figure(found: Threshold, tmp_path: Path) -> None:
    report = write_report(found, tmp_path).read_text()
    assert "The search needed 20 runs. The full grid has 400." in report
    assert (tmp_path / "figures" / "threshold.png").stat().st_size > 5000
    assert len(pd.read_csv(tmp_path / "tables" / "threshold.csv")) == 4


@pytest.mark.usefixtures("blank_figures")
def test_files_have_names_instead_of_absolute_paths(found: Threshold, tmp_path: Path) -> None:
    networks = ["file(path='/home/me/a.csv')", "file(path='/home/me/more/a.csv')", "ring", "star"]
    report = write_report(replace(found, table=found.table.assign(network=networks)), tmp_path).read_text()
    assert "file(path=more/a.csv)" in report
    assert not any("/home" in path.read_text() for path in (tmp_path / "tables").iterdir())
    assert "/home" not in report
