"""The parts that the reports of all questions share."""

import re
from pathlib import Path

import pandas as pd
from accord.analysis.questions.report_parts import (
    range_lines,
    reproduction_lines,
    save_report_figure,
    table_lines,
)
from accord.analysis.questions.sensitivity_report import Sensitivity
from matplotlib.figure import Figure


def test_links_lead_to_the_files(tmp_path: Path) -> None:
    lines = table_lines(pd.DataFrame({"runs": range(50)}), "Runs.", tmp_path, "runs")
    text = "\n".join(lines + save_report_figure(Figure((1, 1)), "Nothing", tmp_path, "empty").to_markdown())
    assert "Runs. These are the first 40 of 50 rows." in text
    assert {tmp_path / each for each in re.findall(r"\]\((.*?)\)", text)} == set(tmp_path.glob("*/*"))
    assert len(pd.read_csv(tmp_path / "tables" / "runs.csv")) == 50


def test_ranges_and_versions_are_named(analysed: Sensitivity) -> None:
    assert range_lines(analysed.ranges, analysed.result)[2].startswith("| x1 | `-3.14")
    assert range_lines({}, analysed.result) == []
    assert "numpy" in "".join(reproduction_lines(analysed.result))
