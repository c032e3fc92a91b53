"""Contract of the core models: a caption and a table's note state each typed setting and each assumption."""

import re

import accord
import matplotlib.pyplot as plt
import mesa
import networkx as nx
import numpy as np
import pandas as pd
import pytest
from accord.analysis.runs.assumptions import find_assumptions
from accord.analysis.vocabulary.fixed_values import FixedSetting
from accord.analysis.vocabulary.levels import name_levels_in_words
from accord.analysis.vocabulary.setting_clauses import write_clauses
from accord.analysis.vocabulary.setting_sentences import state_settings
from accord.core.fields import list_entry_names
from accord.core.parameters import Parameters
from accord.experiments.designs.factors import build_part
from accord.models import models

from ..latex_texts import read_note

pytestmark = pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning")

CODE = re.compile(r"[#_{}<>|`]|\w=|\bNone\b|\bTrue\b|\bFalse\b|\b[0-9a-f]{8}\b|\ba [aeio]")

# For each model: the typed settings with their words, and the words for the other assumptions of its summary.
# Several typed values equal their defaults.
QUESTIONS = {
    "averaging": (
        [
            (
                "network",
                "watts-strogatz(n=14, k=4, p=0.1)",
                "14 parties on a Watts-Strogatz network with degree 4",
            ),
            ("rule", "linear", "linear rule"),
            ("initial", "normal(mean=0, sd=0.7)", "mean 0 and standard deviation 0.7"),
            (
                "conduct",
                "drift(rate=0.01, swing=0.3)",
                "drift by 0.01 per step (amplitude of the quote's oscillation = 0.3)",
            ),
            ("tolerance", 0.0099999, "tolerance for agreement is 0.0099999"),
            ("max_steps", 3, " 3 steps"),
        ],
        {"weights": "Metropolis weights", "placement": "placed at random"},
    ),
    "generals": (
        [
            ("network", "wheel(n=7)", "7 parties on a wheel"),
            ("protocol", "dolev-strong(rounds=3)", "Dolev-Strong (number of rounds = 3)"),
            ("scheduler", "rushing", "rushing scheduler"),
            ("placement", "given(nodes=[2, 5])", "nodes 2 and 5"),
            ("pace", 1, "length of a protocol round is 1 network round"),
        ],
        {
            "conduct": "forge messages",
            "initial": "all initial values are 1",
            "f": "fault threshold is f = 2",
            "channel": "constant delay of 1 round",
            "relay": "relayed where links are missing",
            "": "the first node sends",
        },
    ),
    "market": (
        [
            ("network", "complete(n=22)", "22 traders on a complete network"),
            ("conduct", "breach(p=0.7) + slander", "sign with probability 0.7, and make false accusations"),
            ("reputation", "accusers(q=3)", "after 3 accusations (accusation quota per trader = 2"),
            (
                "traders",
                {1: "shaded(share=0.3)"},
                "trader 1 uses the bid shading strategy (shading = 0.3",
            ),
            ("mix.zip", 0.25, "25 % of the traders uses the ZIP strategy"),
            ("ceiling", None, "no price ceiling"),
            ("periods", 1, "one period"),
        ],
        {
            "institution": "continuous double auction",
            "trader": "zero-intelligence strategy",
            "shouts": "at most 1100 quotes",
            "escrow": "held in escrow",
            "placement": "placed at random",
        },
    ),
    "negotiation": (
        [
            ("network", "star(n=4)", "4 parties on a star"),
            (
                "domain",
                "trade(cost=20, discount=0.9)",
                "cost is 20, and the discount factor per round is 0.9",
            ),
            (
                "roles",
                {0: "seller", "*": "buyer"},
                "party 0 has the role “seller” and every other party has the role",
            ),
            (
                "tactics",
                {1: "tit-for-tat(lag=1)"},
                "party 1 uses the tit-for-tat tactic (lag of the response = 1 offer)",
            ),
            ("information", "private", "information is private"),
        ],
        {
            "conduct": "bluff by 0.2",
            "procedure": "alternating offers",
            "tactic": "time-dependent offers ignore discounting",
            "deadline": "deadline is 100 rounds",
            "placement": "are buyers",
        },
    ),
    "price-ledger": (
        [
            (
                "network",
                nx.karate_club_graph(),
                "34 servers on the network “Zachary's Karate Club” with 78 links",
            ),
            ("witnesses", [(0, 4, 9)], "witnesses are nodes 0, 4 and 9"),
            ("channel", "loss(p=0.1) + uniform(low=1, high=3)", "lost with probability 0.1"),
            ("lies_use_channel", False, "lies bypass the channel"),
            ("pairs", 1, "one negotiation"),
        ],
        {
            "conduct": "misreport by a factor of 1.5",
            "mechanism": "quorum of 2 votes",
            "placement": "placed at random",
            "head_start": "traitors have a head start",
        },
    ),
    "servers": (
        [
            (
                "protocol",
                "raft(patience=8, pre_vote=False)",
                "Raft (timeout = 8 rounds, the option “Pre-vote phase” is off)",
            ),
            ("conduct", "crash(at=1, recover=4)", "crash after 1 round and restart 4 rounds later"),
            ("commands", 2, "each of 2 clients sends 2 commands"),
            ("warmup", 0, "warm-up time is 0 rounds"),
            ("max_steps", 70, "70 rounds"),
        ],
        {"network": "complete network", "channel": "constant delay", "placement": "placed at random"},
    ),
}


