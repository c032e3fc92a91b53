"""`Result.report`."""

from pathlib import Path

import accord
import pytest

pytestmark = pytest.mark.usefixtures("blank_figures", "no_suggestions")
FACTORS = {"deadline": [3, 6]}


@pytest.mark.heavy
def test_the_report_is_next_to_the_results_and_a_notebook_shows_it(tmp_path: Path) -> None:
    report = accord.sweep("negotiation", FACTORS, out=tmp_path / "<b>").report()
    assert report == tmp_path / "<b>" / "report.md"
    html = report._repr_html_()
    assert "<table>" in html
    assert "<b>" not in html
    assert html.count('src="data:image/png;base64,') == html.count("<img") > 0
    assert report.parent._repr_html_() is None


@pytest.mark.heavy
def test_the_report_of_a_temporary_result_stays_and_replaces_no_other(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    reports = [accord.sweep("negotiation", {"deadline": 3}).report() for _ in range(2)]
    assert [each.parent.as_posix() for each in reports] == [
        "results/negotiation-report",
        "results/negotiation-report-2",
    ]
    assert all(each.is_file() for each in reports)
