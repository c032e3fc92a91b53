"""Cycles: infinite runs in which some honest party never decides, although every message arrives.

An infinite run of a finite system repeats some states forever. These states are strongly connected. The run is *fair*
if every message between honest parties arrives, and every timer expires. A strongly connected set of states allows a
fair run unless an event is pending in all its states, and never happens between them.
"""

from array import array
from collections.abc import Callable, Iterator
from functools import reduce
from operator import and_, or_

import networkx as nx
import numpy as np
from scipy.sparse import coo_array
from scipy.sparse.csgraph import connected_components

from .search import Search
from .system import System

__all__ = ["endless"]


def endless(
    system: System, done: Search, is_undecided: Callable[[int], bool]
) -> tuple[list[int], list[int]] | None:
    """Return the beginning and the cycle of a fair infinite run in which an honest party never decides.

    Both are lists of states. The last state of the beginning is also the first and the last state of the cycle. Return
    None if there is no such run among the visited states.
    """
    # `done` is the finished search. States are integers, and so are sets of events, with one bit for each event.
    # `system.required(state)` is the set of the pending events that a fair run cannot postpone forever.
    if not done.cyclic:
        return None
    for states in _find_undecided_components(system, done, is_undecided):
        moves = _list_moves_within(system, states)
        happening = reduce(or_, (event for _, _, event in moves), 0)
        always_pending = reduce(and_, map(system.required, states))
        postponed_forever = always_pending & ~happening
        if not postponed_forever:
            first = min(states, key=done.numbers.__getitem__)  # the state that the search visited first
            return done.path(first), _build_fair_cycle(system, moves, first)
    return None


def _list_moves_within(system: System, states: set[int]) -> list[tuple[int, int, int]]:
    """Return the moves between these states: the state before, the state after, and the event."""
    moves: list[tuple[int, int, int]] = []
    for state in states:
        moves += [(state, move.after, move.event) for move in system.moves(state) if move.after in states]
    return moves


def _find_undecided_components(
    system: System, search: Search, is_undecided: Callable[[int], bool]
) -> Iterator[set[int]]:
    """Return the strongly connected components of the undecided states, but only those that contain a cycle."""
    numbers = search.numbers  # the search has numbered the states 0, 1, 2, ...
    # Each event is a link between the numbers of two states. Arrays need less memory than lists.
    before, after = array("L"), array("L")
    for state, number in numbers.items():
        if is_undecided(state):
            quiet_successors, _ = system.successors(state)  # those in which nobody has just decided
            visited_successors = [
                numbers[successor] for successor in quiet_successors if successor in numbers
            ]
            before.extend([number] * len(visited_successors))
            after.extend(visited_successors)

    sources, targets = np.array(before, dtype=np.int64), np.array(after, dtype=np.int64)
    links = coo_array((np.ones(len(sources)), (sources, targets)), shape=(len(numbers), len(numbers)))
    _, labels = connected_components(links, connection="strong")
    # A component has a cycle if some link begins and ends in it.
    is_internal = labels[sources] == labels[targets]
    cyclic_labels = set(labels[sources[is_internal]].tolist())

    components: dict[int, set[int]] = {label: set() for label in cyclic_labels}
    if not cyclic_labels:
        return iter(())
    for state, label in zip(numbers, labels.tolist(), strict=True):
        if label in components:
            components[label].add(state)
    return iter(components.values())


def _build_fair_cycle(system: System, moves: list[tuple[int, int, int]], first: int) -> list[int]:
    """Return a walk from the state `first` back to it, on which no event stays pending all the time."""
    graph = nx.DiGraph((before, after) for before, after, _ in moves)
    walk = [first]
    waiting = system.required(first)  # the events that have been pending during the whole walk

    def ends_some_wait(move: tuple[int, int, int]) -> bool:
        """Return whether a waiting event happens in this move, or is not pending after it."""
        _, after, event = move
        if not waiting:  # the walk needs at least one move, and any move will do
            return True
        not_pending = ~system.required(after)
        return bool(waiting & (event | not_pending))

    # Walk to such a move and make it, until no event is waiting. Each path omits its start, which is in the walk.
    while waiting or len(walk) == 1:
        before, after, event = next(filter(ends_some_wait, moves))
        walk += nx.shortest_path(graph, walk[-1], before)[1:]
        walk.append(after)
        waiting &= system.required(after) & ~event
    return walk + nx.shortest_path(graph, walk[-1], first)[1:]
