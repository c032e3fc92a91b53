"""Every model with a network and traitors runs on five topologies of one size, with several numbers of traitors."""

import accord
import pytest
from accord.models import models

TOPOLOGIES = ["complete", "ring", "grid", "small-world", "scale-free"]
SIZE = 6
SIX_TRADERS = {"valuation": "uniform(buyers=3, sellers=3)", "periods": 1}
UNITS = [[0.01 * place, 8, 100, 10, 200] for place in range(1, 7)]
NEEDS = {
    "dispatch": {"case": f"given(units={UNITS}, demand=600)"},
    "market": SIX_TRADERS,
    "negotiation": {"conduct": "bluff"},
    "settlement": SIX_TRADERS,
    "treaty": {"domain": "random(parties=6)"},
}
MODELS = [name for name in models if {"network", "traitors"} <= models[name].Scenario.model_fields.keys()]


@pytest.mark.parametrize("name", MODELS)
def test_numbers_of_traitors_can_be_swept_over_topologies_of_one_size(name):
    fields = models[name].Scenario.model_fields
    factors = {"network": TOPOLOGIES, "network.n": SIZE, "traitors": [0, 1, 2], "max_steps": 60}
    factors |= {flag: True for flag in ("relay", "allow_below_bound") if flag in fields}
    factors |= {"commands": 1} if "commands" in fields else {}
    runs = accord.sweep(name, factors | NEEDS.get(name, {}), seed=1, workers=1, record=()).runs
    assert runs["status"].eq("ok").all()
    assert runs["nodes"].tolist() == [SIZE] * 15
    if "edges" in runs:
        assert runs.groupby("network", observed=True, sort=False)["edges"].first().tolist()[:3] == [15, 6, 7]
    assert runs["traitor_nodes"].fillna("").str.split().str.len().eq(runs["traitors"]).all()
    if "covered" in runs:
        assert runs.loc[runs["covered"], "witnesses"].fillna("").eq("").all()
