"""Each process backs off with a given probability, independently of the others.

**Rule.** In each round, each process draws a random number, and backs off with probability `p`.
**Guarantee.** The deadlock ends with probability 1, without any message. With two processes and p = 1/2, this takes 2
rounds on average. The deadlock continues if all processes back off, or if none does.
**Cost.** Several processes can back off although one would be enough.
**Names.** Random back-off, randomised retry, jitter.

Examples
--------
>>> RandomBackOff(p=1).respond(np.arange(2), np.random.default_rng(1)).backs_off.tolist()
[True, True]
"""

from typing import ClassVar

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ...core.fields import Proportion
from . import Recovery, Response

__all__ = ["RandomBackOff"]


class RandomBackOff(Recovery):
    """Back off at random."""

    is_random: ClassVar[bool] = True

    p: Proportion = Field(0.5, description="probability that a process backs off in a round")

    def respond(self, ages: NDArray[np.int64], rng: np.random.Generator) -> Response:
        """Draw one random number for each process."""
        return Response(rng.random(len(ages)) < self.p)
