"""The worst of several draws: on a star nothing harms like the hub."""

import numpy as np
import pytest
from accord.core.errors import InputError
from accord.models import Averaging, Market
from accord.models.networks.network import Network
from accord.models.placements.worst import Worst
from accord.models.seeds import Seed

from ...stepping import run_by_steps

pytestmark = pytest.mark.quick

STAR = {"network": "star(n=8)", "traitors": 1, "conduct": "silent", "max_steps": 200}


def test_candidates_are_those_of_the_other_placement() -> None:
    path = Network.from_edges(3, [0, 1], [1, 2])
    assert Worst(draws=4).candidates(path, 2, np.random.default_rng(1)).shape == (4, 2)


def test_it_finds_the_hub() -> None:
    model = Averaging(**STAR, placement="worst(draws=60)", rng=1)
    assert model.traitors.tolist() == [0]
    assert model.run().verdict.agreement == "violated"
    assert Averaging(**STAR, placement="given(nodes=[3])", rng=1).run().verdict.agreement == "held"


def test_side_by_side_equals_alone() -> None:
    scenario = Averaging.Scenario(**STAR, placement="worst(draws=5)")
    seeds = [Seed(1, replicate) for replicate in range(4)]
    alone = [run_by_steps(Averaging(scenario, rng=seed)).recorded() for seed in seeds]
    assert Averaging.run_many(scenario, seeds) == alone


@pytest.mark.parametrize(("role", "nodes"), [("buyer", [0, 1, 2]), ("seller", [3, 4, 5])])
def test_it_searches_one_side_of_a_market(role: str, nodes: list[int]) -> None:
    settings = {
        "valuation": "smith(buyers=3, sellers=3)",
        "institution": "call-auction",
        "trader": "truthful",
    }
    settings |= {"periods": 1, "rng": 1}
    truthful = Market(**settings).run().gains()

    def measure_loss(placement: str) -> float:
        model = Market(**settings, traitors=1, conduct="breach", placement=placement).run()
        assert model.traitors[0] in nodes
        return float((truthful - model.gains())[model.honest].sum())

    losses = [measure_loss(f"given(nodes=[{node}])") for node in nodes]
    assert measure_loss(f"worst(of={role})") == max(losses) > min(losses)
    with pytest.raises(InputError, match="has only 3"):
        Market.Scenario(valuation=settings["valuation"], traitors=4, placement=f"worst(of={role})")
