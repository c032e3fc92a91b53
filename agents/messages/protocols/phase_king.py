"""Phase king: all parties vote, and a party that sees no clear majority follows the king of the phase.

**Rule.** Each phase has two rounds. In the first round all parties send their value to all, and each party takes the
value of the majority. If a party sends nothing, its vote counts as 0. In the second round the king of the phase sends
its value to all. A party keeps its own value if at least `keep` parties voted for it. Otherwise it takes the king's
value. Parties 0..f are the kings of successive phases.
**Guarantee.** The network must be synchronous, and up to f of n > 4f parties may be Byzantine. At least one of f + 1
kings is honest. In the phase of this king all honest parties reach the same value. They keep it in all later phases,
because it then has n - f >= keep votes. The guarantee fails for n = 4f, because a traitor that is king in the last
phase can make honest parties decide differently.
**Cost.** 2(f + 1) rounds and (f + 1)(n - 1)(n + 1) messages of one bit, not counting self-messages.
**Names.** Single-bit consensus, Berman-Garay algorithm.

By default, `keep` is ``n // 2 + f + 1``, the smallest integer above n/2 + f. The protocol can fail if `keep` is
smaller, or with fewer than f + 1 phases. If `keep` is greater than n - f, parties that agree can later disagree again.

References
----------
.. [1] P. Berman, J. A. Garay, "Asymptotically optimal distributed consensus", ICALP 1989, LNCS 372, 80-94,
       doi:10.1007/BFb0035753.
.. [2] H. Attiya, J. Welch, "Distributed Computing", 2nd ed., Wiley 2004, doi:10.1002/0471478210, chapter 5.

Examples
--------
>>> from accord.models import Generals
>>> Generals(network="complete(n=9)", protocol="phase-king", f=2, rng=1).run().outcome()["messages"]
240
"""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import ClassVar

import numpy as np
from numpy.typing import NDArray

from ....core.fields import declare_optional_count
from ..lockstep import Lockstep, Memory, Said, Values
from ..machine import Machine, Message, Seat, Value
from . import Problem, Protocol, Timing, at_least, exactly

__all__ = ["PhaseKing"]


class PhaseKing(Protocol):
    """Parties vote, and follow a king if the votes are not clear."""

    problem: ClassVar[Problem] = Problem.CONSENSUS
    all_to_all: ClassVar[bool] = True
    binary: ClassVar[bool] = True
    timing: ClassVar[Timing] = Timing.SYNCHRONOUS
    first_node_leads: ClassVar[bool] = True

    keep: int | None = declare_optional_count(
        "number of votes for its own value that a party needs to ignore the king; by default n // 2 + f + 1",
        title="Threshold for ignoring the king (messages)",
    )
    phases: int | None = declare_optional_count(
        "number of phases, each with its own king; by default f + 1", title="Number of phases"
    )

    def proven(self, n: int, f: int) -> Mapping[str, range]:
        return {"keep": exactly(n // 2 + f + 1), "phases": at_least(f + 1)}

    def least(self, f: int) -> int:
        return 4 * f + 1

    def machine(self, seat: Seat) -> Machine:
        phases = self.phases or seat.f + 1
        return _Machine(seat, rounds=2 * phases, keep=self.keep or seat.n // 2 + seat.f + 1)

    def alphabet(self, seat: Seat, values: tuple[Value, ...]) -> tuple[Message, ...]:
        """Return messages with every value, for every round."""
        rounds = 2 * (self.phases or seat.f + 1)
        return tuple(Said(r, value) for r in range(1, rounds + 1) for value in values)


@dataclass(frozen=True)
class _Machine(Lockstep):
    keep: int

    # memory: the value, and the number of parties that voted for it in the first round of the phase

    def opening(self, value: Values) -> Memory:
        return _bit(value == 1), np.zeros_like(value)

    def speaker(self, r: int) -> int | None:
        return None if r % 2 else (r // 2 - 1) % self.seat.n

    def says(self, memory: Memory, r: int) -> Values:
        return memory[0]

    def hears(self, memory: Memory, r: int, heard: Values) -> Memory:
        if r % 2:
            ones = (heard == 1).sum(axis=0)
            zeros = len(heard) - ones
            return _bit(ones > zeros), np.maximum(ones, zeros)
        value, votes = memory
        king = _bit(heard[self.speaker(r)] == 1)
        return np.where(votes >= self.keep, value, king), votes

    def concludes(self, memory: Memory) -> Values:
        return memory[0]


def _bit(true: NDArray[np.bool_]) -> Values:
    return np.where(true, 1.0, 0.0)
