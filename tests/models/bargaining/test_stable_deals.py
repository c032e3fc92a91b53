"""Deferred acceptance on the gains of links, compared with an enumeration of all results."""

from itertools import product

import numpy as np
import pytest
from accord.agents.bargaining.profile import Profile
from accord.models.bargaining.stable_deals import find_efficient_outcomes, find_stable_deals, has_two_sides
from scipy.optimize import linear_sum_assignment, linprog

pytestmark = pytest.mark.quick

SEATS = [(0, 2), (0, 3), (0, 4), (1, 2), (1, 3)]


def is_stable(deals: dict, gains: list, capacities: list) -> bool:
    own = [[] for _ in capacities]
    for link, place in deals.items():
        for node, gain in zip(SEATS[link], gains[link][:, place], strict=True):
            own[node].append(gain)
    if any(len(signed) > most for signed, most in zip(own, capacities, strict=True)):
        return False
    worst = [min(signed) if len(signed) == most else 0 for signed, most in zip(own, capacities, strict=True)]
    return not any(
        ([worst[one], worst[other]] < gains[link].T).all(axis=1).any()
        for link, (one, other) in enumerate(SEATS)
        if link not in deals
    )


def totals(deals: dict, gains: list) -> np.ndarray:
    total = np.zeros(5)
    for link, place in deals.items():
        total[list(SEATS[link])] += gains[link][:, place]
    return total


@pytest.mark.slow
@pytest.mark.parametrize("has_ties", [False, True])
def test_the_result_is_stable_and_without_ties_the_best_one_for_the_proposers(has_ties: bool) -> None:
    rng = np.random.default_rng(1)
    for _ in range(40):
        draws = rng.integers(-1, 4, (5, 2, 3)) if has_ties else rng.uniform(-0.2, 1, (5, 2, 3))
        gains = [find_efficient_outcomes(*map(Profile, pair))[1] for pair in draws]
        capacities, lots = rng.integers(1, 3, 5).tolist(), rng.permutation(5).tolist()
        found = [find_stable_deals(SEATS, gains, capacities, lots, seat) for seat in (0, 1)]
        assert all(is_stable(deals, gains, capacities) for deals in found)
        if not has_ties:
            places = product(*(range(-1, pair.shape[1]) for pair in gains))
            results = ({link: place for link, place in enumerate(row) if place >= 0} for row in places)
            stable = np.array(
                [totals(deals, gains) for deals in results if is_stable(deals, gains, capacities)]
            )
            assert totals(found[0], gains) == pytest.approx([*stable.max(0)[:2], *stable.min(0)[2:]])
            assert totals(found[1], gains) == pytest.approx([*stable.min(0)[:2], *stable.max(0)[2:]])


def test_the_marriages_of_gale_and_shapley() -> None:
    """Each side gets its first choices if it proposes."""
    pairs = list(product(range(3), repeat=2))
    seats = [(one, 3 + other) for one, other in pairs]
    gains = [np.array([[3.0 - (other - one) % 3], [1.0 + (other - one) % 3]]) for one, other in pairs]
    found = [sorted(find_stable_deals(seats, gains, [1] * 6, range(9), seat)) for seat in (0, 1)]
    assert found == [[0, 4, 8], [2, 3, 7]]


@pytest.mark.parametrize(("lots", "winner"), [([0, 1], 1), ([1, 0], 0)])
@pytest.mark.parametrize("seat", [0, 1])
def test_the_higher_lot_wins_a_price_war(lots: list[int], winner: int, seat: int) -> None:
    gains = [np.array([[2.0, 1, 0], [0, 1, 2]])] * 2
    assert find_stable_deals([(0, 2), (1, 2)], gains, [1, 1, 1], lots, seat) == {winner: 2}


def test_the_partner_breaks_ties_and_rounding_does_not() -> None:
    outcomes, _ = find_efficient_outcomes(Profile([0.1 + 0.2, 0.3, 0.1, -1, 0.2]), Profile([1, 2, 3, 9, 2]))
    assert outcomes.tolist() == [1, 2]
    assert has_two_sides(SEATS)
    assert not has_two_sides([(0, 1), (1, 2)])


def gale_shapley(own: np.ndarray, other: np.ndarray) -> set[tuple[int, int]]:
    """Return the pairs of the textbook algorithm. Both tables have a row for each proposer."""
    lists, held, single = np.argsort(own).tolist(), {}, list(range(len(own)))
    while single:
        if lists[proposer := single.pop()]:
            receiver = lists[proposer].pop()
            suitors = [proposer, held[receiver]] if receiver in held else [proposer]
            *rejected, held[receiver] = sorted(suitors, key=other[:, receiver].__getitem__)
            single += rejected
    return {(proposer, receiver) for receiver, proposer in held.items()}


def test_random_marriages_equal_those_of_the_textbook_algorithm() -> None:
    rng = np.random.default_rng(1)
    for men, women in rng.integers(1, 7, (100, 2)).tolist():
        likes, pairs = rng.random((2, men, women)), list(product(range(men), range(women)))
        seats, gains = (
            [(man, men + woman) for man, woman in pairs],
            [likes[:, man, woman, None] for man, woman in pairs],
        )
        first, second = (
            {
                pairs[link]
                for link in find_stable_deals(seats, gains, [1] * (men + women), range(len(pairs)), seat)
            }
            for seat in (0, 1)
        )
        assert first == gale_shapley(*likes)
        assert {pair[::-1] for pair in second} == gale_shapley(likes[1].T, likes[0].T)


@pytest.mark.slow
def test_proposing_buyers_get_their_best_point_of_the_core() -> None:
    """The error is at most one step of the prices for each party of the smaller side."""
    rng, prices = np.random.default_rng(1), np.arange(101.0)
    for buyers, sellers in rng.integers(1, 6, (40, 2)).tolist():
        values, costs = rng.uniform(30, 100, (buyers, sellers)), rng.uniform(0, 60, sellers)
        seats = list(product(range(buyers), range(buyers, buyers + sellers)))
        limits = zip(values.ravel(), np.tile(costs, buyers), strict=True)
        gains = [
            find_efficient_outcomes(Profile(value - prices), Profile(prices - cost))[1]
            for value, cost in limits
        ]
        found, surplus = np.zeros(buyers + sellers), np.maximum(values - costs, 0)
        for link, place in find_stable_deals(seats, gains, [1] * len(found), range(len(seats)), 0).items():
            found[list(seats[link])] += gains[link][:, place]
        # in the core, the parties share the greatest total gain, and each pair gets at least its surplus
        pairs, total = np.eye(len(found))[seats].sum(axis=1), surplus[linear_sum_assignment(-surplus)].sum()
        is_buyer = np.arange(len(found)) < buyers
        core = linprog(-1.0 * is_buyer, -pairs, -surplus.ravel(), np.ones((1, len(found))), [total]).x
        assert found[is_buyer] == pytest.approx(core[is_buyer], abs=min(buyers, sellers))
