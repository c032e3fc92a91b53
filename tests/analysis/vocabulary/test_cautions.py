"""The cautions as figures and tables for papers state them."""

import json
import re

import accord
import mesa
import pytest
from accord.analysis.runs.cautions import list_table_cautions
from accord.analysis.statistics.result_cautions import list_result_captions
from accord.analysis.vocabulary.cautions import list_paper_cautions
from accord.core.cautions import Caution

pytestmark = pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning")

SHORT_RUNS = {"market": {"periods": 1}, "servers": {"commands": 1}}
SWEEPS = [
    ("market", {"conduct": "breach"}, ["no run has traitors, so their conduct has no effect"]),
    (
        "market",
        {"institution": "call-auction", "shouts": [5, 10]},
        ["the limit on bids and asks has no effect outside the continuous double auction"],
    ),
    (
        "market",
        {"institution": "call-auction", "trader": "zip", "periods": 2},
        [
            "ZIP traders do not learn from rejected orders in a call auction, so their margins can grow until trade "
            "stops"
        ],
    ),
    (
        "market",
        {"institution": "call-auction", "trader": "gjerstad-dickhaut"},
        [
            "Gjerstad-Dickhaut traders are designed for the continuous double auction, and can miss most trades in "
            "other institutions"
        ],
    ),
    ("market", {"escrow": False}, ["the setting “escrow” has no effect if nobody breaks a deal"]),
    (
        "market",
        {"traitors": 1, "conduct": "extreme(reach=3)"},
        ["the reach of the conduct “Extreme” has no effect in these runs"],
    ),
    (
        "market",
        {"traitors": 1, "conduct": "crash", "conduct.at": [0, 50, 60]},
        ["the conduct “Crash” has no effect in some settings (time of the crash: 50 or 60)"],
    ),
    (
        "market",
        {"tick": 1},
        ["the tick size is large for the spread of values and costs, so rounding can decide the results"],
    ),
    (
        "market",
        {"mix": {"zip": 0.01}},
        ["a share in the mix of strategies is so small that no trader has this strategy"],
    ),
    (
        "market",
        {"valuation": "private-values(buyers=5)", "trader": "zip"},
        [
            "ZIP sellers without a positive cost never raise their asks, so prices can stay far below equilibrium"
        ],
    ),
    (
        "market",
        {"valuation": "private-values(buyers=5)", "network": "path(n=6)", "trader": "truthful"},
        ["buyers and sellers are placed on the network at random, so chance decides who can trade"],
    ),
    (
        "negotiation",
        {"traitors": 1, "conduct": "misreport"},
        ["the conduct “Misreport” has no effect in these runs"],
    ),
    (
        "negotiation",
        {"domain": "trade(value=500)"},
        [
            "the range of possible prices fits the buyer's value and the seller's cost poorly, which can decide the "
            "results"
        ],
    ),
    (
        "negotiation",
        {"domain": "pie", "tactic": "equilibrium", "rivals": "equilibrium", "information": "complete"},
        ["the deadline shifts the equilibrium split of the gain"],
    ),
    (
        "negotiation",
        {"tactic": "micro", "rivals": "micro", "domain": "pie(steps=1000)"},
        ["the deadline stopped parties that concede step by step, although a deal was possible"],
    ),
    (
        "negotiation",
        {"procedure": "sealed-offers", "tactic": "time-dependent"},
        ["sealed offers never lead to a deal on several issues, whatever the tactics and conducts"],
    ),
    (
        "negotiation",
        {"procedure": "single-text", "tactic": "micro"},
        [
            "parties only vote on a single negotiating text, so their tactic for making offers has no effect there"
        ],
    ),
    (
        "negotiation",
        {"rival_offers": "told"},
        ["a party that can sign all its deals has no rival offers, so disclosing them has no effect"],
    ),
    (
        "price-ledger",
        {"guess_error": 0.3},
        ["the error of the servers' guesses has no effect on mechanisms in which they do not guess"],
    ),
    (
        "price-ledger",
        {"traitors": 1, "channel": "loss(p=0.2)", "mechanism": ["quorum", "averaging"]},
        ["some mechanisms send each message only once, so lost messages favour those that repeat theirs"],
    ),
    (
        "price-ledger",
        {"tactic": "stubborn"},
        ["the negotiators closed no deal, so there was no price to record"],
    ),
    (
        "price-ledger",
        {"channel": "link-delay"},
        ["all links have the same delay, because the network has no weights"],
    ),
    (
        "price-ledger",
        {"network": ["ring", "star"]},
        ["the networks differ in size, so the results mix the effects of size and topology"],
    ),
    (
        "price-ledger",
        {"network": "ring(n=8)", "traitors": 2, "placement": "highest-degree(ties=first)"},
        ["many nodes have equal degrees, so their numbering decides most of the placement"],
    ),
    (
        "generals",
        {
            "protocol": "phase-king",
            "network.n": 4,
            "traitors": 2,
            "conduct": "silent",
            "initial": "bits(p=0)",
        },
        [
            "outside the proven bounds, 1 successful consensus run was so easy that the parties could have "
            "agreed without any messages"
        ],
    ),
    (
        "generals",
        {
            "protocol": "phase-king",
            "network.n": 8,
            "traitors": 2,
            "conduct": "silent",
            "initial": "bits(p=0.8)",
        },
        [
            "outside the proven bounds, 1 successful consensus run was so easy that the parties could have "
            "agreed without any messages"
        ],
    ),
    (
        "generals",
        {"f": [0, 1]},
        ["the protocol is configured for different numbers of faults, but no run has traitors"],
    ),
    (
        "generals",
        {
            "protocol": "oral-messages",
            "network.n": 3,
            "traitors": 1,
            "f": 1,
            "conduct": "equivocating",
            "placement": "first",
        },
        ["in 1 setting, the protocol may only seem safe, because not all standard attacks were tried"],
    ),
    (
        "generals",
        {"protocol": "oral-messages", "network.n": 4, "initial": "given(values=[0,1,1,0])"},
        ["in a broadcast, only the sender's input has an effect"],
    ),
    (
        "servers",
        {"max_steps": 2},
        ["commands that were unfinished when a run was cut short count as not served"],
    ),
    ("servers", {"client_conduct": "forging"}, ["no run has faulty clients, so their conduct has no effect"]),
    (
        "servers",
        {"traitors": 1, "conduct": "crash(at=900)"},
        ["all commands were answered before the first fault, so the faults were not tested"],
    ),
    (
        "servers",
        {"network": "complete(n=3)", "channel": "partition(groups=[[0],[1,2]],until=30)"},
        ["the partition also cuts off all clients from the servers"],
    ),
    (
        "servers",
        {
            "commands": 20,
            "network": "complete(n=3)",
            "traitors": 2,
            "conduct": "crash(at=30)",
            "max_steps": 100,
        },
        ["in 1 of 1 runs, commands count as served although a quorum was lost for good"],
    ),
    ("averaging", {"max_steps": 2}, ["the results include runs that were cut short"]),
    (
        "averaging",
        {"network": ["ring", "petersen"], "network.n": 12},
        ["one of the networks keeps its own size, whatever number of nodes is stated"],
    ),
]


