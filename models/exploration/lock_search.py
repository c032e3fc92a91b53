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
from ...core.graph_types import DiGraphOf
from .search import Budget

__all__ = ["TURNS", "LockSearch", "LockState"]

TURNS = 3  # a turn is one entry of a thread into the critical section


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
        initial_turns = (0,) * threads if lock.counts else ()
        first = LockState(threads=(State(),) * threads, words=frozenset(), turns=initial_turns)
        self.numbers: dict[LockState, int] = {first: 0}
        self.stopped = ""
        self._states = [first]
        self._parents = [(0, 0)]  # for each state, the number of the previous state and the thread that acted
        self._successors = array("q")  # a flat table (states, threads) with the number of the next state
        # These are the states at which the search ended. They count as their own successors.
        self._unexplored: list[int] = []

        deadline = monotonic() + budget.seconds
        for number, state in enumerate(self._states):  # the list grows
            if not self.stopped:
                if len(self._states) > budget.states:
                    self.stopped = "states"
                elif monotonic() > deadline:
                    self.stopped = "seconds"
            if self.stopped or TURNS in state.turns:
                self._unexplored.append(number)
                self._successors.extend([number] * threads)
                continue

            for thread, (_, after) in enumerate(self._list_moves(state)):
                if after not in self.numbers:
                    self.numbers[after] = len(self._states)
                    self._states.append(after)
                    self._parents.append((number, thread))
                self._successors.append(self.numbers[after])

    def overlapping(self) -> LockState | None:
        """Return the first state with two threads in the critical section, or None if there is none."""
        return next((state for state in self._states if len(state.inside) > 1), None)

    def stuck(self) -> LockState | None:
        """Return the first state after which no thread can ever enter, or None if there is none."""
        successors, enters, _ = self._transitions
        state_count, thread_count = successors.shape
        # An entry can follow a state if a thread enters next. It may also follow an unexplored state.
        may_enter: NDArray[np.bool_] = np.any(enters, axis=1, keepdims=False)
        may_enter[self._unexplored] = True

        # Reverse all operations, and add a root with a link to each of these states. One search from the root then
        # finds every state that can lead to an entry.
        root = state_count
        numbers = np.arange(state_count)
        sources = np.append(successors.ravel(), np.full(may_enter.sum(), root))
        targets = np.append(numbers.repeat(thread_count), numbers[may_enter])
        backwards = _build_adjacency(sources, targets, state_count + 1)
        is_stuck = np.ones(state_count + 1, dtype=bool)
        is_stuck[breadth_first_order(backwards, root, return_predecessors=False)] = False
        return self._states[int(np.argmax(is_stuck))] if is_stuck.any() else None

    def starving(self) -> tuple[LockState, tuple[str, ...]] | None:
        """Return an infinite run in which a thread waits forever while others enter, or None if there is none.

        The run repeats some operations forever. Return the state before these operations, and the operations. Each
        thread performs at least one of them.
        """
        # An operation is a pair of a state and a thread, so arrays about operations have the shape (states, threads).
        # `before` and `after` have the numbers of the states before and after each operation.
        after, enters, waits = self._transitions
        state_count, thread_count = after.shape
        before = np.arange(state_count)[:, None].repeat(thread_count, axis=1)

        # Try each thread as the one that starves. `is_waiting` says in which states it waits.
        for is_waiting in waits.T:
            # Allow only the operations before and after which this thread waits. Of these, only the operations within a
            # strongly connected component can repeat forever.
            allowed = is_waiting[:, None] & is_waiting[after]
            links = _build_adjacency(before[allowed], after[allowed], state_count)
            _, component_of_state = connected_components(links, connection="strong")
            allowed &= component_of_state[before] == component_of_state[after]

            # The run needs one operation of each thread, and one by which a thread enters the critical section.
            needed = [allowed & (np.arange(thread_count) == thread) for thread in range(thread_count)]
            needed.append(allowed & enters)

            # A component is suitable if it has all these operations. There are at most as many components as states.
            is_suitable_component = np.ones(state_count, dtype=bool)
            for operations in needed:
                has_operation = np.zeros(state_count, dtype=bool)
                has_operation[component_of_state[before[operations]]] = True
                is_suitable_component &= has_operation

            if is_suitable_component.any():
                is_in_component = component_of_state[before] == np.argmax(is_suitable_component)
                needed_in_component = [operations & is_in_component for operations in needed]
                return self._find_closed_walk(allowed & is_in_component, needed_in_component)
        return None

    def path(self, state: LockState) -> tuple[str, ...]:
        """Return the operations on a shortest path to a visited state."""
        number = self.numbers[state]
        steps = []
        while number:
            number, thread = self._parents[number]
            steps.append(self._describe_operation(number, thread))
        return tuple(reversed(steps))

    def graph(self) -> DiGraphOf[int]:
        """Return the graph of the visited states, with the attributes of `event_graph`.

        A thread in the critical section counts as a decision for its number.
        """
        graph: nx.DiGraph[int] = nx.DiGraph()
        for number, state in enumerate(self._states):
            parent, _ = self._parents[number]
            step = graph.nodes[parent]["step"] + 1 if number else 0
            graph.add_node(number, step=step, decisions=" ".join(map(str, state.inside)), crashed="")
        successors, _, _ = self._transitions
        for number, following in enumerate(successors.tolist()):
            for thread, after in enumerate(following):
                if after != number:
                    graph.add_edge(number, after, event=self._describe_operation(number, thread))
        return graph

    @cached_property
    def _transitions(self) -> tuple[NDArray[np.int64], NDArray[np.bool_], NDArray[np.bool_]]:
        """Three arrays with the shape (states, threads), about the next operation of a thread in a state.

        1. The number of the state after the operation.
        2. Whether the thread enters the critical section with this operation.
        3. Whether the thread is waiting to enter before the operation.
        """
        shape = len(self._states), len(self._threads)
        after = np.array(self._successors, dtype=np.int64).reshape(shape)
        waits = self._are_in_phase(Phase.ENTER)
        inside = self._are_in_phase(Phase.INSIDE)
        is_inside_after = inside[after, np.arange(len(self._threads))]
        return after, is_inside_after & waits, waits

    def _are_in_phase(self, phase: Phase) -> NDArray[np.bool_]:
        """Return for each state and thread whether the thread is in a phase."""
        return np.array([[thread.phase == phase for thread in state.threads] for state in self._states])

    def _find_closed_walk(
        self, allowed: NDArray[np.bool_], needed: Iterable[NDArray[np.bool_]]
    ) -> tuple[LockState, tuple[str, ...]]:
        """Return the first state and the operations of a closed walk that uses only `allowed` operations.

        Each array selects operations, and has the shape (states, threads). The walk has at least one operation from
        each array in `needed`.
        """
        after, _, _ = self._transitions
        thread_of_link = {
            (before, int(after[before, thread])): thread for before, thread in np.argwhere(allowed).tolist()
        }
        graph = nx.DiGraph(thread_of_link.keys())
        first = current = min(graph)
        walk: list[tuple[int, int]] = []  # a state, and the thread that acts

        def follow_path(path: Sequence[int]) -> None:
            walk.extend((before, thread_of_link[before, then]) for before, then in pairwise(path))

        for operations in needed:
            if not any(operations[before, thread] for before, thread in walk):
                # Go to the nearest state in which one of these operations is possible, and perform it.
                paths = nx.single_source_shortest_path(graph, current)
                candidates = np.argwhere(operations).tolist()
                distances = [len(paths[before]) for before, _ in candidates]
                before, thread = candidates[distances.index(min(distances))]
                follow_path(paths[before])
                walk.append((before, thread))
                current = int(after[before, thread])
        follow_path(nx.shortest_path(graph, current, first))
        return self._states[first], tuple(self._describe_operation(*step) for step in walk)

    def _describe_operation(self, number: int, thread: int) -> str:
        """Return the operation that a thread performs in a state."""
        description, _ = self._list_moves(self._states[number])[thread]
        return description

    def _list_moves(self, state: LockState) -> list[tuple[str, LockState]]:
        """Return the next operation of each thread, with the state after it."""
        words = dict(state.words)
        moves = []
        for thread, thread_state in zip(self._threads, state.threads, strict=True):
            if thread_state.phase is Phase.INSIDE:
                after = self._build_next_state(state, thread, thread_state._replace(phase=Phase.LEAVE), words)
                moves.append((f"{thread} leaves", after))
                continue

            operation = self._lock.operation(thread, thread_state)
            # An operation accesses one word of the memory. At the start, a mailbox is empty, and any other word is 0.
            is_mailbox = operation.kind in (Kind.SEND, Kind.RECEIVE)
            content = words.get(operation.word, () if is_mailbox else 0)
            new_thread_state = self._lock.after(thread, thread_state, content)
            new_words = words | {operation.word: operation.result(content)}
            after = self._build_next_state(state, thread, new_thread_state, new_words)
            text = f"{thread}: {operation}"
            if new_thread_state.phase is Phase.INSIDE:
                text += " and enters"
            moves.append((text, after))
        return moves

    def _build_next_state(
        self, state: LockState, thread: Thread, thread_state: State, words: dict[Hashable, Any]
    ) -> LockState:
        """Return the common state after a thread has reached `thread_state`, and the memory contains `words`."""
        threads, turns = list(state.threads), list(state.turns)
        threads[thread.number] = thread_state
        if turns and thread_state.phase is Phase.INSIDE:
            turns[thread.number] += 1
        # Numbers that grow with each turn, such as tickets, begin at 0 again, so that equal situations are one state.
        states, words = self._lock.from_zero(tuple(threads), words)
        return LockState(states, frozenset(words.items()), tuple(turns))


def _build_adjacency(sources: NDArray[np.int64], targets: NDArray[np.int64], size: int) -> csr_array:
    return csr_array((np.ones(len(sources), dtype=np.int8), (sources, targets)), shape=(size, size))
