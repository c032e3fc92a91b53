"""The history of a session: offers, utilities, and how far apart the parties are."""

from collections.abc import Sequence

import numpy as np
import pytest
from accord.agents.bargaining.outcomes import Integer, Space
from accord.agents.bargaining.profile import Profile
from accord.agents.bargaining.tactics import tactics
from accord.models.bargaining.bargain import Bargain
from accord.models.bargaining.session import Table
from accord.models.deals.deal import Deal, Ending

pytestmark = pytest.mark.quick


def seated(*utilities: Sequence[float], reservation: float = 0.0, discount: float = 1.0) -> Table:
    profiles = [Profile(each, reservation, discount) for each in utilities]
    bargain = Bargain(Space([Integer("number", 0, len(profiles[0]) - 1)]), profiles)
    return Table(
        (0, 1), bargain, [tactics.choose("stubborn")] * 2, deadline=10, informed=False, luck=lambda: 0.5
    )


def test_how_far_apart_they_are() -> None:
    # utilities 0, 1, 2, 3 and 3, 2, 1, 0; reservation value .5
    table = seated([0, 1, 2, 3], [3, 2, 1, 0], reservation=0.5)
    assert table.apart().tolist() == [2.5]  # each asks for 3 and is offered nothing better than no deal
    table.offered(0, 0, 3)  # the first asks for 3, the second is offered 0
    table.offered(1, 1, 1)  # the second asks for 2, the first is offered 1
    table.offered(2, 0, 2)
    assert table.apart().tolist() == [2.5, (2.5 + 3) / 2, (2 + 2) / 2, (1 + 1) / 2]
    assert table.closed(Ending.AGREED, 2, 2) == Deal((0, 1), 2, 2, Ending.AGREED)
    assert table.apart().tolist() == [2.5, 2.75, 2, 0]


def test_two_offers_a_round_count_as_one_step() -> None:
    table = seated([0, 1, 2, 3], [3, 2, 1, 0])
    for number, offers in enumerate([(3, 0), (2, 0)]):
        for seat, outcome in enumerate(offers):
            table.offered(number, seat, outcome)
    assert table.apart().tolist() == [3, 3, (2 + 2) / 2]


def test_where_nobody_spoke_they_are_as_far_apart_as_they_came() -> None:
    table = seated([0, 1], [1, 0])
    table.closed(Ending.LEFT, 0)
    assert table.apart().tolist() == [1]


def test_the_history_has_the_offers_and_utilities_of_each_round() -> None:
    table = seated([0, 2, 4], [5, 3, 1], reservation=0.5)
    table.offered(0, 0, 2)
    table.offered(1, 1, 0)
    table.offered(2, 0, 1)
    table.closed(Ending.AGREED, 2, 1)
    rounds = np.arange(4)
    first, second = (table.history(seat, rounds) for seat in table.seats)
    assert first["offer"].tolist() == [-1, 2, 2, 1]
    assert second["offer"].tolist() == [-1, -1, 0, 0]
    assert first["asked"].tolist()[1:] == [4, 4, 2]
    assert first["conceded"].tolist()[1:] == [1, 1, 3]
    assert np.isnan(first["asked"][0])
    assert first["utility"].tolist() == [0.5, 0.5, 0.5, 2]  # there is a deal once the round is over
    table.closed(Ending.BREACHED, 2, 1)
    assert table.agreed is None
    assert table.history(0, rounds)["utility"].tolist() == [0.5] * 4


def test_no_deal_is_discounted_until_the_session_ends() -> None:
    table = seated([0, 1], [1, 0], reservation=0.5, discount=0.5)
    assert table.no_deal().tolist() == [0.5, 0.5]
    for number in range(3):
        table.offered(number, number % 2, 0)
    assert table.no_deal().tolist() == [0.125, 0.125]  # still open, in its third round
    table.closed(Ending.DEADLINE, 2)
    assert table.history(0, np.arange(6))["utility"].tolist() == [0.5, 0.5, 0.25, 0.125, 0.125, 0.125]


def test_a_demand_is_the_best_outcome_then_the_latest_offer_then_the_result() -> None:
    table = seated([0, 2, 4], [5, 3, 1], reservation=0.5)
    assert table.demand(0, after_failure=True) == 4
    table.offered(0, 0, 1)
    assert table.demand(0, after_failure=True) == 2
    table.closed(Ending.DEADLINE, 0)
    assert (table.demand(0, after_failure=True), table.demand(0, after_failure=False)) == (0.5, 2)
    table.closed(Ending.AGREED, 0, 0)
    assert table.demand(0, after_failure=True) == table.demand(0, after_failure=False) == 0
