"""The averaging model against known answers.

Rates are those of the reference graphs of Boyd (ICM 2006), Xiao and Boyd (2004), recomputed by an interior-point solver
to 1e-10; robustness as in LeBlanc et al. (2013).
"""

from pathlib import Path
from typing import Any, ClassVar

import networkx as nx
import numpy as np
import pytest
from accord.agents.negotiator import Negotiator
from accord.agents.traitor import Traitor
from accord.analysis.browser.address import Address
from accord.core.errors import InputError
from accord.models import Averaging
from accord.models.seeds import Seed

from ...stepping import run_by_steps

pytestmark = pytest.mark.quick

# measured contraction of a long run, against the published spectral rate
RATES = [
    ("petersen", "best-constant", 0.428571),
    ("petersen", "metropolis", 0.5),
    ("petersen", "metropolis(plus_one=False)", 0.666667),
    ("petersen", "fastest", 0.428571),
    ("karate", "best-constant", 0.949635),
    ("karate", "max-degree", 0.973971),
    ("karate", "max-degree(plus_one=False)", 0.972440),
    ("karate", "metropolis", 0.968764),
    ("karate", "metropolis(plus_one=False)", 0.966497),
    ("karate", "fastest", 0.924589),
    ("karate", "fastest(nonnegative=True)", 0.953552),
    ("karate", "best-condition(nonnegative=True)", 0.925028),
    ("boyd-8", "best-constant", 0.711858),
    ("boyd-8", "max-degree(plus_one=False)", 0.779254),
    ("boyd-8", "metropolis(plus_one=False)", 0.774303),
    ("boyd-8", "fastest", 0.643331),
    ("boyd-8", "fastest(nonnegative=True)", 0.680961),
    ("boyd-8", "best-condition", 0.643331),
    ("boyd-8", "constant(alpha=0.2)", 0.779254),  # 1 - 0.2 lambda_2, lambda_2 = 1.103729
]


@pytest.mark.heavy_except("boyd-8-fastest-0.643331")
@pytest.mark.slow
@pytest.mark.parametrize(("network", "weights", "rate"), RATES)
def test_a_long_run_contracts_by_the_published_rate(network: str, weights: str, rate: float) -> None:
    model = Averaging(network=network, weights=weights, tolerance=1e-13, max_steps=5000, rng=1).run()
    disagreement = model.recorded().steps["disagreement"]
    # far from the start, where the slowest mode is left, and above the floor of rounding
    tail = np.flatnonzero((disagreement < 1e-9) & (disagreement > 1e-12))
    steps = tail[-1] - tail[0]
    measured = (disagreement[tail[-1]] / disagreement[tail[0]]) ** (1 / steps)
    assert steps > 6
    assert measured == pytest.approx(rate, abs=1e-3)
    assert model.recorded().run["mean_error"] < 1e-12


def test_the_average_is_agreed_on_to_1e_12() -> None:
    model = Averaging(network="karate", weights="best-constant", tolerance=1e-13, max_steps=5000, rng=3)
    average = model.opinions.mean()
    model.run()
    assert np.abs(model.opinions - average).max() < 1e-12


def test_friends_of_the_busiest_count_for_more_under_uniform_weights() -> None:
    # W = D^-1 (A + I): the limit is the mean weighted by 1 + degree
    model = Averaging(network="star(n=5)", weights="uniform", tolerance=1e-12, max_steps=5000, rng=1)
    limit = np.average(model.opinions, weights=1 + model.network.degrees)
    assert np.allclose(model.run().opinions, limit, atol=1e-10)
    assert model.verdict.average == "inconclusive"


@pytest.mark.heavy_except(
    "0-circulant(n=8, offsets=[1, 2, 3])",
    "1-circulant(n=8, offsets=[1, 2])",
    "2-complete(n=4)",
    "3-complete(n=5)",
)
@pytest.mark.slow
@pytest.mark.parametrize(
    "network",
    [
        "complete(n=4)",
        "complete(n=5)",
        "complete(n=7)",
        "circulant(n=8, offsets=[1, 2])",
        "circulant(n=8, offsets=[1, 2, 3])",
    ],
)
@pytest.mark.parametrize("seed", range(5))
def test_w_msr_agrees_inside_the_hull_on_robust_networks(network: str, seed: int) -> None:
    # all of them (2, 2)-robust; the malicious node of LeBlanc et al. (2013) quotes 100 sin k + k
    model = Averaging(
        network=network,
        rule="w-msr(f=1)",
        weights="uniform",
        traitors=1,
        placement="highest-degree",
        conduct="drift(rate=1, swing=100)",
        tolerance=4e-15,
        max_steps=2000,
        rng=seed,
    ).run()
    honest = np.delete(model.opinions, model.traitors)
    assert np.ptp(honest) <= 4e-15
    assert model.verdict.agreement == model.verdict.validity == "held"


