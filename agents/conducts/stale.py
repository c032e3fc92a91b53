"""Answer every message as if the party were still in an old state.

**Lie.** The party is honest for `at` rounds, and then stores a copy of its state. It answers each later message of an
honest party as if it were still in this old state. After each answer, it returns to the old state. It no longer reacts
to the protocol's timers. With `service`, messages still wait in its queue before it answers them. A joined
conduct keeps its own timers and memory, so `delaying + stale` gives the old answers late. The party ignores state
transfers, with which the other servers of PBFT would let it catch up with a checkpoint.
**Effect.** Each single answer could come from an honest party, and has valid signatures. But the answers may contradict
each other. For example, the party votes for every candidate, acknowledges data that it does not store, and returns old
data. Most protocols of `generals` end within five rounds, so they need a smaller `at` than the default.
**Names.** Rollback attack, state continuity violation, replay of old state, stale replica; a restored backup or
snapshot of a virtual machine.

References
----------
.. [1] R. Strackx, F. Piessens, "Ariadne: a minimal approach to state continuity", USENIX Security 2016, 875-892.
.. [2] S. Matetic, M. Ahmed, K. Kostiainen, A. Dhar, D. Sommer, A. Gervais, A. Juels, S. Capkun, "ROTE: rollback
       protection for trusted execution", USENIX Security 2017, 1289-1306.
"""

from collections.abc import Sequence
from typing import Any, NamedTuple

from pydantic import Field, NonNegativeFloat

from ..messages.faulty_machine import FaultyState, Puppet, Role, is_outside_protocol, rewound
from ..messages.machine import Effect, Message, State, Step, Timer
from ..messages.relay import open_packet
from . import Conduct

__all__ = ["Stale"]


class Stale(Conduct):
    """Answer messages as if the party were still in an old state."""

    at: NonNegativeFloat = Field(
        5.0,
        title="Time until the state freezes (rounds)",
        description="rounds until the state of the party stops changing",
    )

    @property
    def fault_delay(self) -> float:
        """The rounds until the state stops changing."""
        return self.at

    def puppet(self, role: Role) -> Puppet:
        """Return a machine that returns to the same old state after each message."""
        return _Stale(role, self.at)


class _Past(NamedTuple):
    """The old state in which the party answers all messages."""

    state: State


class _Stale(Puppet):
    def __init__(self, role: Role, at: float) -> None:
        super().__init__(role)
        self.at = at

    def first(self, kept: Any) -> Step:
        return None, (self.plan_fault("stop", self.at),)

    def timeout(self, state: FaultyState, name: Any) -> Step:
        if self._owns(name):
            return FaultyState(state.inner, _Past(state.inner)), ()
        if state.memory is None:
            return super().timeout(state, name)
        if is_outside_protocol(name):
            return super().timeout(_return_to_past(state), name)
        return state, ()

    def receive(self, state: FaultyState, sender: int, message: Message) -> Step:
        if state.memory is None:
            return super().receive(state, sender, message)
        # do not answer traitors or itself, because the answers could go on forever
        if message.author(sender) in self.role.coalition:
            return state, ()
        # the party would forget the transferred state, and ask all servers for it again and again
        _, content = open_packet(self.seat.node, sender, message)
        if content.is_state_transfer:
            return state, ()
        # keep the new state until the next message, because coin flips may be pending
        return super().receive(_return_to_past(state), sender, message)

    def rewrite(self, memory: _Past | None, effects: Sequence[Effect]) -> Step:
        if memory is None:
            return None, effects
        return memory, tuple(effect for effect in effects if not _is_ignored_timer(effect))


def _return_to_past(state: FaultyState) -> FaultyState:
    past = state.memory
    return FaultyState(rewound(state.inner, past.state), past)


def _is_ignored_timer(effect: Effect) -> bool:
    return isinstance(effect, Timer) and not is_outside_protocol(effect.name)
