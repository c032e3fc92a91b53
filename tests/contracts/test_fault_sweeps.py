"""Every model with a network and traitors accepts the same networks, shares, crashes and placements."""

import re

import accord
import numpy as np
import pytest
from accord.analysis.runs.headlines import find_headlines
from accord.models import models
from accord.models.seeds import Purpose

TOPOLOGIES = ["complete", "ring", "grid", "small-world", "scale-free"]
SIZE = 6
UNITS = [[0.01 * place, 8, 100, 10, 200] for place in range(1, 7)]
MODELS = [name for name in models if {"network", "traitors"} <= models[name].Scenario.model_fields.keys()]
QUOTING = [name for name in MODELS if "channel" not in models[name].Scenario.model_fields]
HARMS = {
    "averaging": lambda run: (len(run.verdict.violated), np.ptp(np.delete(run.opinions, run.traitors))),
    "vectors": lambda run: (len(run.verdict.violated), run.outcome()["final_range"]),
    "optimisation": lambda run: run.outcome()["distance"],
    "price-ledger": lambda run: -run.outcome()["true_share"],
}


def shorten(name):
    """Return settings for short runs. Only `dispatch` needs one to fit the network."""
    settings = {"max_steps": 30, "commands": 1, "periods": 2, "case": f"given(units={UNITS}, demand=600)"}
    return {key: value for key, value in settings.items() if key in models[name].Scenario.model_fields}


def build_model(name, **settings):
    scenario = models[name].Scenario(
        **{"network": "wheel(n=6)", "traitors": 1, "conduct": "random", **shorten(name), **settings}
    )
    return models[name](scenario, rng=3)


def measure_harm(name, run):
    if name in HARMS:
        return HARMS[name](run)
    if name in ("market", "negotiation"):
        return (build_model(name, traitors=0).run().gains() - run.gains())[run.honest].sum()
    return run.harm() if hasattr(run, "harm") else -run.gains()[run.honest].sum()


@pytest.mark.heavy_except("disks")
@pytest.mark.parametrize("name", MODELS)
def test_shares_of_traitors_can_be_swept_over_topologies_of_one_size(name):
    factors = {
        "network": TOPOLOGIES,
        "network.n": SIZE,
        "traitor_share": [0, 1 / 3],
        "conduct": ["crash", "random"],
    }
    if name == "servers":  # its default follows the conduct
        factors["protocol"] = "raft"
    result = accord.sweep(name, factors | shorten(name), seed=1, workers=1, record=())
    runs, summary = result.runs, result.summary()
    assert runs["status"].eq("ok").all()
    assert runs["nodes"].tolist() == [SIZE] * 20
    assert set(runs["traitors"]) == {0, 2}
    if "edges" in runs:
        assert runs.groupby("network", observed=True, sort=False)["edges"].first().tolist()[:3] == [15, 6, 7]
    assert runs["traitor_nodes"].fillna("").str.split().str.len().eq(runs["traitors"]).all()
    if "uncovered" in runs:
        properties = [judged.name for judged in models[name].properties]
        assert runs.loc[runs["covered"], properties].ne("violated").all(axis=None)
    if "covered" in runs and not runs["covered"].all():
        assert summary["covered"].tolist() == runs["covered"].tolist()


@pytest.mark.parametrize("name", MODELS)
def test_each_placement_does_what_its_name_says(name):
    for placement, node in {"first(after=2)": 2, "last": 5, "given(nodes=[3])": 3}.items():
        assert build_model(name, placement=placement).traitors.tolist() == [node]
    hub = build_model(name, placement="highest-degree")
    assert hub.network.degrees[hub.traitors].tolist() == [5]

    worst = build_model(name, placement="worst(draws=4)", conduct="random").run()
    drawn = worst.scenario.placement.candidates(worst.network, 1, worst.seed.stream(Purpose.PLACEMENT))
    assert build_model(name, placement="random").traitors.tolist() == drawn[0].tolist()
    for node in np.unique(drawn):
        other = build_model(name, placement=f"given(nodes=[{node}])", conduct="random").run()
        assert measure_harm(name, worst) >= measure_harm(name, other)


@pytest.mark.parametrize("name", QUOTING)
@pytest.mark.filterwarnings("ignore:conduct=crash.at=9999.* the market closes")
def test_a_crash_lies_between_silence_and_honesty(name):
    def run(conduct):
        return build_model(name, conduct=conduct).run()

    np.testing.assert_equal(run("crash(at=0)").outcome(), run("silent").outcome())
    np.testing.assert_allclose(run("crash(at=9999)").opinions, run("honest").opinions)
    with pytest.raises(accord.InputError, match=r"recover needs a model with messages.*crash\(at=2\)"):
        run("crash(at=2, recover=3)")


def test_a_party_quotes_until_its_crash():
    model = build_model("averaging", conduct="crash(at=2)", placement="last")
    for is_silent in (False, False, True, True):
        model.step()
        assert np.isnan(model.mean_quotes[5]) == is_silent


