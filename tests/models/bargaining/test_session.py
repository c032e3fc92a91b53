"""Tables: who hears what, and who knows what."""

from collections.abc import Callable, Sequence
from itertools import count
from typing import Any

import numpy as np
import pytest
from accord.agents.bargaining.outcomes import Integer, Space
from accord.agents.bargaining.profile import Profile
from accord.agents.bargaining.tactics import Tactic
from accord.agents.bargaining.view import Act, Answer, View
from accord.models.bargaining.bargain import Bargain
from accord.models.bargaining.session import Table
from accord.models.deals.deal import Ending

SEEN: list[View] = []


class Watching(Tactic):
    """Asks for outcome 0, and remembers what it saw."""

    def bid(self, view: View) -> int:
        SEEN.append(view)
        return 0

    def respond(self, view: View, offer: int | None) -> Act:
        return self.bid(view)


@pytest.fixture
def seated() -> Callable[..., Table]:
    """Return a maker of tables for as many as there are profiles."""
    SEEN.clear()

    def make(
        *utilities: Sequence[float], reservation: float = 0.0, discount: float = 1.0, **settings: Any
    ) -> Table:
        profiles = [Profile(each, reservation, discount) for each in utilities]
        bargain = Bargain(Space([Integer("number", 0, len(profiles[0]) - 1)]), profiles)
        given = {"deadline": 10, "informed": False, "luck": lambda: 0.5} | settings
        return Table(range(len(profiles)), bargain, [Watching()] * len(profiles), **given)

    return make


def test_offers_are_heard_by_all_others(seated: Callable[..., Table]) -> None:
    table = seated([0, 1], [0, 1], [0, 1])
    table.offered(0, 0, 1)
    table.offered(1, 2, 0)
    assert table.offers == [(0, 0, 1), (1, 2, 0)]
    assert table.mine == [[1], [], [0]]
    assert table.heard == [[0], [1, 0], [1]]


def test_a_view_shows_the_session_from_the_side_of_a_party(seated: Callable[..., Table]) -> None:
    luck = count(1)
    table = seated([0, 1], [2, 3], [4, 5], luck=lambda: next(luck) / 10)
    table.offered(0, 0, 1)
    table.respond(1, 1, 4)
    table.respond(1, 1, 4)
    (view, again) = SEEN
    assert view[:12] == (
        table.space,
        table.profiles[1],
        4,
        10,
        [],
        [1],
        0.1,
        (),
        0,
        None,
        1,
        table.transcript,
    )
    assert (view.outside, view.told, view.matching) == (0, 0, None)
    assert not view.rival_utilities
    assert again.luck == 0.2  # new each time


def test_an_informed_party_knows_all_profiles_in_order_of_turns(seated: Callable[..., Table]) -> None:
    table = seated([0, 1], [2, 3], [4, 5], informed=True)
    for seat in table.seats:
        table.respond(seat, None, 0)
    first, second, third = table.profiles
    assert [view.rivals for view in SEEN] == [(second, third), (third, first), (first, second)]


@pytest.mark.parametrize(
    ("number", "luck", "ending"),
    [
        (8, 0.3, None),
        (9, 0.3, Ending.DEADLINE),  # the tenth round was the last
        (8, 0.2, Ending.BROKEN_OFF),
        (9, 0.2, Ending.DEADLINE),
    ],
)
def test_whether_there_is_another_round(
    seated: Callable[..., Table], number: int, luck: float, ending: Ending | None
) -> None:
    table = seated([0, 1], [1, 0], break_off=0.25, luck=lambda: luck)
    assert table.goes_on(number) is (ending is None)
    assert table.ending is ending


def test_without_a_deadline_there_always_is(seated: Callable[..., Table]) -> None:
    assert seated([0, 1], [1, 0], deadline=None).goes_on(10**9)


def test_if_no_deal_keeps_its_value_later_deals_must_be_better(seated: Callable[..., Table]) -> None:
    table = seated([0, 1, 2, 3], [3, 2, 1, 0], reservation=0.5, discount=0.5, discounting="deals")
    assert [table.in_round(table.profiles[0], number).reservation for number in range(4)] == [0.5, 1, 2, 4]
    assert [table.pays(0, 1, number) for number in range(3)] == [True, True, False]  # 1, 1/2, 1/4
    assert table.respond(0, None, 0) == 1  # it asks for outcome 0, which is worth less than no deal
    assert table.respond(0, None, 2) == 2
    assert table.respond(0, None, 3) is Answer.LEAVE
    table.offered(2, 1, 1)
    asked = len(SEEN)
    table.respond(0, 1, 3)
    assert len(SEEN) == asked + 1
    # the offer that it answers was made in round 2, and its own is for round 3
    view = SEEN[-1]
    assert (view.round, view.profile.reservation, view.answering.reservation) == (3, 4, 2)
    assert table.no_deal().tolist() == [0.5, 0.5]
    assert table.history(0, np.arange(4))["utility"].tolist() == [0.5] * 4
