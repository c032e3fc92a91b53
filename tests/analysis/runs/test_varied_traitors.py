"""No default output shows `honest_gain` if it would average over different parties."""

import accord
import pandas as pd
import pytest
from accord.analysis.browser.sweep_results import prefer_traitor_effects
from accord.analysis.reports.short_summary import build_short_summary
from accord.analysis.runs.headlines import find_headlines

STAR = {"network": "star(n=5)", "domain": "trade(value=80, cost=30)", "conduct": "bluff(share=0.001)"}


def mark_liars(*liars):
    return pd.DataFrame({"name": [*"ABCDE"], "liar": [name in liars for name in "ABCDE"]})


@pytest.fixture(scope="module")
def harmless():
    return accord.sweep("negotiation", STAR, traitors=[1, 3], placement="last", deadline=[10, 12])


@pytest.mark.parametrize(
    ("factors", "is_shown"),
    [
        ({"traitors": [1, 3]}, False),
        ({"traitor_share": [0.2, 0.6]}, False),
        ({"traitors": 1, "placement": ["first", "last"]}, False),
        ({"conduct": ["{0: bluff}", "{3: bluff}"]}, False),
        ({"parties": [mark_liars("A"), mark_liars("B", "C")], "placement": "attribute(name=liar)"}, False),
        ({"conduct": ["{3: breach}", "{3: bluff}"]}, True),
        ({"traitors": 2, "conduct": ["breach", "bluff"], "network": ["star(n=5)", "ring(n=9)"]}, True),
        ({"traitors": 1, "deadline": [10, 12]}, True),
    ],
)
def test_the_honest_gain_is_a_headline_only_with_the_same_traitors(factors, is_shown):
    result = accord.sweep("negotiation", STAR | factors, replicates=2, seed=1)
    assert ("honest_gain" in find_headlines(result).names) == is_shown


def test_tables_leave_it_out_and_say_how_to_get_the_change(harmless):
    assert harmless.runs["honest_gain"].nunique() > 1
    printed = " ".join(str(harmless.summary()).split())
    assert "honest_gain" not in printed
    assert "add `traitors=0`" in printed
    assert "Honest gain" not in build_short_summary(harmless)[0].columns
    assert "per honest party" not in harmless.latex()
    assert prefer_traitor_effects(["honest_gain", "deals"], harmless.runs) == ["deals", "honest_gain"]


def test_the_user_can_name_it_and_the_frame_keeps_it(harmless):
    assert "honest_gain" in str(harmless.summary("honest_gain")).splitlines()[0]
    assert "honest_gain" in harmless.summary().columns


def test_only_a_baseline_with_the_same_traitors_keeps_it(harmless):
    assert "honest_gain" in find_headlines(harmless, {"deadline": 10}).names
    assert "honest_gain" not in find_headlines(harmless, {"traitors": 1}).names


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures")
def test_a_plot_and_a_report_lead_with_another_result(tmp_path):
    result = accord.sweep("market", traitors=[2, 6], conduct="breach", escrow=False, periods=1, seed=1)
    assert find_headlines(result.select(traitors=6)).names[0] == "honest_gain"
    assert "honest" not in result.plot().ax.get_ylabel()
    assert "per honest" not in result.report(tmp_path).read_text()
