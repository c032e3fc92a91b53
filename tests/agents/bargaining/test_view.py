"""What a negotiator sees."""

import pytest
from accord.agents.bargaining.outcomes import Integer, Space
from accord.agents.bargaining.profile import Profile
from accord.agents.bargaining.transcript import Transcript
from accord.agents.bargaining.view import Offered, View, frequencies

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("number", "deadline", "time"),
    [(0, 10, 0.0), (5, 10, 0.5), (10, 10, 1.0), (1, 1, 1.0), (7, None, 0.0)],  # without a deadline never late
)
def test_time_is_the_share_of_the_rounds_that_are_over(
    number: int,
    deadline: int | None,
    time: float,
) -> None:
    assert View(Space([Integer("price", 0, 1)]), Profile([0, 1]), number, deadline).time == time


def test_frequencies_follow_new_offers() -> None:
    offers = Offered([4, 7, 4])
    assert frequencies(offers) == frequencies(offers) == frequencies((4, 7, 4)) == {4: 2, 7: 1}
    offers.extend([7, 1])
    assert frequencies(offers) == {4: 2, 7: 2, 1: 1}
    assert offers == [4, 7, 4, 7, 1]


def test_each_offer_is_counted_once() -> None:
    hashed = []

    class Outcome(int):
        def __hash__(self) -> int:
            hashed.append(self)
            return int(self)

    offers = Offered()
    for outcome in range(100):
        offers.append(Outcome(outcome))
        assert len(frequencies(offers)) == outcome + 1
    assert len(hashed) <= 2 * len(offers)


def test_the_partners_are_the_other_nodes_of_the_session() -> None:
    view = View(Space([Integer("price", 0, 1)]), Profile([0, 1]), 0, 5)
    assert (view.partners, view.luck) == ((), 0)
    view = view._replace(transcript=Transcript("abcd", nodes=(7, 4, 9, 2)))
    assert [view._replace(seat=seat).partners for seat in (0, 2, 3)] == [(4, 9, 2), (7, 4, 2), (7, 4, 9)]
