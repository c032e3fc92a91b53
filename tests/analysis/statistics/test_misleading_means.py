"""The honest gain falls if hubs merely count as traitors, and tables say so."""

import accord
import pytest
from accord.analysis.statistics.misleading_means import describe_misleading_means

NOTE = "The placement decides who counts"
STAR = {"network": "star(n=5)", "domain": "trade(value=80, cost=30)"}


def test_tables_say_that_hubs_leave_the_honest_mean():
    factors = {"traitors": [0, 1], "placement": ["highest-degree", "random"], "conduct": ["bluff", "honest"]}
    result = accord.sweep("negotiation", factors | STAR)
    hubs = result.select(placement="highest-degree")
    # Four deals at the price 52 have a surplus of 50 each, of which each leaf gets 22.
    assert hubs.select(conduct="honest").runs["honest_gain"].tolist() == pytest.approx([200 / 5, 22])

    bluffs = hubs.select(conduct="bluff")
    assert "`honest_change` compares" in bluffs.summary("honest_gain", against={"traitors": 0}).attrs["note"]
    assert NOTE in hubs.latex("honest_gain")
    assert NOTE not in bluffs.latex("total_gain")
    assert NOTE not in str(bluffs.summary())
    for harmless in (bluffs.select(traitors=1), result.select(placement="random", conduct="bluff")):
        assert NOTE not in harmless.latex("honest_gain")


def test_the_sentence_says_how_to_get_the_changes():
    result = accord.sweep("negotiation", STAR, traitors=[1, 2], placement="first", conduct="bluff")
    assert "add `traitors=0`" in result.summary().attrs["note"]


def test_a_model_without_changes_does_not_name_them():
    runs = accord.sweep("exchange", traitors=[0, 1], placement="first", max_steps=1).runs
    (sentence,) = describe_misleading_means(runs, ["honest_gain", "traitor_gain", "honest_gain"])
    assert NOTE in sentence
    assert "honest_change" not in sentence
