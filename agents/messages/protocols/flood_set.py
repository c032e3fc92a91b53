"""FloodSet: parties exchange the smallest value that they know for f + 1 rounds, and then decide it.

**Rule.** In each round, a party sends the smallest value that it knows to all. After `rounds` rounds it decides this
value.
**Guarantee.** The network must be synchronous, and up to f of n > f parties may crash. A party that crashes while it
sends reaches only some of the others. They then know different values. With f + 1 rounds, there is a round in which no
party crashes, and after this round all parties know the same value. With fewer rounds the parties can disagree, and no
other protocol needs fewer [2]_. A message that is missing at the end of a round reveals that its sender has crashed. A
synchronous network therefore gives each party a perfect failure detector.
**Cost.** f + 1 message delays and (f + 1)n(n - 1) messages.
**Names.** FloodSet, FloodMin, flooding consensus.

References
----------
.. [1] N. A. Lynch, "Distributed Algorithms", Morgan Kaufmann 1996, section 6.2.
.. [2] M. K. Aguilera, S. Toueg, "A simple bivalency proof that t-resilient consensus requires t + 1 rounds",
       Information Processing Letters 71 (1999).

Examples
--------
>>> from accord.models import Generals
>>> model = Generals(network="complete(n=3)", protocol="flood-set", initial="given(values=[1, 0, 1])", f=1).run()
>>> model.outcome()["value"], model.outcome()["messages"]
(0.0, 12)
"""

from collections.abc import Mapping
from typing import ClassVar

import numpy as np

from ....core.fields import declare_optional_count
from ..lockstep import Lockstep, Memory, Said, Values
from ..machine import Machine, Message, Seat, Value
from . import Faults, Problem, Protocol, Timing, at_least

__all__ = ["FloodSet"]


class FloodSet(Protocol):
    """Parties repeat the smallest value that they know."""

    problem: ClassVar[Problem] = Problem.CONSENSUS
    all_to_all: ClassVar[bool] = True
    timing: ClassVar[Timing] = Timing.SYNCHRONOUS
    faults: ClassVar[Faults] = Faults.CRASH

    rounds: int | None = declare_optional_count(
        "number of rounds; by default f + 1", title="Number of rounds"
    )

    def proven(self, n: int, f: int) -> Mapping[str, range]:
        return {"rounds": at_least(f + 1)}

    def least(self, f: int) -> int:
        return f + 1

    def machine(self, seat: Seat) -> Machine:
        return _Machine(seat, self.rounds or seat.f + 1)

    def alphabet(self, seat: Seat, values: tuple[Value, ...]) -> tuple[Message, ...]:
        """Return messages with every value, for every round."""
        return tuple(Said(r, value) for r in range(1, (self.rounds or seat.f + 1) + 1) for value in values)


class _Machine(Lockstep):
    # memory: the smallest value that the party knows

    def opening(self, value: Values) -> Memory:
        return (value,)

    def says(self, memory: Memory, r: int) -> Values:
        return memory[0]

    def hears(self, memory: Memory, r: int, heard: Values) -> Memory:
        return (np.fmin(memory[0], np.fmin.reduce(heard, axis=0)),)

    def concludes(self, memory: Memory) -> Values:
        return memory[0]
