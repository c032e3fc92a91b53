"""The upgrade steps for defaults restore the runs of 0.14.0, and the folders of 0.14.0 replay without them."""

import re
from ast import literal_eval
from pathlib import Path

import accord
import pandas as pd
import pytest

from ...models.old_pickles.releases import run_in_release

pytestmark = [
    pytest.mark.filterwarnings("ignore::accord.experiments.replays.replaying.VersionWarning"),
    pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning"),
]

OLD_MARKET = {"shouts": 200}
THREE_DEALS = {"pairs": 3}
AUCTION = {"valuation": "private-values(buyers=4)", "institution": "second-price"}
STAR = {"network": "star(n=5)", "domain": "trade(value=80, cost=30)", "roles": "{0: seller, '*': buyer}"}
RATIONAL = {"tactic": "equilibrium", "rivals": "equilibrium", "information": "complete"}
HAGGLERS = {"tactic": "time-dependent", "rivals": "time-dependent"}
PEOPLE = pd.DataFrame({"name": ["A", "B", "C"], "side": ["buyer", "buyer", "seller"], "limit": [8, 7, 3]})
BY_PARTY = "trade(value=attribute(name=limit), cost=attribute(name=limit), low={})"
ENDS = (0, 1)
WITH_ROLES = pd.DataFrame({"name": ["A", "B", "C"], "role": ["seller", "buyer", "buyer"]})
TRADERS = pd.DataFrame(
    {"trader": range(6), "side": ["buyer"] * 3 + ["seller"] * 3, "value": [9, 8, 7, 1, 2, 3]}
)
LINKS = pd.DataFrame([(0, 3), (1, 4), (2, 5), (0, 4), (1, 5)], columns=["source", "target"])
CYCLE = {"name": "file", "path": str(Path(__file__).with_name("cycle.dl"))}