def read_sentences(result):
    """Return the sentences of all cautions, after checking the rules that each of them must follow."""
    assert all(caution.fix for caution in result.cautions)
    lines = list_paper_cautions(result, list(result.runs.columns))
    for line in lines:
        assert re.fullmatch(r"Caution: [^=_;`.\"]+\.", line)
        assert not re.search(r"\b(try|omit|accord)\b|, (use|set|add) ", line)
        assert len(line.split()) <= 25
    return [line.removeprefix("Caution: ").removesuffix(".") for line in lines]


@pytest.mark.parametrize(("model", "factors", "sentences"), SWEEPS)
def test_each_caution_is_one_plain_sentence(model, factors, sentences):
    assert read_sentences(accord.sweep(model, SHORT_RUNS.get(model, {}) | factors, seed=1)) == sentences


def test_an_idle_conduct_keeps_the_parameters_that_distinguish_it():
    result = accord.sweep("market", periods=1, traitors=1, conduct=["crash(at=0)", "crash(at=2.5)"])
    assert list_paper_cautions(result, []) == [
        "Caution: the conduct “Crash (at = 2.5)” has no effect in these runs."
    ]


def test_the_first_election_names_the_result_in_words():
    result = accord.sweep("servers", protocol="raft(initial_election=true)", commands=1)
    captions = list_result_captions(result, ["latency_max"])
    assert captions == ["Caution: the wait for Raft's first election distorts the maximum latency."]


