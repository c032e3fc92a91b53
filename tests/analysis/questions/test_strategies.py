"""The space of strategies follows from the fields of the conducts."""

from typing import Any

import pytest
from accord.analysis.questions.strategies import Strategies
from accord.core.errors import InputError
from accord.models import Averaging, Generals, Market, Negotiation, PriceLedger

TRAITOR = {"traitors": 1}


def strategies(model: Any = Averaging, **factors: Any) -> Strategies:
    return Strategies.of(model, {**TRAITOR, **factors})


@pytest.mark.parametrize("model", [Averaging, Generals, Negotiation, Market])
def test_each_conduct_of_the_catalogue_is_a_strategy_with_default_parameters(model: Any) -> None:
    space = strategies(
        model, **({"rival_offers": "told", "capacity": 1, "domain": "pie"} if model is Negotiation else {})
    )
    names = set(model.Scenario.choices("conduct")) - {"honest", "language-model"}  # the user must name it
    names -= {"slander"}  # it needs a reputation system
    if "channel" not in model.Scenario.model_fields:
        names -= {"crash"}  # silence stands for it
    assert {str(each["conduct"]) for each in space.defaults} == set(space.candidates) == names
    for each in space.defaults:
        space.check(each)


def test_traitors_choose_different_nodes_and_hubs_come_first(first: Any, last: Any) -> None:
    space = Strategies.of(Averaging, {"network": "star(n=6)", "traitors": 3, "conduct": "silent"})
    assert space.suggest(first)["placement"].nodes == (0, 1, 2)
    assert space.suggest(last)["placement"].nodes == (3, 4, 5)


def test_on_random_networks_traitors_choose_a_placement_of_the_catalogue(first: Any) -> None:
    space = strategies(network="erdos-renyi(n=9, p=0.5)")
    assert space.suggest(first)["placement"] == "random"
    assert first.asked["placement"] == ["random", "first", "highest-degree", "last"]


def test_traitors_choose_among_levels_that_the_user_gives(last: Any) -> None:
    space = strategies(Generals, scheduler=["earliest", "rushing"], conduct="silent + silent")
    assert space.suggest(last)["scheduler"] == "rushing"
    assert "scheduler" not in space.settings


@pytest.mark.parametrize(
    ("factors", "message"),
    [
        ({"traitors": 0}, "use traitors=1 or more"),
        ({}, "use traitors=1 or more"),
        ({"traitors": [1, 2]}, "traitors has 2 levels"),
        ({**TRAITOR, "conduct": "honest"}, "add another conduct"),
        ({**TRAITOR, "conduct": "forging"}, "forging quotes no opinions"),
        ({**TRAITOR, "conduct": "extreme(reach=5..2)"}, "the smaller one first"),
        ({**TRAITOR, "conduct": "extreme(reach=-1..2)"}, "must be at least 0"),
        ({**TRAITOR, "network": "rong"}, "did you mean 'ring'"),
    ],
)
def test_invalid_factors(factors: dict[str, Any], message: str) -> None:
    with pytest.raises(InputError, match=message):
        Strategies.of(Averaging, factors)


@pytest.mark.parametrize(
    ("model", "conduct", "proposed"),
    [
        (Averaging, "crash", "crash(at=10)"),
        (Market, "crash(at=0..50)", "crash(at=50)"),
        (Negotiation, "bluff(share=0.5) + crash", "bluff(share=0.5) + crash(at=10)"),
        (PriceLedger, "crash", "crash(at=10, stagger=10)"),
        (PriceLedger, "replaying", "replaying"),
    ],
)
def test_named_conduct_varies_only_parameters_that_the_model_accepts(
    model: Any, conduct: str, proposed: str, last: Any
) -> None:
    deals = {"pairs": 2} if model is PriceLedger else {}
    space = strategies(model, conduct=conduct, **deals)
    strategy = space.suggest(last)
    assert space.check(strategy) == space.check(strategy | {"conduct": proposed})
