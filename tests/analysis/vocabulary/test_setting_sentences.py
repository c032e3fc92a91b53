"""The fixed settings of a sweep become plain sentences."""

import re
from string import Formatter

import accord
import pytest
from accord.analysis.vocabulary.clause_templates import TEMPLATES_OF_PARTS
from accord.analysis.vocabulary.level_phrases import write_level_phrase
from accord.analysis.vocabulary.setting_sentences import state_settings
from accord.core.catalogue import _CATALOGUES
from accord.core.fields import list_entry_names
from accord.models.catalogue import models

pytestmark = pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning")


def state(model, factors):
    result = accord.sweep(model, factors, seed=1, workers=1)
    varied = [factor for factor in result.factors if len(result.factors[factor]) > 1]
    _, size, chosen, defaults, traitors, others = state_settings(result, result.runs, varied)
    return " ".join([size, traitors, *chosen, *defaults, others])


@pytest.mark.parametrize(
    ("model", "factors", "phrase"),
    [
        ("market", {"periods": 2, "traitors": 3, "conduct": "breach"}, "22 traders, including 3 traitors."),
        (
            "market",
            {"periods": 1, "traitors": 1, "placement": "seller"},
            "The traitor is a seller and bluffs",
        ),
        (
            "market",
            {"periods": 1, "sellers": ["truthful", "zip"]},
            "buyers use the zero-intelligence strategy",
        ),
        ("market", {"periods": 1, "mix.zip": 0.3}, "share of 30 % "),
        ("market", {"periods": 1, "mix.zip": [0.1, 0.9]}, "There are 22 traders.  trade takes place"),
        (
            "market",
            {"periods": 1, "mix.zip": [0.1, 0.9]},
            "traders use the zero-intelligence strategy by default",
        ),
        ("market", {"periods": 1, "floor": None}, "there is no price floor"),
        ("market", {"periods": 1, "tax": 0.25}, "the tax per unit is 0.25 monetary units"),
        (
            "negotiation",
            {"domain": "trade(cost=30)"},
            "whose cost is 30 values are uniform between 0 and 100",
        ),
        ("negotiation", {"tactic.beta": [1, 5]}, "opponents use the time-dependent tactic with β = 0.2"),
        (
            "negotiation",
            {"deadline": 7},
            "all parties use the time-dependent tactic",
        ),
        ("price-ledger", {"network": "torus(rows=3, columns=5)"}, "There are 15 servers on a 3 × 5 torus."),
        ("price-ledger", {"mechanism": ["quorum", "merkle"]}, "the plain quorum needs 2 votes"),
        ("price-ledger", {"channel": "loss(p=0.07)", "pairs": 1}, "messages are lost with probability 0.07"),
        (
            "averaging",
            {"network": "harary(k=3, n=8)"},
            "on a Harary network (vertex connectivity = 3).",
        ),
        ("averaging", {"network": ["karate", "ring(n=5)"]}, "34 parties on the karate club network."),
        ("averaging", {"rule": "w-msr", "traitors": 2, "max_steps": 1}, "the fault threshold is f = 2"),
        ("servers", {"traitors": 1, "conduct": "crash(at=3)", "commands": 2}, "crashes after 3 rounds."),
        (
            "servers",
            {"traitors": 1, "conduct": "crash(at=20, recover=1)", "commands": 2},
            "crashes after 20 rounds and restarts 1 round later.",
        ),
        (
            "servers",
            {"traitors": 1, "conduct": "hunting", "placement": "last", "commands": 2},
            "The faulty server crashes when it becomes leader.",
        ),
        (
            "generals",
            {"traitors": 1, "conduct": "adaptive", "placement": "spare-witnesses"},
            "is never the sender of a broadcast",
        ),
        ("generals", {"traitors": 1, "placement": "cut"}, "occupies a smallest cut, if there is one, and"),
        ("price-ledger", {"traitors": 1, "placement": "spare-witnesses"}, "is never a witness and"),
        ("price-ledger", {"traitors": 1, "placement": "witnesses"}, "takes the place of a witness"),
        ("negotiation", {"network": "path(n=3)", "domain": "trade"}, "each link has its own session"),
        (
            "negotiation",
            {"network": "complete(n=4)", "domain": "trade", "roles": [{0: "seller", "*": "buyer"}]},
            "each link between different roles has its own session",
        ),
        (
            "market",
            {"periods": 1, "trader": "shaded", "mix": {"truthful": 0.5}},
            "uses the truthful strategy the other traders use the bid shading strategy",
        ),
        (
            "market",
            {
                "periods": 1,
                "trader": "zero-intelligence",
                "institution": ["call-auction", "continuous-double-auction"],
            },
            "at most 1100 quotes (only in the continuous double auction)",
        ),
        (
            "averaging",
            {"max_steps": 1, "network": "star(n=5)", "rule": ["median", "linear"]},
            "weights (only with the linear rule)",
        ),
        (
            "market",
            {"periods": 1, "institution": "continuous-double-auction(clear=false)"},
            "(deals do not clear the order book)",
        ),
        (
            "servers",
            {"commands": 1, "channel": "partition(groups=[[0, 2], [1]], at=5, until=9)"},
            "(one group has nodes 0 and 2, another has node 1, another has any other nodes)",
        ),
        (
            "servers",
            {"commands": 1, "traitors": 1, "conduct": "crash(at=1, recover=2, loses=memory)"},
            "(only persisted data survive)",
        ),
        (
            "servers",
            {"commands": 1, "protocol": "raft(pre_vote=true)"},
            "(the option “Pre-vote phase” is on)",
        ),
        ("averaging", {"traitors": 2, "max_steps": 1}, "stick to their own initial values"),
        ("averaging", {"traitors": 2, "max_steps": 1, "conduct.value": [0, 1]}, "quote a fixed value."),
        ("averaging", {"traitors": 2, "max_steps": 1, "conduct.value": 0.3}, "quote a fixed value of 0.3."),
        ("negotiation", {"traitors": 1, "conduct": "stubborn"}, "insists on its best outcome"),
        ("market", {"traitors": 1, "conduct": "stubborn", "periods": 1}, "repeats its first quote"),
        ("price-ledger", {"traitors": 1, "conduct": "stubborn"}, "sticks to its own guess of the price"),
        ("servers", {"clients": 3, "commands": 2}, "each of 3 clients sends 2 commands"),
    ],
)
def test_a_fixed_setting_has_its_sentence(model, factors, phrase):
    text = state(model, factors)
    assert phrase in text
    assert not re.search(r"\w=|_|[{}]|10 %", text)


