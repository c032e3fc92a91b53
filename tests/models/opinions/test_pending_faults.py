"""Until its fault begins, a traitor is heard like an honest party: in gossip, on links with delays, and at the end."""

import accord
import networkx as nx
import numpy as np
import pytest
from accord.agents.conducts import Conduct
from accord.agents.opinions.rules import Contact, Coordinates, rules
from accord.models import Averaging, Vectors
from accord.models.seeds import Seed

from ...stepping import run_by_steps

IRREGULAR = "barabasi-albert(n=9, m=2, seed=3)"
NETWORKS = [
    IRREGULAR,
    f"delayed(of={IRREGULAR}, low=0, high=3)",
    f"failing(of=delayed(of={IRREGULAR}, low=1, high=2), p=0.3)",
]
TRAITORS = {"traitors": 3, "placement": "highest-degree"}  # some of them are neighbours
DELAYED_HUB = {
    "network": "delayed(of=star(n=3), low=1, high=1)",
    "weights": "constant(alpha=0.25)",
    "initial": [64, 0, 0],
    "traitors": 1,
    "placement": "first",
}


class PassingOn(Conduct):
    def quote(self, view):
        return view.own


class Computing(Conduct):
    """Compute the honest opinion for three steps, and then quote 5."""

    def quote(self, view):
        return np.where(view.step <= 3, view.own, 5.0)


class Shifting(Conduct):
    """Lie in the array of the honest opinions."""

    def quote(self, view):
        view.own[:] += 1
        return view.own


class Shifted(Conduct):
    def quote(self, view):
        return view.own + 1


class Opening(Conduct):
    def quote(self, view):
        return view.opening


class Truthful(accord.Traitor):
    def quote(self, listener):
        return self.opinion


class Zealot(accord.Traitor):
    def quote(self, listener):
        return 1.0


class SelfMadeZealot(accord.Traitor):
    def step(self):
        self.opinion = 7.0


def list_states(steps, model_class=Averaging, **settings):
    """Return the opinions after each step. A run that has ended keeps its last ones."""
    model = model_class(**settings, max_steps=steps, tolerance=1e-14, rng=2)
    states = []
    for _ in range(steps):
        if model.running:
            model.step()
        states.append(model.opinions.copy())
    return np.array(states)


@pytest.mark.parametrize("network", NETWORKS)
@pytest.mark.parametrize(
    "name", [name for name in rules if name != "galam"]
)  # galam needs a complete network
def test_a_crash_changes_nothing_before_it_happens(name, network):
    rule = f"{name}(f=1)" if "f" in rules[name].model_fields else name
    models = [Averaging]
    if rules[name].contact is not Contact.ALL and rules[name].coordinates is not Coordinates.NEVER:
        models.append(Vectors)

    settings = {"network": network, "rule": rule}
    if name in ("majority", "q-voter", "sznajd"):  # they need neighbours that agree
        settings["initial"] = [1, 0, 1, 0, 1, 0, 0, 1, 0]

    for model in models:
        plain = list_states(4, model, **settings)
        crashing = list_states(4, model, **settings, conduct="crash(at=4)", **TRAITORS)
        assert crashing == pytest.approx(plain, abs=1e-12)


@pytest.mark.parametrize("network", NETWORKS)
@pytest.mark.parametrize(
    "traitors",
    [
        TRAITORS | {"conduct": "honest"},
        TRAITORS | {"conduct": PassingOn()},
        TRAITORS | {"conduct": Truthful},
        {"conduct": {0: "crash(at=99)", 3: PassingOn(), 4: Truthful}},
    ],
)
def test_each_way_to_tell_the_truth_gives_the_gossip_of_honest_parties(traitors, network):
    settings = {"network": network, "rule": "pairwise-gossip"}
    assert np.array_equal(list_states(5, **settings, **traitors), list_states(5, **settings))


def test_a_chain_of_two_truthful_traitors_has_the_delays_of_its_links():
    settings = {
        "network": "delayed(of=ring(n=6), low=2, high=2)",
        "rule": "sznajd",
        "initial": [1, 1, 0, 0, 1, 0],
    }
    scenarios = [
        Averaging.Scenario(**settings, max_steps=4, traitors=traitors, conduct="honest", placement="first")
        for traitors in (0, 3)
    ]
    seeds = [Seed(1, replicate) for replicate in range(30)]
    plain, control = (Averaging.run_many(scenario, seeds, ["parties"]) for scenario in scenarios)
    for one, other in zip(plain, control, strict=True):
        assert np.array_equal(one.parties["opinion"], other.parties["opinion"])


