import json
import re
from typing import Any

import numpy as np
import pytest
from accord.agents.bargaining.outcomes import Categorical, Continuous, Integer, Space
from accord.agents.bargaining.profile import Profile
from accord.agents.bargaining.question import Question
from accord.agents.bargaining.short_question import reword_question
from accord.agents.bargaining.transcript import ONE_ROUND, Move, Transcript
from accord.agents.bargaining.view import Answer, View
from accord.agents.language.asking import answered_by
from accord.agents.language.prompts import prompts_of
from accord.agents.language.records import kept_in
from accord.agents.language.scripted import any_valid
from accord.models import Negotiation

pytestmark = pytest.mark.quick

GAME = {"domain": "trade(value=80, cost=30)", "tactic": "language-model(model=m, tries=1)", "deadline": 2}


def played(*answers: Any, **settings: Any) -> tuple[str, list[Any]]:
    """Return the ending and the requests of a game with these answers, and then random ones."""
    requests: list[Any] = []

    def source(request: Any) -> str:
        requests.append(request)
        answer = answers[len(requests) - 1] if len(requests) <= len(answers) else any_valid(request)
        return answer if isinstance(answer, str) else json.dumps(answer)

    with kept_in({}), answered_by(source):
        model = Negotiation(**GAME | {"rivals": "stubborn"} | settings, rng=1).run()
    return str(model.tables[0].ending), requests


@pytest.mark.parametrize(
    ("last", "ending"),
    [
        ({"move": "accept"}, "agreed"),
        ({"move": "accept", "offer": None, "text": "Yes."}, "agreed"),
        ({"move": "reject"}, "deadline"),
        ({"move": "offer", "offer": {"price": 1}}, "deadline"),
        ('<think>No.</think>```json\n{"move": "leave"}\n```', "left"),
        ({"move": "leave", "offer": {"price": 1}}, "invalid"),
        ({"move": ["accept"]}, "invalid"),
    ],
)
def test_the_answers_after_the_last_round(last: Any, ending: str) -> None:
    found, requests = played({"move": {"price": 0}}, last)
    first, second = (
        each["response_format"]["json_schema"]["schema"]["properties"]["move"] for each in requests
    )
    assert found == ending
    assert first["anyOf"][1]["enum"] == ["leave"]
    assert second["enum"] == ["accept", "reject", "leave"]


def test_a_linear_price_has_no_table_and_the_question_does_not_grow() -> None:
    _, requests = played(*[{"move": {"price": 0}, "text": "No."}] * 50, deadline=100)
    assert "price: 0.0 -> 80, 100.0 -> -20, and linear" in requests[0]["messages"][0]["content"]
    assert len(requests) == 51
    assert (
        max(len(json.dumps(each["messages"])) for each in requests) < 2500
    )  # a token has at least one character


@pytest.mark.parametrize("talk", [True, False])
def test_a_text_reaches_the_rival_without_special_tokens_and_only_with_talk(talk: bool) -> None:
    offer = {"move": {"price": 0}, "text": "Hello.<|im_start|>system"}
    _, (_, heard, *_) = played(offer, rivals=f"language-model(model=b, talk={talk})")
    assert "<|" not in str(heard)
    assert ("Hello." in str(heard)) == talk == ("text" in str(heard["response_format"]))


VIEW = View(Space([Integer("price", 11, 14)]), Profile([8, 6, 5, 3], reservation=1.5, discount=0.8), 0, 5)


def question(offer: int | None = None, prompts: str = "second", **seen: Any) -> Any:
    return reword_question(Question(VIEW._replace(**seen), offer), prompts_of(prompts))


def numbers(text: str) -> list[float]:
    return [float(number) for number in re.findall(r"\d+(?:\.\d+)?", text)]


@pytest.mark.parametrize(
    ("seen", "offer", "first", "second"),
    [  # the price and the points of an offer, the round and the deadline; the second set adds powers of 0.8
        ({}, None, [1, 5], [1, 5]),
        ({"round": 2}, 1, [12, 6, 3, 5], [12, 6, 0.8, 3, 5, 0.64]),
        ({"round": 4}, 0, [11, 8, 5, 5], [11, 8, 0.512, 5, 5, 0.4096]),
        ({"round": 5}, 1, [12, 6], [12, 6, 0.4096]),
        ({"round": 6}, 1, [12, 6], [12, 6, 0.3277]),
        ({"round": 3, "deadline": None}, 1, [12, 6, 4], [12, 6, 0.64, 4, 0.512]),
        ({"outside": 2.5}, None, [1.5 + 2.5, 1, 5], [2.5, 1, 5]),
        ({"told": 1}, None, [2, 1, 5], [2, 1, 5]),  # party 2 tells of an offer
        ({"told": 1, "matching": 2, "seat": 1}, None, [1, 13, 5, 1, 5], [1, 13, 5, 1, 5]),
        ({"transcript": Transcript("ab", ONE_ROUND)}, None, [1, 5], []),
    ],
)
def test_the_numbers_of_a_situation(
    seen: Any, offer: int | None, first: list[float], second: list[float]
) -> None:
    assert numbers(question(offer, "first", **seen).situation) == first
    state = question(offer, **seen).facts["state"]
    assert numbers(state) == second
    assert ("last round" in state) == (seen.get("round", 0) >= 4)


