"""Lockstep: a machine for protocols with rounds of fixed length, in which parties send one value to all.

Round r lasts from time r - 1 to time r. In each round either all parties or only one party sends a value. At the end of
the round each party evaluates everything that it heard, so the order of messages within a round does not matter. Each
message contains the number of its round. A party stores messages of the next round until that round begins. It ignores
messages of all other rounds, because all clocks agree and no honest party is further ahead.

A protocol computes with arrays. The first axis of the values that a party hears stands for their senders, as in an
opinion rule. Write the code for one party in one run. Only accord's own protocols also get the arrays of all copies and
runs of a `Batch`.

References
----------
.. [1] N. A. Lynch, "Distributed Algorithms", Morgan Kaufmann 1996, chapter 2 (the synchronous model).
"""

from abc import abstractmethod
from collections.abc import Sequence
from dataclasses import dataclass
from math import nan
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from .batch import Batch
from .machine import Decide, Effect, Machine, Message, Seat, Send, Step, Timer, Value, is_value

__all__ = ["Lockstep", "Memory", "Said", "Values"]

Values = NDArray[np.float64]
Memory = tuple[NDArray[Any], ...]


@dataclass(frozen=True, slots=True)
class Said(Message):
    """The value that a party sends in a round."""

    round: int
    value: Value


class _State(NamedTuple):
    round: int  # the current round, from 1; after the last round it is rounds + 1
    memory: tuple[Value, ...]
    heard: tuple[Any, ...]  # the first value from each party in this round; None if nothing has arrived
    early: tuple[Any, ...]  # the first value from each party in the next round


@dataclass(frozen=True)
class Lockstep(Machine):
    """A machine that sends, listens and evaluates in each round, and decides after the last round.

    Parameters
    ----------
    seat
        The party's seat.
    rounds
        Number of rounds, at least 1.
    """

    seat: Seat
    rounds: int

    # Methods for a protocol to implement. Write them for one party -----------------------------------

    @abstractmethod
    def opening(self, value: Values) -> Memory:
        """Return the initial memory of a party with the given input."""

    def speaker(self, r: int) -> int | None:
        """Return the only party that sends in round r; None if all parties send. The first round is 1."""
        return None

    @abstractmethod
    def says(self, memory: Memory, r: int) -> Values:
        """Return the value that a party sends in round r, if it sends."""

    @abstractmethod
    def hears(self, memory: Memory, r: int, heard: Values) -> Memory:
        """Return the memory of a party after round r.

        Parameters
        ----------
        memory
            The memory before round r.
        r
            The round, from 1.
        heard : (n, ...)
            The value from each party, including the party itself; NaN if a party sent no valid number (see `is_value`).
        """

    @abstractmethod
    def concludes(self, memory: Memory) -> Values:
        """Return the decision after the last round."""

    # One party, message by message --------------------------------------------------------------

    def start(self) -> Step:
        """Begin the first round."""
        memory = self.opening(np.asarray(self.seat.value, dtype=np.float64))
        return self._begin_round(1, memory, (None,) * self.seat.n)

    def receive(self, state: _State, sender: int, message: Message) -> Step:
        """Store the value if it belongs to this round or the next."""
        r, memory, heard, early = state
        if isinstance(message, Said) and r <= self.rounds:
            if message.round == r:
                return _State(r, memory, _store_first_value(heard, sender, message.value), early), ()
            if message.round == r + 1:
                return _State(r, memory, heard, _store_first_value(early, sender, message.value)), ()
        return state, ()

    def timeout(self, state: _State, name: Any) -> Step:
        """End a round, and begin the next one or decide."""
        r = state.round
        if name != r or r > self.rounds:
            return state, ()

        heard = np.array([said if is_value(said) else nan for said in state.heard], dtype=np.float64)
        memory = self.hears(tuple(map(np.asarray, state.memory)), r, heard)

        if r < self.rounds:
            return self._begin_round(r + 1, memory, state.early)
        return _State(r + 1, (), (), ()), (Decide(_simplify_number(self.concludes(memory)), r),)

    def _begin_round(self, r: int, memory: Memory, heard: tuple[Any, ...]) -> Step:
        effects: Sequence[Effect] = (Timer(r, 1),)
        if self.speaker(r) in (None, self.seat.node):
            effects = (Send(self.seat.everyone, Said(r, _simplify_number(self.says(memory, r)))), *effects)

        # a state must be hashable, and arrays are not
        scalars = tuple(array.item() for array in memory)
        return _State(r, scalars, heard, (None,) * self.seat.n), effects

    # Many runs at once --------------------------------------------------------------------------

    @property
    def load(self) -> int:
        """Number of entries that one run of a batch adds to the largest array."""
        return 2 * self.seat.n**2

    def play(self, batch: Batch) -> None:
        """Simulate all runs of a batch."""
        memory = self.opening(batch.inputs)
        size = Said(0, 0).size
        for r in range(1, self.rounds + 1):
            heard = batch.exchange(self.says(memory, r), size, self.speaker(r))
            memory = self.hears(memory, r, heard)
        batch.decide(self.concludes(memory))


def _simplify_number(value: Any) -> Value:
    """Return a whole number as an int, so that votes are 0 and 1, not 0.0 and 1.0."""
    number = float(value)
    return int(number) if number.is_integer() else number


def _store_first_value(heard: tuple[Any, ...], sender: int, value: Any) -> tuple[Any, ...]:
    if heard[sender] is not None:
        return heard
    return (*heard[:sender], value, *heard[sender + 1 :])
