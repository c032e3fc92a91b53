"""Replies of real services, named servers, and the settings of requests."""

import json

import pytest
from accord.agents.bargaining.tactics.language_model import LanguageModel
from accord.agents.language.records import kept_in
from accord.agents.language.replies import advice, read
from accord.agents.language.scripted import scripted_server
from accord.agents.language.server import Server
from accord.core.errors import InputError

pytestmark = pytest.mark.quick


def reply(finish="stop", **message):
    return {"choices": [{"finish_reason": finish, "message": message}]}


PARTS = [{"type": "thinking", "thinking": [{"text": "hm"}]}, {"text": "a"}, {"text": "b"}]


@pytest.mark.parametrize(
    ("status", "body", "expected"),
    [
        (200, reply(content=PARTS), ("ab", None, "hm")),
        (200, reply(content="a", reasoning_content="hm"), ("a", None, "hm")),
        (200, reply("length", content=None, reasoning="hm"), ("", "cut", "hm")),
        (200, reply("MAX_TOKENS", content="a"), ("a", "cut", None)),
        (200, reply("SAFETY", content="{}"), ("{}", "filtered", None)),
        (200, reply("content_filter: OTHER"), ("", "filtered", None)),
        (200, reply(content=None, refusal="No."), ("No.", "refusal", None)),
        (200, {"choices": [{"finish_reason": "content_filter"}]}, ("", "filtered", None)),
        (403, {"error": {"message": "x", "metadata": {"flagged_input": "y"}}}, ("x", "filtered", None)),
        (400, {"error": {"message": "bad schema", "failed_generation": None}}, (400, "bad schema", False)),
        (200, reply("network_error", content="{}"), (502, "the answer ended with network_error", False)),
        (200, reply("error", content="a"), (502, "the answer ended with error", False)),
        (200, {"choices": [{"error": {"code": 402, "message": "x"}}]}, (402, "x", True)),
        (429, {"error": {"code": "insufficient_quota", "message": "x"}}, (429, "x", True)),
        (429, [{"error": {"message": "quota exceeded"}}], (429, "quota exceeded", False)),
        (200, {}, (200, "{}", False)),
    ],
)
def test_answers_and_faults_are_told_apart(status, body, expected):
    found = read(status, json.dumps(body))
    assert expected == (
        tuple(map(found.get, ("text", "outcome", "reasoning")))
        if isinstance(found, dict)
        else (found.status, found.cause, found.meaning.halts)
    )


@pytest.mark.parametrize("is_quoted_by_gateway", [False, True])
@pytest.mark.parametrize(
    ("error", "is_answer"),
    [
        ({"message": "invalid schema for response_format", "failed_generation": ""}, False),
        ({"message": "invalid schema", "failed_generation": None}, False),
        ({"message": "Unknown parameter: failed_generation"}, False),
        ({"message": "Failed to validate JSON schema. See 'failed_generation'."}, False),
        ({"message": "Failed to validate JSON. See 'failed_generation'."}, True),
        ({"code": "json_validate_failed", "failed_generation": ""}, True),
        ({"failed_generation": '"Forty"'}, True),
        ({"failed_generation": "null"}, True),
    ],
)
def test_only_rejected_output_counts_as_an_answer(error, is_answer, is_quoted_by_gateway):
    if is_quoted_by_gateway:
        error = {"message": "Provider returned error", "metadata": {"raw": json.dumps({"error": error})}}
    assert isinstance(read(400, json.dumps({"error": error})), dict) == is_answer


@pytest.mark.parametrize(
    ("cause", "words"),
    [
        ('Unknown name "seed"', "omit=seed"),
        ("response_format.json_schema.strict: Field required", "setting strict"),
        ("This response_format type is unavailable", "omit=response_format"),
        ("Unknown field top_k", "top_k in the setting extra"),
        ("model seed-oss not found", "None"),
    ],
)
def test_the_advice_names_the_setting(cause, words):
    assert words in str(advice(cause, {"model": "seed-oss", "extra": {"top_k": 1}}))


def test_settings_change_the_body_and_omitted_seeds_keep_answers_apart(monkeypatch):
    speaker = LanguageModel(
        "scripted", server="b", max_tokens=9, extra={"top_p": 0.5}, omit="seed", strict=True
    )
    with kept_in({}), scripted_server() as default, scripted_server(lambda _: "{}") as named:
        monkeypatch.setenv("ACCORD_LLM_URL_B", named.url)
        with monkeypatch.context() as patch:
            patch.setenv("ACCORD_LLM_URL", default.url)
            for luck in (0.1, 0.2):
                speaker.decide("rules", "question", {}, dict, luck=luck)
    first, second = named.received
    assert (default.requests, first) == (0, second)
    assert set(first) == {"model", "messages", "temperature", "response_format", "max_tokens", "top_p"}
    assert first["response_format"]["json_schema"]["strict"] is True
    assert "server" not in LanguageModel("scripted").canonical()


def test_a_named_server_gets_only_its_own_key(monkeypatch):
    monkeypatch.setenv("ACCORD_LLM_KEY", "of the default server")  # the spaces would be refused
    monkeypatch.setenv("ACCORD_LLM_URL_B", "http://127.0.0.1/v1")
    assert Server("b")._key == ""


@pytest.mark.parametrize(
    "setting",
    [
        {"server": "http://127.0.0.1/v1"},
        {"server": "b\n"},
        {"extra": {"server": "b"}},
        {"extra": "1"},
        {"omit": "model"},
    ],
)
def test_bad_settings_are_refused(setting):
    with pytest.raises(InputError, match=next(iter(setting))):
        LanguageModel("m", **setting)
