"""Parameters for single members: their meaning, and the settings that are refused."""

from typing import Any

import networkx as nx
import pytest
from accord import sweep
from accord.core.errors import InputError
from accord.models import Legislature
from accord.models.bargaining.legislature.equilibrium import Game


def test_names_define_the_members() -> None:
    model = Legislature(
        weights={"ann": 3, "bob": 2, "eve": 2}, probabilities=[2, 1, 1], discounts={"bob": 0.5}, break_off=0.5
    )
    assert [model.label(node) for node in range(3)] == ["ann", "bob", "eve"]
    assert model.continuation.game == Game(4, (3, 2, 2), (0.5, 0.25, 0.25), (0.5, 0.25, 0.5))


def test_a_network_can_have_the_names() -> None:
    model = Legislature(network=nx.complete_graph("abc"), weights={"c": 2}, recognition="proportional")
    assert model.continuation.game == Game(3, (1, 1, 2), (0.25, 0.25, 0.5), (1, 1, 1))


def test_a_fixed_proposer_takes_all() -> None:
    assert Legislature(weights=[1, 5, 5], recognition="fixed").run().deal.outcome == pytest.approx((1, 0, 0))


def test_levels_of_a_sweep() -> None:
    result = sweep("legislature", {"weights": [[2, 1, 1, 1], "[3, 3, 1]", {"a": 1, "b": 1}]})
    assert result.runs[["nodes", "needed"]].to_numpy().tolist() == [[4, 3], [3, 4], [2, 2]]
    assert result.runs["weights"].tolist() == ["[2, 1, 1, 1]", "[3, 3, 1]", "{a: 1, b: 1}"]
    runs = sweep("legislature", {"weights": {"a": 1, "b": 1}, "weights.c": [1, 5]}).runs
    assert runs["needed"].tolist() == [2, 4]


@pytest.mark.parametrize(
    ("parameters", "message"),
    [
        ({"weights": 2}, "with the quotes in a sweep"),
        ({"weights": [2]}, "at least two members"),
        ({"weights": [1 / 3, 1]}, "more than 8 decimals"),
        ({"weights": [0, 0]}, "all weights are 0"),
        ({"weights": [2, 1], "quota": 4}, "exceeds the sum of the weights, 3"),
        ({"weights": [2, 1], "network": "complete(n=3)"}, "length 2, but there are 3 members"),
        ({"weights": {"a": 2, "b": 1}, "network": "complete(n=3)"}, "names 2 of 3 members"),
        ({"weights": {"a": 2, "b": 1}, "discounts": {"c": 0.5}}, "member in discounts"),
        ({"weights": [2, 1], "deadline": 3}, "deadline=3: if members differ"),
        ({"weights": [2, 1], "recognition": "rotating"}, "recognition=rotating: if members differ"),
        ({"weights": [2, 1, 1], "network": "path(n=3)"}, "only for complete networks"),
        ({"weights": [20_000, *[1] * 30]}, "at most 200 members and 20000 votes"),
        ({"probabilities": [0, 0]}, "all probabilities are 0"),
        ({"probabilities": {0: 0.5}}, "no number for the member"),
        ({"probabilities": [1, 2], "recognition": "fixed"}, "does not use probabilities"),
        ({"discounts": [0.5, 2]}, r"must be in \(0, 1\]"),
        ({"discounts": [0.5, 1], "discount": 0.9}, "discount=0.9 has no effect"),
    ],
)
def test_bad_input(parameters: dict[str, Any], message: str) -> None:
    with pytest.raises(InputError, match=message):
        Legislature.Scenario(**parameters)