def read_caption(result, **options):
    grid = result.plot(**options)
    plt.close(grid.figure)
    return str(grid.caption)


@pytest.mark.parametrize("model", QUESTIONS)
def test_a_caption_and_a_note_state_all_typed_settings_and_assumptions(model):
    typed, assumed = QUESTIONS[model]
    factors = {name: value for name, value, _ in typed}
    result = accord.sweep(model, {"traitors": [0, 2], **factors}, replicates=2, seed=1, workers=1)
    listed = {
        assumption.setting
        for assumption in find_assumptions(result, result.runs)
        if not assumption.is_neutral
    }
    assert listed - factors.keys() == assumed.keys()

    caption = read_caption(result)
    note = read_note(result.latex()).replace(r"\%", "%")
    for words in (*(words for _, _, words in typed), *assumed.values()):
        assert words.lower() in caption.lower()
        assert words.lower() in note.lower()
    assert not CODE.search(caption)


def list_part_fields():
    fields = {}
    for model in QUESTIONS:
        for name, field in models[model].Scenario.model_fields.items():
            if list_entry_names(field):
                fields.setdefault(name, model)
    return list(fields.items())


@pytest.mark.parametrize(("field", "model"), list_part_fields())
def test_each_part_has_plain_words_with_each_typed_number(field, model):
    declared = models[model].Scenario.model_fields[field]
    runs = pd.DataFrame({"model": [model]})
    checked = 0
    for name in list_entry_names(declared):
        part = build_part(declared, name)
        if not isinstance(part, Parameters):  # it needs a file or another parameter
            continue
        numbers = {key: value for key, value in part if type(value) in (int, float)}
        for typed in (name, *(f"{name}({key}={value})" for key, value in numbers.items())):
            text = " ".join(
                clause.text for clause in write_clauses(runs, FixedSetting(field, [part], typed, True))
            )
            assert text
            assert not CODE.search(text), text
            for number in re.findall(r"=(.*)\)", typed):
                assert f"{float(number):.10g}" in text.replace(",", ""), typed
            checked += 1
    assert checked


class Bakery(mesa.Model):
    def __init__(self, names=1, ovens=None, recipe=None, prices=None, traitors="few", rng=None):
        super().__init__(rng=rng)
        self.datacollector = mesa.DataCollector({"loaves": lambda model: model.random.random()})

    def step(self):
        self.datacollector.collect(self)


def knead(dough):
    return dough


def test_the_settings_of_a_users_model_are_equations_without_checksums():
    factors = {
        "names": 1,
        "ovens": [{"hot": 2}],
        "recipe": knead,
        "prices": [np.zeros((20, 3))],
        "traitors": "few",
    }
    result = accord.sweep(Bakery, factors, max_steps=1, workers=1)
    assert state_settings(result, result.runs).others == (
        "The runs use names = 1, ovens = (hot: 2), recipe = knead, prices = 20 × 3 array and traitors = “few”."
    )


def test_objects_that_differ_only_in_their_checksums_get_numbers():
    result = accord.sweep(Bakery, prices=[np.zeros(20), np.ones(20)], max_steps=1, workers=1)
    assert [*name_levels_in_words(result, "prices").values()] == [
        "list of 20 values 1",
        "list of 20 values 2",
    ]


@pytest.mark.heavy
def test_a_note_defines_named_levels_with_their_typed_defaults():
    networks = {"Small world": "watts-strogatz(n=12, p=0.1)", "Club": nx.karate_club_graph()}
    conducts = accord.named({"Mild": "drift(rate=0.01)", "Wild": "extreme"})
    result = accord.sweep("averaging", network=networks, conduct=conducts, traitors=1, max_steps=2, workers=1)
    assert (
        "“Small world” is a Watts-Strogatz network of 12 nodes with degree 4 and rewiring probability 0.1; “Club” is "
        "the network “Zachary's Karate Club” with 34 nodes and 78 links. “Mild” means that traitors let their quotes "
        "drift by 0.01 per step; “Wild” means that traitors quote extreme values."
    ) in read_note(result.latex())


def test_a_label_has_a_default_that_a_dotted_factor_has_set():
    result = accord.sweep(
        "averaging", {"rule": ["deffuant", "linear"], "rule.mu": 0.5, "max_steps": 1}, workers=1
    )
    assert [*name_levels_in_words(result, "rule").values()] == ["Deffuant (μ = 0.5)", "Linear"]


@pytest.fixture(scope="module")
def bakery():
    return accord.sweep(Bakery, names=[1, 2], max_steps=2, replicates=3, seed=1, workers=1)


@pytest.mark.parametrize(
    ("options", "sentence"),
    [
        ({"kind": "strip"}, "Each point shows a single run."),
        ({"kind": "violin"}, "The violins show the distribution of the single runs."),
        ({"estimator": None, "units": "replicate"}, "The lines show single runs, and not means."),
        ({"estimator": "median"}, "The marks show the statistic “median” of these runs."),
    ],
)
def test_a_caption_says_if_the_marks_are_not_means(bakery, options, sentence):
    assert sentence in read_caption(bakery, y="loaves", **options)


def test_a_selection_of_single_runs_is_not_called_a_mean(bakery):
    single = bakery.only(bakery.runs.query("replicate == 1")["run"])
    assert read_caption(single, y="loaves", x="step").endswith("so each line shows a single run.")
    assert "single run" not in read_caption(bakery, y="loaves")
