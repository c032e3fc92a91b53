"""Odds: the probabilities of a party's neighbours."""

import numpy as np
import pytest
from accord.core.errors import InputError, NoEffectWarning
from accord.models import Averaging
from accord.models.networks import network
from accord.models.opinions.layout import Layout
from accord.models.opinions.odds import Odds

LUCK = (np.arange(1000) + 0.5) / 1000


def test_neighbours_are_picked_in_proportion_to_their_weights() -> None:
    layout = Layout([network("complete(n=4)")])
    odds = Odds(layout.heard, np.array([1.0, 1, 1, 6, 0, 2, 1, 1, 1, 1, 1, 1]), np.zeros(4))
    picked, none = odds.pick(np.full(1000, 1), LUCK)  # party 1 hears parties 0, 2 and 3
    assert np.bincount(picked).tolist() == [750, 0, 0, 250]
    assert not none.any()
    picked, none = odds.pick(np.full(1000, 1), LUCK, but=np.full(1000, 0))
    assert set(picked.tolist()) == {3}
    picked, _ = odds.pick(np.full(1000, 2), LUCK, but=np.full(1000, 1))
    assert np.bincount(picked).tolist() == [500, 0, 0, 500]
    picked, _ = odds.pick(np.full(1000, 2), LUCK, but=np.full(1000, -1))
    assert len(set(picked.tolist())) == 3


def test_a_party_that_can_pick_nobody_has_no_neighbour() -> None:
    layout = Layout([network("path(n=3)")])
    odds = Odds(layout.heard, np.array([0.1, 0.0, 0.0, 0.7]), np.zeros(3))
    assert odds.pick(np.array([0, 1, 2]), np.zeros(3))[1].tolist() == [False, True, False]
    assert odds.pick(np.array([0, 2]), np.full(2, 0.9), but=np.array([0, 0]))[1].all()
    assert [each.tolist() for each in odds.links] == [[0, 2], [1, 1]]


@pytest.mark.parametrize(
    "rule", ["voter", "q-voter", "sznajd", "galam", "deffuant", "pairwise-gossip", "quantised"]
)
def test_nobody_hears_a_party_without_weight(rule: str) -> None:
    # parties 0 and 1 hear only each other, and party 2 hears only itself
    trust = [[0.5, 0.5, 0], [0.5, 0.5, 0], [0, 0, 1]]
    model = Averaging(network="complete(n=3)", weights=trust, rule=rule, initial=[0, 0, 1], rng=1).run()
    assert model.opinions.tolist() == [0, 0, 1]


def test_a_party_keeps_its_opinion_with_the_probability_of_its_own_weight() -> None:
    trust = np.full((2, 2), 0.1) + 0.8 * np.eye(2)
    model = Averaging(weights=trust, rule="voter(meetings=20000)", initial=[0, 0], rng=1)
    model.step()
    # binomial with the probability 0.1; fails with a probability of 1e-6
    assert abs(model._batch.opinions.sent[0] - 2000) < 4.9 * np.sqrt(20000 * 0.1 * 0.9)


@pytest.mark.parametrize(
    "rule", ["median", "hegselmann-krause", "push-sum", "majority", "max", "trimmed-mean"]
)
def test_rules_that_treat_neighbours_alike_refuse_a_trust_matrix(rule: str) -> None:
    with pytest.raises(
        InputError, match=f"rule={rule}.* treats all neighbours alike, so it cannot use the weights"
    ):
        Averaging(weights=[[0.5, 0.5], [0.2, 0.8]], rule=rule)


@pytest.mark.parametrize("rule", ["push-sum", "broadcast-gossip"])
def test_rules_without_a_meaning_for_weights_refuse_weighted_links(rule: str) -> None:
    with pytest.raises(InputError, match=r"the links of .* have weights; leave the weights out"):
        Averaging(network=[("a", "b", 5), ("b", "c", 1)], rule=rule)


@pytest.mark.parametrize("rule", ["deffuant", "pairwise-gossip", "quantised"])
def test_pairs_meet_with_a_uniform_trust_matrix_as_on_the_complete_network(rule: str) -> None:
    setting = {"weights": np.full((6, 6), 1 / 6), "rule": rule, "traitors": 1, "max_steps": 30}
    own, complete = Averaging(**setting, rng=1), Averaging(**setting, network="complete(n=6)", rng=1)
    first = own.opinions.copy()
    assert own.run().opinions.tolist() == complete.run().opinions.tolist() != first.tolist()
    assert own.verdict.judgements == complete.verdict.judgements


def test_pairs_need_trust_in_both_directions() -> None:
    with pytest.raises(InputError, match=r"some trust in the matrix is not returned; use rule=voter, or a"):
        Averaging(weights=[[1, 0], [0.5, 0.5]], rule="deffuant")
    Averaging(weights=[[0.9, 0.1], [0.5, 0.5]], rule="deffuant")


def test_groups_say_that_they_ignore_a_trust_matrix() -> None:
    with pytest.warns(NoEffectWarning, match="the weights and the directions of links have no effect"):
        Averaging(weights=np.full((6, 6), 1 / 6), rule="galam(shared=true)")
