"""Deferred acceptance on the gains of links, compared with an enumeration of all results."""

from itertools import product

import numpy as np
import pytest
from accord.agents.bargaining.profile import Profile
from accord.models.bargaining.stable_deals import efficient, has_two_sides, stable_deals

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


@pytest.mark.parametrize("has_ties", [False, True])
def test_the_result_is_stable_and_without_ties_the_best_one_for_the_proposers(has_ties: bool) -> None:
    rng = np.random.default_rng(1)
    for _ in range(40):
        draws = rng.integers(-1, 4, (5, 2, 3)) if has_ties else rng.uniform(-0.2, 1, (5, 2, 3))
        gains = [efficient(*map(Profile, pair))[1] for pair in draws]
        capacities, lots = rng.integers(1, 3, 5).tolist(), rng.permutation(5).tolist()
        found = [stable_deals(SEATS, gains, capacities, lots, seat) for seat in (0, 1)]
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
    found = [sorted(stable_deals(seats, gains, [1] * 6, range(9), seat)) for seat in (0, 1)]
    assert found == [[0, 4, 8], [2, 3, 7]]


@pytest.mark.parametrize(("lots", "winner"), [([0, 1], 1), ([1, 0], 0)])
@pytest.mark.parametrize("seat", [0, 1])
def test_the_higher_lot_wins_a_price_war(lots: list[int], winner: int, seat: int) -> None:
    gains = [np.array([[2.0, 1, 0], [0, 1, 2]])] * 2
    assert stable_deals([(0, 2), (1, 2)], gains, [1, 1, 1], lots, seat) == {winner: 2}


def test_the_partner_breaks_ties_and_rounding_does_not() -> None:
    outcomes, _ = efficient(Profile([0.1 + 0.2, 0.3, 0.1, -1, 0.2]), Profile([1, 2, 3, 9, 2]))
    assert outcomes.tolist() == [1, 2]
    assert has_two_sides(SEATS)
    assert not has_two_sides([(0, 1), (1, 2)])
