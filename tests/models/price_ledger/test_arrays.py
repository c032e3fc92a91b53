"""The fast path gives exactly the records of the agents, and is used only where it applies."""

import pickle
from importlib.util import find_spec

import accord
import networkx as nx
import pytest
from accord.agents.mechanisms import mechanisms
from accord.agents.mechanisms.merkle import Merkle
from accord.agents.mechanisms.quorum import Quorum
from accord.agents.messages.keys import Keys
from accord.core.compiled import is_fast
from accord.models import PriceLedger, Seed
from hypothesis import given, settings
from hypothesis import strategies as st

pytestmark = pytest.mark.quick

COMPILED = [name for name in mechanisms if name != "signed-median"]
CONDUCTS = [
    "misreport(factor=1.5)",
    "misreport(factor=1.004)",
    "misreport(factor=1)",
    "stubborn",
    "stubborn(value=50)",
    "stubborn(value=0)",
    "silent",
    "equivocating",
    "equivocating(reach=3)",
    "extreme",
    "extreme(side=low) + misreport",
    "forging",
    "equivocating + forging",
    "silent + forging",
    "replaying",
    "misreport + replaying",
    "equivocating + replaying",
    "honest",
    "crash(at=0)",
    "crash(at=2)",
    "crash(at=1, stagger=1)",
]
VARIANTS = {"quorum": ("size", [1, 2, 3]), "trimmed-averaging": ("f", [0, 1, 2])}

needs_numba = pytest.mark.skipif(find_spec("numba") is None, reason="numba is not installed")


@pytest.fixture(autouse=True, scope="module")
def compiled_loops():
    if find_spec("numba"):
        assert is_fast()  # once numba is imported, even the smallest run uses it


def compare_paths(seed=1, **parameters):
    """Return a model that has called `run`, after comparing it with one that has made single steps."""
    scenario = PriceLedger.Scenario(**parameters)
    fast, slow = (PriceLedger(scenario, rng=Seed(seed), record=["steps", "parties"]) for _ in range(2))
    while slow.running:
        slow.step()
    assert fast.run().recorded() == slow.recorded()
    assert str(fast.verdict) == str(slow.verdict)
    assert [*map(fast.ledger, range(fast.network.n))] == [*map(slow.ledger, range(slow.network.n))]
    assert accord.deals(fast).equals(accord.deals(slow))
    return fast


def has_used_arrays(model):
    return "rounds" not in vars(model)


@pytest.mark.slow
@pytest.mark.heavy_except("quorum")
@pytest.mark.parametrize("mechanism", COMPILED)
@settings(max_examples=120, deadline=None)
@given(random=st.randoms(use_true_random=True))
@needs_numba
def test_both_paths_agree_on_random_graphs(mechanism, random):
    size = random.randint(3, 16)
    graph = nx.gnp_random_graph(size, random.choice([0.1, 0.25, 0.6]), random, directed=random.random() < 0.5)
    graph.add_edge(0, 1)
    kinds = random.sample(CONDUCTS, random.randint(1, 3))
    parameters = {
        "mechanism": mechanism,
        "network": graph,
        "network.connected": "any",
        "witnesses": random.randint(1, size - 1),
        "conduct": {
            node: random.choice(kinds) for node in random.sample(range(size), random.randint(1, size - 1))
        },
        "head_start": random.random() < 0.5,
        "pairs": random.randint(2, 3),
        "seller_bluff": random.choice([0, 0, 0.6]),
        "guess_error": random.choice([0, 0.3]),
        "relative_tolerance": random.choice([0.01, 0.01, 0.5, 1e-15]),
        "max_steps": random.choice([3, 4, 150, 150]),
    }
    if mechanism in VARIANTS:
        name, levels = VARIANTS[mechanism]
        parameters[f"mechanism.{name}"] = random.choice(levels)
    model = compare_paths(random.randrange(1000), **parameters)
    assert has_used_arrays(model) == bool(model.prices)


@pytest.mark.parametrize(
    ("traitors", "conduct"), [(20, "equivocating"), (63, "misreport"), (66, "misreport")]
)
@needs_numba
@pytest.mark.slow
def test_votes_span_several_words(traitors, conduct):
    parameters = {
        "network": "random-regular(n=150, d=4)",
        "witnesses": 128,
        "placement": "witnesses",
        "pairs": 1,
    }
    assert has_used_arrays(
        compare_paths(mechanism="signed-quorum", traitors=traitors, conduct=conduct, **parameters)
    )


