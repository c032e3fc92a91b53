"""The explorer proves nothing about a user's lock that its code does not justify."""

import random
from math import isnan

import accord
import pytest
from accord.agents.locks import Phase, State
from accord.agents.locks.test_and_set import TestAndSet
from accord.agents.locks.ticket import Ticket
from accord.analysis.subjects.locks import variance


class Lucky(Ticket):
    """The fourth ticket enters without waiting."""

    def after(self, thread, state, found):
        return State(Phase.INSIDE) if state.detail == 3 else super().after(thread, state, found)


def test_another_program_does_not_inherit_the_shift_of_tickets():
    assert accord.explore(Lucky(), n=2).answers["agreement"].result == "violated"


def test_a_subclass_can_ask_for_the_shift_again():
    class Same(Ticket):
        from_zero = Ticket.from_zero

        def after(self, thread, state, found):
            return super().after(thread, state, found)

    assert accord.explore(Same(), n=2).states == accord.explore("ticket", n=2).states


def test_another_program_has_no_known_variance():
    assert isnan(variance(Lucky(), 4))


def test_a_lock_with_chance_is_refused():
    class Careless(TestAndSet):
        def after(self, thread, state, found):
            return super().after(thread, state, found and random.random() > 1e-3)  # noqa: S311

    with pytest.raises(accord.InputError, match="draws random numbers"):
        accord.explore(Careless(), n=2)


def test_a_lock_with_a_memory_of_its_own_is_refused():
    class Tiring(TestAndSet):
        _calls: int = 0

        def after(self, thread, state, found):
            self._calls += 1
            return super().after(thread, state, found and self._calls < 1000)

    with pytest.raises(accord.InputError, match="_calls"):
        accord.explore(Tiring(), n=2)
