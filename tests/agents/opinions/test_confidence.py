"""Confidence bounds for each party."""

import numpy as np
import pytest
from accord.core.errors import InputError
from accord.models import Averaging
from accord.models.seeds import Seed

from ...stepping import run_by_steps

pytestmark = pytest.mark.quick


def test_each_party_hears_the_opinions_within_its_own_bound() -> None:
    rule = "hegselmann-krause(epsilon=[0.1, 0.3, 1])"
    model = Averaging(network="complete(n=3)", initial=[0, 0.2, 1], rule=rule)
    model.step()
    assert model.opinions.tolist() == pytest.approx([0, 0.1, 0.4])


def test_only_the_tolerant_party_of_a_pair_moves_and_no_average_is_promised() -> None:
    model = Averaging(
        network="path(n=2)", initial=[0, 1], rule="deffuant(epsilon=[0.1, 1], meetings=1)", rng=1
    )
    model.step()
    assert model.opinions.tolist() == [0, 0.5]
    assert model.run().verdict.average == "inconclusive"


@pytest.mark.parametrize("rule", ["deffuant", "hegselmann-krause"])
def test_equal_bounds_give_the_opinions_of_a_common_bound(rule: str) -> None:
    own, common = (
        Averaging(rule={"name": rule, "epsilon": each}, max_steps=10, rng=1).run()
        for each in ([0.3] * 34, 0.3)
    )
    assert own.opinions.tolist() == common.opinions.tolist()


@pytest.mark.slow
@pytest.mark.parametrize("network", ["complete(n=8)", "erdos-renyi(n=8, p=0.5)"])
@pytest.mark.parametrize("rule", ["deffuant", "hegselmann-krause"])
def test_batches_equal_single_runs(rule: str, network: str) -> None:
    bounds = np.linspace(0.05, 0.6, 8)
    scenario = Averaging.Scenario(network=network, rule={"name": rule, "epsilon": bounds}, max_steps=30)
    seeds = [Seed(1, replicate) for replicate in range(4)]
    single = [run_by_steps(Averaging(scenario, rng=seed)).recorded().run for seed in seeds]
    assert repr([each.run for each in Averaging.run_many(scenario, seeds)]) == repr(single)


def test_each_bound_must_be_positive() -> None:
    with pytest.raises(InputError, match=r"party '1'.*greater than 0"):
        Averaging(network="path(n=2)", rule="deffuant(epsilon=[0.1, 0])")
