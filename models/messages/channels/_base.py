"""The base class of channels, and the definitions that they share."""

from abc import ABC, abstractmethod
from collections.abc import Sequence
from functools import cached_property
from typing import Any, ClassVar, Self

from numpy.random import Generator
from pydantic import Field

from ....agents.messages.machine import Message
from ....core.parameters import Parameters
from ...networks.network import Network

__all__ = ["Arrivals", "Channel", "Row"]


Arrivals = tuple[float, ...]


class Channel(Parameters, ABC):
    """Base class of channels, which decide when a message arrives.

    Attributes
    ----------
    delays : bool
        True if the channel sets the delay of messages. In a row without such a channel, a message takes one round.
    """

    delays: ClassVar[bool] = False

    @abstractmethod
    def route(
        self, rng: Generator, now: float, sender: int, recipient: int, message: Message, arrivals: Arrivals
    ) -> Arrivals:
        """Return the times at which the message arrives. An empty tuple means that it is lost.

        Parameters
        ----------
        rng
            The run's generator for channels.
        now
            The time at which the message is sent.
        sender, recipient
            Node ids.
        message
            The message. Network faults should not depend on its content.
        arrivals
            The arrival times that the previous channels returned. For the first channel, this is the time `now`, plus
            one round if no channel in the row sets delays.
        """

    def worst(self, before: float) -> float:
        """Return the greatest delay of arriving messages, or inf. `before` is this delay for the previous channels."""
        return before

    def reliable(self, before: bool) -> bool:
        """Return whether every message eventually arrives. `before` is the answer for the previous channels."""
        return before

    def stable_from(self, before: float) -> float:
        """Return the time from which `worst` holds. `before` is this time for the previous channels."""
        return before

    @property
    def repeats(self) -> bool:
        """Whether a message may arrive more than once."""
        return False

    def check(self, n: int) -> None:
        """Raise InputError if the channel names parties that are not among 0..n-1."""

    def with_network(self, network: Network) -> Channel:
        """Return this channel for the network of a run. Models call this method before `among`."""
        return self

    def among(self, servers: int, parties: int) -> Channel:
        """Return this channel for a given number of parties, of which the first `servers` are servers."""
        return self

    def following(self, led: Sequence[tuple[float, int, int]]) -> Channel:
        """Return this channel for one run.

        `led` is the run's history of leaders: the time, party and term of each leader. It grows during the run.
        """
        return self

    def _copy_for_run(self) -> Self:
        """Return a copy for `with_network`, `among` or `following`. It keeps what the earlier of them have noted."""
        channel = self.but()
        if channel.__pydantic_private__ is not None:
            channel.__pydantic_private__.update(self.__pydantic_private__ or {})
        return channel

    @cached_property
    def alone(self) -> Row:
        """The row that consists only of this channel."""
        return Row(stages=(self,))

    def __add__(self, other: Channel) -> Row:
        """Return this channel followed by another."""
        return Row(stages=(*Row.of(self).stages, *Row.of(other).stages))


class Row(Channel):
    """Several channels, applied one after the other."""

    stages: tuple[Channel, ...] = Field(description="channels, in the order in which they apply")

    @classmethod
    def of(cls, channel: Channel) -> Row:
        """Return a channel as a row, because only a row adds the default delay if no channel sets a delay."""
        return channel if isinstance(channel, Row) else channel.alone

    @cached_property
    def needs_pace(self) -> bool:
        """True if no channel in the row sets delays. Messages then take one round."""
        return not any(stage.delays for stage in self.stages)

    def route(
        self, rng: Generator, now: float, sender: int, recipient: int, message: Message, arrivals: Arrivals
    ) -> Arrivals:
        """Apply the channels from left to right."""
        if self.needs_pace:
            arrivals = tuple([arrival + 1.0 for arrival in arrivals])
        for stage in self.stages:
            arrivals = stage.route(rng, now, sender, recipient, message, arrivals)
        return arrivals

    def worst(self, before: float = 0.0) -> float:
        if self.needs_pace:
            before += 1.0
        for stage in self.stages:
            before = stage.worst(before)
        return before

    def reliable(self, before: bool = True) -> bool:
        for stage in self.stages:
            before = stage.reliable(before)
        return before

    def stable_from(self, before: float = 0.0) -> float:
        for stage in self.stages:
            before = stage.stable_from(before)
        return before

    @property
    def repeats(self) -> bool:
        """Whether any channel can deliver a message more than once."""
        return any(stage.repeats for stage in self.stages)

    def check(self, n: int) -> None:
        for stage in self.stages:
            stage.check(n)

    def with_network(self, network: Network) -> Row:
        return Row(stages=tuple(stage.with_network(network) for stage in self.stages))

    def among(self, servers: int, parties: int) -> Row:
        return Row(stages=tuple(stage.among(servers, parties) for stage in self.stages))

    def following(self, led: Sequence[tuple[float, int, int]]) -> Row:
        return Row(stages=tuple(stage.following(led) for stage in self.stages))

    @property
    def joined(self) -> tuple[Parameters, ...]:
        """The channels of the row."""
        return self.stages

    def canonical(self) -> dict[str, Any]:
        """Return all channels with all their parameters."""
        return {"name": "+", "stages": [stage.canonical() for stage in self.stages]}
