"""What holds for every lock, in all orders of the threads' operations."""

import accord
import pytest
from accord.agents.locks import locks


@pytest.mark.parametrize("name", locks)
def test_only_the_broken_lock_lets_two_threads_in(name: str) -> None:
    found = accord.explore(name, n=2)
    assert found["agreement"].result == ("violated" if name == "check-then-set" else "proved")
    assert found["progress"].result == "proved"


@pytest.mark.parametrize("name", locks)
def test_locks_are_fair_if_and_only_if_they_promise_it(name: str) -> None:
    # J. M. Mellor-Crummey, M. L. Scott (1991): threads enter in the order of their requests with ticket and MCS locks
    found = accord.explore(name, n=3)["fairness"]
    assert found.promised == (name in {"mcs", "quorum", "ricart-agrawala", "ticket"})
    assert found.result == ("proved" if found.promised else "infinite run")


@pytest.mark.parametrize("name", locks)
def test_a_thread_alone_enters_again_and_again(name: str) -> None:
    assert accord.explore(name, n=1).is_totally_correct
