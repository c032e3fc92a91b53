"""Sznajd's model: plays by hand, and the probability that an opinion wins on a ring."""

import networkx as nx
import numpy as np
import pytest
from accord.agents.opinions.rules.sznajd import Sznajd
from accord.models import Averaging
from accord.models.seeds import Seed

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("heard", "expected"), [([1, 1], 1), ([1, 0], 0), ([0, 1], 0), ([1, np.nan], 0), ([np.nan, np.nan], 0)]
)
def test_plays(heard: list[float], expected: float) -> None:
    assert Sznajd()(0, heard, [1 / 3, 1 / 3]) == expected


@pytest.mark.heavy
def test_the_minority_on_a_ring_wins_as_often_as_predicted() -> None:
    p, number = 0.35, 400
    scenario = Averaging.Scenario(
        network="ring(n=24)", rule="sznajd", initial=f"bits(p={p})", max_steps=20_000
    )
    runs = Averaging.run_many(scenario, [Seed(1, k) for k in range(number)], [])
    won = np.array([record.run["value"] for record in runs])
    expected = p**2 / (p**2 + (1 - p) ** 2)  # Slanina et al. (2008)
    # a correct model fails with a probability of 1e-4
    assert np.mean(won) == pytest.approx(expected, abs=3.9 * np.sqrt(expected * (1 - expected) / number))


def test_a_divided_pair_convinces_in_the_paper_of_2000() -> None:
    # K. Sznajd-Weron, J. Sznajd (2000): if S_i and S_(i+1) differ, S_(i-1) becomes S_(i+1), and S_(i+2) becomes S_i
    pairs = {"own": [0, 1, 0, 1], "heard": [[1, 1, 0, np.nan], [0, 0, 1, 1]]}
    assert Sznajd(divided=True)(pairs["own"], pairs["heard"], [1 / 3, 1 / 3]).tolist() == [0, 0, 1, 1]
    assert Sznajd()(pairs["own"], pairs["heard"], [1 / 3, 1 / 3]).tolist() == pairs["own"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("conduct", "expected"),
    [
        ({"0": "stubborn(value=2)", "1": "stubborn(value=2)"}, 2),
        ({"0": "stubborn(value=3)", "1": "stubborn(value=2)"}, 0),
        ({"0": "silent", "1": "stubborn(value=1)"}, 0),
    ],
)
def test_two_linked_traitors_convince_only_with_equal_lies(conduct: dict[str, str], expected: float) -> None:
    settings = {"network": "path(n=4)", "initial": "given(values=[1, 1, 0, 0])", "max_steps": 60}
    model = Averaging(rule="sznajd", conduct=conduct, rng=1, **settings).run()
    assert model.opinions[2:].tolist() == [expected, expected]


@pytest.mark.slow
@pytest.mark.parametrize("network", ["ring(n=9)", "random-regular(n=10, d=3)"])
def test_pairs_of_traitors_lie_alike_in_a_batch(network: str) -> None:
    scenario = Averaging.Scenario(
        network=network, rule="sznajd", initial="bits", traitors=5, conduct="equivocating", max_steps=8
    )
    seeds = [Seed(1, replicate) for replicate in range(4)]
    singles = [record for seed in seeds for record in Averaging.run_many(scenario, [seed], ["parties"])]
    assert list(Averaging.run_many(scenario, seeds, ["parties"])) == singles


@pytest.mark.parametrize(
    ("divided", "directed", "traitors", "warns"),
    [(True, True, 1, True), (False, True, 1, False), (True, False, 1, False), (True, True, 0, False)],
)
def test_divided_pairs_with_traitors_on_directed_networks_cause_a_caution(
    divided: bool, directed: bool, traitors: int, warns: bool
) -> None:
    path = nx.path_graph(3, create_using=nx.DiGraph if directed else nx.Graph)
    scenario = Averaging.Scenario(network=path, rule=Sznajd(divided=divided), traitors=traitors)
    assert any("through a traitor" in sentence for sentence in scenario.cautions()) is warns
