"""Linearizability: check whether a store behaves as if it executed one operation at a time.

A history is linearizable if its operations can be put in one order with two properties [1]_. Every result is correct in
this order, and each operation takes effect between its invocation and its return. A whole history is linearizable if
the operations on each key are linearizable, so the keys are judged separately.

For each key, the check uses Wing and Gong's search [2]_. It builds the order from the first operation to the last. An
operation can be next if no other remaining operation precedes it. The search tries each of these operations, and
backtracks if none of them fits. An unfinished order is called a *partial linearization* here. Lowe's improvement [3]_
avoids repeated work: if two partial linearizations have the same operations and the same final value, the search
continues only one of them. Three more rules shorten the search for registers:

- A possible next operation that changes nothing is added at once, because a delay would never help. Such operations are
  reads of the current value, and compare-and-set operations that fail with the current value.
- If a value is written only once, all operations that saw it are added before the value is replaced.
- If several operations never returned and write the same value, only the first of them is tried.

The problem is NP-complete [4]_, so the search has a budget. The budget counts partial linearizations and not time, so
that the result does not depend on the computer.

References
----------
.. [1] M. P. Herlihy, J. M. Wing, "Linearizability: a correctness condition for concurrent objects", ACM Transactions
       on Programming Languages and Systems 12 (1990) 463-492, doi:10.1145/78969.78972.
.. [2] J. M. Wing, C. Gong, "Testing and verifying concurrent objects", Journal of Parallel and Distributed Computing
       17 (1993) 164-182, doi:10.1006/jpdc.1993.1015.
.. [3] G. Lowe, "Testing for linearizability", Concurrency and Computation: Practice and Experience 29 (2017) e3928,
       doi:10.1002/cpe.3928.
.. [4] P. B. Gibbons, E. Korach, "Testing shared memories", SIAM Journal on Computing 26 (1997) 1208-1244,
       doi:10.1137/S0097539794279614.
"""

from bisect import bisect_left
from collections import Counter, defaultdict
from collections.abc import Hashable, Iterable, Iterator, Sequence
from dataclasses import replace
from math import ceil, inf
from operator import itemgetter
from typing import NamedTuple

from ..messages.shrinking import minimised
from ..verdict import Status
from .histories import Access, Finding, Operation, by_key

__all__ = ["linearizable"]


def linearizable(history: Iterable[Operation], initial: Hashable = None, budget: int = 100_000) -> Finding:
    """Judge whether a history is linearizable.

    The operations can be in any order. Every key starts with the value `initial`. At most `budget` partial
    linearizations are tried for each key.

    Returns
    -------
    Finding
        If the operations on a key are not linearizable, the finding contains the time of the first violation, and a set
        of operations on this key that no order explains. If an operation in the set saw a value, the set also contains
        the writes of this value. The set is minimal: if any operation is removed, together with the operations whose
        results can depend on it, the rest is linearizable. The finding is inconclusive if the budget was not enough for
        a key and no violation was found.

    Examples
    --------
    >>> put = Operation(0, Access.WRITE, "x", value=200, invoked=0, returned=9)
    >>> new = Operation(1, Access.READ, "x", result=200, invoked=1, returned=3)
    >>> old = Operation(2, Access.READ, "x", result=0, invoked=5, returned=7)
    >>> linearizable([put, new], initial=0).status, linearizable([put, new, old], initial=0).status
    (<Status.HELD: 'held'>, <Status.VIOLATED: 'violated'>)
    """
    violated: list[tuple[float, list[Operation]]] = []
    spent: list[Hashable] = []
    tested = False
    for key, operations in by_key(history).items():
        tested = tested or any(operation.returned is not None and operation.sees for operation in operations)
        status = _Register(operations, initial).search(budget)
        if status is Status.INCONCLUSIVE:
            spent.append(key)
        elif status is Status.VIOLATED:
            violated.append(_find_first_violation(operations, initial, budget))

    if violated:
        time, until = min(violated, key=itemgetter(0))
        window = _minimise_evidence(until, initial, budget)
        text = "; ".join(operation.describe() for operation in window)
        clients = tuple(dict.fromkeys(operation.client for operation in window))
        reason = f"no order of the operations explains this: {text}"
        return Finding(Status.VIOLATED, ceil(time), clients, reason, operations=window)

    if spent:
        keys = ", ".join(map(str, spent))
        return Finding(
            Status.INCONCLUSIVE,
            reason=f"no result for these keys within {budget} partial linearizations: {keys}",
        )
    return Finding(Status.HELD, vacuous=not tested)


class _Prefix(NamedTuple):
    """A partial linearization: its operations, and the value of the key after them.

    The operations that returned are sorted by invocation. The partial linearization contains the first `low` of them.
    If bit k of `beyond` is 1, it also contains operation `low` + k. If bit k of `open` is 1, it also contains number k
    of the writes that never returned.
    """

    low: int
    beyond: int
    open: int
    value: Hashable

    def has_operation(self, index: int) -> bool:
        return index < self.low or bool(self.beyond >> (index - self.low) & 1)

    def add_operations(self, indices: Iterable[int], value: Hashable) -> _Prefix:
        beyond = self.beyond
        for index in indices:
            beyond |= 1 << (index - self.low)
        ready = (~beyond & (beyond + 1)).bit_length() - 1  # number of successive ones at the low end
        return _Prefix(self.low + ready, beyond >> ready, self.open, value)


