"""Lock search: known shortest failures, and small numbers of states that can be counted by hand."""

from typing import Any, ClassVar

import accord
import pytest
from accord.agents.locks import Kind, Lock, Operation, Phase, State, Thread
from accord.agents.locks.ticket import Ticket
from accord.core.errors import InputError


class NeverReleased(Lock):
    """A lock that nobody releases."""

    def operation(self, thread: Thread, state: State) -> Operation:
        return Operation(Kind.READ if state.phase is Phase.LEAVE else Kind.SWAP, "lock", 1)

    def after(self, thread: Thread, state: State, found: Any) -> State:
        if state.phase is Phase.LEAVE:
            return State()
        return state if found else State(Phase.INSIDE)


def test_two_threads_check_before_one_of_them_sets() -> None:
    found = accord.explore("check-then-set")["agreement"]
    assert found.events == 4
    assert found.operations == (
        "thread 0: read lock",
        "thread 1: read lock",
        "thread 0: write lock 1 and enters",
        "thread 1: write lock 1 and enters",
    )


@pytest.mark.parametrize("threads", [1, 2, 5])
def test_states_of_test_and_set(threads: int) -> None:
    # the lock is free and was never used, or free again, or one thread is inside or leaves
    assert accord.explore("test-and-set", n=threads).states == 2 + 2 * threads


def test_nobody_can_enter_a_lock_that_was_never_released() -> None:
    found = accord.explore(NeverReleased(), n=2)
    assert found["agreement"].result == "proved"
    assert found["progress"].result == "violated"
    assert found["progress"].operations == ("thread 0: swap lock 1 and enters",)


class Closed(Lock):
    """A lock that no thread can enter, although each operation changes the memory."""

    def operation(self, thread: Thread, state: State) -> Operation:
        return Operation(Kind.WRITE, thread.number, not state.detail)

    def after(self, thread: Thread, state: State, found: Any) -> State:
        return State(Phase.ENTER, not state.detail)


def test_operations_without_an_entry_are_no_progress() -> None:
    found = accord.explore(Closed(), n=2)
    assert (found["progress"].result, found["progress"].events) == ("violated", 0)
    assert not found.is_totally_correct


@pytest.mark.parametrize("name", ["test-and-set", "test-and-test-and-set"])
def test_a_thread_can_wait_forever_for_an_unfair_lock(name: str) -> None:
    found = accord.explore(name, n=3)
    fairness = found["fairness"]
    assert (fairness.result, fairness.promised) == ("infinite run", False)
    assert found.is_totally_correct  # the lock does not promise fairness
    actors = {operation[:8] for operation in fairness.repeated}
    assert actors == {"thread 0", "thread 1", "thread 2"}
    assert 0 < len({each[:8] for each in fairness.repeated if each.endswith("and enters")}) < 3


def test_numbers_that_grow_do_not_prevent_a_proof() -> None:
    # with one thread: it has no ticket, has the called one, is inside, or leaves; at first, no word is used
    assert accord.explore("ticket", n=1).states == 6
    assert {accord.explore(name, n=3)["fairness"].result for name in ("ticket", "ricart-agrawala")} == {
        "proved"
    }


class Counting(Ticket):
    """Tickets whose numbers grow."""

    counts: ClassVar[bool] = True
    from_zero = Lock.from_zero


def test_a_lock_with_growing_numbers_is_explored_for_some_turns() -> None:
    found = accord.explore(Counting(), n=2)
    assert [answer.result for answer in found.values()] == ["proved", "proved", "incomplete"]


def test_the_budget_ends_the_search() -> None:
    found = accord.explore("mcs", n=3, max_states=100)
    assert (found["agreement"].result, found.stopped) == ("incomplete", "states")


def test_the_graph_has_all_states() -> None:
    found = accord.explore("ticket", n=2)
    graph = found.graph()
    assert len(graph) == found.states
    assert {data["decisions"] for _, data in graph.nodes(data=True)} == {"", "0", "1"}


def test_threads_have_no_faults() -> None:
    with pytest.raises(InputError, match=r"ticket is a lock, .* give only the number of threads"):
        accord.explore("ticket", crashes=1)
