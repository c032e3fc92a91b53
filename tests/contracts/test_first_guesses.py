"""Calls that new users try from habit. Each test takes the replacement from the error message and executes it."""

import re
from collections.abc import Callable
from typing import Any

import accord
import mesa
import numpy as np
import pytest
from accord.models import Averaging, Generals, PriceLedger

SMALL: dict[str, Any] = {"network": "path(n=5)", "witnesses": 1, "pairs": 1, "max_steps": 2}


def read_advice(attempt: Callable[[], object], pattern: str) -> str:
    """Make an attempt that fails, and return the parts of its message that the groups of a pattern match."""
    with pytest.raises((accord.InputError, AttributeError, TypeError)) as error:
        attempt()
    found = re.search(pattern, str(error.value))
    assert found, error.value
    return ", ".join(found.groups())


def evaluate_code(code: str, **names: object) -> Any:
    return eval(code, {"accord": accord, "numpy": np, "Votes": accord.Votes, **names})


def read_keywords(attempt: Callable[[], object], pattern: str) -> Any:
    return evaluate_code(f"dict({read_advice(attempt, pattern)})")


def sweep_ledger(**keywords: Any) -> Any:
    return accord.sweep("price-ledger", **SMALL, **keywords)


@pytest.mark.parametrize(
    ("guess", "runs", "recorded"),
    [
        ({"iterations": 2}, 2, ["steps"]),
        ({"rng": [4, 7, 9]}, 3, ["steps"]),
        ({"display_progress": False}, 1, ["steps"]),
        ({"data_collection_period": 1}, 1, ["steps"]),
        ({"data_collection_period": -1}, 1, []),
        ({"record": "agents"}, 1, ["parties"]),
    ],
)
def test_arguments_from_mesa(guess: dict[str, Any], runs: int, recorded: list[str]) -> None:
    result = sweep_ledger(**read_keywords(lambda: sweep_ledger(**guess), r"use (\w+=\S+)"))
    assert len(result.runs) == runs
    assert list(result.manifest["plan"]["record"]) == recorded


def test_the_agents_of_a_result() -> None:
    result = sweep_ledger(**read_keywords(lambda: sweep_ledger().agents, r"with (\S+)"))
    assert evaluate_code(read_advice(lambda: result.agents, "use (.*)"), result=result) is not None


def test_the_graph_of_a_model() -> None:
    model = PriceLedger(**SMALL, rng=1)
    assert evaluate_code(read_advice(lambda: model.G, "use (.*)"), model=model).number_of_edges() == 4


def test_a_model_can_have_its_own_graph() -> None:
    class Mixin:
        G: Any = 3

    class Mine(Averaging, Mixin):
        pass

    assert not hasattr(Averaging, "G")
    model = Mine(rng=1)
    assert model.G == 3
    model.G = 7
    assert model.G == 7


@pytest.mark.parametrize("model", ["averaging", "generals", "servers", "negotiation", "market"])
def test_a_part_of_another_model(model: str) -> None:
    other = read_advice(lambda: accord.sweep(model, mechanism="quorum"), "no replacement .* works in (.*)")
    assert accord.sweep(other, mechanism="quorum", **SMALL).failed.empty


def test_a_conduct_in_the_wrong_place() -> None:
    keywords = read_keywords(lambda: sweep_ledger(traitor="silent"), "write (.*) in place")
    scenario = PriceLedger(**keywords).scenario
    assert (str(scenario.conduct), scenario.traitors) == ("silent", 1)

    guess = "accord.Traitor(model, conduct='misreport')"
    keywords = read_keywords(lambda: evaluate_code(guess, model=mesa.Model()), "sweep: (.*)")
    assert len(PriceLedger(**SMALL, **keywords).traitors) == 1


def test_only_conducts_of_the_model_are_suggested() -> None:
    names = read_advice(
        lambda: accord.sweep("averaging", traitors=1, conduct="two-faced"), r"did you mean (.*)\?"
    )
    assert accord.sweep(
        "averaging", max_steps=5, traitors=1, conduct=re.findall("'(.*?)'", names)
    ).failed.empty


def test_an_attribute_as_a_keyword() -> None:
    model = mesa.Model()
    code = read_advice(
        lambda: evaluate_code("accord.Negotiator(model, opinion=3.0)", model=model), "set (.*)"
    )
    agent = accord.Negotiator(model)
    exec(code, {"agent": agent})
    assert agent.opinion == 3


def test_failing_links_become_a_channel() -> None:
    network = "failing(of=complete(n=6), p=0.2)"
    scenario = Generals(**read_keywords(lambda: Generals(network=network), "use (.*), with (.*) if")).scenario
    assert (str(scenario.network), str(scenario.channel)) == ("complete(n=6)", "loss(p=0.2)")


def test_a_class_without_a_base_and_the_input_of_its_agents() -> None:
    base = read_advice(lambda: sweep_ledger(mechanism=type("Plain", (), {})), r"or from (\S+)")
    built_in: Any = next(iter(PriceLedger(**SMALL).agents))
    code = read_advice(lambda: built_in.heard, r"(\S+) in generals, price-ledger and spread")

    inputs = []
    members = {"step": lambda self: inputs.append(evaluate_code(code, self=self)), "settles": True}
    PriceLedger(network="path(n=5)", mechanism=type("Mine", (evaluate_code(base),), members), rng=1).run()
    assert inputs[0] == ()


def test_votes_means_and_ledgers_of_plain_lists() -> None:
    code = read_advice(lambda: evaluate_code("Votes([7, 7, 2])"), "use (.*)")
    assert evaluate_code(code, values=[7, 7, 2]).quorum(2) == 7

    code = read_advice(lambda: accord.agents.trimmed_mean, ", or (.*)")
    assert evaluate_code(code, values=[99, 1, 2, 3], f=1) == 2.5

    deal = ("ann", "bob", 50.0)
    entry = evaluate_code(read_advice(lambda: accord.Ledger([deal]).root, "such as (.*)"), entry=deal)
    ledger = accord.Ledger([1, entry])
    assert ledger.check(ledger.root, 1, entry, ledger.proof(1))
