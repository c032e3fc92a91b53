"""MiCRO: a new offer for each new one, after de Jonge (2022), section 4."""

from collections.abc import Callable
from typing import Any

import numpy as np
import pytest
from accord.agents.bargaining.solutions import pareto
from accord.agents.bargaining.tactics.micro import Micro
from accord.agents.bargaining.view import Answer, Offered, View
from accord.models import Negotiation
from accord.models.bargaining.liars import Lying

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("heard", "mine", "luck", "bid"),
    [
        ([], [], 0.0, 10),  # the first offer is the best
        ([3], [], 0.0, 10),
        ([3], [10], 0.0, 9),  # as many heard as made: the next
        ([], [10], 0.9, 10),  # one more made than heard: one of those made
        ([3, 3], [10, 9], 0.0, 10),  # the same again is nothing new
        ([3, 3], [10, 9], 0.5, 9),
        ([3, 4], [10, 9], 0.5, 8),
        ([3, 4], [10, 9, 10], 0.5, 8),  # what it repeated does not count either
        ([0, 1, 2, 3, 4, 5], [10, 9], 0.0, 8),  # one at a time
        ([3, 4], [10, 8], 0.0, 9),  # a rival offer made it skip 9
        ([2, 3, 4], [10, 8, 9], 0.0, 7),
        ([3], [6], 0.0, 10),
        ([3], [10, 6], 0.5, 6),  # it repeats only what it has offered
    ],
)
def test_plays(see: Callable[..., View], heard: list[int], mine: list[int], luck: float, bid: int) -> None:
    assert Micro().bid(see(heard=heard, mine=mine, luck=luck)) == bid


def test_goes_no_further_than_its_reservation(see: Callable[..., View]) -> None:
    view = see(heard=[0, 1, 2], mine=[10, 9, 8], reservation=0.75, luck=0.99)
    assert Micro().bid(view) == 8
    assert Micro().respond(view, 7) == 8
    assert Micro().respond(view, 8) is Answer.ACCEPT


@pytest.mark.parametrize(
    ("heard", "mine", "offer", "taken"),
    [
        ([9], [10], 9, True),  # the next one due is 9
        ([8], [10], 8, False),
        ([8, 8], [10, 9], 8, False),  # none due: the least it has offered is 9,
        ([9, 9], [10, 9], 9, True),  # though luck would have it ask for 10 again
    ],
)
def test_takes_the_least_that_it_is_ready_to_offer(
    see: Callable[..., View], heard: list[int], mine: list[int], offer: int, taken: bool
) -> None:
    answer = Micro().respond(see(heard=heard, mine=mine), offer)
    assert (answer is Answer.ACCEPT) is taken


def test_follows_a_reservation_that_rises_and_falls(see: Callable[..., View]) -> None:
    tactic, view = Micro(), see(heard=[0, 1, 2, 3], mine=Offered([10, 9, 8, 3]), luck=0.99)
    bids = [
        tactic.bid(view._replace(profile=view.profile.reserving(each))) for each in (0, 0.85, 1, 0.75, 0.7)
    ]
    assert bids == [7, 9, 10, 8, 7]
    assert (
        tactic.bid(view._replace(heard=[0], profile=view.profile.reserving(0.5))) == 8
    )  # nothing new is due
    assert tactic.respond(view._replace(profile=view.profile.reserving(0.85)), 8) == 9


def test_reads_each_of_its_offers_once(see: Callable[..., View]) -> None:
    read = []

    class Watched(Offered):
        def __getitem__(self, places: Any) -> Any:
            read.extend(super().__getitem__(places))
            return super().__getitem__(places)

    tactic, mine = Micro(), Watched()
    view = see(heard=Offered(range(11)), mine=mine)
    for number in range(50):
        mine.append(tactic.respond(view._replace(profile=view.profile.reserving(number % 2 / 10)), None))
    assert len(read) == 49


def test_a_traitor_only_counts_the_offers_that_its_conduct_has_changed(see: Callable[..., View]) -> None:
    assert Micro().overruled().bid(see(heard=[3, 4], mine=[7, 6])) == 8
    model = Negotiation(tactic="micro", rivals="micro", traitors=1, conduct="drift", rng=1)
    (honest,) = (each.honest for each in model.tables[0].tactics if isinstance(each, Lying))
    assert honest.bid(see(heard=[3, 4], mine=[7, 6])) == 8


def test_against_itself_it_halves_a_pie_and_against_a_hardliner_it_waits() -> None:
    (deal,) = Negotiation(domain="pie(steps=10)", tactic="micro", rivals="micro", rng=1).run().deals
    assert (deal.outcome, deal.round) == (5, 10)
    model = Negotiation(domain="pie(steps=10)", tactic="micro", rivals="stubborn", rng=1).run()
    assert set(model.tables[0].mine[0]) == {10, 9}  # for the one offer that it heard


@pytest.mark.slow
def test_against_itself_it_ends_on_the_frontier_or_next_to_it() -> None:
    for seed in range(20):
        model = Negotiation(tactic="micro", rivals="micro", deadline=None, max_steps=3000, rng=seed).run()
        (table,), (deal,) = model.tables, model.deals
        frontier = table.bargain.utilities[pareto(table.bargain.utilities)]
        assert np.linalg.norm(frontier - table.bargain.utilities[deal.outcome], axis=1).min() < 0.05


def test_repeats_only_offers_that_are_still_acceptable(see: Callable[..., View]) -> None:
    assert Micro().bid(see(mine=[10, 6], reservation=0.6, luck=0.9)) == 6
    assert Micro().bid(see(mine=[3], reservation=0.5)) == 10
    assert Micro().bid(see(mine=[10, 3], reservation=0.5, luck=0.9)) == 10
    assert Micro().bid(see(mine=range(10, -1, -1), heard=range(11), luck=0.99)) == 0  # nothing new is left
    assert (
        Micro().overruled().bid(see(mine=[7, 6], reservation=0.95, luck=0.9)) == 9
    )  # its conduct corrects it


def test_forgets_its_offers_if_it_gets_other_offers_or_preferences(see: Callable[..., View]) -> None:
    tactic, view = Micro(), see(heard=range(5), mine=[10, 9])
    assert tactic.bid(view) == 8
    view.mine[1] = 7
    assert tactic.bid(view) == 9
    view = view._replace(mine=Offered([10, 9, 8]))
    assert [tactic.bid(view), tactic.bid(view._replace(profile=view.rivals[0]))] == [7, 0]


@pytest.mark.parametrize("seed", range(3))
def test_a_traitor_refuses_no_offer_that_beats_its_own_next_one(seed):
    model = Negotiation(tactic="micro", traitors=1, placement="first", conduct="equivocating", rng=seed)
    (table,) = model.run().tables
    worth = table.bargain.profiles[0].utilities
    assert table.ending == "agreed"
    assert all(
        worth[heard] <= worth[own] for heard, own in zip(table.heard[0], table.mine[0][1:], strict=False)
    )
