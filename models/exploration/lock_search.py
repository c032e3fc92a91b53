"""Lock search: visit all orders in which a few threads can perform the operations of a lock.

All threads always want to enter the critical section, as in the model `Locks`. A state consists of the states of all
threads, the words of the shared memory, and the mailboxes. If a lock counts its turns, it has infinitely many states.
The search then follows each run only until a thread has entered `TURNS` times.

A lock makes progress if an entry can follow each state. It is fair if no thread can wait forever while others enter,
although every thread performs infinitely many operations. Such an infinite run repeats some states forever. These
states are strongly connected, as in `models.exploration.cycles`.
"""

from array import array
from collections.abc import Hashable, Iterable, Sequence
from functools import cached_property
from itertools import pairwise
from time import monotonic
from typing import Any, NamedTuple

import networkx as nx
import numpy as np
from numpy.typing import NDArray
from scipy.sparse import csr_array
from scipy.sparse.csgraph import breadth_first_order, connected_components

from ...agents.locks import Kind, Lock, Phase, State, Thread
from .search import Budget

__all__ = ["TURNS", "LockSearch", "LockState"]

TURNS = 3


class LockState(NamedTuple):
    """A common state of all threads. `turns` has the turns of each thread, and is empty if the lock counts none."""

    threads: tuple[State, ...]
    words: frozenset[tuple[Hashable, Any]]
    turns: tuple[int, ...]

    @property
    def inside(self) -> tuple[int, ...]:
        """The threads in the critical section."""
        return tuple(number for number, state in enumerate(self.threads) if state.phase is Phase.INSIDE)