def test_w_msr_stays_put_on_opposite_faces_of_the_cube() -> None:
    # the cube is 3-connected and yet only 1-robust: with F = 1 its two faces never hear each other
    model = Averaging(
        network="hypercube(d=3)", rule="w-msr(f=1)", initial="given(values=[0,0,0,0,1,1,1,1])", rng=1
    )
    first = model.opinions.copy()
    model.run()
    assert np.array_equal(model.opinions, first)
    assert model.verdict.agreement == "violated"
    assert model.verdict["validity"].vacuous


@pytest.mark.slow
def test_linear_averaging_follows_the_same_traitor_anywhere() -> None:
    model = Averaging(
        network="complete(n=5)", traitors=1, conduct="drift(rate=1, swing=100)", max_steps=300, rng=1
    ).run()
    assert model.verdict.validity == "violated"
    assert model.recorded().run["final_mean"] > 50


def test_parties_hold_the_opinions_and_know_their_neighbours() -> None:
    model = Averaging(network="florentine-families", traitors=2, placement="given(nodes=[Medici, 3])", rng=1)
    parties = list(model.agents)
    assert [party.node for party in parties] == list(range(15))
    medici = next(party for party in parties if party.label == "Medici")
    assert isinstance(medici, Traitor)
    assert sum(isinstance(party, Negotiator) for party in parties) == 13
    assert {party.label for party in medici.neighbours} >= {"Albizzi", "Salviati", "Ridolfi"}
    assert [party.opinion for party in parties] == model.opinions.tolist()
    parties[0].opinion = 7.0
    assert model.opinions[0] == 7.0
    model.step()
    assert [party.opinion for party in parties] == model.opinions.tolist()
    assert set(medici.quotes) == {p.node for p in medici.neighbours if isinstance(p, Negotiator)}
    assert "Medici" in repr(medici)


def test_weights_of_a_users_network_count() -> None:
    graph = nx.Graph()
    graph.add_edge("a", "b", weight=3.0)
    graph.add_edge("b", "c", weight=1.0)
    model = Averaging(network=graph, weights="constant(alpha=0.1)", initial="given(values=[1, 0, 0])", rng=1)
    model.step()
    assert model.opinions == pytest.approx([0.7, 0.3, 0.0])


def test_a_replicate_has_equal_random_numbers_at_every_point() -> None:
    one = Averaging(network="watts-strogatz", traitors=1, rng=1, replicate=3)
    two = Averaging(network="watts-strogatz", traitors=4, rule="median", conduct="random", rng=1, replicate=3)
    assert one.network == two.network
    assert np.array_equal(one.opinions, two.opinions)
    assert set(one.traitors) < set(two.traitors)
    assert Averaging(network="watts-strogatz", rng=1, replicate=4).network != one.network


@pytest.mark.parametrize(
    ("parameters", "message"),
    [
        ({"network": "karat"}, "unknown network 'karat'; did you mean 'karate'"),
        ({"rule": "w-msr(f=-1)"}, "rule: w-msr: f=-1 must be at least 0"),
        (
            {"traitors": 33},
            "traitors=33, but karate has 34 nodes and agreement needs two honest parties; use traitors <= 32",
        ),
        ({"network": "erdos-renyi(n=10, p=0.9)", "traitors": 9}, "use traitors <= 8"),
        ({"tolerance": 0}, "tolerance=0 must be greater than 0"),
        ({"tolerance": float("nan")}, "tolerance=nan"),
        ({"max_steps": 0}, "max_steps=0 must be at least 1"),
        (
            {"weights": "constant(alpha=0.2)"},
            "alpha=0.2 on karate: averaging converges only if alpha < 2/lambda_n = 0.110274",
        ),
        ({"weights": "constant"}, "alpha is missing; give alpha="),
        ({"network": nx.Graph([(0, 1), (2, 3)])}, "2 components"),
        ({"network": "no/such/file.csv"}, "no/such/file.csv"),
        ({"network.k": 4}, "unknown karate parameter 'k'"),
        ({"networks.k": 4}, "unknown averaging parameter 'networks'"),
    ],
)
def test_bad_input_is_told_before_anything_runs(parameters: dict[str, Any], message: str) -> None:
    with pytest.raises(InputError) as caught:
        Averaging.Scenario(**parameters)
    assert message in str(caught.value)
    assert "\n" not in str(caught.value)


