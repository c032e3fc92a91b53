"""Delay each message by a random time.

**Delay.** Uniform on [0, `most`]. The delay is drawn for each arrival and added to the delay of the previous channels.
**Promise.** The bound of the previous channels, plus `most`.
**Names.** Jitter, packet delay variation.
"""

import numpy as np
from accord.agents import Message
from accord.models import Arrivals, Channel
from pydantic import Field

__all__ = ["Jitter"]


class Jitter(Channel):
    """A random additional delay."""

    most: float = Field(
        0.5, ge=0, title="Maximum jitter (rounds)", description="greatest additional delay, in rounds"
    )

    def route(
        self,
        rng: np.random.Generator,
        now: float,
        sender: int,
        recipient: int,
        message: Message,
        arrivals: Arrivals,
    ) -> Arrivals:
        """Add a delay to each arrival."""
        return tuple([arrival + self.most * rng.random() for arrival in arrivals])

    def worst(self, before: float) -> float:
        """Return the greatest delay."""
        return before + self.most
