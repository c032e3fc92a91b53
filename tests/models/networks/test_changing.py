"""Opinions on networks whose links change or have delays."""

from typing import Any

import numpy as np
import pytest
from accord.core.errors import InputError
from accord.models import Averaging, Exchange, Generals
from accord.models.seeds import Seed

from ...stepping import run_by_steps

NETWORKS = [
    "failing(of=karate, p=0.3)",
    "switching(of=karate, parts=3)",
    "adaptive(of=karate)",
    "delayed(of=karate)",
]


@pytest.mark.heavy_except(
    "deffuant-2-adaptive(of=karate)",
    "linear-0-delayed(of=karate)",
    "momentum-0-failing(of=karate, p=0.3)",
    "push-sum-2-switching(of=karate, parts=3)",
)
@pytest.mark.parametrize("network", NETWORKS)
@pytest.mark.parametrize(
    ("rule", "traitors"), [("linear", 0), ("w-msr", 2), ("momentum", 0), ("deffuant", 2), ("push-sum", 2)]
)
def test_many_runs_are_single_runs_with_every_kind_of_rule(network: str, rule: str, traitors: int) -> None:
    scenario = Averaging.Scenario(
        network=network, rule=rule, traitors=traitors, conduct="random", max_steps=12
    )
    seeds, record = [Seed(1, k) for k in range(3)], ["steps", "trajectories"]
    alone = [run_by_steps(Averaging(scenario, rng=seed, record=record)).recorded() for seed in seeds]
    assert Averaging.run_many(scenario, seeds, record) == alone
    assert alone[0].run["steps"] > 1


@pytest.mark.parametrize(
    "network", ["failing(p=0)", "switching(parts=1)", "adaptive(p=0)", "delayed(high=0)"]
)
def test_links_that_never_change_make_no_difference(network: str) -> None:
    settings: dict[str, Any] = {"max_steps": 30, "traitors": 1, "rng": 1}
    changing, constant = (Averaging(network=each, **settings).run() for each in (network, "karate"))
    assert np.array_equal(changing.opinions, constant.opinions)
    assert changing.outcome() == constant.outcome()


@pytest.mark.parametrize("network", NETWORKS[:3])
def test_averaging_still_finds_the_average(network: str) -> None:
    model = Averaging(network=network.replace("karate)", "karate, epsilon=2)"), max_steps=5000, rng=1)
    mean = model.opinions.mean()
    assert model.run().verdict.agreement == model.verdict.average == "held"
    assert model.recorded().run["value"] == pytest.approx(mean, abs=1e-12)


def test_a_rule_must_be_able_to_compute_its_weights_again() -> None:
    with pytest.raises(InputError, match="weights=fastest do not work if links change"):
        Averaging(network="failing(of=ring)", weights="fastest", rng=1)


@pytest.mark.parametrize("model", [Generals, Exchange])
def test_models_without_opinion_rules_refuse_changing_links(model: Any) -> None:
    with pytest.raises(InputError, match=r'work only in averaging and vectors; use network="ring'):
        model(network="failing(of=ring(n=5))", rng=1)
