"""The scripted server and its scripts."""

import json
import os
from urllib.error import HTTPError
from urllib.request import ProxyHandler, build_opener

import pytest
from accord.agents.language.briefing import Numbers
from accord.agents.language.scripted import any_valid, scripted_server
from accord.models import Negotiation

pytestmark = pytest.mark.quick


def test_the_address_is_set_only_inside_the_block() -> None:
    with scripted_server() as outer:
        with scripted_server() as inner:
            assert os.environ["ACCORD_LLM_URL"] == inner.url
        assert os.environ["ACCORD_LLM_URL"] == outer.url
    assert "ACCORD_LLM_URL" not in os.environ


def test_the_server_does_not_answer_for_a_real_model() -> None:
    body = json.dumps({"model": "llama3.2", "messages": []}).encode()
    with scripted_server() as server, pytest.raises(HTTPError, match="404") as refusal:
        build_opener(ProxyHandler({})).open(f"{server.url}/chat/completions", body)
    refusal.value.close()


def test_random_answers_fit_the_schema() -> None:
    numbers = Numbers("prices", 50, 0.3, 2.0, 0.01, optional=True)
    answer = any_valid({"response_format": {"json_schema": {"schema": numbers.schema}}})
    assert len(set(numbers.read(json.loads(answer)))) > 30


def test_the_script_concedes_to_a_stubborn_party_but_makes_no_loss() -> None:
    with scripted_server():
        model = Negotiation(
            domain="trade(value=80, cost=30)",
            tactic="language-model(scripted)",
            rivals="stubborn",
            deadline=6,
            rng=1,
        ).run()
    prices = model.tables[0].mine[0]
    assert prices == sorted(set(prices))
    assert len(prices) == 3
    assert model.verdict.validity == "held"
