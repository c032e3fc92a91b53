"""Send invented messages.

**Lie.** The traitor divides the honest parties by their ids into a lower and an upper half. Servers and clients are
divided separately. At the start, the traitor sends messages that it invents from the protocol's alphabet, the list of
possible messages. Those with small values go to the lower half, and those with large values go to the upper half, the
most extreme values first. Messages with the middle value or without a value go to both halves. After the start, the
traitor sends messages only when an honest party would send them, but it changes their values. The lower half receives
the smallest value, and the upper half receives the largest. If `beside` is true, the traitor also sends the honest
messages. It cannot forge the signatures of honest parties. All traitors tell the same half the same lie. The
general of `oral-messages` never listens, so the lieutenants are halved. If only one of them is honest, the traitors
contradict whatever they should pass on to it.
**Effect.** The traitor votes before the protocol allows it, and for different values at the same time. If a threshold
is one vote too low, the two halves can decide different values.
**Names.** Message forgery, fabrication, arbitrary (Byzantine) messages, two-faced; grammar-based fuzzing.

References
----------
.. [1] L. Lamport, R. Shostak, M. Pease, "The Byzantine generals problem", ACM Transactions on Programming
       Languages and Systems 4 (1982) 382-401, doi:10.1145/357172.357176.
"""

from collections.abc import Sequence
from typing import Any

import numpy as np
from pydantic import Field

from ..messages.faulty_machine import Puppet, Role
from ..messages.machine import Effect, Message, Send, Step
from . import Conduct

__all__ = ["Forging"]


class Forging(Conduct):
    """Send invented messages."""

    beside: bool = Field(
        False,
        title="Forgers also send honest messages",
        description="whether the traitor also sends the honest messages",
    )

    def puppet(self, role: Role) -> Puppet:
        """Return a machine that invents messages."""
        listeners = [node for node in role.victims if node not in role.deaf]
        if role.deaf and len(listeners) == 1:
            return _Contradicting(role, listeners[0], self.beside)
        return _Forging(role, listeners, self.beside)


class _Contradicting(Puppet):
    """Lies to the only honest listener. It cannot be set against another listener, but only against the sender."""

    def __init__(self, role: Role, listener: int, beside: bool) -> None:
        super().__init__(role)
        self.listener = listener
        self.beside = beside

    def speak(self, memory: Any, effect: Send) -> Step:
        if self.listener not in effect.to:
            return memory, (effect,)
        message = effect.message
        lie = Send((self.listener,), message.saying(self.role.farthest(message.about)))
        hearers_of_truth = tuple(node for node in effect.to if self.beside or node != self.listener)
        return memory, (lie, Send(hearers_of_truth, message)) if hearers_of_truth else (lie,)


class _Forging(Puppet):
    """Invents messages at the start. Later it only changes messages that the wrapped honest machine sends.

    If it invented an answer to every message, the exchange could go on forever.
    """

    def __init__(self, role: Role, listeners: Sequence[int], beside: bool) -> None:
        super().__init__(role)
        self.beside = beside
        # The parties that do not listen join the lower half, but do not count towards its size.
        _, upper = role.camps(listeners)
        lower = tuple(node for node in role.victims if node not in upper)
        # The key of each half is the value that it is told.
        self.camps = {min(role.values): lower, max(role.values): upper}

    def first(self, kept: Any) -> Step:
        """Send all messages of the alphabet. `kept`, the data that survived a crash, is not needed."""
        role = self.role
        (smallest, lower), (largest, upper) = self.camps.items()
        middle = (smallest + largest) / 2
        receivers_by_sign = {-1: lower, 0: role.victims, 1: upper}

        def measure_offset(message: Message) -> float:
            """Return the value that a message carries minus the middle value; 0 if it carries no number."""
            value = message.about
            return value - middle if isinstance(value, int | float) else 0.0

        extreme_first = sorted(role.alphabet, key=lambda message: -abs(measure_offset(message)))
        effects: list[Effect] = []
        for message in extreme_first:
            sign = int(np.sign(measure_offset(message)))
            for receiver in receivers_by_sign[sign]:
                effects.extend(role.address(receiver, message))
        # A step is the pair of the traitor's memory, which this conduct does not need, and its effects.
        return None, tuple(effects)

    def speak(self, memory: Any, effect: Send) -> Step:
        """Replace an honest message: each half is told its own extreme value."""
        effects: list[Effect] = []
        for value, camp in self.camps.items():
            receivers = tuple([node for node in effect.to if node in camp])
            if receivers:
                effects.append(Send(receivers, effect.message.saying(value)))

        # Fellow traitors always get the honest message. With `beside`, all of its receivers get it.
        hearers_of_truth: Sequence[int] = effect.to if self.beside else self.role.coalition
        receivers = tuple([node for node in effect.to if node in hearers_of_truth])
        if receivers:
            effects.append(Send(receivers, effect.message))
        return memory, tuple(effects)