# the model, the factors of the old program, and the upgrade step
STEPS = {
    "slow-averaging": ("averaging", {"network": "ring(n=30)", "traitors": [1, 2]}, {"max_steps": 1000}),
    "slow-w-msr": ("averaging", {"network": "path(n=24)", "rule": "w-msr"}, {"max_steps": 1000}),
    "slow-ledger": (
        "price-ledger",
        {"network": "path(n=120)", "mechanism": "averaging", "witnesses": 1},
        THREE_DEALS | {"max_steps": 2000},
    ),
    "slow-vectors": (
        "vectors",
        {"network": "ring(n=30)", "rule": "linear", "traitor_share": 0.1},
        {"max_steps": 1000},
    ),
    "lies-skip-channel": (
        "price-ledger",
        {"traitors": [0, 9], "mechanism": "quorum(size=1)", "channel": "constant(delay=3)"},
        THREE_DEALS | {"lies_use_channel": False},
    ),
    "ties": (
        "price-ledger",
        {"traitors": 7, "placement": "highest-degree"},
        THREE_DEALS | {"placement": "highest-degree(ties=first)"},
    ),
    "varied-ties": (
        "price-ledger",
        {"traitors": 7, "placement": "highest-degree", "placement.ties": ["first", "random"]},
        THREE_DEALS,
    ),
    "nested-ties": (
        "price-ledger",
        {"traitors": 7, "placement": "worst(draws=2, of=highest-degree)"},
        THREE_DEALS | {"placement": "worst(draws=2, of=highest-degree(ties=first))"},
    ),
    "silent-generals": (
        "generals",
        {"protocol": "phase-king", "network": "complete(n=5)", "f": 1, "traitors": [1, 2]},
        {"conduct": "silent"},
    ),
    "f-of-generals": (
        "generals",
        {
            "network": ["complete(n=9)", "wheel(n=9)"],
            "traitors": [0, 1, 3],
            "conduct": "forging",
            "initial": "bits",
        },
        {"f": "traitors"},
    ),
    "costly-f": ("generals", {"protocol": "ben-or", "network": "complete(n=25)"}, {"f": "traitors"}),
    "input-of-sender": (
        "generals",
        {"protocol": ["dolev-strong", "flood-set"], "f": 1, "channel": "loss(p=0.7)"},
        {"initial": "bits"},
    ),
    "plain-generals": (
        "generals",
        {"network": "complete(n=7)", "traitors": [0, 1, 3]},
        {"conduct": "silent", "f": "traitors", "initial": "bits"},
    ),
    "liars": ("market", {"traitors": [0, 5]}, OLD_MARKET | {"conduct": "misreport"}),
    "size-of-lie": (
        "market",
        {"traitors": 5, "conduct.factor": [1.2, 1.7]},
        OLD_MARKET | {"conduct": "misreport"},
    ),
    "hagglers": ("negotiation", {"domain": "trade", "traitors": [0, 1]}, {"conduct": "misreport"}),
    "ring": (
        "market",
        AUCTION | {"trader": "truthful", "conduct": "ring", "traitors": [0, 3]},
        {"placement": "random"},
    ),
    "star": ("negotiation", STAR | {"conduct": "bluff", "traitors": 3}, {"placement": "random"}),
    "bidders": (
        "market",
        AUCTION | {"traitors": [0, 2]},
        {"trader": "zero-intelligence", "periods": 5, "conduct": "misreport", "placement": "random"},
    ),
    "periods": ("market", AUCTION | {"trader": ["equilibrium", "truthful"]}, {"periods": 5}),
    "call-auction": (
        "market",
        {"institution": "call-auction", "network": "ring(n=22)"},
        {"institution.price_rule": "pairs", "trader": "zero-intelligence"},
    ),
    "range": ("negotiation", {"domain": "trade(value=8, cost=3)"}, {"domain.low": 0, "domain.high": 100}),
    "one-end": ("negotiation", {"domain": "trade(value=9500, cost=9000, high=10000)"}, {"domain.low": 0}),
    "limits-by-party": (
        "negotiation",
        {
            "parties": PEOPLE,
            "roles": "attribute(name=side)",
            "domain": [BY_PARTY.format(end) for end in ENDS],
        },
        {"domain.high": 100},
    ),
    "procedures": (
        "negotiation",
        {"domain": "trade(value=80, cost=30)", "procedure": ["sealed-offers", "monotonic-concession"]},
        HAGGLERS,
    ),
    "rubinstein": (
        "negotiation",
        RATIONAL | {"domain": "pie(discount=0.99)"},
        {"deadline": 100, "domain.steps": 100},
    ),
    "deadline": (
        "negotiation",
        {"domain": "trade(value=80, cost=30)", "deadline": 2500},
        {"max_steps": 1000},
    ),
    "election": (
        "servers",
        {"protocol.patience": [8, 12]},
        {"protocol": "raft", "protocol.initial_election": True},
    ),
    "silent-servers": (
        "servers",
        {"traitors": [0, 2]},
        {"protocol": "raft(initial_election=true)", "conduct": "silent"},
    ),
    "silent-disks": ("disks", {"traitors": [0, 4]}, {"conduct": "silent"}),
    "column-role": (
        "negotiation",
        {"parties": WITH_ROLES, "network": "complete(n=3)", "domain": "trade(value=80, cost=30)"},
        {"roles": None},
    ),
    "ids-from-0": (
        "market",
        {"valuation": TRADERS, "valuation.low": 0, "network": LINKS, "periods": 1},
        OLD_MARKET | {"node_ids": False},
    ),
    "ucinet-list": ("averaging", {"network": CYCLE}, {"network.directed": False}),
}
RESULTS = [
    "true_share",
    "latency",
    "final_disagreement",
    "messages",
    "decided",
    "value",
    "honest_gain",
    "traitor_gain",
    "steps",
]
COMMON = {"replicates": 4, "seed": 2, "progress": False}