@pytest.mark.parametrize(
    ("name", "choice"),
    [
        ("market", "valuation=smith(buyers=4, sellers=3)"),
        ("settlement", "valuation=smith(buyers=4, sellers=3)"),
        ("treaty", "parties=7"),
    ],
)
def test_a_note_says_what_accord_chose(name, choice):
    scenario = models[name].Scenario(network="ring(n=7)")
    assert choice in " ".join(scenario.list_notes_on_inputs())
    assert choice not in " ".join(scenario.but(network="complete").list_notes_on_inputs())


@pytest.mark.parametrize("conduct", ["silent", "crash(at=2)"])
@pytest.mark.parametrize(("nodes", "is_blocked"), [([2, 6], True), ([4, 5], False)])
def test_a_verdict_says_if_no_quorum_is_connected(conduct, nodes, is_blocked):
    settings = {"network": "ring(n=8)", "traitors": 2, "placement": f"given(nodes={nodes})"}
    reason = (
        build_model("servers", conduct=conduct, max_steps=5, **settings).run().verdict["termination"].reason
    )
    assert ("no connected quorum" in reason) == is_blocked
    assert ("max_steps" in reason) != is_blocked


class Village(accord.Society):
    """An agent's gain is the number of neighbours that told it their true price in the last step."""

    def step(self):
        for agent in self.at:
            agent.price = agent.node + 0.5
        for agent in self.at:
            agent.gain = sum(self.hear(agent, other, "price") == other.price for other in agent.neighbours)


def test_a_society_takes_the_same_sweep():
    factors = {
        "network": TOPOLOGIES,
        "network.n": SIZE,
        "traitor_share": [0, 1 / 3],
        "conduct": ["crash", "random"],
    }
    result = accord.sweep(Village, factors, max_steps=3, seed=1, workers=1)
    assert result.runs["traitors"].tolist() == [0, 0, 2, 2] * 5
    assert result.runs["honest_gain"].tolist()[:4] == [5, 5, 3, 3]
    assert result.summary()["failed"].tolist() == [0] * 20


@pytest.mark.parametrize("network", ["complete(n=5)", "star(n=5)"])
def test_a_refused_sender_tests_safety_but_not_delivery_on_any_network(network):
    verdict = (
        build_model("generals", network=network, conduct="equivocating", placement="first").run().verdict
    )
    assert "no honest party decided" in verdict["termination"].reason
    assert (verdict["agreement"].vacuous, verdict["termination"].vacuous) == (False, True)


@pytest.mark.parametrize("network", ["path(n=4)", "complete(n=4)"])
def test_the_default_limit_covers_long_pauses_with_and_without_a_relay(network):
    model = models["registers"](network=network, commands=2, pause=4000, rng=1).run()
    assert model.scenario.cautions() == []
    assert model.verdict.termination == "held"


LAW_SETTINGS = {
    "averaging": {"network": "complete(n=12)"},
    "vectors": {"network": "complete(n=12)", "max_steps": 100},
    "generals": {"network": "complete(n=7)"},
    "negotiation": {"network": "ring(n=12)"},
    "exchange": {"network": "complete(n=12)", "max_steps": 50},
    "matching": {"matching": "replacement(rounds=5)"},
    "sampling": {"voters": 120, "max_steps": 100},
    "settlement": {"periods": 2},
    **{name: {"commands": 2, "max_steps": 100} for name in ("servers", "registers", "disks")},
    **{name: {"max_steps": 50} for name in ("swarm", "optimisation")},
}
LOWER_IS_BETTER = {"final_error", "distance", "excess_cost", "any_unsafe"}
# Traitors hardly change the inequality of an exchange, and a disk needs only one honest server.
UNHARMED_BY_TRAITORS = {"exchange", "disks"}
# The default bluffs shift gains, but prevent few deals.
HARMFUL_CONDUCTS = {"market": {"conduct": "breach"}, "negotiation": {"conduct": "breach"}}


def sweep_faults(name, **faults):
    settings = LAW_SETTINGS.get(name, {}) | faults
    return accord.sweep(name, settings, replicates=10, seed=1, workers=1, record=())


def is_worse(faulty, healthy):
    """Check that the first headline has no gaps, and return whether it is worse by two standard errors."""
    headline = find_headlines(faulty).names[0]
    before, after = (result.runs[headline].astype(float) for result in (healthy, faulty))
    assert np.isfinite([before, after]).all()
    harm = after - before if headline in LOWER_IS_BETTER else before - after
    return harm.mean() > 2 * harm.sem()


@pytest.mark.heavy_except("sampling", "shards", "swarm")
@pytest.mark.parametrize(
    "name", [name for name in models if "traitors" in models[name].Scenario.model_fields]
)
def test_heavy_faults_worsen_the_first_headline(name):
    healthy = sweep_faults(name, traitors=0)
    if "channel" in models[name].Scenario.model_fields:
        assert is_worse(sweep_faults(name, channel="loss(p=1)"), healthy)

    share = 1 / 2 if name == "treaty" else 2 / 3  # two of its four parties must be honest
    faulty = sweep_faults(name, traitor_share=share, **HARMFUL_CONDUCTS.get(name, {}))
    if not is_worse(faulty, healthy) and name not in UNHARMED_BY_TRAITORS:
        conduct = re.findall('conduct="(.*?)"', " ".join(faulty.cautions))[0]
        assert is_worse(sweep_faults(name, traitor_share=share, conduct=conduct), healthy)
