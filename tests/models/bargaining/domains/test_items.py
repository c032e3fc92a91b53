"""The domain `items`: its points, and a game of a language model."""

import pytest
from accord.agents.language import kept_in, scripted_server
from accord.core.errors import InputError
from accord.models import Negotiation

pytestmark = pytest.mark.quick

BOOKS = "items(goods=[books, hats], counts=[3, 1], first=[1, 7], second=[2, 4], reservation=[1, 2])"


def test_the_second_party_gets_the_rest() -> None:
    bargain = Negotiation(domain=BOOKS).bargains[0]
    assert bargain.space.size == 8
    assert bargain.utilities[bargain.space.index([1, 1])].tolist() == [8, 4]
    assert bargain.disagreement.tolist() == [1, 2]


@pytest.mark.parametrize(
    ("settings", "message"),
    [("first=[1, 2]", "first has 2 entries, but goods has 3"), ("goods=[a, a, b]", "a for first")],
)
def test_wrong_goods_are_refused(settings: str, message: str) -> None:
    with pytest.raises(InputError, match=message):
        Negotiation(domain=f"items({settings})")


def test_a_language_model_reads_who_gets_the_items() -> None:
    answer = '{"move": {"books for first": 0, "hats for first": 1}, "text": ""}'
    setting = {"tactic": "time-dependent(beta=1)", "rivals": "language-model(model=scripted)", "deadline": 4}
    with kept_in({}), scripted_server(lambda request: answer) as server:
        outcome = Negotiation(domain=BOOKS, **setting).run().outcome()
    rules = server.received[0]["messages"][0]["content"]
    assert "You are second in a negotiation with first." in rules
    assert "books for first: 0 -> 6, 1 -> 4, 2 -> 2, 3 -> 0" in rules
    assert (outcome["utility"], outcome["rival_utility"]) == (7, 6)
