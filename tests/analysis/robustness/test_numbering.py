"""Summaries name the roles that follow the node numbers, and `robustness` tries other numbers."""

import re

import networkx as nx
import pandas as pd
import pytest
from accord import sweep
from accord.analysis.reports.assumptions import describe_assumptions
from accord.analysis.robustness.original import Original
from accord.analysis.robustness.variants import build_variants, can_test_assumptions

pytestmark = [pytest.mark.quick, pytest.mark.filterwarnings("ignore::accord.core.cautions.SettingWarning")]

BLUFFING_HUB = {"traitors": 1, "conduct": "bluff(share=0.6)", "placement": "highest-degree"}
TRADE = {**BLUFFING_HUB, "domain": "trade(value=80, cost=30, high=100, steps=100)", "deadline": 20}
ONE_FRIEND_EACH = nx.DiGraph([(0, 1), (1, 0), (2, 0), (3, 0)])


@pytest.mark.parametrize(
    ("model", "factors", "role", "is_shuffled"),
    [
        ("negotiation", TRADE, "buys", True),
        ("negotiation", BLUFFING_HUB, "opens", True),
        ("negotiation", {**TRADE, "network": ONE_FRIEND_EACH}, "buys", True),
        ("negotiation", {**TRADE, "placement": "random"}, "buys", False),
        ("negotiation", {**TRADE, "tactics": "{0: micro}"}, "buys", False),
        ("negotiation", {**TRADE, "roles": "{0: seller, '*': buyer}"}, "", False),
        ("negotiation", {**BLUFFING_HUB, "capacity": 3}, "", False),
        ("negotiation", {**BLUFFING_HUB, "capacity": 4}, "opens", True),
        ("generals", {}, "sends", True),
        ("generals", {"protocol": "two-phase-commit"}, "leads", True),
        ("generals", {"protocol": "flood-set"}, "", False),
        ("generals", {"network": ["ring(n=5)", "shuffled(of=wheel(n=5))"]}, "", False),
        ("generals", {"traitors": 1, "placement": "given(nodes=[2])"}, "sends", False),
        ("generals", {"channel": "loss + partition(groups=[[2]])"}, "sends", False),
        ("generals", {"parties": pd.DataFrame({"name": list("abcde")})}, "sends", False),
        ("servers", {"protocol": "pbft"}, "leads", True),
        ("servers", {"protocol": "raft"}, "leads", True),
        ("servers", {"protocol": "raft(initial_election=true)"}, "", False),
        ("treaty", {}, "proposes", True),
        ("legislature", {"recognition": "fixed", "deadline": 2}, "proposes", True),
        ("ledgers", {}, "leads", True),
        ("chain", {"attack": "selfish"}, "attacks", True),
    ],
)
def test_a_numbered_role_is_named_and_tested(model, factors, role, is_shuffled):
    result = sweep(model, {"network": "wheel(n=5)", "max_steps": 2, **factors}, seed=1, record=())
    sentence = describe_assumptions(result.runs, brief=True)[0]
    assert "".join(re.findall(r"the (?:first|earlier) node (\w+)", sentence)) == role
    assert ("draft=passable" in sentence) == (model == "treaty")

    variants = build_variants(Original(result), {}) if can_test_assumptions(result) else []
    assert any(variant.parameter == "network" for variant in variants) == is_shuffled


@pytest.mark.slow
def test_a_swept_network_is_shuffled_as_in_a_second_sweep():
    factors = {**TRADE, "network.n": 6}
    result = sweep("negotiation", factors, network=["ring", "star"], replicates=20, seed=1)
    table = result.robustness("realised_efficiency")
    assert table["alternative"].tolist() == ["network=shuffled(of=network)", "deadline=21"]
    assert "Other lies" not in str(table)

    shuffled = sweep("negotiation", factors, network="shuffled(of=star)", replicates=20, seed=1)
    assert table["after"][0] - table["before"][0] == pytest.approx(
        shuffled.runs["realised_efficiency"].mean()
    )
