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
from accord.agents.language.speaker import InvalidAnswers, Refused
from accord.models.bargaining.bargain import Bargain
from accord.models.bargaining.session import Table
from accord.models.deals.deal import Ending

pytestmark = pytest.mark.quick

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


class Asking(Tactic):
    """Asks for a part of a pie, or raises an error, and remembers what it saw."""

    part: int = 10
    talks: bool = False
    error: Any = None

    @property
    def speaks(self) -> bool:
        return self.talks

    def respond(self, view: View, offer: int | None) -> Act:
        SEEN.append(view)
        if self.error:
            raise self.error()
        return view.profile.utilities.tolist().index(self.part)


def pie(seat: int, tactic: Tactic, **settings: Any) -> Table:
    """Return a session about a pie of 10. No deal is worth 2 to the party in this seat, and 1 to the other one."""
    profiles = [Profile(np.arange(11), 2), Profile(10 - np.arange(11), 1)]
    bargain = Bargain(Space([Integer("part", 0, 10)]), by_seat(seat, *profiles))
    given = {"deadline": 10, "informed": False, "luck": lambda: 0.5} | settings
    return Table((5, 7), bargain, by_seat(seat, tactic, Asking()), **given)


def by_seat(seat: int, own: Any, other: Any) -> tuple[Any, Any]:
    return (other, own) if seat else (own, other)


@pytest.mark.parametrize("seat", [0, 1])
@pytest.mark.parametrize(
    ("asks", "outside", "told", "earlier", "keeps"),
    [
        (10, 0, 0, [], 10),
        (10, 0, 0.5, [], 8),  # the other needs more than 1 + 0.5
        (6, 0, 3, [], 5),  # 4 only equals 1 + 3
        (6, 0, 2.5, [], 6),
        (3, 0, 3, [], 3),
        (10, 0, 6, [], 2),  # as much as no deal
        (10, 0, 7, [], 10),  # 1 would be less
        (10, 0, 9, [], 10),  # nothing beats 1 + 9
        (10, 3, 3, [], 5),
        (10, 3.5, 3, [], 10),  # 5 is less than 2 + 3.5
        (10, 0, 7, [9, 8, 2], 2),  # it does not go back on an offer
        (10, 0.5, 7, [2], 10),  # unless it now loses by it
        (6, 0, 7, [8], 6),
        (1, 3, 0, [], 5),  # a bid is raised to 2 + 3
        (1, 0, 8, [], 2),
    ],
)
def test_an_offer_beats_the_told_one_if_the_party_can_afford_it(
    seat: int, asks: int, outside: float, told: float, earlier: list[int], keeps: int
) -> None:
    table = pie(seat, Asking(part=asks))
    for number, outcome in enumerate(earlier):
        table.offered(number, seat, outcome)
    table.consider(by_seat(seat, outside, 0.0), by_seat(seat, 0.0, told))
    assert table.respond(seat, None, len(earlier)) == keeps


@pytest.mark.parametrize("seat", [0, 1])
@pytest.mark.parametrize(
    ("talks", "told", "own", "rival", "matching"),
    [
        (False, 3, 2 + 4, 1 + 3, None),
        (False, 0, 2 + 4, 1 + 1.5, None),
        (True, 3, 2, 1, 5),  # a party that speaks reads the options instead
        (True, 8, 2, 1, 0),
        (True, 9, 2, 1, None),
        (True, 0, 2, 1, None),
    ],
)
def test_complete_information_includes_outside_options(
    seat: int, talks: bool, told: float, own: float, rival: float, matching: int | None
) -> None:
    table = pie(seat, Asking(part=1, talks=talks), informed=True)
    table.consider(by_seat(seat, 4.0, 1.5), by_seat(seat, 7.0, told))
    assert table.respond(seat, None, 0) == (1 if talks else 6)  # only a party that speaks can offer a loss
    view = SEEN[-1]
    assert (view.profile.reservation, view.rivals[0].reservation) == (own, rival)
    assert (view.outside, view.told, view.matching) == (4, told, matching)
    assert table.history(seat, np.arange(3))["outside"].tolist() == [0, 4, 4]


def test_utilities_are_shown_in_order_of_turns(seated: Callable[..., Table]) -> None:
    table = seated([0, 1], [0, 2], [0, 3], shows_utilities=True)
    for seat in table.seats:
        table.respond(seat, None, 0)
    assert [[shown[1] for shown in view.rival_utilities] for view in SEEN] == [[2, 3], [3, 1], [1, 2]]
    assert not any(view.rivals for view in SEEN)


def test_a_party_knows_that_its_rival_needs_more_in_later_rounds(seated: Callable[..., Table]) -> None:
    table = seated([0, 9], [9, 0], reservation=2, discount=0.8, discounting="deals", informed=True)
    table.respond(1, None, 3)
    table.approves(1, 0, 1, 3)
    assert [(view.rivals[0].reservation, view.answering) for view in SEEN] == [
        (pytest.approx(2 / 0.512), None)
    ]
    assert not table.pays(0, 1, 10**4)  # the factor of this round is too small for a float


@pytest.mark.parametrize("seat", [0, 1])
@pytest.mark.parametrize(
    ("error", "ending", "text"),
    [
        (InvalidAnswers, "invalid", ""),
        (lambda: Refused("model", "refusal", "no"), "refused", "no"),
        (lambda: Refused("model", "filtered", "cut"), "filtered", "cut"),
    ],
)
def test_a_party_without_an_answer_ends_the_session(seat: int, error: Any, ending: str, text: str) -> None:
    table = pie(seat, Asking(error=error, talks=True))
    assert table.respond(seat, None, 0) is Answer.LEAVE
    assert table.closed(Ending.AGREED, 0, 3) == ((5, 7), None, 0, ending)
    assert list(table.transcript) == [(0, seat, ending, None, text)]


@pytest.mark.parametrize("seat", [0, 1])
def test_the_last_call_is_about_the_latest_offer_of_the_other_party(seat: int) -> None:
    table = pie(seat, Asking(), deadline=5)
    for number, outcome in enumerate([9, 1, 8, 3, 7]):
        table.offered(number, (seat + number) % 2, outcome)
    table.last_call()
    assert (SEEN[-1].seat, SEEN[-1].round) == (seat, 5)
    assert list(table.transcript)[-1][:4] == (4, seat, "reject", 3)
    assert table.deal == ((5, 7), None, 4, "deadline")