class _Register:
    """The operations on one key, in order of invocation, and the search for an order that explains them."""

    def __init__(self, operations: Sequence[Operation], initial: Hashable) -> None:
        self.initial = initial
        self.completed = [operation for operation in operations if operation.returned is not None]
        self.pending = [
            operation for operation in operations if operation.returned is None and operation.writes
        ]

        self.ends: dict[tuple[int, float | None], list[int]] = defaultdict(list)
        for index, operation in enumerate(self.completed):
            self.ends[operation.client, operation.returned].append(index)

        # a value that is written only once cannot return, so all its readers must come before the next write
        sources = Counter([initial, *(operation.value for operation in operations if operation.writes)])
        self.readers: dict[Hashable, list[int]] = {
            value: [] for value, times in sources.items() if times == 1
        }
        for index, operation in enumerate(self.completed):
            if operation.sees and not operation.failed and operation.saw in self.readers:
                self.readers[operation.saw].append(index)

    def search(self, budget: int) -> Status:
        """Search for an order. The result is inconclusive if the budget is not enough."""
        seen: set[_Prefix] = set()
        stack = [_Prefix(0, 0, 0, self.initial)]
        while stack:
            prefix = stack.pop()
            if prefix in seen:
                continue
            if len(seen) == budget:
                return Status.INCONCLUSIVE
            seen.add(prefix)

            prefix, free, deadline = self._add_idle_operations(prefix)
            if prefix.low == len(self.completed):
                return Status.HELD
            stack.extend(reversed([*self._extend_prefix(prefix, free, deadline)]))
        return Status.VIOLATED

    def _add_idle_operations(self, prefix: _Prefix) -> tuple[_Prefix, list[int], float]:
        """Add all possible next operations that change nothing.

        Return the new partial linearization, the other possible next operations, and the earliest return of a remaining
        operation. An operation that was invoked after this return cannot be next.
        """
        while True:
            free: list[int] = []
            idle: list[int] = []
            deadline = inf
            rest = ~prefix.beyond  # a bit for each remaining operation; `rest & -rest` is the lowest one
            while True:
                index = prefix.low + (rest & -rest).bit_length() - 1
                if index >= len(self.completed) or self.completed[index].invoked > deadline:
                    break
                operation = self.completed[index]
                deadline = min(deadline, operation.returned)  # type: ignore[type-var,assignment]
                if self._is_turn(operation, prefix):
                    (idle if _changes_nothing(operation, prefix.value) else free).append(index)
                rest &= rest - 1
            if not idle:
                return prefix, free, deadline
            prefix = prefix.add_operations(idle, prefix.value)

    def _is_turn(self, operation: Operation, prefix: _Prefix) -> bool:
        """Return whether the same client's previous operation allows this operation to be next.

        If the previous operation returned exactly at the time of this invocation, it must have been added before.
        """
        return all(map(prefix.has_operation, self.ends.get((operation.client, operation.invoked), ())))

    def _extend_prefix(self, prefix: _Prefix, free: Iterable[int], deadline: float) -> Iterator[_Prefix]:
        """Yield all partial linearizations with one more operation that may change the value."""
        waiting_readers = [
            index for index in self.readers.get(prefix.value, ()) if not prefix.has_operation(index)
        ]
        for index in free:
            operation = self.completed[index]
            if operation.writes and waiting_readers in ([], [index]) and _can_write(operation, prefix.value):
                yield prefix.add_operations((index,), operation.value)

        tried = {prefix.value}
        for place, operation in enumerate(self.pending):
            if waiting_readers or operation.invoked > deadline:
                break
            if (
                prefix.open >> place & 1
                or operation.value in tried
                or not _can_write(operation, prefix.value)
            ):
                continue
            if self._is_turn(operation, prefix):
                tried.add(operation.value)
                yield prefix._replace(open=prefix.open | 1 << place, value=operation.value)


def _changes_nothing(operation: Operation, value: Hashable) -> bool:
    if operation.access is Access.READ:
        return operation.result == value
    return operation.failed and operation.expected != value


def _can_write(operation: Operation, value: Hashable) -> bool:
    return operation.access is Access.WRITE or operation.expected == value


def _find_first_violation(
    operations: Sequence[Operation], initial: Hashable, budget: int
) -> tuple[float, list[Operation]]:
    """Return the time of the first violation, and the operations up to this time that can prove the violation."""
    returns = sorted({operation.returned for operation in operations if operation.returned is not None})

    def explained(time: float) -> bool:
        by_then = [
            operation if operation.over(time) else replace(operation, returned=None)
            for operation in operations
            if operation.invoked <= time
        ]
        return _Register(by_then, initial).search(budget) is not Status.VIOLATED

    time = returns[bisect_left(returns, True, key=lambda time: not explained(time))]
    return time, [
        operation
        for operation in operations
        if operation.invoked <= time and (operation.writes or operation.over(time))
    ]


def _minimise_evidence(
    operations: Sequence[Operation], initial: Hashable, budget: int
) -> tuple[Operation, ...]:
    """Return a minimal subset of the operations on a key that no order explains."""

    def unexplained(some: list[Operation]) -> list[Operation] | None:
        kept = _drop_dependent_operations(some, operations)
        return kept if _Register(kept, initial).search(budget) is Status.VIOLATED else None

    return tuple(minimised(operations, unexplained))


def _drop_dependent_operations(some: Iterable[Operation], whole: Iterable[Operation]) -> list[Operation]:
    """Remove the operations whose results can depend on a missing write, and return the others.

    If an order explains the whole history, it then also explains the remaining operations.
    """
    kept = list(some)
    while True:
        kept_ids = set(map(id, kept))
        gone = {operation.value for operation in whole if operation.writes and id(operation) not in kept_ids}
        left = [
            operation
            for operation in kept
            if not gone or not (operation.failed or (operation.sees and operation.saw in gone))
        ]
        if len(left) == len(kept):
            return kept
        kept = left
