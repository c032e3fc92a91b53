"""Requests to a server: repetitions, time limits, and the secrecy of the key."""

import json
import traceback
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Event, Thread
from typing import Any

import pytest
from accord.agents.language import server as module
from accord.agents.language.server import HaltError, Server, ServerError, read_parallel_request_limit
from accord.core.errors import InputError

pytestmark = pytest.mark.quick

KEY = "sk-made/up-0123456789"
REQUEST = {"model": "m", "messages": []}
GOOD = {"choices": [{"message": {"content": "hello"}}], "usage": {"prompt_tokens": 5, "completion_tokens": 2}}


class Handler(BaseHTTPRequestHandler):
    server: Any

    def do_POST(self) -> None:
        self.rfile.read(int(self.headers["Content-Length"] or 0))
        self.server.seen.append((self.path, self.headers["Authorization"]))
        status, content, headers = self.server.replies.pop(0)
        if status is None:
            content.wait()
            return
        self.send_response(status)
        for each in headers.items():
            self.send_header(*each)
        self.end_headers()
        self.wfile.write(json.dumps(content).encode())

    def log_message(self, *_: Any) -> None:
        pass


@pytest.fixture
def site(monkeypatch: pytest.MonkeyPatch) -> Iterator[Any]:
    server: Any = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
    server.seen, server.replies, server.pauses = [], [], []
    server.url = f"http://127.0.0.1:{server.server_port}/v1"
    monkeypatch.setenv("ACCORD_LLM_URL", server.url)
    monkeypatch.setenv("ACCORD_LLM_KEY", KEY)
    monkeypatch.setattr(module, "pause", server.pauses.append)
    thread = Thread(target=server.serve_forever, args=(0.005,))
    thread.start()
    yield server
    server.shutdown()
    thread.join()
    server.server_close()


def test_a_busy_server_is_asked_again_after_growing_pauses(site: Any) -> None:
    site.replies = [(500, "", {}), (429, "", {"Retry-After": "7"}), (503, "", {}), (200, GOOD, {})]
    assert Server().answer(REQUEST) == {
        "text": "hello",
        "tokens": 7,
        "prompt_tokens": 5,
        "model": "",
        "fingerprint": "",
    }
    assert site.pauses == [1, 7, 4]
    assert site.seen == [("/v1/chat/completions", f"Bearer {KEY}")] * 4


@pytest.mark.parametrize(
    ("status", "requests", "words"),
    [
        (401, 1, "correct ACCORD_LLM_KEY"),
        (404, 1, "name of the model"),
        (307, 1, "redirects"),
        (302, 1, "redirects"),
        (200, 1, "chat completion"),
        (500, 7, "busy"),
    ],
)
def test_errors_have_a_fix_and_no_secret(
    site: Any, monkeypatch: pytest.MonkeyPatch, status: int, requests: int, words: str
) -> None:
    token = "token-in-the-query"
    monkeypatch.setenv("ACCORD_LLM_URL", f"{site.url}?key={token}")
    site.replies = [(status, {"error": {"message": f"bad {KEY} {token}"}}, {"Location": site.url})] * 7
    with pytest.raises(ServerError, match=words) as caught:
        Server().answer(REQUEST)
    text = "".join(traceback.format_exception(caught.value))
    assert KEY not in text
    assert token not in text
    assert len(site.seen) == requests


def gemini(quota: str) -> dict[str, Any]:
    return {"details": [{"violations": [{"quotaId": f"GenerateRequests{quota}"}]}, {"retryDelay": "6.5s"}]}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("status", "error", "retry_after", "expected"),
    [
        (400, {"code": "invalid_prompt"}, "", "filtered"),
        (200, {"code": "invalid_prompt"}, "", "filtered"),
        (400, {"metadata": {"raw": '{"error": {"code": "invalid_prompt"}}'}}, "", "filtered"),
        (400, {"code": 400, "metadata": {"error_type": "invalid_prompt"}}, "", "fails"),
        (400, {"message": "Output blocked by content filtering policy"}, "", "filtered"),
        (403, {"metadata": {"flagged_input": "my key limit exceeded"}}, "", "filtered"),
        (403, {"metadata": {"error_type": "refusal"}}, "", "refusal"),
        (403, {"message": "no permission"}, "", "fails"),
        (403, {"metadata": {"limit_source": "openrouter_key_limit"}}, "", "halts"),
        (402, {"metadata": {"limit_source": "openrouter_key_limit"}}, "3", "halts"),
        (402, {"message": "Insufficient credits"}, "", "halts"),
        (402, {"message": "Insufficient credits"}, "3", [3]),
        (402, {"message": "later"}, "3600", "halts"),
        (429, {"code": "project_spend_limit_exceeded"}, "", "halts"),
        (429, {"details": {"error_code": "enforced_spend_limit_reached"}}, "", "halts"),
        (400, {"message": "You have reached your specified workspace API usage limits"}, "", "halts"),
        (429, gemini("PerMinute"), "2", [6.5]),
        (429, gemini("PerDay"), "", "halts"),
        (429, {"metadata": {"limit_source": "openrouter_free_tier_daily"}}, "", "halts"),
        (429, {"message": "Rate limit exceeded: free-models-per-day"}, "", "halts"),
        (429, {"message": "Rate limit exceeded: free-models-per-min"}, "2", [2]),
        (429, {"message": "Rate limit reached on requests per day (RPD): Limit 200"}, "2", "halts"),
        (529, {"type": "overloaded_error"}, "", [1]),
    ],
)
def test_each_error_has_its_consequence(
    site: Any, status: int, error: Any, retry_after: str, expected: Any
) -> None:
    site.replies = [(status, {"error": error}, {"Retry-After": retry_after}), (200, GOOD, {})]
    try:
        found = Server().answer(REQUEST).get("outcome", site.pauses)
    except ServerError as raised:
        found = "halts" if isinstance(raised, HaltError) else "fails"
    assert found == expected


