"""What traders hear from each other if some of them lie, with and without signatures."""

from typing import Any

import networkx as nx
import numpy as np
import pytest
from accord.agents.conducts import Conduct, conducts
from accord.models.networks import network
from accord.models.networks.topologies import topologies
from accord.models.settlement.forwarding import Forwarding

pytestmark = pytest.mark.quick

SAID = np.array([1.0, 2.0, 3.0, 4.0])


def heard(topology: str, conduct: str, traitors: Any, signed: bool = True) -> tuple[Forwarding, np.ndarray]:
    """Return what trader l hears as the words of trader s, in row s and column l."""
    rng = np.random.default_rng(1)
    network = topologies.choose(topology).build(rng)
    nodes = np.array(traitors, dtype=np.intp)
    forwarding = Forwarding(network, nodes, conducts.choose(conduct), (0.0, 9.0), rng, signed)
    return forwarding, forwarding.heard(1, SAID, SAID)


@pytest.mark.parametrize("signed", [True, False])
@pytest.mark.parametrize("topology", ["complete(n=4)", "path(n=4)", "star(n=4)"])
def test_honest_traders_hear_everybody_on_every_connected_network(topology: str, signed: bool) -> None:
    forwarding, found = heard(topology, "stubborn(value=7)", [], signed)
    assert (found == SAID[:, None]).all()
    assert forwarding.camp.tolist() == [0] * 4


def test_a_liar_speaks_for_itself_only_if_messages_are_signed() -> None:
    """On the path 0-1-2-3, trader 1 lies."""
    forwarding, found = heard("path(n=4)", "stubborn(value=7)", [1])
    assert found[1].tolist() == [7.0] * 4
    assert np.isnan(found[0, 2:]).all()  # the liar does not forward the words of trader 0
    assert found[[2, 3], [3, 2]].tolist() == [3.0, 4.0]
    assert forwarding.camp.tolist() == [0, -1, 1, 1]

    _, found = heard("path(n=4)", "stubborn(value=7)", [1], signed=False)
    assert found[0].tolist() == [1.0, 1.0, 7.0, 7.0]
    assert found[3].tolist() == [7.0, 4.0, 4.0, 4.0]


@pytest.mark.parametrize("signed", [True, False])
def test_honest_traders_need_another_path_if_a_liar_is_silent(signed: bool) -> None:
    _, found = heard("ring(n=4)", "silent", [1], signed)
    assert np.isnan(found[1]).all()
    assert (found[[0, 2, 3]] == SAID[[0, 2, 3], None]).all()


def test_lies_outside_the_credible_range_count_as_its_ends() -> None:
    assert heard("complete(n=4)", "stubborn(value=70)", [0])[1][0].tolist() == [9.0] * 4


def test_liars_that_lie_only_about_deals_forward_the_truth() -> None:
    forwarding, found = heard("path(n=4)", "breach", [1], signed=False)
    assert (found == SAID[:, None]).all()
    assert len(forwarding.liars) == 0


class Marking(Conduct):
    """Quote a number whose digits show the speaker and the listener."""

    def quote(self, view: Any) -> Any:
        return 100 * view.own + 10 * view.listener


@pytest.mark.parametrize("signed", [True, False])
@pytest.mark.parametrize(("liars", "camps"), [([1], 1), ([6], 1), ([0, 5], 2), ([2, 4], 2), ([0, 1, 3], 3)])
def test_who_hears_whom_on_a_ring_with_a_tail(liars: list[int], camps: int, signed: bool) -> None:
    graph = nx.cycle_graph(5)  # all shortest paths are unique
    nx.add_path(graph, [0, 5, 6])
    said, rng = np.arange(1.0, 8), np.random.default_rng(1)
    forwarding = Forwarding(network(graph), np.array(liars), Marking(), (0, 999), rng, signed)
    expected = np.full((7, 7), np.nan)
    for speaker, listener in np.ndindex(7, 7):
        forwarders = [node for node in nx.shortest_path(graph, speaker, listener)[1:-1] if node in liars]
        source = forwarders[-1] if forwarders and not signed else speaker
        honest = graph.subgraph(set(graph) - set(liars) | {speaker})
        if not signed or listener in liars or nx.has_path(honest, speaker, listener):
            expected[speaker, listener] = (
                100 * said[source] + 10 * said[listener] if source in liars else said[source]
            )
    np.testing.assert_array_equal(forwarding.heard(1, said, said), expected)
    assert (forwarding.camp[liars] == -1).all()
    assert (set(forwarding.camp), forwarding.copies) == ({*range(-1, camps)}, 2 * 7)
