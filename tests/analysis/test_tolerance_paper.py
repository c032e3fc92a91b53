"""The paper's table of `tolerance()` is made from the rows and the findings, and not from their printed texts."""

import accord
import pandas as pd
import pytest
from accord.analysis.tolerance.findings import Finding
from accord.analysis.tolerance.paper import PaperNote
from accord.analysis.tolerance.rows import Bracket
from accord.analysis.tolerance.typesetting import typeset_tolerance


@pytest.mark.parametrize(
    ("column", "bracket", "entry", "explanation"),
    [
        ("tolerated", Bracket(4, None), r"$\geq$ 4", "the largest number tried"),
        ("tolerated", Bracket(1, 4), "1 to 3", "In a range"),
        ("tolerated", Bracket(None, 3), "Below 3", "the smallest number tried"),
        ("tolerated", Bracket(None, 0), "None", "even without traitors"),
        ("tolerated", Bracket(2, 3), "2", ""),
        ("tolerated", Bracket(), "Not tried", ""),
        ("proven", Bracket(None, 0), "No proof", ""),
    ],
)
def test_an_entry_and_its_explanation_follow_from_the_bracket(column, bracket, entry, explanation):
    note = PaperNote([], 2, [], [], brackets={column: [Bracket(None, 7), bracket]})
    selected = pd.DataFrame({column: ["any printed text"]}, index=[1])
    latex = typeset_tolerance(selected, note, None, None)
    assert f"\\midrule\n{entry} \\\\" in latex
    *explanations, selection = latex.partition("Note.}\n")[2].splitlines()[:-1]
    assert selection == "The table shows 1 of 2 settings."
    assert [explanation in sentence for sentence in explanations] == ([True] if explanation else [])


@pytest.mark.heavy
def test_the_note_names_the_typed_levels_that_share_a_row():
    factors = {"traitors": [0, 1], "conduct": "silent", "placement": ["first", "last"]}
    factors["initial"] = ["bits(p=0.2)", "bits(p=0.7)"]
    result = accord.sweep("generals", factors, network="complete(n=4)")
    note = result.tolerance().latex().partition("Note.}")[2]
    assert "Placement of traitors: First or Last." in note
    assert "2 settings of the inputs" in note
    assert "0.2" in note
    assert "0.7" in note


def test_a_finding_with_a_semicolon_loses_only_its_fix():
    finding = Finding("`mine(text=a; b)` caused a failure", fix="see run 3")
    assert str(finding) == "`mine(text=a; b)` caused a failure; see run 3."
    assert str(finding.drop_fix()) == "`mine(text=a; b)` caused a failure."
