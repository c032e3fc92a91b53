"""Consistency: guarantees of registers that are weaker than linearizability, and functions that check them.

A register is *safe* if a read that overlaps no write returns the last written value. It is *regular* if, in addition, a
read that overlaps writes returns the last written value or the value of one of these writes [1]_.

With several writers, several values can count as the last written value: the values of all writes that were not
replaced before the read. A write was replaced if another write follows it and precedes the read. The initial value
counts only if no write precedes the read. Masking quorums are defined with this rule [2]_. This rule is the weakest
extension of regular registers to several writers [3]_, because it judges each read separately. A write that never
returned overlaps all later operations.

Two guarantees concern the operations of a single client [4]_. With *read your writes*, a client never reads a value
that is older than its own last write. With *monotonic reads*, it never reads a value that is older than a value that it
has read before.

References
----------
.. [1] L. Lamport, "On interprocess communication. Part II: algorithms", Distributed Computing 1 (1986) 86-101,
       doi:10.1007/BF01786228.
.. [2] D. Malkhi, M. Reiter, "Byzantine quorum systems", Distributed Computing 11 (1998) 203-213,
       doi:10.1007/s004460050050.
.. [3] C. Shao, J. L. Welch, E. Pierce, H. Lee, "Multiwriter consistency conditions for shared memory registers", SIAM
       Journal on Computing 40 (2011) 28-62, doi:10.1137/07071158X.
.. [4] D. B. Terry, A. J. Demers, K. Petersen, M. J. Spreitzer, M. M. Theimer, B. B. Welch, "Session guarantees for
       weakly consistent replicated data", PDIS 1994, 140-149, doi:10.1109/PDIS.1994.331722.
"""

from bisect import bisect_left, bisect_right
from collections import defaultdict, deque
from collections.abc import Callable, Hashable, Iterable, Iterator, Mapping, Sequence
from itertools import accumulate
from math import ceil, inf

from ....agents.stores.registers.base import Consistency
from ....core.errors import InputError
from ...verdict import Status
from ..histories import Access, Finding, Operation, by_key
from ..linearizability import linearizable

__all__ = ["CHECKS", "durable", "monotonic_reads", "read_your_writes", "regular", "safe", "wrong_reads"]


def safe(history: Iterable[Operation], initial: Hashable = None) -> Finding:
    """Judge whether every read that overlapped no write returned the last written value.

    The reads and writes can be in any order. Every key starts with the value `initial`.

    Returns
    -------
    Finding
        If the guarantee is violated, the finding shows the first wrong read as its last operation. The operations
        before it show why it is wrong: the latest write of the value that the read returned, if there is one, and a
        write that replaced this value. If the value is not the initial value and no client had written it, the finding
        shows only the read. The finding is vacuous if no read can be judged.

    Raises
    ------
    InputError
        If one of the operations is a compare and set.
    """
    return _judge_reads(history, initial, overlapping=False)


def regular(history: Iterable[Operation], initial: Hashable = None) -> Finding:
    """Judge whether every read returned the last written value, or the value of a write that overlapped the read.

    Parameters, result and errors are the same as for `safe`.

    Examples
    --------
    >>> writes = [Operation(0, Access.WRITE, "x", value=1, invoked=0, returned=9)]
    >>> new = Operation(1, Access.READ, "x", result=1, invoked=1, returned=2)
    >>> old = Operation(1, Access.READ, "x", result=0, invoked=3, returned=4)
    >>> regular([*writes, new, old], initial=0).status  # although no order of the operations explains both results
    <Status.HELD: 'held'>
    """
    return _judge_reads(history, initial, overlapping=True)


CHECKS: Mapping[Consistency, Callable[..., Finding]] = {
    Consistency.ATOMIC: linearizable,
    Consistency.REGULAR: regular,
    Consistency.SAFE: safe,
}
"""The functions that judge histories, by consistency. All functions have the parameters of `safe`."""


def wrong_reads(
    history: Iterable[Operation], initial: Hashable = None, *, overlapping: bool = True
) -> list[Operation]:
    """Return the reads with results that a regular register cannot return.

    With ``overlapping=False``, return the reads with results that a safe register cannot return. The reads are grouped
    by key, and sorted by invocation for each key. Parameters and errors are the same as for `safe`.
    """
    return [
        read
        for register in _registers(history, initial, overlapping)
        for read in register.reads
        if not register.explains(read)
    ]


def durable(history: Iterable[Operation], initial: Hashable = None, *, overlapping: bool = True) -> Finding:
    """Judge whether no acknowledged write has been lost when the history ends.

    A read is a last read if no other read of the same key follows it. A write is lost if at least one last read follows
    it, and all these last reads returned an older value. An older value is the value of an earlier write, or the
    initial value. A value that no client wrote does not prove a loss. With ``overlapping=False``, reads that overlapped
    a write are ignored, because a safe register may return any value for them.

    Parameters and errors are the same as for `safe`. The finding shows the first lost write, and then the last reads
    that follow it. It is vacuous if no read followed a write.
    """
    tested = False
    lost: list[tuple[Operation, ...]] = []
    for register in _registers(history, initial, overlapping):
        for write in register.writes:
            later = [read for read in register.last_reads if write.precedes(read)]
            tested = tested or bool(later)
            if later and all(register.is_older(read.result, write) for read in later):
                lost.append((write, *later))
    if lost:
        first = min(lost, key=lambda evidence: (evidence[0].invoked, evidence[0].client))
        write, *reads = first
        last_reads = "; ".join(read.describe() for read in reads)
        return _report_violation(
            first, max(map(_end, reads)), f"{write.describe()}, but in the end {last_reads}"
        )
    return Finding(Status.HELD, vacuous=not tested)


