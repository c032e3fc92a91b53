"""Delays from the weights of links. All answers are sums of made-up delays."""

import networkx as nx
import numpy as np
import pytest
from accord import sweep
from accord.agents.messages.machine import Message
from accord.core.errors import InputError, SettingWarning
from accord.experiments import Result
from accord.models import Generals, PriceLedger, Servers
from accord.models.messages.channels import channels
from accord.models.networks.network import Network

DELAYS = np.array(
    [[0, 30, 80, 90, 70], [34, 0, 45, 55, 65], [82, 41, 0, 15, 25], [96, 57, 13, 0, 10], [75, 61, 29, 12, 0]]
)
SITES = Network.from_adjacency(DELAYS, directed=True)
PATH = Network.from_edges(3, [0, 1], [1, 2], [2, 4.5])


def test_a_client_of_raft_waits_for_the_leader_and_its_nearest_majority():
    trips = (DELAYS + DELAYS.T) / 20
    settings = {"network": SITES, "channel": "link-delay(per_round=20)"}
    settings["protocol"] = "raft(patience=20, initial_election=true)"
    leaders = set()
    for seed in range(8):
        model = Servers(**settings, clients=1, commands=4, warmup=150, rng=seed).run()
        _, leader, _ = model.simulation.led[-1]
        leaders.add(leader)
        waits = model.operations.eval("answered - requested").tolist()
        assert waits == pytest.approx([trips[0, leader] + np.sort(trips[leader])[2]] * 4)
    assert len(leaders) >= 3


@pytest.mark.parametrize(("sender", "recipient", "delay"), [(0, 1, 3), (1, 0, 3.4), (6, 1, 0), (2, 11, 4.1)])
def test_directions_clients_and_further_delays(sender, recipient, delay):
    row = channels.choose("link-delay(per_round=10) + constant(delay=0.5)").with_network(SITES).among(5, 12)
    arrivals = row.route(np.random.default_rng(1), 2, sender, recipient, Message(), (2,))
    assert arrivals == pytest.approx((2.5 + delay,))


def test_each_hop_adds_the_delay_in_a_named_attribute():
    graph = nx.Graph([(0, 1, {"ms": 2}), (1, 2, {"ms": 4.5})])
    settings = {"network": graph, "network.weight": "ms", "protocol": "raft(quorum=3)"}
    model = Servers(**settings, channel="link-delay", clients=1, commands=3, warmup=400, rng=1).run()
    _, leader, _ = model.simulation.led[-1]
    assert model.outcome()["latency_median"] == pytest.approx([13, 4 + 9, 13 + 13][leader])


def test_a_ledger_rounds_each_delay_up():
    settings = {"network": PATH, "witnesses": [0], "mechanism": "merkle", "traitors": 0, "rng": 1}
    prompt = PriceLedger(**settings).run().outcome()
    delayed = PriceLedger(**settings, channel="link-delay").run().outcome()
    assert delayed["rounds"] - prompt["rounds"] == (2 + 5) - 2
    with pytest.warns(SettingWarning, match="rounded up"):
        PriceLedger(**settings, channel="link-delay(per_round=5)")


def test_delays_that_outlast_timeouts():
    with pytest.warns(SettingWarning, match="186 rounds, but it waits only 10.*pace=19"):
        Servers(network=SITES, channel="link-delay", protocol="raft")
    Servers(network=SITES, channel="link-delay", protocol="raft", pace=19)
    with pytest.warns(SettingWarning, match="13 rounds, but it waits only 12"):
        Servers(network=PATH, channel="link-delay", protocol="raft(patience=6)")


def test_a_synchronous_protocol_must_wait_for_the_slowest_link():
    settings = {"network": SITES, "channel": "link-delay(per_round=48)", "protocol": "phase-king"}
    assert not Generals(**settings, pace=2).uncovered
    with pytest.warns(SettingWarning, match="pace=2"):
        assert "may take 2 rounds" in Generals(**settings).uncovered


@pytest.mark.parametrize("directed", [False, True])
def test_merged_links_have_the_mean_delay_and_the_sum_of_strengths(directed):
    ends = [0, 2, 3, 3, 3, 4], [1, 3, 2, 4, 4, 5]
    listed = Network.from_edges(6, *ends, [99, 30, 34, 5, 9, 11], directed=directed)
    network = listed.reversed.giant_component().undirected()
    channel = channels.choose("link-delay").with_network(network)
    assert [channel.find_delay(node, node + 1) for node in range(3)] == [32, 7, 11]
    assert channel.worst(0) == 32
    assert network.edge_list[2].tolist() == [64, 14, 11]


def test_a_replay_keeps_the_mean_delays(tmp_path):
    factors = {"network": Network.from_edges(2, [0, 1], [1, 0], [0.25, 0.75]), "channel": "link-delay"}
    sweep("servers", factors, out=tmp_path / "runs")
    assert Result.open(tmp_path / "runs").replay(0).network.lengths.tolist() == [0.5, 0.5]


def test_zeros_in_a_matrix_are_reported():
    with pytest.warns(SettingWarning, match="zeros off the diagonal"):
        Servers(network=PATH.adjacency.toarray(), channel="link-delay(per_round=5)")


def test_missing_delays():
    with pytest.warns(SettingWarning, match="no weights"):
        Servers(channel="link-delay")
    with pytest.raises(InputError, match="no link between the nodes 0 and 2"):
        channels.choose("link-delay").with_network(PATH).find_delay(0, 2)


@pytest.mark.parametrize("parameter", ["attribute", "column", "weight"])
def test_the_channel_points_to_the_parameter_that_names_the_delays(parameter):
    with pytest.raises(InputError, match=r"network\.weight=ping"):
        channels.choose(f"link-delay({parameter}=ping)")


def test_the_description_of_a_network_says_whether_its_weights_are_delays():
    scenario = Servers.Scenario(network=SITES)
    assert "weights not used" in scenario.describe_network(SITES)
    assert "weights used as delays" in scenario.but(channel="link-delay").describe_network(SITES)
