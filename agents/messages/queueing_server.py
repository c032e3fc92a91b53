"""QueueingServer: a machine that needs time for each message, so that the party has a capacity.

The party handles one message at a time, and the others wait in a queue. It handles messages to itself and timers at
once. With a service time s, the party handles at most 1 / s messages from others in a round. Without this machine, a
party handles any number of messages at the same time.
"""

from dataclasses import dataclass
from typing import Any, NamedTuple

from .machine import Effect, Machine, Message, Seat, State, Step, Timer

__all__ = ["QueueingServer", "QueueingState"]


class QueueingState(NamedTuple):
    """The state of the wrapped machine, and the messages that wait."""

    inner: State
    queue: tuple[tuple[int, Message], ...] = ()  # (sender, message); the party is handling the first one
    handled: int = 0  # number of messages from others that the party has handled


class _Handled(NamedTuple):
    """The name of the timer for the end of a message's service."""

    number: int

    @property
    def is_outside_protocol(self) -> bool:
        return True


@dataclass(frozen=True)
class QueueingServer(Machine):
    """A machine that handles one message at a time. It needs `service` rounds for each message from others."""

    machine: Machine
    service: float

    @property
    def seat(self) -> Seat:  # type: ignore[override]
        """The seat of the wrapped machine."""
        return self.machine.seat

    def start(self) -> Step:
        """Start the wrapped machine with an empty queue."""
        return _wrap_inner_step(QueueingState(None), self.machine.start())

    def receive(self, state: QueueingState, sender: int, message: Message) -> Step:
        """Put a message into the queue. Handle a message of the party to itself at once."""
        if sender == self.seat.node:
            return _wrap_inner_step(state, self.machine.receive(state.inner, sender, message))
        waiting = QueueingState(state.inner, (*state.queue, (sender, message)), state.handled)
        return waiting, () if state.queue else (self._end(state),)

    def timeout(self, state: QueueingState, name: Any) -> Step:
        """Pass a message whose service ends to the wrapped machine, or pass an expired timer to it."""
        if not isinstance(name, _Handled):
            return _wrap_inner_step(state, self.machine.timeout(state.inner, name))
        (sender, message), queue = state.queue[0], state.queue[1:]
        state = QueueingState(state.inner, queue, state.handled + 1)
        step = self.machine.receive(state.inner, sender, message)
        return _wrap_inner_step(state, step, *([self._end(state)] if queue else []))

    def flip(self, state: QueueingState, key: Any, value: Any) -> Step:
        return _wrap_inner_step(state, self.machine.flip(state.inner, key, value))

    def recover(self, kept: Any) -> Step:
        """Restart the wrapped machine with an empty queue."""
        return _wrap_inner_step(QueueingState(None), self.machine.recover(kept))

    def recover_without_disk(self) -> Step:
        return _wrap_inner_step(QueueingState(None), self.machine.recover_without_disk())

    def resume(self, state: QueueingState) -> Step:
        return _wrap_inner_step(state, self.machine.resume(state.inner))

    def _end(self, state: QueueingState) -> Timer:
        return Timer(_Handled(state.handled), self.service)


def _wrap_inner_step(state: QueueingState, step: Step, *more: Effect) -> Step:
    inner, effects = step
    return QueueingState(inner, state.queue, state.handled), (*effects, *more)
