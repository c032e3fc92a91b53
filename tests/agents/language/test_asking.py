"""`ask`: records first, and the server only if it is set and allowed."""

import pytest
from accord.agents.language.asking import MissingAnswerError, answered_by, ask, only_records
from accord.agents.language.records import kept_in, key_of
from accord.agents.language.scripted import scripted_server

pytestmark = pytest.mark.quick

REQUEST = {"model": "scripted", "messages": [{"role": "user", "content": "12345678"}]}


def test_the_server_is_asked_once_and_the_whole_request_is_recorded() -> None:
    with kept_in({}) as answers:
        with scripted_server(lambda _: "four") as server:
            assert ask(REQUEST) == ask(REQUEST) == "four"
        assert ask(REQUEST) == "four"
    assert server.received == [REQUEST]
    answer = answers[key_of(REQUEST)]
    assert (answer["request"], answer["tokens"], answer["model"]) == (REQUEST, 3, "scripted")


def test_without_record_and_address_the_message_names_both(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("socket.socket.connect", lambda *_: pytest.fail("there is no default address"))
    message = (
        f"no record of the answer {key_of(REQUEST)[:12]} of scripted.*ACCORD_LLM_URL.*11434/v1 for Ollama"
    )
    with kept_in({}), pytest.raises(MissingAnswerError, match=message):
        ask(REQUEST)


def test_requests_can_be_forbidden_or_answered_by_a_function() -> None:
    with kept_in({}), scripted_server() as server:
        with only_records("visitors may not ask"), pytest.raises(MissingAnswerError, match="visitors"):
            ask(REQUEST)
        with answered_by(lambda _: "mine"):
            assert ask(REQUEST) == "mine"
    assert server.requests == 0