PROGRAM = f"""
import pickle, sys
for name, (model, factors, _) in pickle.load(sys.stdin.buffer).items():
    accord.sweep(model, factors, out=name, **{COMMON})
pickle.dump(None, sys.stdout.buffer)
"""


@pytest.fixture(scope="module")
def old_folders(tmp_path_factory):
    place = tmp_path_factory.mktemp("release")
    run_in_release("0.14.0", PROGRAM, place, STEPS)
    return place


def read_results(runs):
    return runs.filter(RESULTS).astype(float)


@pytest.mark.parametrize("name", STEPS)
def test_the_step_restores_the_runs(old_folders, name):
    model, factors, step = STEPS[name]
    stored = accord.Result.open(old_folders / name).runs
    restored = accord.sweep(model, factors | step, **COMMON).runs
    pd.testing.assert_frame_equal(read_results(restored), read_results(stored))


@pytest.mark.parametrize("name", STEPS)
def test_the_folder_replays_as_stored(old_folders, name):
    result = accord.Result.open(old_folders / name)
    models = [result.replay(run).run() for run in result.runs["run"]]
    replayed = pd.DataFrame([{**model.outcome(), "steps": model.clock} for model in models])
    pd.testing.assert_frame_equal(read_results(replayed), read_results(result.runs))
    assert str(result.summary())


def test_three_pairs_restore_the_ledgers_of_0_15(tmp_path):
    factors = {"mechanism": ["averaging", "merkle"], "traitors": 5, "conduct": ["forging", "replaying"]}
    run_in_release("0.15.0", PROGRAM, tmp_path, {"deals": ("price-ledger", factors, {})})
    stored = accord.Result.open(tmp_path / "deals")
    restored = accord.sweep("price-ledger", factors | THREE_DEALS, **COMMON).runs
    pd.testing.assert_frame_equal(read_results(restored), read_results(stored.runs))
    assert stored.factors["pairs"] == (3,)
    assert stored.replay(15).run().outcome()["messages"] == stored.runs["messages"][15]


RAFT = {"protocol": "raft"}
RANDOM_TRADERS = {"trader": "zero-intelligence"}
STEPS_FROM_0_15 = {
    "forgers": ("servers", {"traitors": [0, 1], "commands": 3}, RAFT),
    "both-kinds": ("servers", {"traitors": 1, "conduct": ["crash", "stale"], "protocol.patience": 9}, RAFT),
    "crashes": ("servers", {"traitors": [0, 1], "conduct": "crash", "commands": 3}, {}),
    "call": ("market", {"institution": "call-auction", "traitors": [0, 3]}, RANDOM_TRADERS),
    "formats": (
        "market",
        {"institution": ["continuous-double-auction", "dutch"], "periods": 1},
        RANDOM_TRADERS,
    ),
    "equilibrium": ("market", AUCTION, {}),
}


def test_the_protocol_and_the_trader_restore_the_runs_of_0_15(tmp_path):
    run_in_release("0.15.0", PROGRAM, tmp_path, STEPS_FROM_0_15)
    for name, (model, factors, step) in STEPS_FROM_0_15.items():
        stored = accord.Result.open(tmp_path / name)
        restored = accord.sweep(model, factors | step, **COMMON).runs
        pd.testing.assert_frame_equal(read_results(restored), read_results(stored.runs))
        assert stored.factors.keys() - factors.keys() == step.keys()

        last = stored.runs.iloc[-1]
        outcome = stored.replay(last["run"]).run().outcome()
        result = "messages" if model == "servers" else "honest_gain"
        assert outcome[result] == last[result]


def test_each_step_in_the_table_of_the_changelog_is_tried():
    changelog = (Path(accord.__file__).parent / "CHANGELOG.md").read_text(encoding="utf-8")
    table = changelog.partition("## 0.15.0")[2].partition("\n#")[0]
    cells = [row.split("|")[3] for row in table.splitlines() if row.startswith("|")]
    settings = re.findall(r"`([\w.]+)=([^`]+)`", " ".join(cells))
    listed = {(name, literal_eval(value)) for name, value in settings}
    tried = {setting for _, _, step in STEPS.values() for setting in step.items()}
    assert len(listed) > 15
    assert listed - tried == {("replicates", 1), ("max_steps", 10_000)}  # which the tests below type


