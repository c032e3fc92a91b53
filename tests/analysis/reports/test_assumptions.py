"""Summaries state the unvaried choices of the core models, and the parameters that follow a factor."""

from textwrap import wrap

import accord
import networkx as nx
import pytest
from accord.agents.conducts.stubborn import Stubborn
from accord.analysis.reports.circumstances import describe_circumstances
from accord.analysis.reports.explaining import CORE_MODELS
from accord.models import Averaging
from accord.models.declarations import Assumptions

pytestmark = pytest.mark.filterwarnings("ignore::accord.core.errors.SettingWarning")


def describe_sweep(model, factors):
    result = accord.sweep(model, {"max_steps": 1, **factors}, record=(), workers=1)
    return " ".join(describe_circumstances(result)).replace("`", "")


@pytest.mark.parametrize("model", CORE_MODELS)
def test_core_models_state_their_assumptions_in_three_lines(model):
    text = describe_sweep(model, {"traitors": [0, 1]})
    assert "Assumptions: " in text
    assert len(wrap(text, 100)) <= 3


def test_a_class_of_the_user_does_not_hide_the_assumptions():
    class Fixed(Stubborn):
        pass

    text = describe_sweep("averaging", {"rule": "w-msr", "traitors": [1, 3], "conduct": Fixed()})
    assert text.endswith("placement=random. Unless set, rule.f follows traitors.")


def test_a_graph_from_python_is_described_by_its_size():
    text = describe_sweep("averaging", {"network": nx.star_graph(6)})
    assert "a given network with 7 nodes and 6 links" in text


def test_a_negotiation_says_that_either_party_may_be_the_traitor():
    assert "placement=random" in describe_sweep("negotiation", {"traitors": 1, "conduct": "bluff"})


def test_only_unvaried_choices_that_matter_are_named():
    plain = describe_sweep("price-ledger", {"traitors": 2, "placement": "highest-degree"})
    assert "placement=highest-degree, liars speak first (head_start=True)." in plain
    assert "mechanism=quorum(size=2)" in plain
    skipping = {"traitors": 2, "channel": "partition(holds=true)", "lies_use_channel": False}
    held = describe_sweep("price-ledger", skipping)
    assert "lies_use_channel=False" in held
    lossy = describe_sweep("price-ledger", {"traitors": 2, "head_start": [True, False], "channel": "loss"})
    assert "placement=random, lies_use_channel=True." in lossy
    assert "head_start" not in describe_sweep("price-ledger", {})


@pytest.mark.parametrize(
    ("model", "factors", "named", "omitted"),
    [
        ("market", {"institution": "call-auction", "periods": 3}, "periods=3", "shouts"),
        (
            "market",
            {"institution": ["call-auction", "continuous-double-auction"], "trader": "zero-intelligence"},
            "shouts=1100",
            "placement",
        ),
        ("market", {"traitors": 1, "conduct": "bluff"}, "placement=random", "escrow"),
        ("market", {"accidents": 0.1, "mix": "{zip: 1}"}, "escrow=True", "trader="),
        (
            "negotiation",
            {"procedure": "deferred-acceptance", "roles": "{0: seller, 1: buyer}", "domain": "trade"},
            "domain",
            "deadline",
        ),
        ("negotiation", {"procedure": "sealed-offers", "domain": "trade"}, "tactic", "break_off"),
        ("negotiation", {"procedure": "single-text"}, "deadline", "tactic"),
        ("price-ledger", {"traitors": 1, "conduct": "silent"}, "placement", "head_start"),
        ("price-ledger", {"traitors": 1, "conduct": "crash", "channel": "loss"}, "placement", "lies_use"),
        ("generals", {"relay": True}, "initial=bits", "relay"),
        ("generals", {"network": ["complete(n=4)", "ring(n=4)"]}, "2f + 1 disjoint routes", "placement"),
        ("servers", {"network": "ring(n=5)"}, "a relay where links are missing", "2f + 1"),
        (
            "registers",
            {"traitors": 1},
            "Assumptions: protocol=abd, channel=constant, placement=random.",
            "relay",
        ),
        ("settlement", {"faulty_servers": 1}, "server_placement=random", " placement"),
    ],
)
def test_a_choice_is_named_only_if_it_has_an_effect(model, factors, named, omitted):
    text = describe_sweep(model, factors)
    assert named in text
    assert omitted not in text


@pytest.mark.heavy_except(
    "averaging-factors0-rule.f follows traitors.",
    "coalition-factors17-",
    "generals-factors8-",
    "registers-factors13-",
)
@pytest.mark.parametrize(
    ("model", "factors", "clause"),
    [
        (
            "averaging",
            {"rule": ["linear", "trimmed-mean"], "traitors": [1, 3]},
            "rule.f follows traitors.",
        ),
        ("averaging", {"rule": "trimmed-mean(f=2)", "traitors": [1, 3]}, ""),
        (
            "averaging",
            {"rule": "w-msr", "traitor_share": [0.1, 0.3]},
            "rule.f follows traitor_share.",
        ),
        (
            "averaging",
            {"network": "ring", "network.n": [10, 30], "traitor_share": 0.1},
            "traitors follows network.n. Here, traitors is 1 or 3.",
        ),
        (
            "generals",
            {"protocol": "flood-set", "traitors": [0, 1], "f": "traitors"},
            "",
        ),
        (
            "generals",
            {"network.n": [4, 7], "traitors": [0, 1]},
            "f follows network.n.",
        ),
        ("generals", {"f": [0, 1]}, ""),
        ("generals", {"f": 1, "network.n": [4, 7]}, "protocol.echo follows network.n."),
        ("generals", {"f": 1, "traitors": [0, 1]}, ""),
        ("servers", {"traitors": [0, 1]}, ""),
        ("servers", {"protocol": "raft", "network.n": [3, 7]}, "protocol.quorum follows network.n."),
        ("price-ledger", {"network": ["ring(n=9)", "ring(n=20)"]}, "witnesses follows network."),
        ("price-ledger", {"network": ["ring(n=9)", "complete(n=9)"]}, ""),
        ("registers", {"protocol": "abd", "network.n": [3, 7]}, ""),
        (
            "registers",
            {"protocol": "abd", "network.n": 5, "f": 1, "protocol.read_quorum": [2, 4]},
            "protocol.write_quorum follows protocol.read_quorum.",
        ),
        (
            "registers",
            {"protocol": "abd(write_quorum=4)", "network.n": [5, 6], "f": 1},
            "protocol.read_quorum follows network.n.",
        ),
        ("coalition", {"benefits": [[1, 2, 3], [1, 2, 3, 4]]}, "countries follows benefits."),
        ("coalition", {"benefits": [[1, 2, 3], [1, 2, 4]]}, ""),
        ("market", {"trader": ["truthful", "zero-intelligence"]}, ""),
        ("settlement", {"traitors": [0, 11]}, "faulty_servers follows traitors."),
        ("optimisation", {"network": ["ring(n=6)", "complete(n=6)"]}, "algorithm.step follows network."),
    ],
)
def test_parameters_that_follow_a_factor_are_named(model, factors, clause):
    assert describe_sweep(model, factors).partition("Unless set, ")[2] == clause


class Brief(Averaging):
    assumptions = "an attribute of the user"
    reported_assumptions = Assumptions(choices=("max_steps", "rule"))


def test_a_model_declares_its_assumptions():
    result = accord.sweep(Brief, {"max_steps": 3})
    assert describe_circumstances(result) == ["Assumptions: `max_steps=3`, `rule=linear`."]
