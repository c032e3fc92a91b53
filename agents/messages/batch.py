"""Batch: many runs of a protocol with rounds, simulated together on arrays.

If every message takes exactly one round, a round can be computed for all parties at once, with arrays. The replicates
of a sweep are an additional axis of these arrays. A batch can include a traitor only if its behaviour is that of some
copies of the honest party, each with its own input and audience (see `Puppet.honest_copies`). The batch treats each
copy as a party. Such copies can describe silent, selective and equivocating traitors, but not a traitor that invents
messages.

A machine that supports batches has a method `play`. Contract tests check that batches and single runs give equal
records.
"""

from collections.abc import Sequence
from typing import Protocol, runtime_checkable

import numpy as np
from numpy.typing import NDArray

from .faulty_machine import HonestCopy

__all__ = ["Batch", "Playable"]

Numbers = NDArray[np.int64]
Values = NDArray[np.float64]

# bytes added to a message that only one copy receives: one for the kind, 8 for the copy's number
_COPY_MARK_BYTES = 9


class Batch:
    """Runs of one protocol with the same number of parties, simulated together round by round.

    Parameters
    ----------
    parties
        The copies of each party in each run. An honest party has one copy. If traitor 0 tells party 1 the value 0, and
        party 2 the value 1, it has the copies ``HonestCopy(0, {1}, {0})`` and ``HonestCopy(1, {2}, {0})``.

    Attributes
    ----------
    runs, n, copies : int
        Number of runs, number of parties and number of copies in a run. Copy c of party p has the index c * n + p.
    inputs : (runs, copies) array
        The input of each copy.
    instead : (2, runs, copies) array
        Two possible lies for each copy. The copy tells others the lie that is farther from its honest value. If both
        are NaN, the copy tells its honest value.
    hears : (n, runs, copies) int array
        Entry (p, r, k) is about party p, run r and the copy with index k. The entry is the index of the copy of p that
        copy k hears; -1 if copy k hears nothing from p.
    time : int
        Number of rounds that have ended.
    decisions : (runs, n) array
        The decision of each party, which is the decision of its first copy; NaN if it did not decide.
    times, rounds : (runs, n) arrays
        The time of each party's decision, and the protocol's round at that time.
    sent : (runs, n) int array
        Number of messages that each party sent to others.
    own, bytes, events : (runs,) int arrays
        Number of messages that parties sent to themselves, number of bytes, and number of events. They are counted as
        in a `Simulation`.
    spoken : list of (runs,) int arrays
        Number of messages that all parties together have sent to others by the end of each round.
    """

    def __init__(self, parties: Sequence[Sequence[Sequence[HonestCopy]]]) -> None:
        self.runs = len(parties)
        self.n = n = len(parties[0])
        sides = max(1, max(len(party) for run in parties for party in run))
        self.copies = sides * n

        shape = self.runs, self.copies
        self.inputs = np.zeros(shape)
        self._alive = np.zeros(shape, dtype=bool)
        self.instead = np.full((2, *shape), np.nan)
        to_audience, to_allies = np.zeros((2, *shape, n), dtype=bool)  # both (runs, copies, recipients)
        for run, members in enumerate(parties):
            for party, party_copies in enumerate(members):
                self._alive[run, party] = True  # a silent party still has timers
                for side, honest in enumerate(party_copies):
                    copy = side * n + party
                    self._alive[run, copy] = True
                    self.inputs[run, copy] = honest.value
                    self.instead[:, run, copy] = (
                        (np.nan, np.nan) if honest.instead is None else honest.instead
                    )
                    to_audience[run, copy, list(honest.audience)] = True
                    to_allies[run, copy, list(honest.allies)] = True

        self.hears = self._find_heard_copies(to_audience, to_allies)
        others = ~np.tile(np.eye(n, dtype=bool), (sides, 1))  # (copies, recipients)
        self._to_audience = to_audience & others
        self._to_allies = to_allies & others
        self._hears_itself = ((to_audience | to_allies) & ~others).any(axis=2)

        self.time = 0
        self.decisions, self.times, self.rounds = np.full((3, self.runs, n), np.nan)
        self.sent = np.zeros((self.runs, n), dtype=np.int64)
        self.own, self.bytes = np.zeros((2, self.runs), dtype=np.int64)
        self.events = np.full(self.runs, n, dtype=np.int64)  # the start of each party is an event
        self.spoken: list[Numbers] = []

    def _find_heard_copies(
        self, to_audience: NDArray[np.bool_], to_allies: NDArray[np.bool_]
    ) -> NDArray[np.intp]:
        n = self.n
        sides = [slice(start, start + n) for start in range(0, self.copies, n)]
        hears = np.full((n, self.runs, self.copies), -1, dtype=np.intp)
        for listening in sides:
            for speaking in reversed(sides):  # a party hears the first copy that speaks to it
                spoken_to = to_audience[:, speaking].transpose(1, 0, 2)  # (senders, runs, recipients)
                number = np.arange(speaking.start, speaking.stop)[:, None, None]
                hears[..., listening] = np.where(spoken_to, number, hears[..., listening])

            # but among allies, a copy hears the copies with its own number
            same_side = to_allies[:, listening].transpose(1, 0, 2)
            number = np.arange(listening.start, listening.stop)[:, None, None]
            hears[..., listening] = np.where(same_side, number, hears[..., listening])
        return hears

    def exchange(self, said: Values, size: int, speaker: int | None = None) -> Values:
        """Simulate a round in which parties send to all, including themselves.

        Parameters
        ----------
        said : (runs, copies)
            The honest value of each copy.
        size
            Length of a message in bytes.
        speaker
            The only party that sends; by default all parties send.

        Returns
        -------
        (n, runs, copies)
            The value that each copy hears from each party; NaN if it hears nothing.
        """
        quoted = self.told(said)
        heard = np.take_along_axis(quoted[None], np.maximum(self.hears, 0), axis=2)
        heard[self.hears < 0] = np.nan

        # a copy hears its own honest value, even if it lies to others
        copies = np.arange(self.copies)
        heard[copies % self.n, :, copies] = np.where(self._hears_itself, said, np.nan).T
        if speaker is not None:
            heard[np.arange(self.n) != speaker] = np.nan

        speak = self._alive & ((speaker is None) | (copies % self.n == speaker))
        own = (speak & self._hears_itself).sum(axis=1)
        self.own += own
        self.events += own
        self.count(speak[..., None], size)
        self.pass_round()
        return heard

    def told(self, truth: Values) -> Values:
        """Return the values that copies send to others, given their honest values.

        Both arrays have the shape (runs, copies).
        """
        low, high = self.instead
        farther_lie = np.where(np.abs(high - truth) > np.abs(low - truth), high, low)
        return np.where(np.isnan(low), truth, farther_lie)

    def count(self, messages: NDArray[np.integer] | NDArray[np.bool_], size: int) -> None:
        """Count the messages to others in this round.

        Parameters
        ----------
        messages : (runs, copies, n), or a shape that broadcasts to it
            Number of messages that each copy sends to each party. Only messages to the copy's audience and to its
            allies are counted.
        size
            Length of a message in bytes.
        """
        to_audience = (self._to_audience * messages).sum(axis=2)
        to_allies = (self._to_allies * messages).sum(axis=2)

        both = to_audience + to_allies
        self.sent += both.reshape(self.runs, -1, self.n).sum(axis=1)
        self.bytes += (size * both + _COPY_MARK_BYTES * to_allies).sum(axis=1)
        self.events += both.sum(axis=1)

    def pass_round(self) -> None:
        """End the round. The timer of every copy expires."""
        self.time += 1
        self.events += self._alive.sum(axis=1)
        self.spoken.append(self.sent.sum(axis=1))

    def decide(self, values: Values, parties: slice | None = None, *, at: int | None = None) -> None:
        """Record the decisions of parties.

        Only the first copy of each party counts. `values` has the shape (runs, copies). By default all parties decide,
        at the current time. The time `at` is also the round of the protocol.
        """
        rows = slice(None) if parties is None else parties
        self.decisions[:, rows] = values[:, : self.n][:, rows]
        self.times[:, rows] = self.rounds[:, rows] = self.time if at is None else at


@runtime_checkable
class Playable(Protocol):
    """A machine whose protocol can be simulated in a batch."""

    @property
    def load(self) -> int:
        """Number of entries that one run adds to the largest array."""

    def play(self, batch: Batch) -> None:
        """Simulate the protocol for all parties of all runs."""
