"""Graph: the visited states and the events between them, as a networkx graph with texts and numbers as attributes."""

from collections.abc import Iterable, Sequence

import networkx as nx

from ...agents.messages.machine import Value
from ...core.graph_types import DiGraphOf
from .rounds import RoundGraph
from .search import Search
from .system import Move, System

__all__ = ["event_graph", "round_graph"]


def event_graph(system: System, done: Search) -> DiGraphOf[int]:
    """Return the graph of all visited states of a system.

    A state has the attributes `step` (smallest number of events from the initial state), `decisions` (the decided
    values) and `crashed` (the crashed parties). An edge has the attribute `event`.
    """
    graph: nx.DiGraph[int] = nx.DiGraph()
    steps = [step for step, width in enumerate(done.widths) for _ in range(width)]
    steps += [len(done.widths)] * (len(done.numbers) - len(steps))  # the last level can be incomplete
    for state, number in done.numbers.items():
        crashed = " ".join(map(str, system.crashed(state)))
        graph.add_node(number, step=steps[number], decisions=_text(system.decisions(state)), crashed=crashed)
    for state, number in done.numbers.items():
        for move in system.moves(state):
            if move.after in done.numbers:
                graph.add_edge(number, done.numbers[move.after], event=_event(move))
    return graph


def round_graph(found: RoundGraph) -> DiGraphOf[int]:
    """Return the graph of all states at the beginning of a round, with the attributes `step` and `decisions`."""
    rounds = found.rounds
    starts = dict.fromkeys(map(found.initial, found.inputs))
    steps = {state: step for step, layer in enumerate(nx.bfs_layers(rounds, list(starts))) for state in layer}
    numbers = {state: number for number, state in enumerate(steps)}
    graph: nx.DiGraph[int] = nx.DiGraph()
    for state, step in steps.items():
        graph.add_node(numbers[state], step=step, decisions=_text([party.decisions for party in state]))
    graph.add_edges_from((numbers[before], numbers[after]) for before, after in rounds.edges)
    return graph


def _text(decisions: Iterable[Sequence[Value]]) -> str:
    return " ".join(f"{value:g}" for value in sorted({value for made in decisions for value in made}))


def _event(move: Move) -> str:
    words = []
    if move.choice is not None:
        node, sender, what, _ = move.choice
        source = {-1: f"party {node} starts", -2: f"a timer of party {node} expires"}
        words.append(source.get(sender, f"party {node} hears {what} from party {sender}"))
    words += [f"coin {coin.value}" for coin in move.coins]
    if move.crashed is not None:
        words.append(f"party {move.crashed} crashes")
    return ", ".join(words)
