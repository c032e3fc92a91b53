"""Rules for parties that hear all their neighbours."""

import numpy as np
import pytest
from accord.agents.opinions.rules import rules
from accord.models.networks import network
from accord.models.networks.schemes import schemes
from accord.models.opinions.all_neighbours import AllNeighbours
from accord.models.opinions.layout import Layout
from accord.models.opinions.replacements import Replacements


def test_the_fast_form_for_complete_networks_equals_the_general_form() -> None:
    graph, rule = network("complete(n=7)"), rules.choose("hegselmann-krause(epsilon=0.3)")
    layout, matrix = Layout([graph]), schemes.choose("metropolis").matrix(graph)
    replaced = Replacements(layout, [np.zeros(0, dtype=int)], np.ones((7, 1), dtype=bool))
    before, nothing = np.random.default_rng(1).random((7, 1)), np.zeros(0)
    general, fast = (
        AllNeighbours(rule, layout, [matrix], replaced, complete, joined=False).step(before, nothing)
        for complete in ([], [0])
    )
    assert np.allclose(general, fast, rtol=1e-14)
    assert not np.array_equal(before, fast)


@pytest.mark.parametrize(
    ("choice", "rule", "has_loop"),
    [
        ("star(n=100)", "median", True),
        ("ring(n=2000)", "median", True),
        ("star(n=2000)", "median", False),
        ("star(n=2000)", "hegselmann-krause", True),
    ],
)
def test_numpy_sorts_the_opinions_of_very_many_neighbours(choice: str, rule: str, has_loop: bool) -> None:
    graph = network(choice)
    layout, matrix = Layout([graph]), schemes.choose("metropolis").matrix(graph)
    replaced = Replacements(layout, [np.zeros(0, dtype=int)], np.ones((graph.n, 1), dtype=bool))
    updates = AllNeighbours(rules.choose(rule), layout, [matrix], replaced, [], joined=False)
    assert updates.has_loop == has_loop