@pytest.mark.parametrize("mechanism", COMPILED)
@needs_numba
def test_news_travels_the_longest_path(mechanism):
    assert has_used_arrays(
        compare_paths(mechanism=mechanism, network="path(n=9)", witnesses=[0], max_steps=30)
    )


@pytest.mark.parametrize(("max_steps", "is_tested"), [(3, False), (4, True)])
def test_a_forwarded_lie_tests_the_learners_once_it_arrives(max_steps, is_tested):
    """Only server 3 must learn, and it is three links away from the liar. No price can get a majority."""
    conduct = {0: "misreport", 4: "silent", 5: "silent", 6: "silent"}
    parameters = {"network": "path(n=7)", "witnesses": [0, 1, 2, 4, 5, 6], "conduct": conduct}
    model = compare_paths(mechanism="signed-quorum", max_steps=max_steps, **parameters)
    assert model.verdict["validity"].vacuous != is_tested


@needs_numba
def test_a_lie_succeeds_if_its_evidence_is_accepted(monkeypatch):
    monkeypatch.setattr(Merkle, "leaf", lambda self, deal, price: repr(price))
    monkeypatch.setattr(Keys, "verify", lambda *_: True)
    for mechanism, conduct in [("merkle", "replaying"), ("signed-quorum", "forging")]:
        model = compare_paths(mechanism=mechanism, conduct=conduct, traitors=4, pairs=3)
        assert has_used_arrays(model)
        assert model.outcome()["false_share"] > 0


def test_the_true_price_fails_if_its_evidence_is_rejected(monkeypatch):
    monkeypatch.setattr(accord.Ledger, "check", lambda *_: False)
    monkeypatch.setattr(Keys, "verify", lambda *_: False)
    for mechanism in ("merkle", "signed-quorum"):
        assert compare_paths(mechanism=mechanism).outcome()["missing_share"] == 1


class OwnQuorum(Quorum):
    pass


@pytest.mark.parametrize(
    "parameters",
    [
        {"mechanism": OwnQuorum},
        {"conduct": "random"},
        {"conduct": "misreport + crash(at=1)"},
        {"conduct": "stubborn(value=1e200)"},
        {"channel": "loss", "lies_use_channel": False},
        {"resends": 1},
        {"max_steps": 2},
        {"max_steps": 2, "tactic": "random"},
        {"max_steps": 2, "tactic": "random", "mechanism": "averaging"},
    ],
)
def test_the_agents_play_all_other_runs(parameters):
    assert not has_used_arrays(compare_paths(traitors=3, **parameters))


def test_a_subclass_and_changed_agents_are_not_skipped():
    assert not has_used_arrays(type("Mine", (PriceLedger,), {"__module__": __name__})(rng=1).run())
    model = PriceLedger(pairs=3, rng=1)
    model.negotiators[1].reservation_price = 0
    assert len(model.run().prices) == 2


@needs_numba
def test_agents_are_created_on_demand_and_show_the_finished_run():
    model = PriceLedger(mechanism="merkle", pairs=3, rng=1).run()
    assert model.recorded() == pickle.loads(pickle.dumps(model)).recorded()
    assert not model._looked_at
    assert {server.ledger for server in model.servers} == {tuple(model.prices)}
    seller, buyer = model.negotiators[:2]
    assert seller.sale[:3] == (buyer, seller, model.prices[0])


def test_the_runs_of_a_replicate_share_their_network():
    one, same, other = (
        PriceLedger(
            network="random-regular(n=20, d=4)", traitors=traitors, rng=1, replicate=replicate
        ).network
        for traitors, replicate in [(0, 0), (3, 0), (3, 1)]
    )
    assert one is same
    assert one != other


@needs_numba
def test_the_agents_can_continue_a_run_that_was_cut():
    fast, slow = (PriceLedger(mechanism="averaging", traitors=3, max_steps=5, rng=1) for _ in range(2))
    slow.step()
    assert has_used_arrays(fast.run())
    for model in (fast, slow.run()):
        model.running = True
        model.step()
    assert fast.outcome() == slow.outcome()
    assert fast.rounds.entries == slow.rounds.entries


@needs_numba
def test_a_hub_trims_thousands_of_opinions():
    parameters = {"network": "star(n=2100)", "witnesses": [5, 9], "pairs": 1, "max_steps": 3}
    assert has_used_arrays(compare_paths(mechanism="trimmed-averaging(f=70)", **parameters))
