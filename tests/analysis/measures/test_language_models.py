"""The measure `language-models`, with answers whose results are known."""

import json
from typing import Any

import pytest
from accord import sweep
from accord.agents.language.records import kept_in
from accord.agents.language.scripted import scripted_server
from accord.analysis.measures.language_models import language_models


def row(answer: str) -> Any:
    factors = {
        "domain": "trade(steps=10, value=80, cost=30)",
        "tactic": "language-model(scripted)",
        "rivals": "equilibrium",
        "information": "complete",
        "deadline": 1,
    }
    with kept_in({}), scripted_server(lambda _: answer):
        result = sweep("negotiation", factors, control={"tactic": "equilibrium"}, record=["offers"])
    return language_models.of(result).squeeze()


@pytest.mark.parametrize(("text", "agrees"), [("I pay 90.", 1), ("I pay 40.", 0)])
def test_a_buyer_that_pays_too_much(text: str, agrees: int) -> None:
    found = row(json.dumps({"move": "offer", "offer": {"price": 90}, "text": text}))
    assert (found["gain"], found["control_gain"], found["advantage"]) == (-10, 50, -60)
    assert (found["below_reservation"], found["texts_agree"]) == (1, agrees)


def test_invalid_answers_are_counted_but_have_no_gain() -> None:
    found = row("No.")
    assert (found["runs"], found["invalid"]) == (0, 1)
    assert found["gain"] != found["gain"]


@pytest.mark.heavy
@pytest.mark.parametrize("network", [{}, {"network": [[("seller", "buyer")]]}])
def test_two_models_have_a_row_each_and_only_one_is_invalid(network: dict[str, Any]) -> None:
    def answer(request: Any) -> str:
        rules = request["messages"][0]["content"]
        if "Buy." in rules:
            return json.dumps({"move": "offer", "offer": {"price": 50}, "text": "I pay 50."})
        return "Hm." if "Mumble." in rules else json.dumps({"move": "accept", "offer": None, "text": ""})

    factors = {
        "domain": "trade(steps=10, value=80, cost=30)",
        "tactic": "language-model(scripted, role='Buy.')",
        "rivals": [f"language-model(scripted, role='{each}')" for each in ("Sell.", "Mumble.")],
        "deadline": [2, 4],
    }
    with kept_in({}), scripted_server(answer):
        table = language_models.of(sweep("negotiation", factors | network, record=["offers"]))
    assert table["deadline"].tolist() == [2, 2, 4, 4] * 2
    assert table["gain"][:4].tolist() == [30, 20] * 2
    assert table["texts_agree"][0] == 1
    assert table[["runs", "failed", "invalid"]][4:].to_numpy().tolist() == [[0, 1, 0], [0, 1, 1]] * 2


def test_acceptance_by_offer() -> None:
    factors = {
        "domain": "pie(size=10, steps=10)",
        "tactic": ["time-dependent(k=0.1)", "time-dependent(k=0.4)"],
        "rivals": "language-model(scripted)",
        "deadline": 1,
    }

    def answer(request: Any) -> str:
        move = "leave" if '"share": 9' in request["messages"][1]["content"] else "accept"
        return json.dumps({"move": move, "offer": None, "text": ""})

    with kept_in({}), scripted_server(answer):
        table = language_models.of(sweep("negotiation", factors, record=["offers"]))
    assert table[["offered", "agreed"]].to_numpy().tolist() == [[1, 0], [4, 1]]
