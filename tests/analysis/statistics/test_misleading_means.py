"""The honest gain falls if hubs merely count as traitors, and tables say so."""

import accord
import mesa
import pytest
from accord.analysis.statistics.misleading_means import describe_misleading_means
from accord.core.errors import InputError

pytestmark = pytest.mark.quick

NOTE = "averages over different parties at each number of traitors"
STAR = {"network": "star(n=5)", "domain": "trade(value=80, cost=30)"}


class Town(accord.Society):
    """The agents gain and own as much as the number of their node. By default, the richest are the traitors."""

    def __init__(self, network="ring(n=5)", placement="last", **settings):
        super().__init__(mesa.Agent, network=network, placement=placement, **settings)
        self.datacollector = mesa.DataCollector(agent_reporters={"wealth": "gain"})

    def step(self):
        for agent in self.at:
            agent.gain += agent.node
        self.datacollector.collect(self)


@pytest.mark.slow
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


@pytest.mark.slow
def test_the_sentence_says_how_to_get_the_changes():
    result = accord.sweep("negotiation", STAR, traitors=[1, 2], placement="first", conduct="bluff")
    assert "add `traitors=0`" in result.summary().attrs["note"]


def test_a_model_without_changes_does_not_name_them():
    runs = accord.sweep("exchange", traitors=[0, 1], placement="first", max_steps=1).runs
    (sentence,) = describe_misleading_means(runs, ["honest_gain", "traitor_gain", "honest_gain"])
    assert NOTE in sentence
    assert "honest_change" not in sentence


@pytest.mark.slow
def test_one_sentence_covers_the_honest_means_and_the_gain():
    result = accord.sweep(Town, traitors=[0, 1], conduct="honest", placement="last", max_steps=1)
    table = result.summary(against={"traitors": 0})
    assert table[["honest_change", "honest_wealth"]].to_numpy().tolist() == [[0, -0.5]]
    assert f"such as `honest_wealth` {NOTE}" in table.attrs["note"]
    (sentence,) = describe_misleading_means(result.runs, ["honest_gain", "honest_wealth"])
    assert "`honest_change` compares" in sentence
    assert not describe_misleading_means(result.runs, ["wealth"])


@pytest.mark.slow
def test_the_placement_need_not_be_a_factor():
    by_default = accord.sweep(Town, traitors=[1, 2], conduct="honest", max_steps=1)
    assert NOTE in by_default.summary().attrs["note"]
    by_conduct = accord.sweep("negotiation", STAR, traitors=[0, 1], conduct={"0": "bluff"})
    assert NOTE in by_conduct.summary("honest_gain").attrs["note"]
    at_random = accord.sweep("negotiation", STAR, traitors=[0, 1], conduct="bluff")
    assert NOTE not in at_random.summary("honest_gain").attrs["note"]


def test_a_missing_change_is_explained():
    result = accord.sweep("negotiation", STAR, traitors=1, conduct="bluff", control={"conduct": "honest"})
    summary = str(result.summary("honest_change"))
    assert "To get the changes, add `traitors=0` to the sweep." in " ".join(summary.split())
    assert "For paired effects" not in summary
    assert 'result.summary("deals", against=' in str(result.summary("honest_change", "deals"))
    for show in (result.plot, result.robustness):
        with pytest.raises(InputError, match="no run has a value of honest_change; add traitors=0"):
            show("honest_change")


def test_a_plot_against_no_traitors_says_that_the_honest_parties_differ():
    star = {"network": "star(n=5)", "domain": "trade(value=80, cost=30)", "placement": "first"}
    result = accord.sweep("negotiation", star, traitors=[0, 1], conduct="bluff(share=0.4)", replicates=2)
    grid = result.plot("honest_gain", against={"traitors": 0})
    assert "The honest mean covers different parties at each number of traitors" in grid.caption
