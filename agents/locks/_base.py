"""The base class of locks, and the definitions that they share."""

from abc import ABC, abstractmethod
from collections.abc import Hashable
from enum import StrEnum
from typing import Any, ClassVar, NamedTuple

from ...core.parameters import Parameters
from ...core.promises import makes_promise

__all__ = ["Kind", "Lock", "Operation", "Phase", "State", "Thread"]


class Kind(StrEnum):
    """The kind of an atomic operation."""

    READ = "read"
    WRITE = "write"
    SWAP = "swap"  # write a value, and return the old value
    ADD = "add"  # add a number, and return the old value
    REPLACE = "replace"  # write a value if the word has the expected value, and return the old value
    SEND = "send"  # append a message to the mailbox of a thread
    RECEIVE = "receive"  # remove the first message from the thread's own mailbox, and return the old mailbox


class Operation(NamedTuple):
    """An atomic operation on one word of the memory, or on one mailbox. It returns the old value.

    Parameters
    ----------
    kind
        The kind of the operation.
    word
        The name of the word. For `SEND` and `RECEIVE`, this is the number of the thread that has the mailbox.
    value
        The value to write, the number to add, or the message to send.
    expected
        For `REPLACE`, the value that the word must have.
    """

    kind: Kind
    word: Hashable
    value: Any = 0
    expected: int = 0

    def __str__(self) -> str:
        text = f"{self.kind} {' '.join(map(str, self.word)) if isinstance(self.word, tuple) else self.word}"
        return text if self.kind in (Kind.READ, Kind.RECEIVE) else f"{text} {self.value}"

    def result(self, old: Any) -> Any:
        """Return the new value of a word or mailbox whose old value is `old`. At the beginning, all words are 0.

        >>> Operation(Kind.ADD, "next", 1).result(4), Operation(Kind.REPLACE, "last", 0, expected=2).result(3)
        (5, 3)
        >>> Operation(Kind.SEND, 1, "hello").result(()), Operation(Kind.RECEIVE, 1).result(("hello", "bye"))
        (('hello',), ('bye',))
        """
        match self.kind:
            case Kind.READ:
                return old
            case Kind.ADD:
                return old + self.value
            case Kind.REPLACE:
                return self.value if old == self.expected else old
            case Kind.SEND:
                return (*old, self.value)
            case Kind.RECEIVE:
                return old[1:]
            case _:
                return self.value


class Phase(StrEnum):
    """The phase of a thread that uses a lock."""

    ENTER = "enter"
    INSIDE = "inside"
    LEAVE = "leave"


class State(NamedTuple):
    """The state of a thread: its phase, and what the lock remembers, such as a ticket. It is immutable and hashable."""

    phase: Phase = Phase.ENTER
    detail: Any = None


class Thread(NamedTuple):
    """The number of a thread, from 0, and the number of all threads."""

    number: int
    threads: int

    def __str__(self) -> str:
        return f"thread {self.number}"


class Lock(Parameters, ABC):
    """A lock, as the program of each thread that uses it. Each thread starts in the state `State()`.

    Attributes
    ----------
    fair : bool
        True if the lock promises that no thread waits forever while others enter.
    counts : bool
        True if numbers in the memory grow with each turn, and `from_zero` does not make them smaller. The explorer then
        ends each run after some turns.
    """

    fair: ClassVar[bool] = False
    counts: ClassVar[bool] = False

    def __init_subclass__(cls, **keywords: Any) -> None:
        """Let a subclass with another program inherit no `from_zero`, whose situations need not be equal for it."""
        super().__init_subclass__(**keywords)
        if cls.from_zero is not Lock.from_zero and not makes_promise(cls, "from_zero", "operation", "after"):
            cls.from_zero = Lock.from_zero  # type: ignore[method-assign]
            cls.counts = vars(cls).get("counts", True)

    @abstractmethod
    def operation(self, thread: Thread, state: State) -> Operation:
        """Return the next operation of a thread that is not in the critical section."""

    @abstractmethod
    def after(self, thread: Thread, state: State, found: Any) -> State:
        """Return the state after the operation, which returned the value `found`."""

    def from_zero(
        self, states: tuple[State, ...], words: dict[Hashable, Any]
    ) -> tuple[tuple[State, ...], dict[Hashable, Any]]:
        """Return an equal situation, in which numbers that grow with each turn begin at 0 again.

        The explorer calls this method with the states of all threads and all words of the memory. Without it, a lock
        with tickets would have infinitely many states.
        """
        return states, words
