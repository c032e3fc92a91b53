"""Approximate agreement: in each round, parties drop the most extreme values and average some of the others.

**Rule.** In each round all parties send their value to all. Each party sorts the n values that it hears, and drops the
`trim` smallest and the `trim` greatest values. From the rest it selects the first value and every f-th value after it
(all values if f is 0). Its next value is the mean of the selected values. If a party sends nothing, or something that
is not a number, its value counts as 0.
**Guarantee.** The network must be synchronous, and up to f of n > 3f parties may be Byzantine. Trimming removes the
values outside the range of the honest values, so no honest party leaves this range. Each round divides the width of the
range by at least c = (n - 2f - 1) // f + 1, the number of selected values [1]_. If the inputs differ by at most
`spread`, the decisions differ by at most `epsilon`. If f is 0, all parties hear the same values and agree after one
round.
**Cost.** The number of rounds is the smallest r >= 1 with spread / c**r <= epsilon, unless `rounds` is given. Each
round has n(n - 1) messages, not counting self-messages.
**Names.** Inexact agreement, epsilon-agreement, fault-tolerant midpoint (n = 3f + 1), DLPSW.

If `trim` is smaller than its default f, a traitor can pull all parties out of the range of the honest values.

References
----------
.. [1] D. Dolev, N. A. Lynch, S. S. Pinter, E. W. Stark, W. E. Weihl, "Reaching approximate agreement in the presence
       of faults", Journal of the ACM 33 (1986) 499-516, doi:10.1145/5925.5931.

Examples
--------
If two of seven parties are traitors, each party averages 2 values. Each round therefore halves the range of the honest
values, and 7 rounds reduce it from 1 to less than 0.01.

>>> from accord.models import Generals
>>> Generals(network="complete(n=7)", protocol="approximate", f=2, rng=1).run().outcome()["rounds"]
7
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import ClassVar

import numpy as np
from pydantic import Field, PositiveFloat

from ..lockstep import Lockstep, Memory, Said, Values
from ..machine import Machine, Message, Seat, Value
from . import Problem, Protocol, Timing, at_least, exactly

__all__ = ["Approximate"]

_ROUNDING = 1e-9
_HUGE = 1e18  # greater numbers count as 0, because a number in a message must fit into eight bytes


class Approximate(Protocol):
    """In each round, parties drop the most extreme values and average some of the others."""

    problem: ClassVar[Problem] = Problem.APPROXIMATE
    all_to_all: ClassVar[bool] = True
    timing: ClassVar[Timing] = Timing.SYNCHRONOUS

    epsilon: PositiveFloat = Field(
        0.01,
        title="Agreement tolerance ε",
        description="greatest distance between decisions that counts as agreement",
    )
    spread: float = Field(
        1.0,
        gt=0,
        le=_HUGE,
        title="Known range of the inputs",
        description="greatest possible distance between two inputs, known in advance",
    )
    rounds: int | None = Field(
        None,
        ge=1,
        le=100_000,
        title="Number of rounds",
        description="number of rounds; by default the smallest number that reduces spread to epsilon",
    )
    trim: int | None = Field(
        None,
        ge=0,
        title="Number of values trimmed per side",
        description="number of values dropped at each end; by default f",
    )

    @property
    def tolerance(self) -> float:
        return self.epsilon

    def unsuited(self, inputs: Sequence[Value]) -> str:
        """Return the reason if the inputs are farther apart than `spread`; otherwise an empty text."""
        apart = max(inputs) - min(inputs)
        if apart > self.spread * (1 + _ROUNDING):
            return f"it is set up for spread={self.spread:g}, and the inputs are {apart:g} apart"
        return ""

    def proven(self, n: int, f: int) -> Mapping[str, range]:
        return {"trim": exactly(f), "rounds": at_least(self.but(rounds=None)._rounds(Seat(0, n, f)))}

    def least(self, f: int) -> int:
        return 3 * f + 1

    def machine(self, seat: Seat) -> Machine:
        return _Machine(
            seat,
            rounds=self._rounds(seat),
            trim=seat.f if self.trim is None else self.trim,
            step=max(seat.f, 1),
        )

    def alphabet(self, seat: Seat, values: tuple[Value, ...]) -> tuple[Message, ...]:
        """Return messages with every value, and with one outlier on either side, for every round."""
        sent = (min(values) - self.spread, *values, max(values) + self.spread)
        return tuple(Said(r, value) for r in range(1, self._rounds(seat) + 1) for value in sent)

    def _rounds(self, seat: Seat) -> int:
        if self.rounds is not None:
            return self.rounds
        if not seat.f:
            return 1
        # with n <= 3f the formula gives less than 2, so use the number of rounds for n = 3f + 1
        averaged = max((seat.n - 2 * seat.f - 1) // seat.f + 1, 2)
        rounds, spread = 1, self.spread / averaged
        while spread > self.epsilon * (1 + _ROUNDING):
            rounds, spread = rounds + 1, spread / averaged
        return rounds


@dataclass(frozen=True)
class _Machine(Lockstep):
    trim: int
    step: int

    def opening(self, value: Values) -> Memory:
        return (_numbers(value),)

    def says(self, memory: Memory, r: int) -> Values:
        return memory[0]

    def hears(self, memory: Memory, r: int, heard: Values) -> Memory:
        chosen = np.sort(_numbers(heard), axis=0)[self.trim : len(heard) - self.trim : self.step]
        if not len(chosen):
            return memory
        # add one after the other, because the order in which `sum` adds depends on the number of runs
        return (np.add.accumulate(chosen, axis=0)[-1] / len(chosen),)

    def concludes(self, memory: Memory) -> Values:
        return memory[0]


def _numbers(said: Values) -> Values:
    return np.where(np.abs(said) <= _HUGE, said, 0.0)
