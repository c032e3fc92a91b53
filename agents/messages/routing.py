"""Routing: the outermost machine of a traitor whose messages are relayed.

A conduct chooses its lies by recipient. If it acted on the traitor's packets, it would take the next party on each
route for the recipient, and the attack would depend on the network. The traitor's own messages therefore become packets
only after the conduct has acted. The machines wrap each other in this order:

1. The protocol sends messages to their final recipients.
2. The relay receives and forwards packets as usual, but leaves the protocol's messages as they are (`defer_routing`).
3. The conduct changes both these messages and the forwarded packets.
4. `Routing` turns the resulting messages into packets.
"""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from .faulty_machine import FaultyState, Puppet, Role, taken_over
from .machine import Effect, Machine, Send, State, Step
from .queueing_server import QueueingServer, QueueingState
from .relay import Relay

__all__ = ["Routing", "defer_routing"]


class Routing(Puppet):
    """Sends the messages of a faulty machine over the routes.

    Its memory counts the messages to each distant party. It survives the loss of the disk, because recipients ignore a
    number that they have already accepted.
    """

    def __init__(self, role: Role, relay: Relay) -> None:
        super().__init__(role)
        self._relay = relay

    @property
    def is_truthful(self) -> bool:
        return self.honest.is_truthful

    def is_stopped(self, state: FaultyState) -> bool:
        return self.honest.is_stopped(state.inner)

    def first(self, kept: Any) -> Step:
        return (0,) * self.seat.n, ()

    def rewrite(self, memory: tuple[int, ...], effects: Sequence[Effect]) -> Step:
        sent = list(memory)
        routed: list[Effect] = []
        for effect in effects:
            if isinstance(effect, Send):
                routed += self._relay.pack_message(effect, sent)
            else:
                routed.append(effect)
        return tuple(sent), routed

    def take_over(self, state: State, effects: Sequence[Effect], kept: Any = None) -> Step:
        """Let the conduct change the messages that the honest party has packed, but not yet sent."""
        relay_state = state.inner if isinstance(state, QueueingState) else state
        sent = list(relay_state.sent)
        unpacked = self._relay.unpack_messages(effects, sent)
        return self._rewrite_step(tuple(sent), (), taken_over(self.honest, state, unpacked, kept))


def defer_routing(machine: Machine) -> Machine:
    """Return a relayed machine that leaves its own messages to `Routing`."""
    if isinstance(machine, QueueingServer):
        return replace(machine, machine=defer_routing(machine.machine))
    return replace(machine, defers=True) if isinstance(machine, Relay) else machine
