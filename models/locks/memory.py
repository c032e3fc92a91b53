"""Memory: the words that threads share, and the traffic between their caches.

Each thread has its own cache, and each word its own cache line. An operation costs nothing if the thread's cache
already has what it needs, and otherwise one transfer of the word:

- To read a word, a thread needs a copy of it. Several caches can have copies of the same word.
- To change a word, or to use any other atomic operation, a thread needs the only copy. The copies of all others are
then
  invalid, so these threads need a transfer the next time.

This is the MESI protocol for caches, in which all transfers take the same time. Locks that use messages instead have no
transfers. Each message costs the same, and arrives at once.
"""

from collections.abc import Hashable
from typing import Any

from ...agents.locks import Kind, Operation

__all__ = ["Memory"]


class Memory:
    """A shared memory in which all words are 0 at the beginning.

    It counts the `transfers`, `invalidations` and `messages` that the columns of the model `Locks` describe.

    Examples
    --------
    >>> memory = Memory()
    >>> memory.perform(0, Operation(Kind.SWAP, "lock", 1)), memory.perform(1, Operation(Kind.READ, "lock"))
    (0, 1)
    >>> memory.transfers, memory.invalidations
    (2, 0)
    """

    def __init__(self) -> None:
        self.transfers = self.invalidations = self.messages = 0
        self._values: dict[Hashable, Any] = {}
        self._mail: dict[Hashable, tuple[Any, ...]] = {}
        self._copies: dict[Hashable, int] = {}  # bit k is set if thread k has a valid copy

    def perform(self, thread: int, operation: Operation) -> Any:
        """Carry out an operation, and return the old value of the word or mailbox."""
        if operation.kind in (Kind.SEND, Kind.RECEIVE):
            mail = self._mail.get(operation.word, ())
            self._mail[operation.word] = operation.result(mail)
            self.messages += operation.kind is Kind.SEND
            return mail
        word, me = operation.word, 1 << thread
        old, copies = self._values.get(word, 0), self._copies.get(word, 0)
        if operation.kind is Kind.READ:
            if not copies & me:
                self.transfers += 1
                self._copies[word] = copies | me
            return old
        if copies != me:
            self.transfers += 1
            self.invalidations += (copies & ~me).bit_count()
            self._copies[word] = me
        self._values[word] = operation.result(old)
        return old
