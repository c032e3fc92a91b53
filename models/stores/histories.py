"""Histories: the operations of clients on a store, with their results and times.

An operation lasts from its invocation to its return. It precedes another operation if it returned before the other was
invoked. Two operations are concurrent if neither precedes the other. Concurrent operations may take effect in either
order [1]_. An operation that never returned precedes no other operation. It may have taken effect at any time after its
invocation, or never. Operations that the store refused to execute do not belong in a history.

References
----------
.. [1] M. P. Herlihy, J. M. Wing, "Linearizability: a correctness condition for concurrent objects", ACM Transactions
       on Programming Languages and Systems 12 (1990) 463-492, doi:10.1145/78969.78972.
"""

from collections.abc import Hashable, Iterable
from dataclasses import dataclass
from enum import StrEnum

from ...core.errors import InputError, quote_value
from ..verdict import Judgement

__all__ = ["Access", "Finding", "Operation", "by_key"]


class Access(StrEnum):
    """The kind of an operation."""

    READ = "read"
    WRITE = "write"
    CAS = "cas"  # compare and set: write if the key has the expected value


@dataclass(frozen=True, slots=True)
class Operation:
    """One operation of a client on a key.

    Parameters
    ----------
    client
        The client's node id.
    access
        Read, write, or compare and set.
    key
        The key that the operation reads or writes.
    value
        The value to write; None for a read.
    result
        The value that was read, or whether the comparison succeeded; None for a write.
    invoked, returned
        The times of invocation and return, on a clock that all clients share. Event numbers of a run can be used as
        times. `returned` is None if there was no answer. If one operation returns exactly when another is invoked, the
        first precedes the second only if both belong to the same client.
    expected
        For a compare and set: the value that the key must have, so that the new value is written.
    times
        If `invoked` and `returned` are event numbers: the times of these events in rounds. The text of the operation
        then shows these times.
    name
        The client's name in the text of the operation. If it is empty, the name is "client" with the node id.

    Raises
    ------
    InputError
        If `returned` is not greater than `invoked`.

    Examples
    --------
    >>> write = Operation(0, Access.WRITE, "x", value=5, invoked=0, returned=2)
    >>> read = Operation(1, Access.READ, "x", result=5, invoked=3, returned=4)
    >>> write.precedes(read), str(read)
    (True, 'client 1 read x = 5 in [3, 4]')
    """

    client: int
    access: Access
    key: Hashable
    value: Hashable = None
    result: Hashable = None
    invoked: float = 0
    returned: float | None = None
    expected: Hashable = None
    times: tuple[float, float | None] | None = None
    name: str = ""

    def __post_init__(self) -> None:
        if self.returned is not None and not self.returned > self.invoked:
            raise InputError(
                f"returned={self.returned} must be greater than invoked={self.invoked} for the {self.access} of "
                f"{quote_value(self.key)} by client {self.client}",
                "if times are equal, use event numbers",
            )

    def precedes(self, other: Operation) -> bool:
        """Return whether this operation returned before another operation was invoked."""
        if self.returned is None:
            return False
        return self.returned < other.invoked or (
            self.returned == other.invoked and self.client == other.client
        )

    @property
    def writes(self) -> bool:
        """Whether the operation may have changed the key's value: a write, or a compare and set that did not fail."""
        return self.access is Access.WRITE or (
            self.access is Access.CAS and (self.returned is None or bool(self.result))
        )

    @property
    def failed(self) -> bool:
        """Whether the operation is a compare and set whose comparison failed."""
        return self.access is Access.CAS and self.returned is not None and not self.result

    def over(self, time: float) -> bool:
        """Return whether the operation had returned at a given time."""
        return self.returned is not None and self.returned <= time

    @property
    def sees(self) -> bool:
        """Whether the result depends on the value of the key: a read, or a compare and set."""
        return self.access is not Access.WRITE

    @property
    def saw(self) -> Hashable:
        """The value that the operation saw: the result of a read, or the expected value of a successful comparison."""
        return self.result if self.access is Access.READ else self.expected

    def describe(self) -> str:
        """Return the operation in plain words, for the reason of a verdict.

        >>> Operation(1, Access.READ, "x", result=5, invoked=3, returned=4).describe()
        'client 1 read the value 5 from key x (time 3 to 4)'
        >>> Operation(0, Access.WRITE, "x", value=5, invoked=2).describe()
        'client 0 tried to write the value 5 to key x (time 2, no answer)'
        >>> Operation(0, Access.CAS, "x", value=5, expected=4, result=False, returned=2).describe()
        'client 0 failed to change key x from 4 to 5 (time 0 to 2)'
        """
        name = self.name or f"client {self.client}"
        begin, end = self.times or (self.invoked, self.returned)
        ending = ", no answer" if end is None else f" to {self._shown(end)}"
        return f"{name} {self._describe_access()} (time {self._shown(begin)}{ending})"

    def _describe_access(self) -> str:
        is_answered = self.returned is not None
        # a history without keys has one register
        key = "the register" if self.key == "register" else f"key {self.key}"

        if self.access is Access.READ:
            result = "no value" if self.result is None else f"the value {self.result}"
            return f"read {result} from {key}" if is_answered else f"tried to read {key}"
        if self.access is Access.WRITE:
            verb = "wrote" if is_answered else "tried to write"
            return f"{verb} the value {self.value} to {key}"

        change = f"{key} from {self.expected} to {self.value}"
        if not is_answered:
            return f"tried to change {change}"
        return f"failed to change {change}" if self.failed else f"changed {change}"

    def __str__(self) -> str:
        done = self.returned is not None
        text = f"{self.value}"
        if self.access is Access.READ:
            text = f"{self.result}" if done else "?"
        elif self.access is Access.CAS:
            text = f"{self.expected} -> {self.value}{' failed' if self.failed else ''}"
        begin, end = (self.invoked, self.returned) if self.times is None else self.times
        until = "...)" if end is None else f"{self._shown(end)}]"
        name = self.name or f"client {self.client}"
        return f"{name} {self.access} {self.key} = {text} in [{self._shown(begin)}, {until}"

    def _shown(self, time: float) -> str:
        """Return a time as text. Times in rounds have at most two decimals, as in a sequence chart."""
        if self.times is None:
            return f"{time:g}"
        return f"{time:.2f}".removesuffix("0").removesuffix(".0")


@dataclass(frozen=True)
class Finding(Judgement):
    """A judgement on a history, with operations that are sufficient to prove a violation, in order of invocation."""

    operations: tuple[Operation, ...] = ()


def by_key(history: Iterable[Operation]) -> dict[Hashable, list[Operation]]:
    """Return the operations of each key, in order of invocation. Keys are in the order of their first operation."""
    keys: dict[Hashable, list[Operation]] = {}
    for operation in sorted(history, key=lambda entry: entry.invoked):
        keys.setdefault(operation.key, []).append(operation)
    return keys
