"""The summary for the terminal and for notebooks."""

from pathlib import Path

import accord
import pytest
from accord.analysis.reports.short_summary import build_short_summary


def test_it_has_all_levels_and_marks_lower_bounds() -> None:
    result = accord.sweep("averaging", {"network": "petersen", "max_steps": range(1, 16)}, record=())
    texts, remarks = build_short_summary(result)
    assert [*texts.columns] == ["Max steps", "Runs", "Stopped at limit", "Agreed and stayed valid", "Steps"]
    assert texts.iloc[1].tolist() == ["2", "1", "1", "0.00–1.00 (1 inconclusive)", "≥ 2.0 (1 unfinished)"]
    assert len(texts) == 15
    assert "). ≥ marks a lower bound. A range" in remarks
    assert "≥ 2.0" in result._repr_html_()


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures", "no_suggestions")
@pytest.mark.parametrize("replicates", [1, 2])
def test_one_replicate_promises_no_intervals(replicates: int, tmp_path: Path) -> None:
    result = accord.sweep("averaging", {"network": "petersen", "max_steps": [2, 3]}, replicates=replicates)
    remarks, report = build_short_summary(result)[1], result.report(tmp_path).read_text()
    for text in (remarks, report, result.summary().attrs.get("note", "")):
        assert ("only one run" in text and "--replicates 20" in text) == (replicates == 1)
    for text in (remarks, report):
        assert ("95 %" in text) == (replicates > 1)


def test_tables_print_labels_and_keep_levels() -> None:
    factors = {"periods": 1, "network": "complete(n=22)", "reputation": ["accusers", "accusers(q=1)"]}
    result = accord.sweep("market", {**factors, "traitors": 1, "conduct": "breach"}, record=())
    table = result.summary(["efficiency", "price"])
    assert table.equals(result.summary("efficiency", "price"))
    assert table["reputation"].tolist() == ["accusers", "accusers(q=1)"]
    for text in (str(table.round(2)), table._repr_html_(), result._repr_html_()):
        assert "accusers(q=3)" in text
    assert "Bans after accusations (q = 3)" in result.latex(["price"])
