"""Answers that were cut off or rejected are never played, and old records of them replay as before."""

import json

import pytest
from accord.agents.language import kept_in, scripted_server
from accord.agents.language.answer_files import INVALID, content_of
from accord.agents.language.records import Usage
from accord.agents.language.speaker import Speaker
from accord.models import Negotiation

pytestmark = pytest.mark.quick

DRAFT = '{"n": 1}'


def complete(text, reason="stop"):
    return 200, {"choices": [{"finish_reason": reason, "message": {"content": text}}]}


def reject(**error):
    return 400, {"error": error}


def decide(prompts="third"):
    """Return the number that the model chooses, and the text and the outcome of each of its answers."""
    with Usage() as usage:
        move = Speaker(model="m", prompts=prompts).decide("", "", {}, dict, luck=0)
    return move["n"], [(row["answer"], row["outcome"]) for row in usage.dialogue]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("first_reply", "text", "outcome"),
    [
        (complete(DRAFT, "length"), DRAFT, "cut"),
        (complete(f"Perhaps ```{DRAFT}``` but", "length"), f"Perhaps ```{DRAFT}``` but", "cut"),
        (complete(f"Hm.</think>{DRAFT}", "model_length"), f"Hm.</think>{DRAFT}", "cut"),
        (complete(DRAFT, "model_context_window_exceeded"), DRAFT, "cut"),
        (reject(message="Could not finish the message because max_tokens was reached."), "", "cut"),
        (reject(failed_generation="max completion tokens reached before generating a document"), "", "cut"),
        (reject(code="json_validate_failed", failed_generation=DRAFT), DRAFT, "invalid"),
        (reject(failed_generation="Insufficient credit."), "Insufficient credit.", "invalid"),
        (reject(code="output_parse_failed"), "", "invalid"),
        (reject(code="incomplete_json_output"), "", "invalid"),
        (reject(metadata={"raw": '{"error": {"code": "json_validate_failed"}}'}), "", "invalid"),
        (reject(message="The model produced invalid content."), "", "invalid"),
    ],
)
def test_the_model_is_asked_again_and_the_records_repeat_this(first_reply, text, outcome):
    replies = iter([first_reply, complete('{"n": 2}')])
    expected = 2, [(text, outcome), ('{"n": 2}', "valid")]
    with kept_in({}):
        with scripted_server() as server:
            server.answer = lambda _: next(replies)
            assert decide() == expected
        assert decide() == expected


@pytest.mark.parametrize(("prompts", "text"), [("first", DRAFT), ("third", f"Perhaps ```{DRAFT}``` but")])
def test_a_cut_answer_of_an_earlier_version_is_still_played(prompts, text):
    replies = iter([complete(text, "length"), complete('{"n": 2}')])
    with kept_in({}) as answers:
        with scripted_server() as server:
            server.answer = lambda _: next(replies)
            assert decide(prompts)[0] == 2
        new_record = next(iter(answers.values()))
        new_line = f"key checksum {json.dumps(new_record)}".encode()

        del new_record[INVALID]  # the record is now as version 0.13.0 wrote it
        assert decide(prompts) == (1, [(text, "valid")])
    # A merge must not take one record for the other.
    assert content_of(f"key checksum {json.dumps(new_record)}".encode()) != content_of(new_line)


def test_half_a_character_does_not_go_back_to_the_server():
    with scripted_server(lambda request: DRAFT if request["messages"][2:] else "\U0001f600 \ud83d") as server:
        move = Speaker(model="scripted").decide("", "", {}, dict, luck=0)
    assert move == {"n": 1}
    assert server.received[1]["messages"][2]["content"] == "\U0001f600 ?"


def test_half_a_character_in_a_refusal_fits_into_every_frame():
    message = {"refusal": "No \ud83d", "reasoning": "Hm \ude00"}
    with scripted_server() as server, Usage() as usage:
        server.answer = lambda _: (200, {"model": "m\ud83d", "choices": [{"message": message}]})
        model = Negotiation(
            domain="pie(steps=10)", tactic="language-model(model=m)", record=["offers"], rng=1
        ).run()
    assert model.recorded().frames["offers"]["text"].tolist() == ["No \\ud83d"]
    [row] = usage.dialogue
    assert (row["answer"], row["reasoning"], row["reported_model"]) == ("No ?", "Hm ?", "m?")
