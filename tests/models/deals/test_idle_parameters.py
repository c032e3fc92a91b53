"""A parameter of a conduct gets a warning exactly if it changes no run."""

import warnings
from typing import Any

import pytest
from accord.models import Market, Negotiation

MARKET = {"traitors": 4, "periods": 1}
TRADE = {"domain": "trade(value=80, cost=30)", "traitors": 1, "deadline": 20}


def run(model: Any, settings: dict[str, Any], conduct: str) -> tuple[list[Any], set[str]]:
    with warnings.catch_warnings(record=True) as said:
        warnings.simplefilter("always")
        gains = [model(**settings, conduct=conduct, rng=seed).run().gains().tolist() for seed in range(3)]
    return gains, {each.message.args[0].subject for each in said}


@pytest.mark.parametrize(
    ("model", "settings", "usual", "changed", "idle"),
    [
        (Market, MARKET, "extreme", "extreme(reach=0.2)", "reach"),
        (Market, MARKET, "extreme", "extreme(side=low)", ""),
        (Market, MARKET, "random", "random(reach=1)", ""),
        (Market, MARKET, "equivocating", "equivocating(reach=1)", ""),
        (Market, MARKET | {"institution": "call-auction"}, "equivocating", "equivocating(reach=1)", "reach"),
        (Negotiation, TRADE, "extreme(side=low)", "extreme(side=low, reach=5)", "reach"),
        (Negotiation, TRADE | {"network": "complete(n=4)"}, "equivocating", "equivocating(reach=1)", "reach"),
        (Negotiation, TRADE | {"network": "complete(n=5)"}, "equivocating", "equivocating(reach=1)", ""),
        (Negotiation, TRADE, "drift", "drift(rate=5)", "rate"),
        (Negotiation, TRADE, "drift", "drift(rate=-5)", ""),
    ],
)
def test_only_an_idle_parameter_gets_a_warning(
    model: Any, settings: dict[str, Any], usual: str, changed: str, idle: str
) -> None:
    before, usual_subjects = run(model, settings, usual)
    after, subjects = run(model, settings, changed)
    assert not usual_subjects
    assert (after == before, subjects) == ((True, {f"conduct.{idle}"}) if idle else (False, set()))