def test_a_list_of_opinions_must_fit_the_network() -> None:
    with pytest.raises(InputError, match="initial: the list has 2 opinions, but karate has 34 nodes"):
        Averaging(initial="given(values=[0, 1])", rng=1)


class Impatient(Averaging):
    """A subclass whose runs end after one step. `run_many` must respect this."""

    outcomes: ClassVar[dict[str, Any]] = Averaging.outcomes

    def advance(self) -> None:
        super().advance()
        self.running = False


def test_a_subclass_that_changes_a_step_changes_many_runs_too() -> None:
    scenario = Impatient.Scenario(network="petersen")
    assert [record.run["steps"] for record in Impatient.run_many(scenario, [Seed(1), Seed(2)])] == [1, 1]


def test_networks_of_unlike_sizes_can_run_together() -> None:
    scenario = Averaging.Scenario(network="erdos-renyi(n=30, p=0.08, connected=giant)", max_steps=40)
    seeds = [Seed(1, replicate) for replicate in range(6)]
    records = Averaging.run_many(scenario, seeds)
    assert len({record.run["nodes"] for record in records}) > 1
    assert records == [run_by_steps(Averaging(scenario, rng=seed)).recorded() for seed in seeds]


# directed networks

CHAIN = nx.DiGraph([(0, 1), (1, 2), (2, 0), (2, 3)])  # nobody hears party 3


def test_parties_hear_the_sources_of_their_arcs() -> None:
    model = Averaging(network=CHAIN, initial="given(values=[1, 2, 3, 99])", rng=1).run()
    assert str(model.scenario.weights) == "uniform"
    assert model.outcome()["edges"] == 4
    assert model.outcome()["value"] == pytest.approx(2, abs=1e-6)
    assert model.verdict["average"].status == "inconclusive"


def test_balanced_weights_conserve_the_average() -> None:
    verdict = Averaging(network=nx.DiGraph([(0, 1), (1, 2), (2, 0)]), rng=1).run().verdict
    assert verdict["average"].status == "held"


def test_a_scheme_for_undirected_networks_treats_arcs_as_edges_and_says_so() -> None:
    model = Averaging(network=CHAIN, weights="metropolis", rng=1).run()
    same = Averaging(network=nx.Graph(CHAIN), rng=1).run()
    assert not model.network.directed
    assert "weights=metropolis need an undirected network" in model.network.notes[-1]
    assert np.array_equal(model.opinions, same.opinions)
    assert str(Averaging.Scenario(network=CHAIN).but(network="karate").weights) == "metropolis"


@pytest.mark.parametrize("rule", ["linear", "w-msr", "median", "trimmed-mean"])
@pytest.mark.slow
def test_arcs_in_both_directions_are_edges(rule: str) -> None:
    parameters = {"rule": rule, "weights": "uniform", "traitors": 2, "conduct": "extreme", "max_steps": 50}
    directed, undirected = (
        Averaging(network=nx.complete_graph(7, kind), rng=4, **parameters).run()
        for kind in (nx.DiGraph, nx.Graph)
    )
    assert np.array_equal(directed.opinions, undirected.opinions)
    assert directed.outcome()["messages"] == undirected.outcome()["messages"]


@pytest.mark.parametrize("rule", ["linear", "w-msr"])
@pytest.mark.slow
def test_only_parties_that_hear_a_traitor_are_affected(rule: str) -> None:
    star = nx.DiGraph([(0, 1), (1, 0), (0, 2), (2, 0), (1, 2), (2, 1), (0, 3), (1, 3), (2, 3), (3, 4)])
    model = Averaging(
        network=star, rule=rule, traitors=1, placement="given(nodes=[3])", conduct="stubborn(value=50)", rng=1
    )
    model.step()
    assert model.quotes(3) == {4: 50}
    assert model.run().opinions[:3].max() <= 1


@pytest.mark.parametrize("weights", ["uniform", "metropolis", "best-constant"])
def test_the_text_form_restores_defaults_that_depend_on_the_network(weights: str, tmp_path: Path) -> None:
    nx.write_graphml(CHAIN, tmp_path / "chain.graphml")
    scenario = Averaging.Scenario(network=str(tmp_path / "chain.graphml"), weights=weights)
    assert ("weights=" in str(scenario)) == (weights != "uniform")
    address = Address.of("averaging", scenario)
    assert Address.read(str(address)).scenario(Averaging) == scenario
