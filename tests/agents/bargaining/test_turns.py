"""Turns of a person, and the replies to them."""

import json

import pytest
from accord.agents.bargaining.outcomes import Categorical, Continuous, Space
from accord.agents.bargaining.profile import Profile
from accord.agents.bargaining.question import Question
from accord.agents.bargaining.turns import Reply, Turn, played_by, player, recorded
from accord.agents.bargaining.view import Answer, View
from accord.core.errors import InputError

pytestmark = pytest.mark.quick

SPACE = Space([Continuous("share", 0, 1, levels=11), Categorical("size", ["1", "large"])])


def turn(offer: int | None = None, number: int = 0) -> Turn:
    return Turn(Question(View(SPACE, Profile(range(22)), number, 4), offer), {})


@pytest.mark.parametrize(
    "reply", [Reply(7), Reply(0, "a:b"), Reply(Answer.ACCEPT, "Yes"), Reply(Answer.LEAVE)]
)
def test_a_reply_survives_its_short_form_and_the_check_of_language_models(reply: Reply) -> None:
    assert Reply.read(str(reply)) == reply
    assert turn(3).question.check(json.loads(turn(3).answer(reply))) == reply


def test_typed_values_are_numbers_or_listed_words() -> None:
    assert [turn().outcome(each) for each in (["0.3", "1"], ["1", "large"])] == [6, 21]
    for wrong in ("0.35", "nan", "inf", "much"):
        with pytest.raises(InputError, match="has no value"):
            turn().outcome([wrong, "1"])


@pytest.mark.parametrize(
    ("short", "number", "reason"),
    [
        ("accept", 0, "no offer to accept"),
        ("22", 0, "no outcome 22.* 0 to 21$"),
        ("23", 0, "no outcome 23"),
        ("9" * 10, 0, "not a move"),
        ("²", 0, "not a move"),
        ("3", 5, "no round is left"),
        ("-1", 0, "not a move"),
        ("3", 4, "no round is left"),
        ("3:" + "x" * 201, 0, "201 characters"),
    ],
)
def test_an_impossible_move_has_a_reason(short: str, number: int, reason: str) -> None:
    with pytest.raises(InputError, match=reason):
        turn(number=number).answer(Reply.read(short))


def test_a_player_ends_with_its_block() -> None:
    with played_by(str):
        assert player.get() is str
    assert player.get() is recorded


def test_the_limits_of_a_reply_are_valid() -> None:
    assert json.loads(turn(number=3).answer(Reply(21, "x" * 200)))["offer"] == {"share": 1, "size": "large"}
    assert Reply.read("9" * 9) == Reply(999_999_999)
    assert Turn(Question(turn().view._replace(round=9, deadline=None), None), {}).can_offer
