"""Compiled loops compute the same as numpy, to the last bit."""

import networkx as nx
import numpy as np
import pytest
from accord.agents.conducts import conducts
from accord.agents.opinions.rules import Coordinates, Rule, rules
from accord.core.compiled import is_fast
from accord.models.networks.network import Network
from accord.models.networks.schemes import schemes
from accord.models.opinions.engine import Opinions
from accord.models.opinions.setup import Setting

pytestmark = pytest.mark.skipif(not is_fast(), reason="numba is not available")

COMPILED = [
    rules.choose(name).facing(2)
    for name in rules
    if (rules[name].is_linear or rules[name].form_for_one_party())
    and rules[name].coordinates is not Coordinates.TOGETHER
]
KARATE = Network.from_networkx(nx.Graph(nx.karate_club_graph().edges))


def random_network(seed: int) -> Network:
    # some parties have no neighbours
    return Network.from_networkx(nx.gnp_random_graph(40, 0.05 + 0.1 * seed, seed=seed))


def setting(network: Network, seed: int, traitors: int) -> Setting:
    rng = np.random.default_rng(seed)
    matrix = schemes.choose("metropolis").matrix(network)
    nodes = rng.permutation(network.n)[:traitors]
    luck, chance = np.random.default_rng(100 + seed), np.random.default_rng(200 + seed)
    return Setting(network, matrix, rng.random(network.n), nodes, luck, chance)


def use_loops(monkeypatch: pytest.MonkeyPatch, yes: bool) -> None:
    monkeypatch.setattr("accord.models.opinions.engine.is_worthwhile", lambda *_: yes)


@pytest.mark.parametrize("rule", COMPILED, ids=str)
@pytest.mark.parametrize("conduct", ["random", "silent"])
@pytest.mark.parametrize("shared", [True, False], ids=["one network", "networks of their own"])
def test_compiled_loops_compute_the_same_to_the_last_bit(
    rule: Rule, conduct: str, shared: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    most = 0 if rule.is_random() else 4  # meetings with traitors have no compiled loop

    def final(loops: bool) -> list[np.ndarray]:
        use_loops(monkeypatch, loops)
        begun = [
            setting(KARATE if shared else random_network(run), run, run % (most + 1)) for run in range(4)
        ]
        engine = Opinions(begun, rule, conducts.choose(conduct))
        for clock in range(1, 9):
            engine.step(clock)
        return [engine.now, engine.sent]

    assert all(np.array_equal(one, two) for one, two in zip(final(True), final(False), strict=True))


@pytest.mark.parametrize("n", [1023, 1024, 1600])
def test_statistics_of_large_networks_are_the_same_to_the_last_bit(
    n: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    ring, found = Network.from_edges(n, range(n), [*range(1, n), 0]), []
    for loops in (False, True):
        use_loops(monkeypatch, loops)
        begun = [setting(ring, run, 3 * run) for run in range(3)]
        begun[1].opinions[5] = np.nan
        engine = Opinions(begun, rules.choose("linear"), conducts.choose("silent"))
        engine.step(1)
        found.append(engine.measures)
    assert np.array_equal(*found, equal_nan=True)
    assert np.isnan(found[0]).any()