def test_gossip_conserves_the_sum_until_the_crash_and_then_among_the_survivors():
    initial = np.arange(16.0) ** 2
    settings = {"network": "complete(n=16)", "rule": "pairwise-gossip", "initial": initial.tolist()}
    states = list_states(6, **settings, conduct={5: "crash(at=3)"})
    survivors = np.delete(states, 5, axis=1).sum(axis=1)

    assert states[:3].sum(axis=1) == pytest.approx([1240] * 3)
    assert survivors[3:] == pytest.approx([1240 - states[2, 5]] * 3)
    assert survivors[2] != pytest.approx(survivors[0])


def test_a_crash_after_gossip_has_converged_leaves_the_mean():
    settings = {"network": "complete(n=16)", "rule": "pairwise-gossip", "initial": "ramp", "traitors": 1}
    model = Averaging(**settings, conduct="crash(at=40)", rng=1).run()
    assert model.outcome()["final_mean"] == pytest.approx(0.5, abs=1e-6)


def test_an_honest_hub_has_the_delays_of_its_links():
    settings = {"network": "delayed(of=star(n=8), low=3, high=3)", "initial": "ramp", "placement": "first"}
    model = Averaging(**settings, traitors=1, conduct="honest", rng=1).run()
    # each party counts with 1 plus its delays times their weights: 29/8 for the hub at 0, and 11/8 for each leaf
    assert model.outcome()["value"] == pytest.approx(4 * 11 / (29 + 7 * 11), abs=1e-6)


@pytest.mark.parametrize(
    ("conduct", "expected"),
    [
        ("honest", [16, 28, 29, 25.75]),
        ("crash(at=3)", [16, 28, 29, 29]),
        (Computing(), [16, 28, 29, 23]),
        ("drift(rate=4)", [17, 30.75, 42.0625, 51.546875]),
    ],
)
def test_true_quotes_arrive_late_but_lies_and_silence_at_once(conduct, expected):
    # the hub's own opinions are 64, 32 and 16, and a leaf moves a quarter of the way to what it hears
    assert list_states(4, **DELAYED_HUB, conduct=conduct)[:, 1].tolist() == expected


def test_a_traitor_that_chooses_its_own_opinion_lies_at_once():
    assert list_states(2, **DELAYED_HUB, conduct=SelfMadeZealot)[:, 1].tolist() == [16, 13.75]


@pytest.mark.parametrize(
    ("own", "twin", "rule"),
    [
        (Zealot, "stubborn(value=1)", "voter"),
        (Opening(), "stubborn", "voter"),
        (Opening(), "stubborn", "push-sum"),
        (Shifting(), Shifted(), "pairwise-gossip"),
    ],
)
@pytest.mark.parametrize("network", NETWORKS[:2])
def test_a_lie_that_looks_like_the_opinion_is_still_a_lie(own, twin, rule, network):
    settings = {"network": network, "rule": rule, "initial": [1, 0, 0, 1, 1, 0, 0, 0, 0], **TRAITORS}
    assert np.array_equal(list_states(4, **settings, conduct=own), list_states(4, **settings, conduct=twin))


@pytest.mark.parametrize(
    ("initial", "traitors", "steps"),
    [
        ([1, 0, 0, 0, 0], [2], 5),  # the honest parties rest while the traitor adopts the maximum
        ([1, 0, 0, 0, 0], [0, 1, 2], 5),  # they agree from the start
        ([1, 0, 0, 0, 0], [4], 4),  # the traitor moves last, so nothing can follow
    ],
)
def test_a_run_goes_on_while_a_truthful_traitor_passes_on_an_opinion(initial, traitors, steps):
    settings = {"traitors": len(traitors), "placement": f"given(nodes={traitors})", "conduct": "honest"}
    model = Averaging(network="path(n=5)", rule="max", initial=initial, **settings, rng=1).run()
    assert (model.opinions.tolist(), model.clock) == ([1] * 5, steps)


def test_a_voter_at_the_end_of_a_directed_path_waits_for_the_traitor():
    network = nx.DiGraph([(0, 1), (1, 2)])
    scenario = Averaging.Scenario(
        network=network, rule="voter", initial=[1, 0, 0], conduct={1: "crash(at=999)"}
    )
    records = Averaging.run_many(scenario, [Seed(1, replicate) for replicate in range(40)])
    assert {record.run["final_low"] for record in records} == {1}


@pytest.mark.parametrize("rule", ["majority", "voter", "sznajd", "push-sum"])
@pytest.mark.parametrize("network", ["erdos-renyi(n=7, p=0.5)", "delayed(of=path(n=4), low=0, high=1)"])
def test_a_batch_gives_the_single_runs(rule, network):
    settings = {"network": network, "rule": rule, "initial": "bits", "tolerance": 0.1, "max_steps": 12}
    scenario = Averaging.Scenario(**settings, traitors=2, conduct="crash(at=7)")
    seeds = [Seed(4, replicate) for replicate in range(6)]
    record = ["steps", "trajectories"]
    singles = [run_by_steps(Averaging(scenario, rng=seed, record=record)).recorded() for seed in seeds]
    assert Averaging.run_many(scenario, seeds, record) == singles