@pytest.mark.heavy
def test_typed_attacks_restore_the_table_of_tolerance(tmp_path):
    program = """
import pickle, sys
result = accord.sweep("generals", pickle.load(sys.stdin.buffer), replicates=2, seed=1, progress=False)
pickle.dump(result.tolerance().to_pandas()[["tolerated", "safe"]].to_dict("list"), sys.stdout.buffer)
"""
    factors = {"protocol": "phase-king", "network": "complete(n=5)", "f": 1, "traitors": [0, 1, 2, 3]}
    expected = run_in_release("0.14.0", program, tmp_path, factors)
    step = {"conduct": "silent", "placement": "random", "initial": "bits"}
    restored = accord.sweep("generals", factors | step, replicates=2, seed=1).tolerance().to_pandas()
    assert restored[[*expected]].to_dict("list") == expected
    searched = accord.sweep("generals", factors, replicates=2, seed=1).tolerance().to_pandas()
    assert searched[[*expected]].to_dict("list") != expected


@pytest.mark.heavy
def test_the_former_step_limit_restores_a_long_matching(tmp_path):
    factors = {"matching.rounds": 10_001, "network": "path(n=3)"}
    run_in_release("0.14.0", PROGRAM, tmp_path, {"long": ("matching", factors, {})})
    stored = accord.Result.open(tmp_path / "long").runs
    restored = accord.sweep("matching", factors, max_steps=10_000, **COMMON).runs
    pd.testing.assert_frame_equal(read_results(restored), read_results(stored))


@pytest.mark.heavy
def test_one_replicate_restores_a_sensitivity_analysis(tmp_path):
    program = """
import pickle, sys
found = accord.sensitivity(*pickle.load(sys.stdin.buffer), samples=8, seed=1)
pickle.dump(found.table["ST"].tolist(), sys.stdout.buffer)
"""
    question = ("legislature", {"discount": "0.5..1", "network.n": [3, 5, 7]}, "proposer_share")
    expected = run_in_release("0.14.0", program, tmp_path, question)
    found = accord.sensitivity(*question, samples=8, seed=1, replicates=1, out=tmp_path / "today")
    assert found.table["ST"].tolist() == pytest.approx(expected)


def test_old_averaging_without_traitors_still_goes_on(tmp_path):
    factors = {"network": "path(n=20)", "traitors": [0, 1]}
    run_in_release("0.14.0", PROGRAM, tmp_path, {"mixed": ("averaging", factors, {})})
    result = accord.Result.open(tmp_path / "mixed")
    steps = [result.replay(run).run().clock for run in result.runs["run"]]
    assert steps == result.runs["steps"].tolist()
    assert min(steps[:4]) > 1000 == max(steps[4:])


def test_a_folder_gains_only_the_factors_that_it_needs(old_folders):
    assert {*accord.Result.open(old_folders / "liars").factors} == {"traitors", "conduct", "shouts"}
    assert accord.Result.open(old_folders / "star").factors["placement"] == ("random",)


@pytest.mark.heavy
def test_the_answer_of_an_old_study_finds_its_relabelled_rows(tmp_path):
    program = """
import pickle, sys
from accord.experiments.study import Answer, Study, cell
answer = Answer("It took {wait:.0f} rounds.", wait=cell("latency_median", protocol="raft"), holds="wait > 0")
factors = {"protocol": ["raft", "pbft"]}
Study(name="wait", question="How long?", model="servers", factors=factors, answer=answer).run(out="wait")
pickle.dump(None, sys.stdout.buffer)
"""
    run_in_release("0.14.0", program, tmp_path, None)
    assert "It took 4 rounds." in accord.Result.open(tmp_path / "wait").report().read_text("utf-8")