def read_your_writes(history: Iterable[Operation], initial: Hashable = None) -> Finding:
    """Judge whether no client read a value that is older than its own last write.

    An older value is the value of an earlier write, or the initial value. A finding of a violation shows the write and
    the read. The finding is vacuous if no client read a key after it had written this key.

    Parameters and errors are the same as for `safe`.

    Examples
    --------
    >>> put = Operation(0, Access.WRITE, "x", value=1, invoked=0, returned=2)
    >>> old = Operation(0, Access.READ, "x", result=0, invoked=3, returned=4)
    >>> read_your_writes([put, old], initial=0).status
    <Status.VIOLATED: 'violated'>
    """
    tested = False
    stale: list[tuple[Operation, ...]] = []
    for register in _registers(history, initial, True):
        own: dict[int, list[Operation]] = defaultdict(list)
        for write in register.writes:
            own[write.client].append(write)
        for read in register.reads:
            earlier = own[read.client][: bisect_right(own[read.client], read.invoked, key=_begin)]
            last = next((write for write in reversed(earlier) if write.precedes(read)), None)
            tested = tested or last is not None
            if last is not None and register.is_older(read.result, last):
                stale.append((last, read))
    return _session(stale, vacuous=not tested)


def monotonic_reads(history: Iterable[Operation], initial: Hashable = None) -> Finding:
    """Judge whether no client read a value that is older than a value that it had read before.

    A value is also older if the client read it, then another value, and then the first value again, although it was
    written only once. A finding of a violation shows both reads. The finding is vacuous if no client read a key twice.

    Parameters and errors are the same as for `safe`.

    Examples
    --------
    >>> writes = [Operation(0, Access.WRITE, "x", value=1, invoked=0, returned=9)]
    >>> new = Operation(1, Access.READ, "x", result=1, invoked=1, returned=2)
    >>> old = Operation(1, Access.READ, "x", result=0, invoked=3, returned=4)
    >>> monotonic_reads([*writes, new, old], initial=0).status  # although the register is regular
    <Status.VIOLATED: 'violated'>
    """
    tested = False
    stale: list[tuple[Operation, ...]] = []
    for register in _registers(history, initial, True):
        own: dict[int, list[Operation]] = defaultdict(list)
        for read in register.reads:
            if register.sources.get(read.result) or read.result == initial:
                own[read.client].append(read)
        for reads in own.values():
            tested = tested or len(reads) > 1
            stale += _steps_back(register, reads)
    return _session(stale, vacuous=not tested)


def _steps_back(register: _Register, reads: Sequence[Operation]) -> Iterator[tuple[Operation, Operation]]:
    """Yield each read of one client that returned an older value than an earlier read, together with that read.

    A read is earlier if it returned before the other one was invoked. Reads of open-loop clients can overlap.
    """
    newest: tuple[Operation, Operation] | None = None  # latest write that an earlier read saw, and this read
    current: dict[Hashable, Operation] = {}  # for each value: the first read since another value was read
    left: dict[Hashable, Operation] = {}  # for each value: the read of another value that followed
    returned = deque(sorted(reads, key=_end))
    for read in reads:
        while returned[0].precedes(read):
            earlier = returned.popleft()
            for value, first in [*current.items()]:
                if value != earlier.result and first.precedes(earlier):
                    left[value] = earlier
                    del current[value]
            current.setdefault(earlier.result, earlier)
            source = min(
                register.sources.get(earlier.result, ()), key=lambda write: write.invoked, default=None
            )
            if source is not None and (newest is None or source.invoked > newest[0].invoked):
                newest = source, earlier
        if newest is not None and register.is_older(read.result, newest[0]):
            yield newest[1], read
        elif read.result in left and register.has_one_source(read.result):
            yield left[read.result], read


def _session(stale: Sequence[tuple[Operation, ...]], *, vacuous: bool) -> Finding:
    if not stale:
        return Finding(Status.HELD, vacuous=vacuous)
    first = min(stale, key=lambda evidence: (_end(evidence[-1]), evidence[-1].client))
    earlier, read = first
    return _report_violation(
        first, _end(read), f"{read.describe()}, which was outdated after {earlier.describe()}"
    )


