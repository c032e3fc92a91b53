"""Locks: threads take turns in a critical section, with a lock in shared memory or with messages.

All threads always want to enter the critical section. In each round, each thread outside the critical section performs
one atomic operation of its lock, and the order of the threads is random. A thread stays in the critical section until
the end of a round. It then releases the lock, with one operation at the end of each round, and wants to enter again. In
the critical section, a thread increases a shared counter by 1. If two threads are there at the same time, an increase
can be lost.

A turn is one stay in the critical section. The waiting time of a thread is the number of turns from one entry to its
next entry, including the next one. With n threads, it is therefore n if all threads take turns in the same order.

**Emergence.** The lock determines whether the critical section is safe, how long threads wait, and how many words their
caches exchange.
**Objectives.** Each thread wants to enter the critical section as often as possible.
**Sensing.** A thread knows only what it read from the shared memory.

**Names.** Mutual exclusion, mutex, spinlock (spin lock).
"""

from collections import deque
from typing import Annotated, Any, ClassVar

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ...agents.locks import Lock, Operation, Phase, State, Thread, locks
from ...agents.party.base import Party
from ...core.columns import Column, Duration
from ..agreement import AgreementModel
from ..declarations import Assumptions, Feature, ResultRules, Theory
from ..locks.memory import Memory
from ..networks.everybody import Everybody
from ..records import rows_to_step_columns
from ..scenario import Scenario
from ..seeds import Purpose
from ..verdict import Judgement, Kind, Property, Status

__all__ = ["Locks"]


class LocksScenario(Scenario):
    """Parameters of `Locks`."""

    lock: Annotated[Lock, *locks.choice] = locks.option("test-and-set", "lock that the threads use")
    threads: int = Field(8, ge=1, le=64, description="number of threads")
    hold: int = Field(1, ge=1, le=1000, description="rounds that a thread stays in the critical section")


