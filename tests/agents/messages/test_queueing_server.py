"""A server with a service time handles one message at a time."""

from dataclasses import dataclass
from typing import Any

import pytest
from accord.agents.messages.machine import Machine, Message, Persist, Seat, Send, Step, Timer
from accord.agents.messages.queueing_server import QueueingServer

pytestmark = pytest.mark.quick


@dataclass(frozen=True, slots=True)
class Word(Message):
    value: int


@dataclass(frozen=True)
class Echo(Machine):
    """Counts messages, and returns each to its sender."""

    seat: Seat

    def start(self) -> Step:
        return 0, (Timer("tick", 3),)

    def receive(self, state: int, sender: int, message: Any) -> Step:
        return state + 1, (Send((sender,), message),)

    def timeout(self, state: int, name: Any) -> Step:
        return state, (Persist(name),)


SERVER = QueueingServer(Echo(Seat(0, 3, 0)), service=0.5)


def test_it_handles_one_message_at_a_time_in_their_order() -> None:
    state, effects = SERVER.start()
    assert effects == (Timer("tick", 3),)
    state, (first,) = SERVER.receive(state, 1, Word(1))
    assert first.after == 0.5
    state, effects = SERVER.receive(state, 2, Word(2))
    assert (state.inner, effects) == (0, ())
    state, effects = SERVER.timeout(state, first.name)
    answer, second = effects
    assert (answer, second.after) == (Send((1,), Word(1)), 0.5)
    assert second.name != first.name
    state, effects = SERVER.timeout(state, second.name)
    assert (state.inner, effects) == (2, (Send((2,), Word(2)),))


def test_its_own_messages_and_timers_do_not_wait() -> None:
    state, _ = SERVER.receive(SERVER.start()[0], 1, Word(1))
    state, effects = SERVER.receive(state, 0, Word(7))
    assert (state.inner, effects) == (1, (Send((0,), Word(7)),))
    assert SERVER.timeout(state, "tick") == (state, (Persist("tick"),))


def test_a_restart_empties_the_queue() -> None:
    SERVER.receive(SERVER.start()[0], 1, Word(1))
    state, _ = SERVER.recover(None)
    assert state.queue == ()