class LockSearch:
    """All states that a few threads can reach, breadth first.

    Attributes
    ----------
    numbers : dict
        The number of each visited state, in the order of the visits.
    stopped : str
        The budget that ended the search, "states" or "seconds"; empty if all states were visited.
    """

    def __init__(self, lock: Lock, threads: int, budget: Budget) -> None:
        self._lock = lock
        self._threads = [Thread(number, threads) for number in range(threads)]
        first = LockState((State(),) * threads, frozenset(), (0,) * threads if lock.counts else ())
        self.numbers: dict[LockState, int] = {first: 0}
        self.stopped = ""
        self._states = [first]
        self._parents = [(0, 0)]  # the previous state, and the thread that acted
        self._after = array("q")  # for each state, the next state if each thread acts
        self._ends: list[int] = []  # states without next states, because the search ended there

        end = monotonic() + budget.seconds
        for number, state in enumerate(self._states):  # the list grows
            if not self.stopped and (len(self._states) > budget.states or monotonic() > end):
                self.stopped = "states" if len(self._states) > budget.states else "seconds"
            if self.stopped or TURNS in state.turns:
                self._ends.append(number)
                self._after.extend([number] * threads)
                continue

            for thread, (_, after) in enumerate(self._moves(state)):
                if after not in self.numbers:
                    self.numbers[after] = len(self._states)
                    self._states.append(after)
                    self._parents.append((number, thread))
                self._after.append(self.numbers[after])

    def overlapping(self) -> LockState | None:
        """Return the first state with two threads in the critical section, or None if there is none."""
        return next((state for state in self._states if len(state.inside) > 1), None)

    def stuck(self) -> LockState | None:
        """Return the first state after which no thread can ever enter, or None if there is none."""
        after, enters, _ = self._moved
        size = len(after)
        ends: NDArray[np.bool_] = np.any(enters, axis=1, keepdims=False)
        ends[self._ends] = True  # unknown operations follow
        # walk back from all these states, starting from an additional state
        known = np.arange(size)
        graph = _graph(
            np.append(after.ravel(), np.full(ends.sum(), size)),
            np.append(known.repeat(after.shape[1]), known[ends]),
            size + 1,
        )
        lacking = np.ones(size + 1, dtype=bool)
        lacking[breadth_first_order(graph, size, return_predecessors=False)] = False
        return self._states[int(np.argmax(lacking))] if lacking.any() else None

    def starving(self) -> tuple[LockState, tuple[str, ...]] | None:
        """Return an infinite run in which a thread waits forever while others enter, or None if there is none.

        The run repeats some operations forever. Return the state before these operations, and the operations. Each
        thread performs at least one of them.
        """
        after, enters, waits = self._moved
        size, threads = after.shape
        before = np.arange(size)[:, None].repeat(threads, axis=1)
        for waiting in waits.T:
            allowed = waiting[:, None] & waiting[after]  # the operations during which this thread waits
            links = _graph(before[allowed], after[allowed], size)
            parts = connected_components(links, connection="strong")[1]
            allowed &= parts[before] == parts[after]

            needed = [*allowed.T, (allowed & enters).any(axis=1)]  # an operation of each thread, and an entry
            has = np.zeros((size, len(needed)), dtype=bool)
            for place, is_possible in enumerate(needed):
                has[parts[is_possible], place] = True

            has_all = has.all(axis=1)
            if has_all.any():
                allowed &= parts[before] == np.argmax(has_all)
                by_thread = [allowed & (np.arange(threads) == thread) for thread in range(threads)]
                return self._walk(allowed, [*by_thread, allowed & enters])
        return None

    def path(self, state: LockState) -> tuple[str, ...]:
        """Return the operations on a shortest path to a visited state."""
        number = self.numbers[state]
        steps = []
        while number:
            number, thread = self._parents[number]
            steps.append(self._text(number, thread))
        return tuple(reversed(steps))

    def graph(self) -> "nx.DiGraph[int]":
        """Return the graph of the visited states, with the attributes of `event_graph`.

        A thread in the critical section counts as a decision for its number.
        """
        graph: nx.DiGraph[int] = nx.DiGraph()
        for number, state in enumerate(self._states):
            step = graph.nodes[self._parents[number][0]]["step"] + 1 if number else 0
            graph.add_node(number, step=step, decisions=" ".join(map(str, state.inside)), crashed="")
        for number, following in enumerate(self._moved[0].tolist()):
            for thread, after in enumerate(following):
                if after != number:
                    graph.add_edge(number, after, event=self._text(number, thread))
        return graph

    @cached_property
    def _moved(self) -> tuple[NDArray[np.int64], NDArray[np.bool_], NDArray[np.bool_]]:
        """For each state and thread: the state after its next operation, whether it then enters, whether it waits."""
        shape = len(self._states), len(self._threads)
        after = np.array(self._after, dtype=np.int64).reshape(shape)
        waits = self._are_in_phase(Phase.ENTER)
        inside = self._are_in_phase(Phase.INSIDE)
        return after, inside[after, np.arange(shape[1])] & waits, waits

    def _are_in_phase(self, phase: Phase) -> NDArray[np.bool_]:
        """Return for each state and thread whether the thread is in a phase."""
        return np.array([[thread.phase == phase for thread in state.threads] for state in self._states])

    def _walk(
        self, allowed: NDArray[np.bool_], needed: Iterable[NDArray[np.bool_]]
    ) -> tuple[LockState, tuple[str, ...]]:
        """Return a closed walk through connected states, with at least one of the operations in each array."""
        after = self._moved[0]
        actors = {
            (before, int(after[before, thread])): thread for before, thread in np.argwhere(allowed).tolist()
        }
        graph = nx.DiGraph(actors.keys())
        first = at = min(graph)
        walk: list[tuple[int, int]] = []  # a state, and the thread that acts

        def go(path: Sequence[int]) -> None:
            walk.extend((before, actors[before, then]) for before, then in pairwise(path))

        for operations in needed:
            if not any(operations[step] for step in walk):
                paths = nx.single_source_shortest_path(graph, at)
                before, thread = min(np.argwhere(operations).tolist(), key=lambda step: len(paths[step[0]]))
                go(paths[before])
                walk.append((before, thread))
                at = int(after[before, thread])
        go(nx.shortest_path(graph, at, first))
        return self._states[first], tuple(self._text(*step) for step in walk)

    def _text(self, number: int, thread: int) -> str:
        """Return the operation that a thread performs in a state."""
        return self._moves(self._states[number])[thread][0]

    def _moves(self, state: LockState) -> list[tuple[str, LockState]]:
        """Return the next operation of each thread, with the state after it."""
        words = dict(state.words)
        moves = []
        for thread, own in zip(self._threads, state.threads, strict=True):
            if own.phase is Phase.INSIDE:
                after = self._next(state, thread, own._replace(phase=Phase.LEAVE), words)
                moves.append((f"{thread} leaves", after))
                continue

            operation = self._lock.operation(thread, own)
            is_mailbox = operation.kind in (Kind.SEND, Kind.RECEIVE)
            content = words.get(operation.word, () if is_mailbox else 0)
            new = self._lock.after(thread, own, content)
            after = self._next(state, thread, new, words | {operation.word: operation.result(content)})
            text = f"{thread}: {operation}"
            if new.phase is Phase.INSIDE:
                text += " and enters"
            moves.append((text, after))
        return moves

    def _next(self, state: LockState, thread: Thread, own: State, words: dict[Hashable, Any]) -> LockState:
        threads, turns = list(state.threads), list(state.turns)
        threads[thread.number] = own
        if turns and own.phase is Phase.INSIDE:
            turns[thread.number] += 1
        states, words = self._lock.from_zero(tuple(threads), words)
        return LockState(states, frozenset(words.items()), tuple(turns))


def _graph(sources: NDArray[np.int64], targets: NDArray[np.int64], size: int) -> csr_array:
    return csr_array((np.ones(len(sources), dtype=np.int8), (sources, targets)), shape=(size, size))
