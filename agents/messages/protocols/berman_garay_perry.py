"""Berman, Garay and Perry's phase king: parties vote twice before the king's message, and tolerate f < n/3 traitors.

**Rule.** Each phase has three rounds. In the first round all parties send their value to all. If a party hears a value
from at least `support` parties, it proposes this value. Otherwise it proposes 2, which means "undecided". In the second
round all parties send their proposal to all. Each party takes the smallest value that at least `adopt` parties
proposed. In the third round the king of the phase sends its value to all. A party keeps its own value if this is not 2
and at least `keep` parties proposed it. Otherwise it takes the king's value, or 1 if the king sends 2. Parties 0..f are
the kings of successive phases.
**Guarantee.** The network must be synchronous, and up to f of n > 3f parties may be Byzantine. Honest parties never
propose both 0 and 1 in one phase, because any two sets of n - f votes share the vote of an honest party. At least one
of f + 1 kings is honest. If a party keeps its value in the phase of this king, then the king and all other honest
parties have taken this value too. All honest parties therefore agree at the end of this phase.
**Cost.** 3(f + 1) rounds and (f + 1)(n - 1)(2n + 1) messages of two bits, not counting self-messages.
**Names.** Phase king with optimal resilience, BGP.

The protocol can fail with thresholds other than the defaults ``support=n - f, adopt=f + 1, keep=n - f``, or with fewer
phases.

References
----------
.. [1] P. Berman, J. A. Garay, K. J. Perry, "Towards optimal distributed consensus", FOCS 1989, 410-415,
       doi:10.1109/SFCS.1989.63511.

Examples
--------
>>> from accord.models import Generals
>>> Generals(network="complete(n=7)", protocol="berman-garay-perry", f=2, rng=1).run().outcome()["messages"]
270
"""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import ClassVar

import numpy as np

from ....core.fields import declare_optional_count
from ..lockstep import Lockstep, Memory, Said, Values
from ..machine import Machine, Message, Seat, Value
from . import Problem, Protocol, Timing, at_least, exactly

__all__ = ["BermanGarayPerry"]

_UNDECIDED = 2


class BermanGarayPerry(Protocol):
    """Parties vote and propose, and follow a king if the proposals are not clear."""

    problem: ClassVar[Problem] = Problem.CONSENSUS
    all_to_all: ClassVar[bool] = True
    binary: ClassVar[bool] = True
    timing: ClassVar[Timing] = Timing.SYNCHRONOUS
    first_node_leads: ClassVar[bool] = True

    support: int | None = declare_optional_count(
        "number of votes for the same value that a party needs to propose this value; by default n - f",
        title="Threshold for proposing (messages)",
    )
    adopt: int | None = declare_optional_count(
        "number of proposals of the same value that a party needs to take this value; by default f + 1",
        title="Threshold for adopting (messages)",
    )
    keep: int | None = declare_optional_count(
        "number of proposals of its own value that a party needs to ignore the king; by default n - f",
        title="Threshold for ignoring the king (messages)",
    )
    phases: int | None = declare_optional_count(
        "number of phases, each with its own king; by default f + 1", title="Number of phases"
    )

    def proven(self, n: int, f: int) -> Mapping[str, range]:
        return {
            "support": exactly(n - f),
            "adopt": exactly(f + 1),
            "keep": exactly(n - f),
            "phases": at_least(f + 1),
        }

    def least(self, f: int) -> int:
        return 3 * f + 1

    def machine(self, seat: Seat) -> Machine:
        return _Machine(
            seat,
            rounds=self._rounds(seat),
            support=self.support or seat.n - seat.f,
            adopt=self.adopt or seat.f + 1,
            keep=self.keep or seat.n - seat.f,
        )

    def alphabet(self, seat: Seat, values: tuple[Value, ...]) -> tuple[Message, ...]:
        """Return messages with every value, and with "undecided", for every round."""
        rounds = range(1, self._rounds(seat) + 1)
        return tuple(Said(r, value) for r in rounds for value in (*values, _UNDECIDED))

    def _rounds(self, seat: Seat) -> int:
        return 3 * (self.phases or seat.f + 1)


@dataclass(frozen=True)
class _Machine(Lockstep):
    support: int
    adopt: int
    keep: int

    # memory: the value, and the number of parties that proposed it, which is needed only in the king's round

    def opening(self, value: Values) -> Memory:
        return np.where(value == 1, 1, 0), np.zeros_like(value)

    def speaker(self, r: int) -> int | None:
        return None if r % 3 else (r // 3 - 1) % self.seat.n

    def says(self, memory: Memory, r: int) -> Values:
        return memory[0].astype(np.float64)

    def hears(self, memory: Memory, r: int, heard: Values) -> Memory:
        value, proposals = memory
        zeros, ones, _ = counts = [(heard == option).sum(axis=0) for option in (0, 1, _UNDECIDED)]
        if r % 3 == 1:
            proposal = np.where(ones >= self.support, 1, np.where(zeros >= self.support, 0, _UNDECIDED))
            return proposal, np.zeros_like(proposal)
        if r % 3 == 2:
            value = np.select([count >= self.adopt for count in counts], [0, 1, _UNDECIDED], value)
            return value, np.choose(value, counts)
        king = np.isin(heard[self.speaker(r)], (1, _UNDECIDED)).astype(value.dtype)
        return np.where((value == _UNDECIDED) | (proposals < self.keep), king, value), proposals

    def concludes(self, memory: Memory) -> Values:
        return memory[0].astype(np.float64)
