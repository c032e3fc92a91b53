"""A tactic that speaks passes each decision on, and no rule takes its place."""

import pytest
from accord.agents.bargaining.outcomes import Integer, Space
from accord.agents.bargaining.profile import Profile
from accord.agents.bargaining.question import Question
from accord.agents.bargaining.speaking import Speaking
from accord.agents.bargaining.view import Act, Answer, View
from accord.core.errors import InputError

pytestmark = pytest.mark.quick

VIEW = View(Space([Integer("x", 0, 1)]), Profile([0, 1], reservation=2), 0, 5)


class Fixed(Speaking):
    move: str = "offer"

    def reply(self, question: Question) -> tuple[Act, str]:
        return question.check({"move": self.move, "offer": {"x": 0}, "text": "So."})


def test_it_is_asked_even_if_no_outcome_is_acceptable() -> None:
    assert (Fixed().say(VIEW, None), Fixed().bid(VIEW)) == ((0, "So."), 0)
    assert Fixed(move="accept").respond(VIEW, 0) is Answer.ACCEPT


def test_nothing_is_made_up_or_ignored() -> None:
    with pytest.raises(InputError, match="left instead of bidding"):
        Fixed(move="leave").bid(VIEW)
    with pytest.raises(InputError, match="cannot vote"):
        Fixed().approves(VIEW, 0, 1)
    with pytest.raises(InputError, match="omit accept"):
        Fixed(accept="time")
