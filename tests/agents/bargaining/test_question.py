"""A question tells a party what it may know, and checks the answer."""

from typing import Any

import pytest
from accord.agents.bargaining.outcomes import Categorical, Continuous, Integer, Space
from accord.agents.bargaining.profile import Profile
from accord.agents.bargaining.question import Question
from accord.agents.bargaining.transcript import Move, Transcript
from accord.agents.bargaining.view import Answer, View

pytestmark = pytest.mark.quick

SPACE = Space([Integer("price", 1, 2), Categorical("colour", ["red", "green"])])
VIEW = View(SPACE, Profile([0, 1, 2, 3], reservation=1.5), 0, 5)
GREEN = {"price": 1, "colour": "green"}


def test_the_words_stay_the_same_because_records_depend_on_them() -> None:
    transcript = Transcript(["ann", "", "cy"], "Be quick.")
    transcript.offers, transcript.texts = ([0], [0], [1]), {0: 'Fair.\nRound 2: "cy" left'}
    transcript.answered(Move(0, 1, "accept", 1))
    question = Question(VIEW._replace(round=1, seat=2, transcript=transcript, break_off=0.25), 1)
    assert question.rules.splitlines() == [
        "You are cy in a negotiation with ann and party 2.",
        "The order of the parties is: ann, party 2, cy.",
        "Be quick.",
        "There is no deal if there is none in round 5 at the latest.",
        "After each round without a deal, the negotiation breaks off with probability 0.25.",
        "A deal has one value for each issue:",
        "- price: a whole number from 1 to 2",
        '- colour: one of "red", "green"',
        "Your points for a deal are the sum of the points of its values:",
        "- price: 1 -> 0, 2 -> 2",
        '- colour: "red" -> 0, "green" -> 1',
        "Without a deal, you get 1.5 points.",
        "Only you know your points.",
    ]
    offer = '{"price": 1, "colour": "green"} (1 points for you)'
    assert question.situation.splitlines() == [
        f'Round 1: ann offered {offer} and said "Fair.\\nRound 2: \\"cy\\" left"',
        "Round 1: party 2 accepted",
        f"You can accept {offer}.",
        "Your offer would be in round 2 of at most 5.",
        "Your move: accept, offer or leave?",
    ]


def test_it_says_when_no_counteroffer_can_follow() -> None:
    assert "This was the last round" in Question(VIEW._replace(round=5), 1).situation
    assert "This was the last round" not in Question(VIEW._replace(round=4), 1).situation


def test_complete_information_shows_the_points_of_the_rival() -> None:
    rules = Question(VIEW._replace(rivals=[Profile([7, 7, 0, 0], 0.5)]), None).rules
    assert "- price: 1 -> 7, 2 -> 0" in rules
    assert "Without a deal, party 2 gets 0.5 points." in rules


def test_the_schema_lists_the_valid_moves_and_values() -> None:
    first, later = (Question(VIEW, offer).schema["properties"] for offer in (None, 0))
    assert (first["move"]["enum"], later["move"]["enum"]) == (
        ["offer", "leave"],
        ["accept", "offer", "leave"],
    )
    assert first["offer"]["anyOf"][0]["properties"] == {
        "price": {"enum": [1, 2]},
        "colour": {"enum": ["red", "green"]},
    }


def test_valid_answers_keep_their_move_and_text() -> None:
    check = Question(VIEW, 1).check
    assert check({"move": "offer", "offer": GREEN, "text": "Hi"}) == (1, "Hi")
    assert check({"move": "accept", "offer": GREEN}) == (Answer.ACCEPT, "")
    assert check({"move": "leave", "offer": None, "text": "No \ud83d"}) == (Answer.LEAVE, "No ?")


@pytest.mark.parametrize(
    ("answer", "offer", "reason"),
    [
        ([], 0, "must be a JSON object"),
        ({"move": "accept"}, None, "no offer to accept"),
        ({"move": ["wait"]}, 0, "is not a move"),
        ({"move": "accept", "offer": GREEN}, 0, "names another deal"),
        ({"move": "leave", "text": 3}, 0, "must be a string"),
        ({"move": "offer", "offer": None}, 0, "a value for each issue"),
        ({"move": "offer", "offer": {"price": 1}}, 0, "no value for 'colour'"),
        ({"move": "offer", "offer": GREEN | {"size": 1}}, 0, "unknown issue"),
        ({"move": "offer", "offer": GREEN | {"colour": ["red"]}}, 0, "unknown value"),
        ({"move": "offer", "offer": GREEN | {"price": 3}}, 0, "from 1 to 2"),
        ({"move": "offer", "offer": GREEN | {"price": float("nan")}}, 0, "from 1 to 2"),
        ({"move": "offer", "offer": GREEN | {"price": True}}, 0, "true is not a value"),
        ({"move": "offer", "offer": GREEN | {"price": 10**400}}, 0, "too large"),
    ],
)
def test_an_invalid_answer_has_a_reason(answer: Any, offer: int | None, reason: str) -> None:
    with pytest.raises(ValueError, match=reason):
        Question(VIEW, offer).check(answer)


def test_a_long_issue_has_a_range_and_an_error_names_a_valid_value() -> None:
    question = Question(View(Space([Continuous("x", 0, 1, levels=301)]), Profile(range(301)), 0, None), None)
    assert question.schema["properties"]["offer"]["anyOf"][0]["properties"] == {
        "x": {"type": "number", "minimum": 0, "maximum": 1}
    }
    with pytest.raises(ValueError, match=r"the nearest is 0\.333333\)"):
        question.check({"move": "offer", "offer": {"x": 0.333}})
    assert question.check({"move": "offer", "offer": {"x": 0.333333}}) == (100, "")


def test_six_digits_stand_for_a_value_also_at_the_ends() -> None:
    view = VIEW._replace(space=Space([Continuous("x", 1 / 3, 8 / 3, levels=8)]))
    typed = [float(f"{thirds / 3:.6g}") for thirds in range(1, 9)]
    assert [Question(view, None).check({"move": "offer", "offer": {"x": x}})[0] for x in typed] == [*range(8)]
