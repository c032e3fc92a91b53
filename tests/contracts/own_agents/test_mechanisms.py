"""Each built-in mechanism, written as a `Server` and as a `Mechanism`, meets the same adversary as the original."""

import accord
import numpy as np
import pytest
from accord.models import PriceLedger

from ...own_mechanisms import COPIES

NETWORKS = {
    "dense": {"network": "complete(n=9)"},
    "sparse": {"network": "watts-strogatz(n=12, k=4, p=0.3)"},
    "lossy": {"network": "watts-strogatz(n=12, k=4, p=0.3)", "channel": "loss(p=0.3)"},
    "resent": {"network": "ring(n=9)", "channel": "loss(p=0.4)", "resends": 2},
}
TRAITORS = [
    {"traitors": 0},
    {"traitors": 3, "placement": "random"},
    {"traitors": 2, "placement": "witnesses"},
    {"traitors": 4, "placement": "witnesses"},
]
ATTACKS = [*PriceLedger.Scenario.standard_attacks, "misreport(factor=1.5)"]


def summarise_run(model):
    outcome = model.outcome()
    judgements = [model.verdict[name] for name in ("validity", "termination", "agreement")]
    return [(judgement.status, judgement.vacuous) for judgement in judgements], outcome["rounds"]


def compare_runs(built_in, seed, **settings):
    original, *copies = (
        PriceLedger(mechanism=mechanism, pairs=1, witnesses=5, **settings, rng=seed).run()
        for mechanism in (built_in, *COPIES[built_in])
    )
    for copy in copies:
        where = f"{copy.scenario.mechanism} with {settings} and seed {seed}"
        np.testing.assert_allclose(copy.audit.recorded, original.audit.recorded, rtol=1e-4, err_msg=where)
        assert summarise_run(copy) == summarise_run(original), where

        surplus = copy.outcome()["messages"] - original.outcome()["messages"]
        if waits_for_lost_lies(copy, original):
            assert surplus >= 0, where
        else:
            assert surplus == 0, where


def waits_for_lost_lies(copy, original):
    """The manual states this difference: a `Mechanism` might revise a complete ledger, so its run goes on."""
    is_mechanism = copy.scenario.mechanism in COPIES[str(original.scenario.mechanism)][1:]
    is_complete = not original.audit.is_missing.any()
    return (
        is_mechanism and is_complete and "loss" in str(copy.scenario.channel) and copy.clock > original.clock
    )


def compare_under_attacks(built_in, network, seeds):
    for seed, traitors in zip(seeds, TRAITORS, strict=True):
        for conduct in [{"conduct": attack} for attack in ATTACKS] if traitors["traitors"] else [{}]:
            compare_runs(built_in, seed, **NETWORKS[network], **traitors, **conduct)


def test_every_built_in_mechanism_has_its_copies():
    assert {*COPIES} == {*accord.agents.mechanisms.mechanisms}


@pytest.mark.parametrize("network", NETWORKS)
@pytest.mark.parametrize("built_in", COPIES)
def test_copies_give_the_runs_of_the_built_in_mechanism(built_in, network):
    compare_under_attacks(built_in, network, range(4))


@pytest.mark.heavy
@pytest.mark.parametrize("network", NETWORKS)
@pytest.mark.parametrize("built_in", COPIES)
def test_copies_give_the_same_runs_with_many_seeds(built_in, network):
    for first in range(4, 24, 4):
        compare_under_attacks(built_in, network, range(first, first + 4))


@pytest.mark.parametrize("conduct", ["forging", "equivocating", "misreport(factor=1.5)"])
@pytest.mark.parametrize("built_in", COPIES)
def test_copies_spread_a_price_like_the_built_in_mechanism(built_in, conduct):
    def spread_price(mechanism):
        town = accord.Society(**NETWORKS["sparse"], traitors=3, placement="first", conduct=conduct, rng=2)
        entries = town.spread(30, town.at[:5], mechanism, prices=(0, 100))
        return np.array([*entries.values()], dtype=float)

    for copy in COPIES[built_in]:
        np.testing.assert_allclose(spread_price(copy), spread_price(built_in), rtol=1e-3)
