"""Speakers: requests, invalid answers, and the search in scenarios."""

from typing import Any

import pytest
from accord.agents.language.asking import Said, answered_by
from accord.agents.language.records import Usage, kept_in
from accord.agents.language.speaker import InvalidAnswers, Speaker, find_language_model_parts
from accord.models import Negotiation

pytestmark = pytest.mark.quick


def positive(answer: dict[str, Any]) -> int:
    if answer["n"] <= 0:
        raise ValueError("n must be positive")
    return int(answer["n"])


def test_reasons_go_back_until_an_answer_is_valid() -> None:
    texts = iter(['{"n": 0}', '```json\n{"n": 2}\n```'])
    speaker = Speaker(model="m", role="Be brief.", temperature=0.5)
    with kept_in({}), answered_by(lambda _: next(texts)), Usage() as usage:
        assert speaker.decide("Rules.", "Now?", {"type": "object"}, positive, luck=0.5) == 2
    request = [*usage.answers.values()][-1]["request"]
    assert [each["content"] for each in request["messages"]] == [
        "Rules.\n\nBe brief.",
        "Now?",
        '{"n": 0}',
        "Invalid answer: n must be positive. Answer again.",
    ]
    assert (request["seed"], request["temperature"]) == (2**30, 0.5)
    assert request["response_format"]["json_schema"]["schema"] == {"type": "object"}
    assert usage.counts == {"requests": 2, "tokens": 0, "invalid_answers": 1}


@pytest.mark.parametrize(
    "text", ["", "[1]", '{"n": NaN}', 'I say {"n": 1} or {"n": 2}.', pytest.param("[" * 10**5, id="deep")]
)
def test_no_move_replaces_invalid_answers(text: str) -> None:
    with (
        kept_in({}),
        answered_by(lambda _: text),
        Usage() as usage,
        pytest.raises(InvalidAnswers, match="JSON"),
    ):
        Speaker(model="m", tries=2).decide("", "", {}, positive, luck=0)
    assert usage.counts["invalid_answers"] == usage.counts["requests"] == 2


@pytest.mark.parametrize(
    ("prompts", "outcome"), [("first", "answer"), ("second", "answer"), ("third", "cut")]
)
def test_earlier_sets_and_cut_answers_are_not_searched(prompts: str, outcome: str) -> None:
    said = Said('I say {"n": 1}')
    said.outcome = outcome

    class Fixed(Speaker):
        def answer_to(self, request: Any) -> str:
            return said

    with pytest.raises(InvalidAnswers):
        Fixed(model="m", prompts=prompts).decide("", "", {}, positive, luck=0)
    said.outcome = "answer"
    assert Fixed(model="m", prompts="third").decide("", "", {}, positive, luck=0) == 1


def test_speakers_are_found_inside_other_parts() -> None:
    scenario = Negotiation.Scenario(tactics={"1": "language-model(model=b)"})
    assert [each.model for each in find_language_model_parts(scenario)] == ["b"]
    assert find_language_model_parts(Negotiation.Scenario()) == []
