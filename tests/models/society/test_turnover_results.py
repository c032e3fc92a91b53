"""The results and the pictures of a `Society` whose agents join and leave."""

import accord
import mesa
import networkx as nx
import pytest
from accord.analysis.browser import diagram
from accord.analysis.browser.node_colours import get_ledger
from accord.analysis.measures import measures
from accord.analysis.runs.headlines import find_headlines
from accord.analysis.subjects.opinions import traitors_of


class Shop(accord.Society):
    """In each step, an agent earns its node plus 1, and pays 1 for each traitor among its neighbours.

    In step 2, the agents 0 and 3 leave. An observer takes the number 4, the honest agent 5 joins, and so does a Sybil 6
    for each traitor.
    """

    def __init__(self, network="complete(n=4)", placement="first", conduct="stubborn(value=1)", **settings):
        super().__init__(network=network, placement=placement, conduct=conduct, **settings)
        self.agents.set("fee", 0)
        self.datacollector = mesa.DataCollector(
            agent_reporters={"number": lambda a: getattr(a, "node", None)}
        )

    def step(self):
        if self.time == 2:
            lies = [agent.conduct for agent in self.at if agent.is_traitor]
            self.party(0).remove()
            self.party(3).remove()
            mesa.Agent(self).remove()
            for lie in [None, *lies]:
                self.add_agent(neighbours=self.at, conduct=lie).fee = 0
        for agent in self.at:
            agent.gain += agent.node + 1 - sum(self.hear(agent, other, "fee") for other in agent.neighbours)
        self.spread(20, [self.party(2)], "merkle", prices=(0, 100))
        self.datacollector.collect(self)


@pytest.fixture(scope="module")
def result():
    return accord.sweep(Shop, traitors=[0, 1], max_steps=3, record=["parties"])


def test_gains_count_all_agents_and_reporters_those_present(result):
    honest, attacked = result.runs.to_dict("records")
    # the gains of the agents 0, 1, 2, 3 and 5 are 1, 6, 9, 4 and 12
    assert honest["honest_gain"] == 32 / 5
    # each of them but the traitor pays 1 in each step, and the Sybil earns 7 twice
    assert (attacked["honest_gain"], attacked["traitor_gain"]) == ((3 + 6 + 3 + 10) / 4, (1 + 14) / 2)
    assert (attacked["traitor_nodes"], attacked["nodes"], attacked["edges"]) == ("0 6", 4, 6)
    assert (attacked["number"], attacked["honest_number"]) == ((1 + 2 + 5 + 6) / 4, (1 + 2 + 5) / 3)


def test_a_change_compares_the_agents_of_the_start_and_says_so(result):
    attacked = result.runs.iloc[1]
    assert (attacked["honest_change"], attacked["traitor_change"]) == (pytest.approx(-(3 + 3 + 1) / 3), 0)
    for text in (result.summary("honest_change"), result.plot("honest_change").caption):
        assert "only the agents that both runs of a pair have from the start" in " ".join(str(text).split())
    assert "including those that joined or left" in " ".join(str(result.summary("honest_gain")).split())


def test_a_reporter_leads_because_gains_depend_on_the_length_of_a_stay(result):
    names = find_headlines(result).names
    assert names.index("honest_number") < names.index("honest_change")


def test_each_agent_has_its_gain_in_the_last_step_at_which_it_was_present(result):
    rows = result.parties.query("run == 1").dropna(subset="gain").sort_values("party")
    assert rows[["party", "step", "traitor", "gain"]].to_numpy().tolist() == [
        [0, 1, True, 1],
        [1, 3, False, 3],
        [2, 3, False, 6],
        [3, 1, False, 3],
        [5, 3, False, 10],
        [6, 3, True, 14],
    ]
    assert result.to_pandas("nodes").query("run == 1")["change"].tolist() == [0, -3, -3, -1]


class Raid(Shop):
    def step(self):
        for agent in self.at:
            agent.gain += 2.5 * agent.is_traitor
        super().step()


def test_the_temptation_counts_the_gain_of_a_liar_that_has_left():
    result = accord.sweep(Raid, traitors=[0, 1], conduct="stubborn(value=1)", max_steps=3, record=["parties"])
    # the liar leaves during the second step, after its second raid
    assert measures["incentives"].of(result)["temptation"].tolist() == [2 * 2.5]


def test_trajectories_have_a_row_for_each_present_agent():
    parties = accord.sweep(Shop, traitors=1, max_steps=3, record=["trajectories"]).parties
    assert parties.groupby("step")["party"].agg(sorted).tolist() == [[0, 1, 2, 3], [1, 2, 5, 6], [1, 2, 5, 6]]
    assert parties[parties["traitor"]][["step", "party"]].to_numpy().tolist() == [[1, 0], [2, 6], [3, 6]]


def test_a_newcomer_has_no_name_of_the_network():
    graph = nx.complete_graph(["6", "Ann", "Bo", "Cy"])
    result = accord.sweep(Shop, network=graph, traitors=1, max_steps=3)
    assert result.runs["traitor_nodes"].item() == "6 new-6"
    assert result.to_pandas("nodes")["is_traitor"].tolist() == [True, False, False, False]


class Ambush(accord.Society):
    """Each traitor creates its Sybils before the first step."""

    def __init__(self, **settings):
        super().__init__(**settings)
        for traitor in [agent for agent in self.at if agent.is_traitor]:
            self.add_agent(neighbours=traitor.neighbours, conduct=traitor.conduct)

    def step(self):
        for agent in self.at:
            agent.gain = -sum(self.hear(agent, other, "node") != other.node for other in agent.neighbours)


def test_newcomers_of_the_constructor_leave_the_change_intact():
    settings = {"network": "ring(n=5)", "conduct": "stubborn(value=-1)", "max_steps": 1}
    runs = accord.sweep(Ambush, settings, traitors=[0, 1]).runs
    assert runs["honest_change"].tolist() == [0, -(2 + 2) / 4]


def test_the_picture_of_the_browser_follows(result):
    finished = result.replay(1)
    model = type(finished)(finished.scenario, rng=1)
    model.step()
    before = diagram.places(model, 4).tolist()
    model.step()
    assert [party.label for party in diagram.parties(model)] == ["1", "2", "5", "6"]
    assert traitors_of(model).tolist() == [3]
    assert diagram.places(model, 4).tolist()[:2] == before[1:3]

    model.mesa_model.party(1).remove()
    ledger = get_ledger(model)
    assert (ledger.witnesses, ledger.liars, ledger.entries) == ({0}, [2], [20, 20, 20])