class _Register:
    """The writes and the finished reads of one key.

    Reads that overlapped a write are included only with ``overlapping=True``.
    """

    def __init__(self, operations: Sequence[Operation], initial: Hashable, overlapping: bool) -> None:
        self.initial = initial
        self.writes = [operation for operation in operations if operation.access is Access.WRITE]
        self.sources: dict[Hashable, list[Operation]] = defaultdict(list)
        self._from: dict[tuple[int, float | None], list[Operation]] = defaultdict(list)
        self._until: dict[tuple[int, float | None], list[Operation]] = defaultdict(list)
        for operation in self.writes:
            self.sources[operation.value].append(operation)
            self._from[operation.client, operation.invoked].append(operation)
            self._until[operation.client, operation.returned].append(operation)
        self._invoked = [operation.invoked for operation in self.writes]
        done = sorted((write.returned, write.invoked) for write in self.writes if write.returned is not None)
        self._returned = [returned for returned, _ in done]
        self._newest = [-inf, *accumulate((invoked for _, invoked in done), max)]
        all_reads = [operation for operation in operations if operation.access is Access.READ]
        reads = [read for read in all_reads if read.returned is not None]
        self.reads = reads if overlapping else [read for read in reads if not self.overlaps(read)]
        latest = [read for read in self.reads if read.invoked == self.reads[-1].invoked]
        self.last_reads = [read for read in self.reads if not any(map(read.precedes, latest))]

    def explains(self, read: Operation) -> bool:
        """Return whether a read returned the last written value, or the value of a write that overlapped the read."""
        newest = self._newest_before(read)
        if read.result == self.initial and newest == -inf:
            return True
        return any(
            not read.precedes(write) and not self._is_replaced(write, read, newest)
            for write in self.sources.get(read.result, ())
        )

    def overlaps(self, read: Operation) -> bool:
        """Return whether any write overlaps a read."""
        before = bisect_left(self._returned, read.invoked)
        before += len(self._until.get((read.client, read.invoked), ()))
        after = len(self.writes) - bisect_right(self._invoked, read.returned)  # type: ignore[type-var]
        after += len(self._from.get((read.client, read.returned), ()))
        return before + after < len(self.writes)

    def is_older(self, value: Hashable, than: Operation) -> bool:
        """Return whether a value is older than a write.

        All writes of the value must precede the given write. If the value was never written, it must be the initial
        value.
        """
        sources = self.sources.get(value, ())
        return bool(sources or value == self.initial) and all(write.precedes(than) for write in sources)

    def has_one_source(self, value: Hashable) -> bool:
        """Return whether a value is the initial value or was written, but not both and not twice."""
        return len(self.sources.get(value, ())) + (value == self.initial) == 1

    def evidence(self, read: Operation) -> tuple[Operation, ...]:
        """Return the operations that show why a read is wrong.

        These are the latest write of the value that the read returned, a write that replaced this value, and the read.
        If the value is not the initial value and no client had written it, only the read is returned.
        """
        sources = [write for write in self.sources.get(read.result, ()) if not read.precedes(write)]
        if not sources and read.result != self.initial:
            return (read,)
        replaced = [
            write
            for write in self.writes
            if write.precedes(read) and all(source.precedes(write) for source in sources[-1:])
        ]
        return (*sources[-1:], replaced[-1], read)

    def _newest_before(self, read: Operation) -> float:
        newest = self._newest[bisect_left(self._returned, read.invoked)]
        own = self._until.get((read.client, read.invoked), ())
        return max([newest, *(write.invoked for write in own)])

    def _is_replaced(self, write: Operation, read: Operation, newest: float) -> bool:
        if write.returned is None:
            return False
        own = self._from.get((write.client, write.returned), ())
        return write.returned < newest or any(later.precedes(read) for later in own)


def _registers(history: Iterable[Operation], initial: Hashable, overlapping: bool) -> Iterator[_Register]:
    for operations in by_key(history).values():
        for operation in operations:
            if operation.access is Access.CAS:
                raise InputError(
                    f"access=cas: {operation}: this check supports only reads and writes",
                    "use `linearizable` instead",
                )
        yield _Register(operations, initial, overlapping)


def _judge_reads(history: Iterable[Operation], initial: Hashable, *, overlapping: bool) -> Finding:
    tested = False
    wrong: list[tuple[Operation, ...]] = []
    for register in _registers(history, initial, overlapping):
        tested = tested or bool(register.reads)
        wrong += (register.evidence(read) for read in register.reads if not register.explains(read))
    if not wrong:
        return Finding(Status.HELD, vacuous=not tested)
    first = min(wrong, key=lambda evidence: (_end(evidence[-1]), evidence[-1].client))
    *others, read = first
    if others:
        why = f"after {others[-1].describe()}"
    elif read.result is None:
        why = "although the key had one"
    else:
        why = "but no client had written this value"
    return _report_violation(first, _end(read), f"{read.describe()}, {why}")


def _report_violation(operations: tuple[Operation, ...], time: float, reason: str) -> Finding:
    clients = tuple(dict.fromkeys(operation.client for operation in operations))
    return Finding(Status.VIOLATED, ceil(time), clients, reason, operations=operations)


def _begin(operation: Operation) -> float:
    return operation.invoked


def _end(operation: Operation) -> float:
    return inf if operation.returned is None else operation.returned
