"""Two processes first agree by messages that one of them hands its resource over to the other.

**Rule.** The process that waits for the youngest process asks it to hand over its resource. Both confirm this in turn,
with `messages` messages in total. A process carries out the plan if it has received all messages that it expected. If
the messages do not suffice, they try again in the next round.
**Guarantee.** None, because this is the problem of the two generals. If any process carries out the plan, it is the
only one with probability `loss`, however many messages they send. The resource then has two owners, or none.
**Cost.** Up to `messages` messages in each round.
**Names.** Handover by handshake, coordinated recovery.

Examples
--------
>>> response = Agreement(messages=2, loss=0).respond(np.arange(3), np.random.default_rng(1))
>>> response.backs_off.tolist(), response.alone
([False, False, True], None)
"""

from typing import ClassVar

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ...core.fields import Proportion
from . import Recovery, Response

__all__ = ["Agreement"]


class Agreement(Recovery):
    """Back off only after an agreement."""

    is_random: ClassVar[bool] = True
    needs_agreement: ClassVar[bool] = True

    messages: int = Field(2, ge=1, le=1000, description="number of messages by which the two processes agree")
    loss: Proportion = Field(0.1, description="probability that a message is lost")

    def respond(self, ages: NDArray[np.int64], rng: np.random.Generator) -> Response:
        """Send messages until one is lost. Only the last one decides whether the processes act together."""
        victim = int(ages.argmax())
        lost = np.flatnonzero(rng.random(self.messages) < self.loss)
        arrived = int(lost[0]) if len(lost) else self.messages
        agreed = arrived == self.messages
        alone = None
        if arrived == self.messages - 1:  # the sender of the last message cannot know that it was lost
            alone = (victim - 1) % len(ages) if arrived % 2 == 0 else victim
        return Response((np.arange(len(ages)) == victim) & agreed, alone)