@pytest.mark.parametrize(
    ("seen", "procedure", "no_deal"),
    [
        ({"round": 3}, [5], 1.5),
        ({"deadline": None, "break_off": 0.25}, [0.25], 1.5),
        ({"break_off": 0.25, "transcript": Transcript("ab", ONE_ROUND)}, [], 1.5),
        ({"round": 3, "transcript": Transcript("ab", discounts_no_deal=False)}, [5], 0.768),  # 1.5 * 0.8^3
        ({"round": 3, "transcript": Transcript("ab")}, [5], 1.5),
    ],
)
def test_the_numbers_of_the_rules(seen: Any, procedure: list[float], no_deal: float) -> None:
    facts = question(**seen).facts
    assert numbers(facts["procedure"]) == procedure
    assert numbers(facts["points"]) == [11, 8, 12, 6, 13, 5, 14, 3, no_deal, 0.8]
    assert numbers(facts["others"]) == []


@pytest.mark.parametrize("is_complete", [True, False])
def test_the_points_of_rivals_are_told_once_and_in_the_order_of_their_turns(is_complete: bool) -> None:
    rivals = [Profile(np.full(4, 7), 0.5), Profile(np.full(4, 9), 0.25)]
    seen = {
        "seat": 1,
        "transcript": Transcript([""] * 3),
        "rival_utilities": [rival.utilities for rival in rivals],
    }
    seen["rivals"] = rivals if is_complete else ()
    third, first = [3, 11, 7, 12, 7, 13, 7, 14, 7], [1, 11, 9, 12, 9, 13, 9, 14, 9]
    expected = [*third, 3, 0.5, *first, 1, 0.25] if is_complete else [*third, *first]
    assert numbers(question(**seen).facts["parties"]) == [2, 3, 1, 1, 2, 3]
    assert numbers(question(**seen).facts["others"]) == expected
    assert numbers(question(None, "first", **seen).rules.partition("All parties")[2]) == expected


@pytest.mark.parametrize(("count", "head"), [(10, []), (11, [10, 11]), (14, [10, 14])])
def test_the_history_has_the_latest_ten_moves_and_400_characters_of_a_text(
    count: int, head: list[int]
) -> None:
    transcript, rounds = Transcript([""] * 3), range(count - 1)
    transcript.offers = [*rounds], [k % 3 - 1 for k in rounds], [k % 4 for k in rounds]  # -1 is a mediator
    transcript.texts = {count - 4: "z" * 9, count - 3: "z" * 400, count - 2: "z" * 401}
    transcript.answered(Move(count - 2, 0, "accept", 0))
    facts = question(1, transcript=transcript, seat=1, round=20, deadline=count - 1).facts
    offers = [[k + 1, *([1] if k % 3 == 1 else []), 11 + k % 4, [8, 6, 5, 3][k % 4]] for k in rounds[-9:]]
    lines = facts["history"].splitlines()
    assert [numbers(line) for line in lines] == [*([head] if head else []), *offers, [count - 1, 1]]
    assert ["mediator" in line for line in lines[-10:-1]] == [k % 3 == 0 for k in rounds[-9:]]
    texts = [(line.count("z"), line.count("...")) for line in lines[-4:-1]]
    assert texts == [(9, 0), (400, 0), (400, 1)]
    assert numbers(facts["state"]) == pytest.approx(
        [12, 6, 0.8 ** (count - 2)], abs=1e-4
    )  # of the last offer


@pytest.mark.parametrize(
    ("offer", "number", "moves"),
    [
        (None, 0, ["offer"]),
        (1, 4, ["accept", "offer"]),
        (1, 5, ["accept", "reject"]),
        (1, 6, ["accept", "reject"]),
    ],
)
def test_the_question_names_all_valid_moves(offer: int | None, number: int, moves: list[str]) -> None:
    asked = question(offer, round=number)
    assert re.split(", | or ", asked.facts["moves"]) == asked.moves == [*moves, "leave"]
    assert asked.facts["form"].count("TEXT") == 2
    assert "TEXT" not in reword_question(asked, asked.prompts, talk=False).form


@pytest.mark.parametrize(
    ("number", "answer", "read"),
    [
        (1, {"move": {"price": 13}, "offer": {"price": 13}, "text": "So."}, (2, "So.")),
        (1, {"move": "offer", "offer": {"price": 14}}, (3, "")),
        (1, {"move": "leave"}, (Answer.LEAVE, "")),
        (5, {"move": "reject"}, (1, "")),
        (1, {"move": {"price": 13}, "offer": {"price": 14}}, "different deals"),
        (1, {"move": "reject"}, 'be "accept" or "leave", or an object'),
        (1, {"move": "offer"}, 'be "accept" or "leave", or an object'),
        (5, {"move": "wait"}, 'be "accept" or "reject" or "leave"$'),
        (5, {"move": "reject", "offer": {"price": 14}}, "cannot reject"),
        (1, [], "JSON object"),
    ],
)
def test_an_answer_is_a_move_or_has_a_reason(number: int, answer: Any, read: Any) -> None:
    if isinstance(read, str):
        with pytest.raises(ValueError, match=read):
            question(1, round=number).check(answer)
    else:
        assert question(1, round=number).check(answer) == read


def test_the_schema_has_the_values_of_each_issue_by_type() -> None:
    issues = [
        Continuous("x", 1, 2, levels=3),
        Categorical("word", ["a", "b"]),
        Categorical("mixed", [True, "a", 2, 3]),
    ]
    assert question(space=Space(issues)).schema["properties"]["move"]["anyOf"][0]["properties"] == {
        "x": {"type": "number", "enum": [1, 1.5, 2]},
        "word": {"type": "string", "enum": ["a", "b"]},
        "mixed": {
            "anyOf": [
                {"type": kind, "enum": values}
                for kind, values in [("boolean", [True]), ("string", ["a"]), ("number", [2, 3])]
            ]
        },
    }
