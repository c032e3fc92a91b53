"""The summary for the terminal and for notebooks."""

import accord
from accord.analysis.reports.short_summary import short_summary


def test_it_has_the_first_settings_and_marks_lower_bounds() -> None:
    result = accord.sweep("averaging", {"network": "petersen", "max_steps": range(1, 16)}, record=())
    texts, remarks = short_summary(result)
    assert [*texts.columns] == ["Max steps", "Runs", "Cut", "Agreed and stayed valid", "Steps"]
    assert texts.iloc[1].tolist() == ["2", "1", "1", "(1 inconclusive)", "≥ 2.0 (1 unfinished)"]
    assert (
        remarks == "Means with 95 % intervals. These are the first 12 of 15 settings. ≥ marks a lower bound."
    )
    assert "≥ 2.0" in result._repr_html_()
