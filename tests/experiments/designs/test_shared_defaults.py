"""Comparisons keep one protocol and one trader, although their defaults follow the conduct and the institution."""

import accord
import pytest
from accord.agents import InputError
from accord.analysis.browser.controls import changed, with_needs
from accord.analysis.questions.strategies import Strategies
from accord.analysis.robustness.original import Original
from accord.analysis.robustness.variants import build_variants
from accord.experiments.plans.planning import build_plan
from accord.models import Market, Servers


def list_protocols(factors, **options):
    plan = build_plan("servers", factors, 1, 0, (), **options)
    return {str(plan.scenario(point).protocol) for point in range(len(plan.design))}


@pytest.mark.parametrize(
    ("factors", "options", "protocol"),
    [
        ({"traitors": [0, 1, 2]}, {}, "pbft"),
        ({"traitors": [0, 1, 2], "conduct": ["crash", "silent"]}, {}, "raft"),
        ({"traitors": [0, 1], "conduct": "byzantine"}, {}, "pbft"),
        ({"traitors": 1, "conduct": ["byzantine", "honest", "stale"]}, {}, "pbft"),
        ({"traitors": 1}, {"control": {"conduct": "honest"}}, "pbft"),
        ({"traitors": 1, "conduct": "crash"}, {"control": {"conduct": "honest"}}, "raft"),
        ({"conduct": "{2: crash}"}, {"control": {"conduct": "honest"}}, "raft"),
        ({"traitors": [0, 1]}, {"nested": {"traitors > 0": {"conduct": ["crash", "silent"]}}}, "raft"),
        ({"traitors": 1, "conduct": "crash", "protocol.heartbeat": 1}, {}, "raft(heartbeat=1)"),
        ({"traitors": 1, "conduct": "byzantine", "protocol.patience": 33}, {}, "pbft(patience=33)"),
        ({"traitors": 1, "conduct": ["crash", "forging"], "protocol": "hotstuff"}, {}, "hotstuff"),
    ],
)
def test_a_sweep_has_one_protocol(factors, options, protocol):
    assert list_protocols(factors, **options) == {protocol}


@pytest.mark.parametrize(
    "factors",
    [
        {"conduct": ["crash", "forging"]},
        {"conduct": ["forging", "honest", "silent"], "network": ["ring(n=5)", "complete(n=5)"]},
        {"conduct": ["byzantine", "crash"]},
        {"conduct": ["crash", "forging"], "protocol.patience": [20, 30]},
        {"conduct": "adaptive", "conduct.conduct": ["silent", "forging"]},
    ],
)
def test_a_sweep_over_crashes_and_lies_asks_for_the_protocol(factors):
    with pytest.raises(InputError, match="set protocol, as in protocol=pbft"):
        list_protocols({"traitors": [0, 1], **factors})


def test_a_stated_protocol_survives_in_the_folder(tmp_path):
    options = {"traitors": 1, "conduct": ["crash", "honest"], "commands": 2, "out": tmp_path / "runs"}
    accord.sweep("servers", replicates=1, **options)
    accord.sweep("servers", replicates=2, **options)
    assert str(accord.Result.open(tmp_path / "runs").replay(3).scenario.protocol) == "raft"


def test_tolerance_tries_all_attacks_on_the_protocol_of_the_sweep():
    common = {"traitors": [0, 1, 2], "network": "complete(n=4)", "commands": 2, "replicates": 2}
    by_default = accord.sweep("servers", **common).tolerance()
    typed = accord.sweep("servers", protocol="pbft", **common).tolerance()
    assert by_default["tolerated"].tolist() == typed["tolerated"].tolist() == [1]


@pytest.mark.parametrize(
    ("factors", "protocol"),
    [
        ({}, "pbft"),
        ({"protocol.patience": 33}, "pbft(patience=33)"),
        ({"conduct": ["crash", "forging"]}, "pbft"),
        ({"conduct": ["crash", "silent"]}, "raft"),
    ],
)
def test_all_strategies_of_an_attack_meet_one_protocol(factors, protocol):
    space = Strategies.of(Servers, {"traitors": 1, **factors})
    strategies = [*space.defaults, {"conduct": "honest"}]
    assert {str(space.check(strategy).protocol) for strategy in strategies} == {protocol}


@pytest.mark.parametrize(
    ("model", "factors", "alternative", "name", "kept"),
    [
        ("servers", {"traitors": 1, "commands": 2}, {"conduct": "crash"}, "protocol", "pbft"),
        ("servers", {"traitors": 1, "conduct": "crash"}, {"conduct": "forging"}, "protocol", "raft"),
        ("market", {"institution": "call-auction"}, {"institution": "english"}, "trader", "truthful"),
        ("market", {"periods": 1}, {"institution": "call-auction"}, "trader", "zero-intelligence"),
    ],
)
def test_robustness_changes_only_the_alternative(model, factors, alternative, name, kept):
    original = Original(accord.sweep(model, factors, replicates=1))
    (variant,) = build_variants(original, alternative)
    assert str(getattr(original.build_scenario(variant.levels[0]), name)) == kept


def test_the_browser_changes_no_other_setting_unasked():
    assert str(changed(Servers.Scenario(traitors=1), {"conduct": "crash"}).protocol) == "pbft"
    assert (
        str(changed(Servers.Scenario(traitors=1, conduct="crash"), {"conduct": "stale"}).protocol) == "raft"
    )
    for institution in ("call-auction", "posted-prices"):
        assert str(changed(Market.Scenario(), {"institution": institution}).trader) == "zero-intelligence"

    auction = Market.Scenario(valuation="private-values", institution="first-price")
    assert with_needs(auction, {"institution": "call-auction"})[1] == {"trader": "truthful"}
