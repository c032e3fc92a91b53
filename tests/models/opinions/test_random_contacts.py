"""Random contacts: when no opinion can change any more, and how the mass of push-sum moves."""

import numpy as np
import pytest
from accord.agents.opinions.rules import rules
from accord.models import Averaging
from accord.models.networks import network
from accord.models.opinions.layout import Layout
from accord.models.opinions.random_contacts import RandomContacts

NOBODY = np.zeros(0, dtype=np.intp)


def contacts(rule: str, runs: int = 1) -> RandomContacts:
    layout = Layout([network("path(n=4)")] * runs)
    mass = np.ones(4 * runs) if rule == "push-sum" else None
    return RandomContacts(rules.choose(rule), layout, np.ones(4 * runs, dtype=bool), NOBODY, NOBODY, mass)


@pytest.mark.parametrize(
    ("rule", "opinions", "quiet"),
    [
        ("voter", [1, 1, 1, 1], True),
        ("voter", [1, 1, 1, 0], False),
        ("deffuant(epsilon=0.2)", [0, 0, 0.5, 0.5], True),
        ("deffuant(epsilon=0.2)", [0, 0, 0.5, 0.6], False),
        ("q-voter(q=3)", [0, 0, 1, 1], False),
    ],
)
def test_a_run_is_quiet_if_no_neighbour_can_change_an_opinion(
    rule: str, opinions: list[float], quiet: bool
) -> None:
    state = np.array(opinions, dtype=float)
    found = contacts(rule).are_absorbed(state, np.array([0]), 1e-9, np.zeros(0), {})
    assert found.tolist() == [quiet]


def test_each_run_is_quiet_or_not() -> None:
    state = np.array([[1.0, 0.0, 2.0]] * 3 + [[1.0, 5.0, 2.0]])  # by party and run
    found = contacts("voter", runs=3).are_absorbed(state.ravel(), np.arange(3), 1e-9, np.zeros(0), {})
    assert found.tolist() == [True, False, True]


def test_mass_moves_but_is_conserved() -> None:
    pushing, opinions = contacts("push-sum"), np.array([0.0, 1.0, 2.0, 3.0])
    for _ in range(9):
        opinions = pushing.step(opinions, [np.random.default_rng(1)], np.zeros(0), {})
        assert pushing.mass is not None
        assert pushing.mass.sum() == pytest.approx(4)
        assert pushing.mass @ opinions == pytest.approx(6)


@pytest.mark.parametrize(
    ("rule", "traitors", "seed"),
    [
        ("deffuant(epsilon=1, mu=0.05, meetings=3)", 0, 1),
        ("deffuant(epsilon=1, mu=0.05, meetings=3)", 1, 12),
        ("broadcast-gossip(gamma=0.95)", 0, 1),
        ("broadcast-gossip(gamma=0.95)", 1, 8),
    ],
)
def test_small_moves_are_not_mistaken_for_lasting_disagreement(rule: str, traitors: int, seed: int) -> None:
    settings = {"network": "path(n=5)", "initial": "ramp", "conduct": "honest", "tolerance": 0.5}
    model = Averaging(**settings, rule=rule, traitors=traitors, rng=seed).run()
    assert model.verdict.agreement == "held"


def test_distant_clusters_of_a_slow_rule_end_the_run_at_once() -> None:
    opinions = [0, 0.5, 0.504, 1]
    model = Averaging(
        network="path(n=4)", rule="deffuant(mu=0.1)", initial=opinions, tolerance=0.01, rng=1
    ).run()
    assert (model.verdict.agreement, model.clock) == ("violated", 1)


def test_a_run_with_few_meetings_comes_to_rest_on_delayed_links() -> None:
    links = "delayed(of=path(n=4), low=1, high=1)"
    model = Averaging(
        network=links, rule="deffuant(meetings=1)", initial=[0, 0, 1, 1], max_steps=20, rng=1
    ).run()
    assert (model.verdict.agreement, model.verdict.termination) == ("violated", "held")
    assert model.clock == 5  # the first test of all contacts, after four meetings, and one step for the delay