def test_a_refused_key_has_its_cause_without_parts_of_the_key(site: Any) -> None:
    site.replies = [(401, {"error": {"message": f"Expired key: {KEY[:6]}...{KEY[-4:]}"}}, {})]
    with pytest.raises(ServerError, match=r"\(status 401: Expired key: \[hidden\]\)"):
        Server().answer(REQUEST)


def test_an_echo_of_the_key_is_not_recorded(site: Any) -> None:
    site.replies = [(200, {"model": KEY, "choices": [{"message": {"content": f"a {KEY}"}}]}, {})]
    assert Server().answer(REQUEST) == {
        "text": "a [hidden]",
        "model": "[hidden]",
        "fingerprint": "",
        "tokens": 0,
    }


def test_a_request_has_its_own_time_limit(site: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("ACCORD_LLM_TIMEOUT", "0.05")
    over = Event()
    site.replies = [(None, over, {})]
    try:
        with pytest.raises(ServerError, match=r"no answer in 0\.05 s"):
            Server().answer(REQUEST)
    finally:
        over.set()


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("URL", "http://ann:secret@127.0.0.1:{port}/v1"),
        ("URL", "secret"),
        ("URL", "http://127.0.0.1:secret/v1"),
        ("KEY", "secret\nmore"),
        ("TIMEOUT", "nan"),
        ("PARALLEL", "0"),
    ],
)
def test_bad_settings_are_refused_without_secrets(
    site: Any, monkeypatch: pytest.MonkeyPatch, name: str, value: str
) -> None:
    monkeypatch.setenv(f"ACCORD_LLM_{name}", value.format(port=site.server_port))
    with pytest.raises(InputError, match=f"ACCORD_LLM_{name}") as caught:
        read_parallel_request_limit() if name == "PARALLEL" else Server()
    assert "secret" not in str(caught.value)
    assert caught.value.__context__ is None


@pytest.mark.parametrize("key", ["x", "EMPTY", "anything", "lm-studio", "not_needed", "1234"])
def test_a_placeholder_for_the_key_stays_in_answers(
    site: Any, monkeypatch: pytest.MonkeyPatch, key: str
) -> None:
    monkeypatch.setenv("ACCORD_LLM_KEY", key)
    site.replies = [(200, {"model": f"{key}/m", "choices": [{"message": {"content": f"a {key}"}}]}, {})]
    answer = Server().answer(REQUEST)
    assert (answer["text"], answer["model"]) == (f"a {key}", f"{key}/m")


@pytest.mark.parametrize(
    ("key", "text", "expected"),
    [
        ("1234", "0.51234", "0.51234"),
        ("4711", "0.54711 0.4711 47110 4711.5", "0.54711 0.4711 47110 4711.5"),
        ("4711", "It is 4711. key4711 [1,4711]", "It is [hidden]. key[hidden] [1,[hidden]]"),
        ("4711471", "0.54711471", "0.54711471"),
        ("47114711", "0.547114711", "0.5[hidden]"),
        ("a4711", "5a47110", "5[hidden]0"),
    ],
)
def test_a_key_of_few_digits_stays_inside_a_longer_number(
    site: Any, monkeypatch: pytest.MonkeyPatch, key: str, text: str, expected: str
) -> None:
    monkeypatch.setenv("ACCORD_LLM_KEY", key)
    site.replies = [(200, {"choices": [{"message": {"content": text}}]}, {})]
    assert Server().answer(REQUEST)["text"] == expected


@pytest.mark.slow
@pytest.mark.parametrize(
    "key", ["4711", "sk-1234", "hunter2", "password", "anything1", "any-thing", "correct-horse-battery"]
)
def test_every_other_key_is_hidden_everywhere(site: Any, monkeypatch: pytest.MonkeyPatch, key: str) -> None:
    monkeypatch.setenv("ACCORD_LLM_KEY", key)
    choice = {"message": {"content": f"a {key}", "reasoning": key}}
    site.replies = [
        (200, {"model": key, "system_fingerprint": key, "choices": [choice]}, {}),
        (400, {"error": {"failed_generation": f"b {key}"}}, {}),
        (401, {"error": {"message": f"c {key}"}}, {}),
    ]
    answers = [Server().answer(REQUEST) for _ in range(2)]
    assert [answer["text"] for answer in answers] == ["a [hidden]", "b [hidden]"]
    assert key not in json.dumps(answers)
    with pytest.raises(ServerError, match=r"401: c \[hidden\]\)"):
        Server().answer(REQUEST)
