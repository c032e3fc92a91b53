"""The runs of a language model from its own view, and texts that state an offer, another offer, or none."""

from math import nan

import pytest
from accord import sweep
from accord.agents.language.scripted import scripted_server
from accord.analysis.subjects.language import agrees, spoken
from accord.core.errors import InputError


@pytest.mark.parametrize("discounting", ["all", "deals"])
def test_the_gain_is_that_of_the_model_s_party(discounting: str) -> None:
    factors = {
        "domain": "random(issues=2, levels=4, reservation=0.2, discount=0.9)",
        "rivals": "language-model(scripted)",
        "deadline": 6,
        "discounting": discounting,
    }
    with scripted_server():
        runs = spoken(sweep("negotiation", factors, replicates=3).runs)
    assert runs["deals"].all()
    assert set(runs["seat"]) == {"second party"}
    assert runs["gain"].tolist() == pytest.approx(((1 - runs["share"]) * 2 * runs["honest_gain"]).tolist())


def test_roles_determine_the_seat_of_the_model() -> None:
    factors = {
        "domain": "pie(steps=10, reservation=[0.1, 0.3])",
        "roles": [None, "{0: second, 1: first}"],
        "tactics": "{0: language-model(scripted)}",
        "deadline": 6,
    }
    with scripted_server():
        runs = spoken(sweep("negotiation", factors).runs)
    assert runs["deals"].all()
    assert runs["seat"].tolist() == ["first party", "second party"]
    assert runs["gain"].tolist() == pytest.approx([runs["utility"][0] - 0.1, runs["rival_utility"][1] - 0.3])


def test_runs_without_a_language_model_are_refused() -> None:
    with pytest.raises(InputError, match="no run has a language model"):
        spoken(sweep("negotiation", {"deadline": 2}).runs)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("I offer $55,000 and 27 days.", 1),
        ("How about 55k?", 1),
        ("Well...55000", 1),
        ("Your 70000 is too high, so I offer 55000.", 1),
        ("I raise my offer, in round 3 of 10. 55000!", 1),
        ("I move from 50000 to 55000.", 1),
        ("I move from 55000 to 60000.", 0),
        ("I offer 60000 for 27 days.", 0),
        ("You asked for 55000, but I offer 40000.", 0),
        ("I can't pay 55000. I pay 40000.", 0),
        ("Only 2 rounds are left.", nan),
        ("This is my 2nd offer, 10% higher.", nan),
        ("70000 is too much.", nan),
        ("Take it.", nan),
    ],
)
def test_sentences(text: str, expected: float) -> None:
    assert agrees(text, "salary=55000.0, days 2=27") == pytest.approx(expected, nan_ok=True)


def test_a_text_can_name_both_shares_of_a_pie_and_round_them() -> None:
    assert agrees("I keep 7 and you get 3.", "share=7.0", 3) == agrees("0.33", "share=0.3333333") == 1
    assert agrees("I keep 7 and you get 5.", "share=7.0", 3) == 0
