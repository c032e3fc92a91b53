"""The check that a user's channel keeps its promises.

The promises of a channel decide what a protocol must guarantee. If a channel lost or delayed messages without declaring
it, the verdict would blame the protocol for a fault of the network.
"""

from numpy.random import Generator

from ...agents.messages.machine import Message
from ...core.errors import InputError
from .channels import Arrivals, Channel, Row

__all__ = ["PromiseCheck"]

_ROUNDING = 1e-9  # rounds by which a sum of delays can exceed the sum of their bounds


class PromiseCheck:
    """The routing of a channel, which compares the arrivals of each message with the channel's promises."""

    def __init__(self, channel: Channel) -> None:
        self._row = Row.of(channel)
        self._bound = self._row.worst()
        self._stable_from = self._row.stable_from()
        self._is_reliable = self._row.reliable()
        self._repeats = self._row.repeats

    def route(
        self, rng: Generator, now: float, sender: int, recipient: int, message: Message, arrivals: Arrivals
    ) -> Arrivals:
        """Return the times at which the message arrives. Raise InputError if they break a promise."""
        arrivals = tuple(self._row.route(rng, now, sender, recipient, message, arrivals))

        if not arrivals and self._is_reliable:
            raise self._describe_breach(
                "lost a message, but promises that every message arrives",
                "define reliable(self, before) in its class, and return False",
            )
        if len(arrivals) > 1 and not self._repeats:
            raise self._describe_breach(
                "repeated a message, but promises that none arrives twice",
                "define the property repeats in its class, and return True",
            )

        deadline = max(now, self._stable_from) + self._bound
        latest = max(arrivals, default=now)
        if latest > deadline + _ROUNDING:
            raise self._describe_breach(
                f"delivered a message from time {now:g} at time {latest:g}, but promises it by time {deadline:g}",
                "define worst(self, before) in its class, and return the greatest delay, or math.inf",
            )
        return arrivals

    def _describe_breach(self, fault: str, fix: str) -> InputError:
        return InputError(f"channel={self._row} {fault}", fix, setting="channel")
