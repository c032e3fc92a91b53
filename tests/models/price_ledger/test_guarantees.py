"""Each guarantee holds against random adversaries, and fails in an example just outside its condition."""

import networkx as nx
import numpy as np
import pytest
from accord.agents import Conduct
from accord.agents.mechanisms.merkle import Merkle
from accord.models import PriceLedger

pytestmark = pytest.mark.quick

ATTACKS = [
    "misreport(factor=1.02)",
    "misreport(factor=0.4)",
    "stubborn(value=1)",
    "equivocating(reach=1)",
    "random(reach=2)",
    "colluding",
    "plausible",
    "drift(rate=1, swing=20)",
    "silent",
    "forging",
    "equivocating + forging",
    "replaying",
    "misreport + replaying",
]
adversaries = pytest.mark.parametrize(("seed", "conduct"), [*enumerate(ATTACKS * 2)])


def on(network, witnesses, traitors, mechanism, **settings):
    placement = {"name": "given", "nodes": sorted(traitors)}
    settings = {"traitors": len(traitors), "placement": placement, "pairs": 2, "rng": 1, **settings}
    return PriceLedger(network=network, mechanism=mechanism, witnesses=sorted(witnesses), **settings)


def most_traitors(seed, is_allowed):
    """Return a random graph, its witnesses, and a random set of traitors that cannot grow within a condition."""
    rng = np.random.default_rng(seed)
    graph = nx.connected_watts_strogatz_graph(20, 6, 0.4, seed=seed)
    witnesses, traitors = set(rng.choice(20, 7, replace=False).tolist()), set()
    for node in rng.permutation(20).tolist():
        if is_allowed(graph, witnesses, traitors | {node}):
            traitors.add(node)
    assert traitors
    return graph, witnesses, traitors


def at_most(f):
    return lambda graph, _, traitors: all(len(traitors.intersection(graph[node])) <= f for node in graph)


def shares(model):
    outcome = model.run().outcome()
    return outcome["true_share"], outcome["false_share"], outcome["missing_share"]


@pytest.mark.parametrize("conduct", ATTACKS)
def test_averaging_is_safe_behind_a_wall_of_honest_witnesses(conduct):
    model = on("grid(rows=4, columns=3)", {3, 4, 5}, {0, 1, 2}, "averaging", conduct=conduct, max_steps=100)
    assert shares(model) == (1, 0, 0)


def test_averaging_fails_with_one_gap_in_the_wall():
    assert shares(on("grid(rows=4, columns=3)", {3, 4}, {0, 1, 2}, "averaging")) == (0, 1, 0)


def leaves_the_honest_range(model):
    model.step()
    known = np.vstack([model.guesses[model.audit.learners], model.prices])
    low, high = known.min(axis=0) - 1e-9, known.max(axis=0) + 1e-9
    while model.running:
        model.step()
        if ((model.audit.recorded < low) | (model.audit.recorded > high)).any():
            return True
    return False


@adversaries
@pytest.mark.slow
def test_trimmed_opinions_stay_in_the_honest_range(seed, conduct):
    f = 1 + seed % 2
    settings = {"conduct": conduct, "rng": seed, "guess_error": 0.1, "max_steps": 15}
    assert not leaves_the_honest_range(
        on(*most_traitors(seed, at_most(f)), f"trimmed-averaging(f={f})", **settings)
    )


def test_trimmed_opinions_leave_the_range_with_one_more_traitor():
    assert leaves_the_honest_range(
        on("star(n=4)", {1}, {2, 3}, "trimmed-averaging", conduct="misreport(factor=2)")
    )


def test_trimmed_opinions_can_miss_the_true_price_without_traitors():
    model = on("path(n=2)", {0}, set(), "trimmed-averaging")
    assert shares(model) == (0, 1, 0)
    assert model.ledger(1) == tuple(model.guesses[1])


@pytest.mark.slow
@adversaries
def test_a_quorum_records_no_false_price_with_fewer_traitors_than_its_size(seed, conduct):
    size = 2 + seed % 2
    model = on(*most_traitors(seed, at_most(size - 1)), f"quorum(size={size})", conduct=conduct, rng=seed)
    assert shares(model)[1] == 0
    assert model.verdict.validity == "held"


def test_a_quorum_of_traitors_wins_by_its_head_start():
    star = ("star(n=6)", {1, 2, 3}, {4, 5}, "quorum")
    assert shares(on(*star)) == (0, 1, 0)
    assert shares(on(*star, head_start=False)) == (1, 0, 0)


def test_a_tie_between_quorums_decides_nothing():
    for factor in (0.5, 1.5):
        model = on(
            "star(n=5)", {1, 2}, {3, 4}, "quorum", head_start=False, conduct=f"misreport(factor={factor})"
        )
        assert shares(model) == (0, 0, 1)


@adversaries
@pytest.mark.slow
def test_signed_votes_give_no_false_price_if_most_witnesses_are_honest(seed, conduct):
    setting = most_traitors(
        seed, lambda _, witnesses, traitors: len(traitors & witnesses) <= 3 and len(traitors - witnesses) <= 6
    )
    assert shares(on(*setting, "signed-quorum", conduct=conduct, rng=seed))[1] == 0


@pytest.mark.parametrize(
    ("traitors", "expected"), [({0}, (1, 0, 0)), ({0, 1}, (0, 0, 1)), ({0, 1, 2}, (0, 1, 0))]
)
@pytest.mark.parametrize("conduct", ["misreport(factor=1.5)", "forging"])
def test_signed_votes_follow_the_majority_of_the_witnesses(traitors, expected, conduct):
    assert shares(on("complete(n=7)", {0, 1, 2, 3}, traitors, "signed-quorum", conduct=conduct)) == expected


@adversaries
@pytest.mark.slow
def test_proofs_give_no_false_price_with_any_number_of_traitors(seed, conduct):
    setting = most_traitors(seed, lambda _, witnesses, traitors: len(traitors - witnesses) <= 10)
    assert shares(on(*setting, "merkle", conduct=conduct, rng=seed))[1] == 0


class FalseRoot(Merkle):
    def commit(self, prices):
        return super().commit([1.5 * price for price in prices])


class NamelessLeaves(Merkle):
    def leaf(self, deal, price):
        return repr(price)


@pytest.mark.parametrize(("broken", "conduct"), [(FalseRoot(), "forging"), (NamelessLeaves(), "replaying")])
def test_proofs_fail_with_a_false_root_and_with_leaves_that_do_not_name_their_deal(broken, conduct):
    assert shares(on("complete(n=4)", {0}, {1}, broken, conduct=conduct)) == (0, 1, 0)
    assert shares(on("complete(n=4)", {0}, {1}, "merkle", conduct=conduct)) == (1, 0, 0)


class Sleeper(Conduct):
    def quote(self, view):
        return view.own * (2 if view.step >= 30 else np.nan)


@pytest.mark.parametrize("mechanism", ["quorum", "averaging"])
def test_a_run_waits_for_a_conduct_of_the_user_that_lies_late(mechanism):
    model = on("star(n=4)", {1}, {2, 3}, mechanism, conduct=Sleeper(), max_steps=40)
    assert shares(model) == (0, 1, 0)
