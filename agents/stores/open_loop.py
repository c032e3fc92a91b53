"""OpenLoop: a client that sends each command when it is due, even if earlier commands are not answered yet.

Each command has its own copy of the client's machine, so it is sent, repeated and answered like the command of a client
that sends one command at a time. The copies share what the client has learnt, such as the address of the leader.

A copy waits twice as long after each repetition (exponential back-off). Otherwise, all unanswered commands of an
overloaded store would be repeated again and again, and the store would handle little else.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple

from ..messages.machine import Effect, Invoke, Machine, Message, Seat, Step, Timer
from .client import DUE, NOT_ASKED, Caller

__all__ = ["OpenLoop"]

_DOUBLINGS = 20  # greatest number of times that the waiting time is doubled


class _Copy(NamedTuple):
    """The client's machine for one command that lacks its answer."""

    state: Any
    doublings: int  # number of times that its waiting time is doubled
    repeated: bool = False  # whether the command was sent again


class _State(NamedTuple):
    latest: Any  # the state of the copy that had the latest event, with all that the client has learnt
    due: int = 0  # number of commands that are due
    doublings: int = 0  # number of times that the waiting time of the next command is doubled
    copies: tuple[_Copy, ...] = ()


@dataclass(frozen=True)
class OpenLoop(Machine):
    """A client whose commands do not wait for each other.

    The `caller` sends one command at a time. Its seat has the commands, and the times between them.
    """

    caller: Caller

    @property
    def seat(self) -> Seat:  # type: ignore[override]
        """The seat of the client."""
        return self.caller.seat

    def start(self) -> Step:
        """Wait for the time of the first command."""
        return _State(self.caller.fresh()), self._set_due_timer(0)

    def recover(self, kept: Any) -> Step:
        """Stop after a crash. The client sends none of its remaining commands."""
        return _State(self.caller.fresh(), due=len(self.seat.commands)), ()

    def timeout(self, state: _State, name: Any) -> Step:
        """Send the command that is due, or repeat a command that lacks its answer."""
        if name != DUE:
            return self._pass_event(state, name[0], lambda call: self.caller.timeout(call, name), late=True)

        number = state.due
        if number == len(self.seat.commands):
            return state, ()

        # no later command is due for this copy, so it ends after its command
        call = self.caller.fresh()._replace(turn=number, due=number + 1)
        call = self.caller.informed(call, by=state.latest)._replace(attempt=0)
        call, effects = self.caller.asked(call, Invoke(self.seat.commands[number]))
        state = state._replace(
            latest=call, due=number + 1, copies=(*state.copies, _Copy(call, state.doublings))
        )
        return state, (*self._set_due_timer(number + 1), *_lengthen_timers(effects, state.doublings))

    def receive(self, state: _State, sender: int, message: Message) -> Step:
        """Pass an answer to the copy that asked."""
        number = getattr(message, "number", None)
        return self._pass_event(state, number, lambda call: self.caller.receive(call, sender, message))

    def _set_due_timer(self, number: int) -> tuple[Timer, ...]:
        return tuple([Timer(DUE, gap) for gap in self.seat.gaps[number : number + 1]])

    def _pass_event(
        self, state: _State, number: Any, handle: Callable[[Any], Step], *, late: bool = False
    ) -> Step:
        """Let the copy for a command handle an event, and forget the copy when it has its answer."""
        place = next((place for place, copy in enumerate(state.copies) if copy.state.turn == number), None)
        if place is None:
            return state, ()

        before = state.copies[place]
        call, effects = handle(self.caller.informed(before.state, by=state.latest))
        if call == before.state:
            return state, effects

        copy = _Copy(call, min(before.doublings + late, _DOUBLINGS), before.repeated or late)
        doublings, left = state.doublings, [copy]
        if late:
            doublings = max(doublings, copy.doublings)
        if call.attempt == NOT_ASKED:
            left = []
            if not copy.repeated:
                doublings = max(0, copy.doublings - 1)

        copies = (*state.copies[:place], *left, *state.copies[place + 1 :])
        return _State(call, state.due, doublings, copies), _lengthen_timers(effects, copy.doublings)


def _lengthen_timers(effects: Sequence[Effect], doublings: int) -> Sequence[Effect]:
    """Return effects with longer timers."""
    if not doublings:
        return effects
    return [
        Timer(effect.name, effect.after * 2**doublings) if isinstance(effect, Timer) else effect
        for effect in effects
    ]
