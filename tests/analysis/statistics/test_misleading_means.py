"""The honest gain falls if hubs merely count as traitors, and tables say so."""

import accord
import pytest

NOTE = "The placement decides who counts"


def test_tables_say_that_hubs_leave_the_honest_mean():
    factors = {"traitors": [0, 1], "placement": ["highest-degree", "random"], "conduct": ["bluff", "honest"]}
    result = accord.sweep("negotiation", factors, network="star(n=5)", domain="trade(value=80, cost=30)")
    hubs = result.select(placement="highest-degree")
    # Four deals at the price 52 have a surplus of 50 each, of which each leaf gets 22.
    assert hubs.select(conduct="honest").runs["honest_gain"].tolist() == pytest.approx([200 / 5, 22])

    bluffs = hubs.select(conduct="bluff")
    assert NOTE in str(bluffs.summary("honest_gain", against={"traitors": 0}))
    assert NOTE in bluffs.latex("honest_gain")
    assert NOTE not in bluffs.latex("total_gain")
    for harmless in (hubs, bluffs.select(traitors=1), result.select(placement="random", conduct="bluff")):
        assert NOTE not in harmless.latex("honest_gain")
