"""Tables and figures say whom a mean covers, and how it weights the parties."""

from itertools import combinations

import accord
import mesa
import pandas as pd
import pytest
from accord.analysis.reports.short_summary import build_short_summary
from accord.analysis.runs.headlines import find_headlines
from accord.analysis.subjects.incentives import pairs_of

pytestmark = pytest.mark.quick

WEIGHTS = "gives each run equal weight"
OMITTED = "omit those without a node"
INCLUDED = "also covers agents without a node"
BLUFFS = {
    "parties": pd.DataFrame({"name": [*"ABCDEFGH"], "role": ["buyer", "seller"] * 4}),
    "roles": "attribute(name=role)",
    "domain": "trade(value=80, cost=30)",
    "conduct": "bluff(share=0.4)",
}


class Baker(mesa.Agent):
    pass


class Village(accord.Society):
    """A random number of the agents are bakers."""

    def __init__(self, **settings):
        super().__init__(lambda node, data: Baker if self.random.random() < 0.4 else mesa.Agent, **settings)

    def step(self):
        self.agents.set("gain", 3.0)


class Inns(accord.Society):
    """In each step, each inn gains 3, and each guest gains 7."""

    def __init__(self, guests=1, do_leave=False, reporter="wealth", network="ring(n=4)", **settings):
        super().__init__(network=network, **settings)
        self.do_leave = do_leave
        self.guests = mesa.Agent.create_agents(self, guests)
        self.guests.set("gain", 0.0)
        self.datacollector = mesa.DataCollector(agent_reporters={reporter: "gain"})

    def step(self):
        for agent in self.agents:
            agent.gain += 7 if agent in self.guests else 3
        self.datacollector.collect(self)
        if self.do_leave and self.at[0].gain == 9:
            self.guests.do("remove")


def flatten(shown):
    return " ".join(str(shown).split())


@pytest.mark.heavy
def test_the_means_per_run_and_per_party_can_have_opposite_signs():
    placements = [f"given(nodes={list(nodes)})" for nodes in combinations(range(8), 3)]
    result = accord.sweep("negotiation", BLUFFS, traitors=[0, 3], placement=placements, record=["parties"])
    assert result.runs["traitor_change_buyer"].mean() == pytest.approx(-96 / 13)
    buyers = result.to_pandas("nodes").query("is_traitor and role == 'buyer'")
    assert buyers["change"].mean() == pytest.approx(16 / 7)


@pytest.mark.slow
def test_the_weights_are_stated_only_if_the_size_of_a_shown_group_varies():
    placements = ["random", "buyer", "first"]
    result = accord.sweep("negotiation", BLUFFS, traitors=[0, 3], placement=placements, replicates=4, seed=1)
    summary = result.select(traitors=3).summary("traitor_change_buyer", "honest_change_seller")
    for shown in (summary, summary.round(1), summary._repr_html_(), result.latex("honest_change_buyer")):
        assert flatten(shown).count(WEIGHTS) == 1

    assert WEIGHTS not in flatten(result.summary("traitor_change"))
    for placement in ("buyer", "first"):
        assert WEIGHTS not in flatten(result.select(placement=placement).summary("traitor_change_buyer"))


def test_a_default_summary_does_not_state_the_weights():
    result = accord.sweep("market", traitors=[0, 4], conduct="breach", periods=1, replicates=4, seed=1)
    with pd.option_context("display.width", 400):
        printed = str(result.summary())
    assert "honest_change_buyer" in printed.splitlines()[0]
    assert WEIGHTS not in flatten(printed) + build_short_summary(result)[1]


@pytest.mark.slow
@pytest.mark.parametrize("traitors", [{}, {"traitors": 1, "placement": "first", "conduct": "honest"}])
def test_random_classes_vary_in_size(traitors):
    result = accord.sweep(Village, traitors, max_steps=1, replicates=4, seed=1)
    assert WEIGHTS in flatten(result.summary("honest_gain_Baker"))


@pytest.mark.heavy
def test_robustness_states_the_weights_of_an_alternative():
    result = accord.sweep("negotiation", BLUFFS, traitors=[0, 3], placement="buyer", seed=1)
    assert WEIGHTS in flatten(result.robustness("traitor_change_buyer", placement="random", replicates=6))
    assert WEIGHTS not in flatten(result.robustness("traitor_change_buyer", placement="first", replicates=6))


@pytest.mark.slow
def test_tables_name_the_agents_without_a_node_after_all_have_left(tmp_path):
    accord.sweep(
        Inns, guests=[0, 2], traitors=[0, 1], conduct="honest", do_leave=True, max_steps=4, out=tmp_path
    )
    result = accord.Result.open(tmp_path)
    for shown in (
        result.summary(),
        build_short_summary(result)[1],
        result.latex(find_headlines(result).names),
    ):
        assert flatten(shown).count(OMITTED) == flatten(shown).count(INCLUDED) == 1
    assert "without a node" not in flatten(result.summary("wealth"))
    assert "without a node" not in flatten(result.select(guests=0).summary())
    assert not result.cautions
    assert result.runs.filter(like="observers").empty


@pytest.mark.heavy
def test_captions_name_the_agents_without_a_node_once():
    result = accord.sweep(Inns, traitors=[0, 1], conduct="honest", max_steps=2)
    assert result.plot(["honest_change", "traitor_gain", "wealth"]).caption.count(OMITTED) == 1
    assert INCLUDED in result.plot("honest_wealth", x="step").caption


@pytest.mark.slow
@pytest.mark.parametrize(
    ("reporter", "do_leave", "gains"),
    [("gain", False, [7, 14, 21]), ("gain", True, [7, 14, 21]), ("wealth", False, [21])],
)
def test_the_parties_keep_the_gains_of_agents_without_a_node(reporter, do_leave, gains):
    result = accord.sweep(Inns, reporter=reporter, do_leave=do_leave, max_steps=3, record=["trajectories"])
    assert result.parties.query("party == 4 and step > 0")["gain"].dropna().tolist() == gains


@pytest.mark.slow
def test_welfare_does_not_depend_on_the_reporters_of_agents_without_a_node():
    result = accord.sweep(Inns, traitors=[0, 1], conduct="honest", max_steps=1, record=["parties"])
    assert pairs_of(result.runs, result.parties)["total"].tolist() == [4 * 3]
