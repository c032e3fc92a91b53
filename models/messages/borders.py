"""Border: the base class of channels that separate parties from each other, once or periodically."""

from abc import ABC
from collections.abc import Iterator
from itertools import count

from numpy.random import Generator
from pydantic import Field, NonNegativeFloat, model_validator

from ...agents.messages.machine import Message
from ...core.errors import InputError
from ...core.parameters import get_public_name
from .channels import Arrivals, Channel

__all__ = ["Border"]


class Border(Channel, ABC):
    """A border between parties. It stops messages that are sent between time `at` and time `until`."""

    at: NonNegativeFloat = Field(
        0.0,
        title="Start of the network fault (rounds)",
        description="time at which the fault begins, in rounds",
    )
    until: NonNegativeFloat = Field(
        10.0, title="End of the network fault (rounds)", description="time at which the fault ends, in rounds"
    )
    every: float | None = Field(
        None,
        gt=0,
        title="Period of the network fault (rounds)",
        description="time from one start of the fault to the next, in rounds; None: the fault happens once",
    )
    holds: bool = Field(
        False,
        title="Blocked messages arrive later",
        description="whether the stopped messages are delivered when the fault ends; otherwise they are lost",
    )

    @model_validator(mode="after")
    def _heals_at_last(self) -> Border:
        if self.until <= self.at:
            raise InputError(
                f"until={self.until:g} must be greater than at={self.at:g}: "
                f"a {get_public_name(type(self))} must last a while"
            )
        if self.every is not None and self.every <= self.until - self.at:
            raise InputError(
                f"every={self.every:g} must be greater than until - at = {self.until - self.at:g}, otherwise the "
                f"{get_public_name(type(self))} never ends",
                "use a longer period",
            )
        return self

    def crosses(self, sender: int, recipient: int) -> bool:
        """Return whether a message must cross the border. A subclass overrides this method."""
        return False

    def spans(self, until: float) -> Iterator[tuple[float, float]]:
        """Yield the beginning and the end of each border that begins by time `until`."""
        for number in count() if self.every is not None else (0,):
            begin = self.at + number * (self.every or 0)
            if begin > until:
                return
            yield begin, begin + (self.until - self.at)

    def _heals(self, now: float) -> float | None:
        """Return the time at which the current border ends; None if there is no border at time `now`."""
        since = now - self.at
        if since < 0:
            return None
        if self.every is None:
            return self.until if now < self.until else None
        begun = self.at + since // self.every * self.every
        heals = begun + (self.until - self.at)
        return heals if now < heals else None

    def route(
        self, rng: Generator, now: float, sender: int, recipient: int, message: Message, arrivals: Arrivals
    ) -> Arrivals:
        """Hold or lose messages that would cross the border while it exists."""
        heals = self._heals(now)
        if heals is None or not self.crosses(sender, recipient):
            return arrivals
        return tuple([max(arrival, heals) for arrival in arrivals]) if self.holds else ()

    def worst(self, before: float) -> float:
        """Return the greatest delay. A periodic border can hold a message from the border's beginning to its end."""
        return before if self.every is None or not self.holds else max(before, self.until - self.at)

    def reliable(self, before: bool) -> bool:
        """Return whether every message arrives: the border must hold messages and not lose them."""
        return before and self.holds

    def stable_from(self, before: float) -> float:
        """Return the time from which `worst` holds: the border's end, if it holds messages and happens once."""
        return max(before, self.until) if self.holds and self.every is None else before