def test_a_part_within_a_tactic_is_no_tactic_of_the_user():
    assert "next" not in state(
        "negotiation", {"tactic": ["time-dependent(beta=2)", "tit-for-tat"], "deadline": 3}
    )


def test_solved_runs_are_counted():
    result = accord.sweep("averaging", network="ring(n=5)", replicates=3, seed=1, workers=1)
    runs = result.runs.assign(solved_for_rest=[True, False, True])
    assert state_settings(result, runs).others.startswith("In 2 of 3 runs, convergence was so slow")
    assert "convergence" not in state_settings(result, result.runs).write()


def test_the_columns_of_a_file_of_parties_are_named_with_their_use(tmp_path):
    people = tmp_path / "people.csv"
    people.write_text("name,role,top,low\nAna,seller,1,20\nBo,buyer,90,2\n", encoding="utf-8")
    domain = "trade(value=attribute(name=top), cost=attribute(name=low))"
    result = accord.sweep("negotiation", parties=str(people), domain=domain, deadline=3, workers=1)
    chosen = " ".join(state_settings(result, result.runs).chosen)
    assert (
        "worth the amount in its attribute “top” from the second, whose cost is the amount in its attribute “low”"
        in chosen
    )
    assert "attribute “role” decides who is the first party" in chosen


def test_a_parameter_of_a_users_class_is_called_a_parameter():
    class Undercutter(accord.Traitor):
        def __init__(self, model, cut_size=0.1):
            super().__init__(model)
            self.cut_size = cut_size

        def quote(self, listener):
            return self.opinion * (1 - self.cut_size)

    factors = {"traitors": 1, "pairs": 1, "conduct": Undercutter, "conduct.cut_size": 0.3}
    assert "the conduct parameter “cut size” is 0.3" in state("price-ledger", factors)


@pytest.mark.parametrize(
    ("model", "fixed", "factor", "level", "phrase"),
    [
        ("generals", {"traitors": 1, "conduct": "crash"}, "conduct.recover", 5, "with an unlimited downtime"),
        (
            "servers",
            {"commands": 1, "protocol": "raft"},
            "protocol.quorum",
            3,
            "with the default quorum size",
        ),
        ("market", {"periods": 1}, "ceiling", 2, "with no price ceiling"),
    ],
)
def test_the_level_none_is_described_by_its_meaning(model, fixed, factor, level, phrase):
    result = accord.sweep(model, {**fixed, factor: [None, level]}, seed=1, workers=1)
    assert write_level_phrase(result, factor, result.runs[factor].iloc[0]).startswith(phrase)


@pytest.mark.parametrize(
    ("factors", "word"),
    [
        ({"network": ["ring(n=5)", "ring(n=6)"]}, "parties"),
        ({"network": "ring", "network.n": [5, 6]}, "There are"),
        ({"network": ["ring", "star"], "network.n": 6}, "nodes"),
        ({"conduct": "extreme"}, "raitor"),
        ({"rule": ["linear", "median"]}, "updates follow"),
    ],
)
def test_nothing_is_stated_that_a_table_shows_or_that_has_no_effect(factors, word):
    assert word not in state("averaging", {"max_steps": 1, **factors})


@pytest.mark.parametrize(
    "field", [field for field, templates in TEMPLATES_OF_PARTS.items() if any(templates)]
)
def test_each_template_names_an_existing_part_and_its_parameters(field):
    declarations = [model.Scenario.model_fields.get(field) for model in models.values()]
    known = {name for declared in declarations if declared for name in list_entry_names(declared)}
    known |= {"parties": {"file"}, "conduct": {"attribute"}}.get(field, set())  # a field reads them itself
    for name, template in TEMPLATES_OF_PARTS[field].items():
        parameters = {parameter for _, parameter, _, _ in Formatter().parse(template)} - {
            None,
            "name",
            "label",
            "step",
        }
        assert not name or name in known
        if name and parameters and (field, name) != ("conduct", "attribute"):
            parts = [catalogue[name] for catalogue in _CATALOGUES if name in catalogue]
            assert any(parameters <= getattr(part, "model_fields", {}).keys() for part in parts)
