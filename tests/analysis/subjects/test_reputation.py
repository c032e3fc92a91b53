"""Reputation in markets: the proven bounds, and the names of the rules."""

from math import nan

import numpy as np
import pandas as pd
import pytest
from accord.agents.reputation.rules.accusers import Accusers
from accord.analysis.subjects.reputation import reputation_bounds, rule_names
from accord.experiments import sweep
from accord.models.market.valuations import valuations

MARKET = {
    "valuation": "uniform(buyers=4, sellers=4)",
    "network": "complete(n=8)",
    "institution": "call-auction(price_rule=pairs)",
    "traitors": 2,
    "conduct": "breach(lure=true)",
}


def test_only_runs_that_meet_the_assumptions_have_bounds():
    rules = ["accusers(q=2, quota=1)", "accusers(record=false)", "accusers(forget=3)", "own", "none"]
    found = reputation_bounds.of(sweep("market", {**MARKET, "reputation": rules}, seed=1).runs)
    np.testing.assert_equal(found.tolist(), [(1, 12), *[(nan, nan)] * 4])


def test_the_bounds_count_the_names_and_accidents_of_each_run():
    settings = {"conduct": "breach(lure=true, rename=0)", "reputation": "accusers(quota=1)", "accidents": 0.3}
    runs = sweep("market", MARKET | settings, replicates=4, seed=1).runs
    assert (runs["traitor_names"] > 2).all()
    banned = [each.banned for each in reputation_bounds.of(runs)]
    assert banned == ((runs["traitor_names"] + runs["mishaps"]) // 3).tolist()


@pytest.mark.parametrize("valuation", ["uniform(units=2)", "shocks([uniform, uniform(units=2)])"])
def test_several_units_in_any_period_have_no_bounds(valuation):
    assert np.isnan(reputation_bounds(valuations.choose(valuation), Accusers(), 1, 0)).all()


def test_runs_without_the_columns_have_no_bounds():
    runs = sweep("market", {**MARKET, "reputation": "accusers"}, seed=1).runs
    for lacking in (runs.drop(columns=["traitor_names", "mishaps"]), runs.assign(mishaps=nan)):
        assert np.isnan(reputation_bounds.of(lacking).tolist()).all()


def test_a_name_has_every_parameter_and_escrow() -> None:
    rules = ["none", "own", "accusers(q=1, quota=1, record=false)", "accusers(quota=none, forget=9)"]
    runs = pd.DataFrame({"model": "market", "reputation": rules, "escrow": [False, True, False, False]})
    assert rule_names(runs) == [
        "No memory",
        "Own experience, with escrow",
        "Ban by 1 accuser, 1 accusation each, no record",
        "Ban by 3 accusers, no limit, forgotten after 9 periods",
    ]