class Locks(AgreementModel[LocksScenario]):
    """Threads that compete for a lock.

    Attributes
    ----------
    network : Network
        The threads, all of which compete with each other.
    memory : Memory
        The shared memory and the mailboxes, which count transfers and messages.
    party_states : list of State
        The phase of each thread, and what its lock remembers.
    entries : list of int
        The threads that entered the critical section, in order.
    counter : int
        The shared counter, which each thread increases by 1 in the critical section.

    References
    ----------
    .. [1] J. M. Mellor-Crummey, M. L. Scott, "Algorithms for scalable synchronization on shared-memory
           multiprocessors", ACM Transactions on Computer Systems 9 (1991) 21-65, doi:10.1145/103727.103729.

    Examples
    --------
    >>> fair = Locks(lock="ticket", threads=8, rng=1).run().outcome()
    >>> fair["mean_wait"], fair["variance_wait"], fair["longest_wait"]
    (8.0, 0.0, 8)
    """

    Scenario = LocksScenario
    party_nouns = ("thread", "threads")
    headlines = ("exclusive", "mean_wait", "longest_wait")
    result_rules = ResultRules(has_planned_length=True)
    reported_assumptions = Assumptions(choices=("lock",))
    has: ClassVar[tuple[str, ...]] = (Feature.NETWORK,)
    _draws_values = True
    theory: ClassVar[tuple[str, ...]] = (Theory.LOCKS,)
    quantity = ("visits to the critical section", "1")
    properties: ClassVar[tuple[Property, ...]] = (
        Property(
            "agreement",
            Kind.SAFETY,
            "no two threads are in the critical section at the same time",
            "two threads entered the critical section",
            violation="two threads were in the critical section at the same time",
        ),
        Property(
            "validity",
            Kind.SAFETY,
            "no increase of the shared counter is lost",
            "a thread left the critical section",
            violation="an increase of the shared counter was lost",
        ),
        Property(
            "termination",
            Kind.LIVENESS,
            "every thread enters the critical section",
            "a thread entered the critical section",
            violation="a thread had never entered the critical section",
            success="every thread had entered the critical section",
        ),
    )
    outcomes: ClassVar[dict[str, Column]] = {
        "turns": Column("int64", "turns", "entries into the critical section"),
        "mean_wait": Column(
            "float64",
            "turns",
            "mean waiting time from one entry of a thread to its next entry, for waits that began in the first half "
            "of all turns; missing if there are none, and a lower bound if some of them have not ended",
            duration=Duration(waits="unfinished_waits"),
        ),
        "variance_wait": Column(
            "float64", "turns²", "variance of these waiting times; missing if there are none"
        ),
        "unfinished_waits": Column(
            "int64",
            "threads",
            "waits that have not ended; the mean and the variance include their time so far",
        ),
        "longest_wait": Column(
            "int64",
            "turns",
            "longest time that a thread waited, including threads that still wait at the end",
            duration=Duration(waits="unfinished_waits"),
        ),
        "starved": Column("int64", "threads", "threads that never entered the critical section"),
        "lost": Column.of_integer("increases of the shared counter that were lost"),
        "transfers": Column("int64", "words", "words that were copied to a cache"),
        "invalidations": Column(
            "int64", "words", "copies that became invalid because another thread needed the only copy"
        ),
        "messages": Column.of_messages("messages that threads sent to each other"),
    }
    step_outcomes: ClassVar[dict[str, Column]] = {
        "disagreement": Column(
            "float64", "threads", "threads in the critical section, except the first, during the round"
        ),
        "turns": Column("int64", "turns", "entries into the critical section so far"),
        "transfers": Column("int64", "words", "words that were copied to a cache so far"),
    }
    party_outcomes: ClassVar[dict[str, Column]] = {
        "party": Column.of_integer("number of the thread"),
        "label": Column.of_text("name of the thread"),
        "turns": Column("int64", "turns", "entries of the thread into the critical section"),
        "longest_wait": Column(
            "int64", "turns", "longest time that the thread waited, even if it still waits"
        ),
    }

    def setup(self) -> None:
        """Start all threads outside the critical section."""
        scenario = self.scenario
        self.network = Everybody(scenario.threads, "threads")
        self.memory = Memory()
        self._threads = [Thread(number, scenario.threads) for number in range(scenario.threads)]
        self.party_states = [State()] * scenario.threads
        # the operation that each thread repeats while its state stays the same
        self._operations: list[Operation | None] = [None] * scenario.threads
        self._order = self.seed.stream(Purpose.SCHEDULE)
        self.entries: list[int] = []
        self.counter, self._left = 0, 0
        self._read: dict[int, int] = {}  # the counter as each thread in the critical section read it
        # the last round of each thread's latest stay in the critical section
        self._until = [0] * scenario.threads
        self.insiders = deque[list[int]]([[]], 36)  # the threads in the critical section in the latest rounds
        self._first_overlap: tuple[int, tuple[int, ...]] | None = None
        self._first_loss: tuple[int, int] | None = None
        self._steps = [(0, 0, 0)]

    def advance(self) -> None:
        """Play one round: one operation of each thread outside the critical section, those of leaving threads last."""
        inside, leaving = [], []
        for thread in self._order.permutation(len(self.party_states)).tolist():
            phase = self.party_states[thread].phase
            if phase is Phase.ENTER and self._act(thread) is Phase.INSIDE:
                self._enter(thread)
                phase = Phase.INSIDE
            if phase is Phase.INSIDE:
                inside.append(thread)
            elif phase is Phase.LEAVE:
                leaving.append(thread)
        if len(inside) > 1 and self._first_overlap is None:
            self._first_overlap = self.clock, tuple(sorted(inside))
        for thread in inside:
            if self._until[thread] == self.clock:
                self._leave(thread)
                leaving.append(thread)
        for thread in leaving:
            self._act(thread)
        self.insiders.append(inside)
        self._steps.append((max(len(inside) - 1, 0), len(self.entries), self.memory.transfers))

    def _act(self, thread: int) -> Phase:
        """Perform a thread's next operation, and return its new phase."""
        old = self.party_states[thread]
        operation = self._operations[thread]
        if operation is None or self.has_own_code:  # a user's lock may choose another one each time
            operation = self._operations[thread] = self.scenario.lock.operation(self._threads[thread], old)
        found = self.memory.perform(thread, operation)
        new = self.scenario.lock.after(self._threads[thread], old, found)
        if new is not old:  # otherwise, the thread repeats its operation
            self._continue(thread, new)
        phase: Phase = new.phase
        return phase

    def _continue(self, thread: int, state: State) -> None:
        self.party_states[thread] = state
        self._operations[thread] = None

    def _enter(self, thread: int) -> None:
        self.entries.append(thread)
        self._read[thread] = self.counter
        self._until[thread] = self.clock + self.scenario.hold - 1

    def _leave(self, thread: int) -> None:
        """Write the increased counter, and begin to release the lock."""
        self._left += 1
        self.counter = self._read.pop(thread) + 1
        if self.counter < self._left and self._first_loss is None:
            self._first_loss = self.clock, thread
        self._continue(thread, self.party_states[thread]._replace(phase=Phase.LEAVE))

    @property
    def opinions(self) -> NDArray[np.float64]:
        """Whether each thread was in the critical section in the latest round, (n,): 1 if it was, and otherwise 0."""
        is_inside = np.zeros(len(self.party_states))
        for thread in self.insiders[-1]:
            is_inside[thread] = 1.0
        return is_inside

    def parties(self) -> None:
        """Create the threads."""
        for thread in range(len(self.party_states)):
            Party(self, thread)

    def _date_termination(self) -> int:
        """Return the step in which the last of the threads so far entered the critical section for the first time."""
        place = max(map(self.entries.index, set(self.entries)), default=-1)
        return next(step for step, row in enumerate(self._steps) if row[1] > place)

    def judge(self) -> list[Judgement]:
        entered = set(self.entries)
        waiting = tuple(thread for thread in range(len(self.party_states)) if thread not in entered)
        safe = Judgement(Status.HELD, vacuous=len(entered) < 2)
        if self._first_overlap is not None:
            safe = Judgement(Status.VIOLATED, *self._first_overlap)
        kept = Judgement(Status.HELD, vacuous=not self._left)
        if self._first_loss is not None:
            step, thread = self._first_loss
            kept = Judgement(Status.VIOLATED, step, (thread,), "the thread overwrote the counter of another")
        if waiting:
            reason = "some threads have not entered the critical section yet"
            return [safe, kept, Judgement(Status.INCONCLUSIVE, None, waiting, reason, vacuous=not entered)]
        return [safe, kept, Judgement(Status.HELD, self._date_termination())]

    # Columns ------------------------------------------------------------------------------------

    def waits(self) -> tuple[NDArray[np.int64], int]:
        """Return the waiting times that began in the first half of all turns, and how many of them have not ended.

        A long waiting time that begins later may not end before the run does. If later ones counted, the mean would
        therefore be too small.
        """
        entries = np.array(self.entries, dtype=np.int64)
        early = entries[: (len(entries) + 1) // 2]
        found, unfinished = [], 0
        for thread in range(len(self.party_states)):
            places = np.flatnonzero(entries == thread)
            begun = int(np.count_nonzero(early == thread))
            found.append(np.diff(places, append=len(entries))[:begun])
            unfinished += begun == len(places) > 0
        return np.concatenate(found), unfinished

    def longest_waits(self) -> NDArray[np.int64]:
        """Return the longest waiting time of each thread, (n,).

        This includes the time before its first entry, and the time that it has waited since its last entry.
        """
        last = np.full(len(self.party_states), -1)
        longest = np.zeros(len(self.party_states), dtype=np.int64)
        for turn, thread in enumerate(self.entries):
            longest[thread] = max(longest[thread], turn - last[thread])
            last[thread] = turn
        waiting = [thread for thread, state in enumerate(self.party_states) if state.phase is Phase.ENTER]
        longest[waiting] = np.maximum(longest[waiting], len(self.entries) - last[waiting])
        return longest

    def outcome(self) -> dict[str, Any]:
        waits, unfinished = self.waits()
        return {
            "turns": len(self.entries),
            "mean_wait": float(waits.mean()) if len(waits) else np.nan,
            "variance_wait": float(waits.var()) if len(waits) else np.nan,
            "unfinished_waits": unfinished,
            "longest_wait": int(self.longest_waits().max()),
            "starved": len(self.party_states) - len(set(self.entries)),
            "lost": self._left - self.counter,
            "transfers": self.memory.transfers,
            "invalidations": self.memory.invalidations,
            "messages": self.memory.messages,
        }

    def step_columns(self) -> dict[str, NDArray[Any]]:
        """Return step, disagreement, turns and transfers."""
        return rows_to_step_columns(self._steps, Locks.step_outcomes)

    def party_columns(self) -> dict[str, NDArray[Any]]:
        """Return the turns and the longest waiting time of each thread, at the current step."""
        threads = len(self.party_states)
        return {
            **self.build_identity_columns(threads),
            "turns": np.bincount(np.array(self.entries, dtype=np.int64), minlength=threads),
            "longest_wait": self.longest_waits(),
        }