class Seeded(mesa.Model):
    def __init__(self, size=1):
        super().__init__(rng=3)
        self.datacollector = mesa.DataCollector({"density": lambda model: 1 / size})
        self.datacollector.collect(self)
        self.running = False


class Quiet(accord.Society):
    def step(self):
        self.running = False


def test_a_mesa_model_gets_plain_sentences():
    assert read_sentences(accord.sweep(Seeded, size=[1, 2, 0], replicates=2)) == [
        "some runs use the same random numbers, so they are not independent and intervals are too narrow",
        "2 of 6 runs failed to execute, and gave no results",
    ]


def test_a_society_gets_plain_sentences():
    assert read_sentences(accord.sweep(Quiet, traitors=1, conduct="breach", channel="loss(p=0.2)")) == [
        "the agents send no messages through the channel, so it has no effect",
        "a conduct of the traitors never came into play, and had no effect",
    ]


class Doubted(accord.models.Market):
    @classmethod
    def list_outcome_cautions(cls, runs):
        return [
            Caution("tick=0.05 hides small_gains; use a smaller one", "decisive-setting", subject="tick"),
            Caution("a long text; with a fix", caption="a short text; with a fix"),
            Caution("gains are low", reason="the tax is high", fix="lower it"),
            Caution("max_price is low; raise it", plain="prices are capped"),
        ]


def test_a_users_text_is_never_cut():
    assert list_paper_cautions(accord.sweep(Doubted, periods=1), []) == [
        "Caution: tick=0.05 hides small_gains; use a smaller one.",
        "Caution: a short text; with a fix.",
        "Caution: gains are low.",
        "Caution: prices are capped.",
    ]


def test_the_console_keeps_its_short_names():
    result = accord.sweep("market", periods=1, conduct="breach")
    assert list_table_cautions(result) == ["Caution: conduct has no effect; see result.cautions."]


@pytest.mark.parametrize(
    ("short_forms", "sentence"),
    [
        ({}, "conduct=ring has no effect, because it is alone; use conduct=bluff"),
        ({"caption": "conduct=ring has no effect here; try it"}, "conduct=ring has no effect here; try it"),
        ({"caption": "a short name", "plain": "a ring of one does nothing"}, "a ring of one does nothing"),
    ],
)
def test_a_caution_of_an_old_folder_is_shown_as_it_was_stored(short_forms, sentence, tmp_path):
    text = "conduct=ring has no effect, because it is alone; use conduct=bluff"
    stored = {"text": text, "kind": "idle-setting", "subject": "conduct", "results": [], "points": []}
    path = accord.sweep("market", periods=1, out=tmp_path / "runs").folder / "manifest.json"
    path.write_text(json.dumps(json.loads(path.read_text()) | {"cautions": [stored | short_forms]}))

    result = accord.Result.open(path.parent)
    assert result.cautions == [text]
    assert list_table_cautions(result) == [f"Caution: {text}."]
    assert list_paper_cautions(result, []) == [f"Caution: {sentence}."]
