"""Hints lead from misspellings and from the words of the literature to calls that work."""

import re
from collections.abc import Callable
from typing import Any

import accord
import pandas as pd
import pytest
from accord.core.hints import find_similar_names
from accord.models.catalogue import models


def read_hint(pattern: str, call: Callable[..., object], /, *values: Any, **keywords: Any) -> str:
    """Make a call that fails, and return the part of its message that the group of a pattern matches."""
    with pytest.raises((accord.InputError, AttributeError)) as error:
        call(*values, **keywords)
    found = re.search(pattern, str(error.value))
    assert found, error.value
    return found[1]


@pytest.fixture(scope="module")
def result() -> Any:
    return accord.sweep("servers", commands=[1, 2], replicates=2)


@pytest.mark.parametrize(
    ("typed", "name"),
    [("rnig", "ring"), ("tip", "top"), ("zpi", "zip"), ("PBFT", "pbft"), ("steps", "max_steps")],
)
def test_a_misspelling_has_a_hint(typed: str, name: str) -> None:
    assert find_similar_names(typed, [name, "other"]) == [name]


@pytest.mark.parametrize(
    ("typed", "name"), [("auction", "coalition"), ("patience", "parties"), ("converged", "covered")]
)
def test_another_word_is_not_a_misspelling(typed: str, name: str) -> None:
    assert find_similar_names(typed, [name]) == []


@pytest.mark.parametrize(
    ("word", "model"),
    [("auction", "market"), ("bargaining", "negotiation"), ("raft", "servers"), ("paxos", "generals")],
)
def test_a_word_leads_to_its_model(word: str, model: str) -> None:
    assert read_hint(r"did you mean '(\w+)'\?", accord.sweep, word) == model


@pytest.mark.parametrize(
    ("model", "guess", "expected"),
    [
        ("negotiation", {"patience": 0.8}, "discount=0.8"),
        ("negotiation", {"discount_factor": 10}, "discount=0.9"),
        ("negotiation", {"discount_factor": 0.8, "domain": "pie"}, "pie(discount=0.8)"),
        ("negotiation", {"outside_option": 0.3}, "reservation=0.3"),
        ("negotiation", {"BATNA": 30, "domain": "trade"}, "reservation=0.2"),
        ("negotiation", {"reserve_price": 30}, "cost="),
        ("legislature", {"patience": 0.8}, "discount=0.8"),
        ("market", {"reserve_price": 50}, "reserve=50"),
        ("market", {"auction_type": "second-price"}, "institution="),
    ],
)
def test_a_word_leads_to_its_parameter(model: str, guess: dict[str, Any], expected: str) -> None:
    pattern = r"(?:write|as in) (.*?)(?: in place of|;|$)"
    settings = read_hint(pattern, models[model], **guess)
    assert expected in settings
    assert read_hint(pattern, accord.sweep, model, guess) == settings
    models[model](**eval(f"dict({settings})"), rng=1).step()


@pytest.mark.parametrize("word", ["patience", "outside_option", "reservation_value"])
def test_a_word_leads_to_the_parameter_of_a_part(word: str) -> None:
    name = read_hint(r"did you mean '(\w+)'", accord.Negotiation, domain=f"flat({word}=0.3)")
    accord.Negotiation(domain=f"flat({name}=0.3)", rng=1)


@pytest.mark.parametrize(
    ("model", "protocol", "expected"),
    [
        ("generals", "pbft", "servers"),
        ("generals", "raft", "servers"),
        ("servers", "paxos", "generals"),
        ("servers", "bracha", "generals"),
        ("servers", "abd", "registers"),
    ],
)
def test_a_protocol_leads_to_its_models(model: str, protocol: str, expected: str) -> None:
    owners = read_hint("use the model (.*)", models[model], protocol=protocol).split(" or ")
    assert owners[0] == expected
    for owner in owners:
        models[owner](protocol=protocol, rng=1)


@pytest.mark.parametrize(
    ("word", "column"),
    [
        ("availability", "served_share"),
        ("uptime", "served_share"),
        ("downtime", "unanswered"),
        ("converged", "agreement"),
    ],
)
def test_a_word_leads_to_its_result(result: Any, word: str, column: str) -> None:
    pattern = r"did you mean '(\w+)'"
    assert read_hint(pattern, result.summary, word) == column
    assert read_hint(pattern, accord.sweep, "servers", until={word: 0.1}, replicates=2) == column
    assert column in result.summary(column)


@pytest.mark.parametrize("guess", ["df", "dataframe", "to_df", "to_dataframe", "to_frame", "toPandas"])
def test_a_guess_leads_to_the_frame(result: Any, guess: str) -> None:
    owners = {"result": result, "summary": result.summary("latency")}
    for owner in owners.values():
        code = read_hint(r"use (\w+\.to_pandas\(\))", getattr, owner, guess)
        assert type(eval(code, {**owners})) is pd.DataFrame


@pytest.mark.parametrize("method", ["groupby", "head", "to_csv"])
def test_a_method_of_pandas_leads_to_the_frame(result: Any, method: str) -> None:
    code = read_hint(r"use (result\.to_pandas.*)", getattr, result, method)
    assert eval(code, {"result": result}).__name__ == method


def test_the_class_of_auctions_is_the_market() -> None:
    assert isinstance(eval(read_hint("use (.*)", getattr, accord, "Auction")), accord.Market)


def test_a_column_of_a_summary_is_not_a_guess(result: Any) -> None:
    assert result.summary("latency").assign(df=3).df.tolist() == [3, 3]


def test_show_explains_terms_and_suggests_nothing_for_other_words() -> None:
    assert "discount=" in read_hint("; (.*)", accord.show, "patience")
    assert "reservation=" in accord.show("batna")
    assert read_hint("; (.*)", accord.show, "weather") == "accord list all shows all names"
