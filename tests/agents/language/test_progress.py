"""Waiting under a rate limit and for a restart, within a process and between workers. No pause takes real time."""

import json
import sys
from threading import Barrier

import pytest
from accord import sweep
from accord.agents.language import progress, scripted_server
from accord.agents.language import server as module
from accord.agents.language.asking import ask
from accord.agents.language.meter import Meter, count_requests_with
from accord.agents.language.replies import INTERRUPTED, UNREACHED
from accord.agents.language.server import Server, ServerError

from ...waiting import PATIENCE

pytestmark = pytest.mark.quick

REQUEST = {"model": "m", "messages": []}
GOOD = 200, json.dumps({"choices": [{"message": {"content": "hello"}}]})
REFUSED = UNREACHED, "Connection refused"
MINUTE = [1, 2, 4, 8, 16, 32]


@pytest.fixture
def send(monkeypatch):
    """Return a function that sends one request, which gets these replies. It returns the text and the pauses."""
    monkeypatch.setenv("ACCORD_LLM_URL", "http://127.0.0.1/v1")  # nothing connects to it

    def send_request(*replies, meter=None, meanwhile=lambda: None):
        left, pauses = list(replies), []
        server = Server(meter=meter)
        server._send = lambda _: left.pop(0)
        with monkeypatch.context() as patch:
            patch.setattr(module, "pause", lambda seconds: (pauses.append(seconds), meanwhile()))
            try:
                text = server.answer(REQUEST)["text"]
            except ServerError:
                text = "error"
        assert left == []
        return text, pauses

    return send_request


@pytest.mark.parametrize("status", [429, 503, 529])
def test_a_rate_limit_is_endured_only_while_other_requests_pass(send, status):
    assert send(*[(status, "")] * 10, GOOD, meanwhile=lambda: send(GOOD)) == ("hello", [1] * 10)
    assert send(*[(status, "")] * 7) == ("error", MINUTE)


def test_other_answers_do_not_excuse_a_fault_of_one_request(send):
    assert send(*[(500, "")] * 7, meanwhile=lambda: send(GOOD)) == ("error", MINUTE)
    assert send((200, '{"error": "unknown model"}')) == ("error", [])


@pytest.mark.parametrize("fault", [REFUSED, (200, ""), (200, '{"choices": [')])
def test_only_a_server_that_has_answered_is_expected_back(send, fault):
    assert send(fault) == ("error", [])
    send(GOOD)
    assert send(fault, fault, GOOD) == ("hello", [1, 2])
    assert send(*[fault] * 7) == ("error", MINUTE)
    assert send(fault) == ("error", [])


def test_another_address_fails_at_once(send, monkeypatch):
    meter = Meter()
    send(GOOD, meter=meter)
    monkeypatch.setenv("ACCORD_LLM_URL", "http://127.0.0.1/v2")
    assert send(REFUSED, meter=meter) == ("error", [])


def test_a_restart_gets_its_minute_between_other_faults(send):
    send(GOOD)
    restart = [(INTERRUPTED, "reset"), *[REFUSED] * 6, (502, ""), (503, "Loading model")]
    assert send((429, ""), *restart, GOOD) == ("hello", [1, 2, *MINUTE, 4, 8])


def test_a_new_worker_knows_what_the_others_have_seen(send, tmp_path, monkeypatch):
    def start_worker():
        progress._answers_of_process.clear()
        return Meter(file=tmp_path / "meter.json")

    monkeypatch.setattr(Server, "_send", lambda *_: GOOD)
    with count_requests_with(start_worker()):
        ask(REQUEST)
    assert send(*[REFUSED] * 7, meter=start_worker()) == ("error", MINUTE)
    assert send(REFUSED, meter=start_worker()) == ("error", [])


@pytest.mark.heavy
@pytest.mark.skipif(sys.platform != "linux", reason="the workers must inherit the shorter pauses")
@pytest.mark.usefixtures("copied_workers")
def test_a_worker_waits_while_only_the_other_gets_answers(monkeypatch):
    monkeypatch.setenv("ACCORD_LLM_PARALLEL", "2")
    monkeypatch.setattr(module, "pause", lambda _: None)
    leave = json.dumps({"move": "leave", "offer": None, "text": ""})
    seeds, refusals = [], []
    both_workers = Barrier(2, action=lambda: refusals.append(429), timeout=PATIENCE)

    def answer(request):
        """Refuse the first request after the test request ten times, and answer the other worker each time."""
        seeds.append(request["seed"])
        if len(seeds) > 1 and len(refusals) < 10:
            both_workers.wait()
            if request["seed"] == seeds[1]:
                return 429, {}
        return 200, {"choices": [{"message": {"content": leave}}]}

    factors = {"domain": "pie(steps=10)", "tactic": "language-model(model=m)", "deadline": 2}
    with scripted_server() as server:
        server.answer = answer
        result = sweep("negotiation", factors, replicates=16, seed=1, workers=2)
    assert (result.counts, len(refusals)) == ({"ok": 16}, 10)
