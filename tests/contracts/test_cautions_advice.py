"""A caution disappears if the user types one of the fixes that it names, and no other caution takes its place.

`test_textbook.py` and `test_flat_lines.py` follow the remaining advice, and compare the results with theory.
"""

import re

import accord
import networkx as nx
import pytest
from accord.agents import Categorical, Profile, Space
from accord.core.text_form import text_to_value
from accord.models import Bargain
from accord.models.market.supply_demand import Schedules

pytestmark = pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning")

SLOW_LINKS = nx.Graph([(*link, {"weight": 2 + sum(link)}) for link in nx.complete_graph(4).edges])
PETS = Bargain(Space([Categorical("pet", [*"abc"])]), [Profile([3, 1, 2]), Profile([1, 3, 2])])
LIAR = {"traitors": 1}
MISTAKES = {
    "generals": [
        {**LIAR, "conduct": "hunting"},
        {**LIAR, "conduct": "equivocating", "placement": "last"},
        {**LIAR, "conduct": "stubborn", "placement": "first"},
        {**LIAR, "conduct": "crash(at=30)"},
        {**LIAR, "conduct": "stale(at=30)"},
        {"conduct": "corrupting"},
        {"protocol": "oral-messages", "initial": "bits(p=1)", "network": SLOW_LINKS, "channel": "link-delay"},
    ],
    "servers": [
        {"protocol": "pbft", "commands": 1, "clients": 2, "liars": 1, "client_conduct": "equivocating"},
        {"commands": 1, "network": SLOW_LINKS, "channel": "link-delay"},
    ],
    "averaging": [
        {"network": ["complete", "hypercube"]},
        {"network": SLOW_LINKS, "rule": "galam(shared=true)"},
    ],
    "price-ledger": [
        {"guess_error": 0.2},
        {"mechanism": ["quorum", "averaging"], "channel": "loss(p=0.1)"},
    ],
    "negotiation": [
        {"deadline": 1200, "max_steps": 1000},
        {"procedure": "sealed-offers", "domain": "trade", "tactic": "time-dependent"},
        {"procedure": "sealed-offers", "tactic": "time-dependent"},
        {"procedure": "sealed-offers", "domain": PETS, "tactic": "time-dependent"},
        {"procedure": "single-text", "tactic": "micro"},
        {**LIAR, "procedure": "single-text", "conduct": "extreme"},
        {"network": "star(n=4)", "domain": "trade", "rival_offers": "told"},
        {"domain": "trade(value=120, cost=30)"},
    ],
    "market": [
        {**LIAR, "conduct": "ring"},
        {**LIAR, "conduct": "slander"},
        {**LIAR, "conduct": "crash(at=30)"},
        {**LIAR, "conduct": "stubborn", "trader": "truthful"},
        {**LIAR, "conduct": "bluff", "trader": "zero-intelligence(constrained=false)"},
        {**LIAR, "conduct": "breach(rename=true)"},
        {"institution": "call-auction", "shouts": 300},
        {"mix_side": "buyers"},
        {"tick": 1},
        {
            **LIAR,
            "conduct": "misreport",
            "placement": "last",
            "valuation": Schedules([[3], [2]], [[0]], low=0, high=4),
        },
        {**LIAR, "conduct": "breach(prey=true)", "valuation": "smith(buyers=4, sellers=3)"},
        {"valuation": "smith(buyers=5, sellers=1)", "trader": "truthful", "mix": {"zip": 0.6}},
    ],
}
SETTING = re.compile(r"""(?<![(\w.])([\w.]+)=["']?(\{.*?\}|[\w.-]+(?:\(.*?\))?)""")


def read_fixes(caution):
    """Return the settings of each alternative that a caution names after its last semicolon."""
    alternatives = [SETTING.findall(text) for text in caution.rpartition("; ")[2].split(" or ")]
    return [{name: text_to_value(value) for name, value in found} for found in alternatives if found]


@pytest.mark.heavy_except(
    "averaging-settings10", "negotiation-settings20", "price-ledger-settings11", "servers-settings7"
)
@pytest.mark.parametrize(
    ("model", "settings"), [(model, settings) for model in MISTAKES for settings in MISTAKES[model]]
)
def test_each_named_fix_ends_the_cautions(model, settings):
    caution, *_ = accord.sweep(model, settings, replicates=2, seed=1, workers=1).cautions
    fixes = read_fixes(caution)
    assert fixes, caution
    for fix in fixes:
        assert not accord.sweep(model, settings | fix, replicates=2, seed=1, workers=1).cautions, caution


@pytest.mark.parametrize(
    ("model", "parameter", "settings"),
    [
        (
            "generals",
            "placement",
            {**LIAR, "network": "ring(n=5)", "placement": "highest-degree(ties=first)"},
        ),
        (
            "market",
            "reputation",
            {
                **LIAR,
                "conduct": "breach",
                "network": "complete(n=22)",
                "reputation": "accusers(forfeit=accuser)",
            },
        ),
    ],
)
def test_each_named_entry_ends_the_caution(model, parameter, settings):
    (caution,) = accord.sweep(model, settings, seed=1).cautions
    entries = re.findall(r"[\w-]+\(.*?\)", caution.rpartition("; ")[2])
    assert not accord.sweep(model, settings | {parameter: entries}, seed=1).cautions


def test_the_advised_control_has_the_same_traitors():
    settings = {"conduct": ["{seller: breach}", "honest"], "periods": 1}
    (caution,) = [text for text in accord.sweep("market", settings).cautions if "the control" in text]
    (control,) = read_fixes(caution)
    advised = accord.sweep("market", conduct="{seller: breach}", periods=1, control=control)
    assert not advised.cautions
    treated, honest = advised.runs["traitor_nodes"]
    assert treated == honest != ""


def test_the_advised_attribute_gives_the_delays(tmp_path):
    graph = nx.complete_graph(4)
    nx.set_edge_attributes(graph, 0.25, "latency")
    nx.write_gml(graph, tmp_path / "sites.gml")
    settings = {"network": str(tmp_path / "sites.gml"), "channel": "link-delay"}
    result = accord.sweep("generals", settings)
    (fix,) = read_fixes(result.cautions[0])
    advised = accord.sweep("generals", settings | fix)
    assert not advised.cautions
    assert advised.runs["last_decision"][0] == 0.25 * result.runs["last_decision"][0]
