"""Calls of version 0.11.0 whose functions have moved, or have lost a parameter."""

import pytest
from accord import sweep
from accord.analysis.runs import traitor_effects
from accord.models.spreadsheets.sheet import Sheet


def test_a_sheet_still_tidies_itself(tmp_path):
    file = tmp_path / "prices.csv"
    file.write_text("name,price\na,3\nb,4\nc,6\nTotal,13\n")
    with pytest.warns(DeprecationWarning, match="tidy_sheet"):
        sheet = Sheet.of(file).tidied(lambda row: "price" in row, has_header=True)
    assert [name for name, _ in sheet.rows] == ["name", "a", "b", "c"]


def test_the_choice_of_changes_still_takes_the_factors():
    result = sweep("market", traitors=[0, 1], conduct="breach", periods=1)
    with pytest.warns(DeprecationWarning, match="replace_gains_by_changes"):
        names = traitor_effects.replace_gains_by_changes(["honest_gain"], result.runs, ["traitors"])
    assert names[0] == "honest_change"
    with pytest.warns(DeprecationWarning, match="has_stopped_baselines_early"):
        assert not traitor_effects.has_stopped_baselines_early(result)
