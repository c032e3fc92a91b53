"""The table "nodes" has known positions on small networks, and equals networkx on replays."""

import accord
import mesa
import networkx as nx
import numpy as np
import pandas as pd
import pytest
from accord import InputError, Result, sweep

pytestmark = pytest.mark.filterwarnings("ignore::accord.core.errors.SettingWarning")

RANDOM = "erdos-renyi(n=10, p=0.3)"
FIRST = {"traitors": 1, "placement": "first", "max_steps": 2}


class Village(accord.Society):
    def __init__(self, fails=False, **settings):
        super().__init__(**settings)
        self.fails = fails
        self.rewire(self.at[0], None, self.at[-1])
        reporters = {"degree": lambda agent: len(agent.neighbours), "is_rich": lambda agent: agent.gain > 4}
        self.datacollector = mesa.DataCollector(agent_reporters=reporters, tables={"nodes": ["size"]})
        self.datacollector.add_table_row("nodes", {"size": 7})
        self.datacollector.collect(self)

    def step(self):
        if self.fails:
            raise ValueError("no harvest")
        for agent in self.at:
            agent.gain += agent.node
        self.datacollector.collect(self)


def test_distances_on_a_path():
    result = sweep("averaging", FIRST | {"traitors": [0, 1]}, network="path(n=5)")
    nodes = result.to_pandas("nodes")
    assert nodes["traitors"].tolist() == [0] * 5 + [1] * 5
    assert nodes["degree"].tolist() == [1, 2, 2, 2, 1] * 2
    np.testing.assert_array_equal(nodes["traitor_distance"], [np.nan] * 5 + [0, 1, 2, 3, 4])
    assert nodes.query("is_traitor")[["run", "party"]].to_numpy().tolist() == [[1, 0]]
    pd.testing.assert_frame_equal(result.select(traitors=0).to_pandas("nodes"), nodes[:5])


def test_the_distance_follows_arcs_and_ignores_weights():
    graph = nx.DiGraph()
    graph.add_weighted_edges_from([("Ann", "Mr Hi", 2), ("Mr Hi", "Cy", 5), ("Cy", "Di", 3)])
    placement = {"name": "given", "nodes": ["Mr Hi"]}
    nodes = sweep("averaging", FIRST | {"placement": placement}, network=graph).to_pandas("nodes")
    distances = nodes.set_index("label").loc[[*graph], "traitor_distance"]
    np.testing.assert_array_equal(distances, [np.nan, 0, 1, 2])


@pytest.mark.parametrize(
    ("model", "factors"),
    [
        ("price-ledger", {"network": RANDOM}),
        ("negotiation", {"network": RANDOM}),
        ("market", {}),
        ("averaging", {"network": RANDOM, "max_steps": 3}),
        ("averaging", {"network": nx.cycle_graph([3, 1, 5, 2, 4]), "max_steps": 3}),
        ("generals", {"network": "complete(n=7)", "conduct": "adaptive"}),
        ("servers", {"max_steps": 3}),
        ("vectors", {"max_steps": 3}),
    ],
)
def test_a_stored_folder_equals_networkx_on_replays(model, factors, tmp_path):
    sweep(model, factors, traitors=2, replicates=2, seed=3, record=["parties"], out=tmp_path)
    result = Result.open(tmp_path)
    table = result.to_pandas("nodes")
    for run in range(2):
        nodes = table[table["run"] == run]
        replayed = result.replay(run)
        graph = replayed.network.to_networkx(ids=True)
        distances = nx.multi_source_dijkstra_path_length(graph, {*replayed.traitors}, weight=lambda *_: 1)
        assert nodes.query("is_traitor")["party"].tolist() == sorted(replayed.traitors)
        assert nodes["label"].tolist() == [replayed.label(node) for node in graph]
        assert nodes["degree"].tolist() == [graph.degree(node) for node in graph]
        assert nodes["traitor_distance"].tolist() == [distances[node] for node in graph]
        if model in ("negotiation", "market"):
            np.testing.assert_allclose(nodes["gain"], replayed.gains())
        if model == "vectors":
            last = result.parties.query("run == @run and step == 3 and coordinate == 1")
            np.testing.assert_array_equal(nodes["opinion_1"], last["opinion"])


def test_a_society_has_its_initial_positions_and_its_last_values(tmp_path):
    sweep(Village, FIRST, network="path(n=4)", fails=[True, False], record=["trajectories"], out=tmp_path)
    result = Result.open(tmp_path, model=Village)
    nodes = result.to_pandas("nodes")
    assert nodes["run"].tolist() == [1] * 4
    assert nodes["traitor_distance"].tolist() == [0, 1, 2, 3]
    assert nodes["degree"].tolist() == [1, 2, 2, 1]
    assert nodes["degree_recorded"].tolist() == [2, 2, 2, 2]
    assert nodes["gain"].tolist() == [0, 2, 4, 6]
    assert nodes["is_rich"].dtype == bool
    assert nodes.query("is_rich")["party"].tolist() == [3]
    assert result.select(fails=True).to_pandas("nodes").empty


@pytest.mark.parametrize("options", [{"seed": [4, 9]}, {"design": "random", "points": 2}])
def test_each_run_of_a_society_has_its_own_network(options):
    result = sweep(Village, network=RANDOM, traitors="1..3", max_steps=1, **options)
    for run, nodes in result.to_pandas("nodes").groupby("run"):
        village = result.replay(run).mesa_model
        assert nodes["degree"].tolist() == village.initial_network.degrees.tolist()
        assert nodes["is_traitor"].tolist() == [agent.is_traitor for agent in village.at]


def test_a_network_that_differs_from_the_recorded_one_is_refused():
    result = sweep("averaging", FIRST, network="path(n=5)")
    result.runs = result.runs.assign(edges=7)
    with pytest.raises(InputError, match="run 0 had edges=7, but its repetition has 4"):
        result.to_pandas("nodes")


def test_a_recorded_table_keeps_its_name():
    assert sweep(Village, max_steps=1, record=["tables"]).to_pandas("nodes")["size"].tolist() == [7]


def test_a_model_without_traitors_on_nodes_is_refused():
    with pytest.raises(InputError, match="use the table 'agents'"):
        sweep("two-generals").to_pandas("nodes")


class Inn(accord.Society):
    def __init__(self, column="table", **settings):
        super().__init__(**settings)
        self.datacollector = mesa.DataCollector(agent_reporters={column: "node", "offer": "node"})

    def step(self):
        self.datacollector.collect(self)


@pytest.mark.parametrize("column", ["table", "coordinate"])
def test_a_reporter_can_have_the_name_of_a_column_of_another_model(column):
    nodes = sweep(Inn, column=column, network="path(n=3)", max_steps=1, record=["parties"]).to_pandas("nodes")
    assert nodes[column].tolist() == nodes["offer"].tolist() == [0, 1, 2]
