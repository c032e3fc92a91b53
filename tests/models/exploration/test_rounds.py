from itertools import product
from math import inf

import pytest
from accord.agents.messages.protocols import protocols
from accord.models.exploration.rounds import RoundGraph, has_rounds
from accord.models.exploration.search import Budget

INPUTS = [*product((0, 1), repeat=3)]


def ben_or(coin: str, **options: object) -> RoundGraph:
    """Return the graph for three parties. Their own messages can be late, as in the reference."""
    return RoundGraph(protocols.choose(f"ben-or(coin={coin})"), INPUTS, 1, **{"prompt": False, **options})  # type: ignore[arg-type]


@pytest.mark.parametrize(("coin", "edges", "bivalent", "endless"), [("zero", 85, 3, 3), ("own", 70, 0, 6)])
def test_ben_or_without_a_coin_cannot_end(coin: str, edges: int, bivalent: int, endless: int) -> None:
    graph = ben_or(coin)
    starts = {inputs: graph.initial(inputs) for inputs in INPUTS}
    assert len(graph.rounds) == 22
    assert graph.rounds.number_of_edges() == edges
    assert sum(len(graph.values(state)) == 2 for state in starts.values()) == bivalent
    assert sum(graph.endless(state) is not None for state in starts.values()) == endless


def test_the_scheduler_keeps_a_bivalent_state_forever() -> None:
    graph = ben_or("zero")
    start = graph.initial((0, 1, 1))
    assert start in graph.rounds.successors(start)
    path = graph.endless(start)
    assert path is not None
    assert path[0] == path[-1] == start
    assert len(path) == 3  # one round has two phases


@pytest.mark.parametrize(("n", "f", "rounds"), [(3, 1, 5), (4, 1, 9), (5, 2, 17)])
def test_expected_rounds_of_ben_or_under_the_worst_scheduler(n: int, f: int, rounds: float) -> None:
    # 2^(n-1) + 1 for n <= 2f + 2; one round for equal inputs
    inputs = [(0,) * n, (0,) * (n // 2) + (1,) * (n - n // 2)]
    graph = RoundGraph(protocols.choose("ben-or"), inputs, f, prompt=False, alike=True)
    expected = graph.expected_rounds()
    assert [expected[graph.initial(each)] for each in inputs] == pytest.approx([1, rounds])


def test_without_a_coin_the_expected_number_of_rounds_is_infinite() -> None:
    graph = ben_or("zero")
    assert graph.expected_rounds()[graph.initial((0, 1, 1))] == inf
    assert graph.expected_rounds()[graph.initial((1, 1, 1))] == 1


def test_equal_parties_can_be_exchanged() -> None:
    apart, alike = ben_or("fair"), ben_or("fair", alike=True)
    assert len(alike.phases) < len(apart.phases)
    for inputs in INPUTS:
        both = [graph.expected_rounds()[graph.initial(inputs)] for graph in (apart, alike)]
        assert both[0] == pytest.approx(both[1])
        assert apart.values(apart.initial(inputs)) == alike.values(alike.initial(inputs))


def test_a_budget_ends_the_exploration() -> None:
    assert ben_or("fair", budget=Budget(states=5)).stopped == "states"


def test_only_some_protocols_have_rounds() -> None:
    assert has_rounds(protocols.choose("ben-or"))
    assert not has_rounds(protocols.choose("bracha"))
