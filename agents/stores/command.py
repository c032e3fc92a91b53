"""Commands of clients, and the store that executes them.

A store has one value for each key, initially 0. The answer to a command depends only on this command and on the earlier
commands in the ledger. If a client sends a command again, the store does not execute it again, but gives the same
answer. For this purpose, the store remembers the last command of each *session*. A client that waits for each answer is
one session. If clients do not wait, their commands can arrive in another order, and each command is its own session.
"""

from collections.abc import Hashable
from typing import Any, ClassVar, NamedTuple

from ..messages.machine import Seat, Value, is_value
from .fold import Fold

__all__ = ["Command", "ConcurrentStore", "Store", "empty_store"]

_UNANSWERED = -1, 0


class Command(NamedTuple):
    """A client's command: write a value under a key, or read the value of a key.

    Parameters
    ----------
    client
        The client's node.
    number
        The command's number among the client's commands, from 0.
    key
        The key to write or read, from 0 to `keys` - 1, where `keys` is a parameter of the model.
    value
        The value to write; None for a read.
    """

    client: int
    number: int
    key: int
    value: Value | None = None

    @property
    def is_sane(self) -> bool:
        """Whether the command has the form of an honest client's command."""
        client, number, key, value = self
        if not type(client) is type(number) is type(key) is int:
            return False
        return client >= 0 <= number and key >= 0 and (value is None or is_value(value))

    def __str__(self) -> str:
        act = f"read {self.key}" if self.value is None else f"write {self.key} {self.value:g}"
        return f"{act} [{self.client}.{self.number}]"


class _Contents:
    """The value of each key after `length` commands, and the last answer of each session.

    Repeated commands do not count.
    """

    __slots__ = ("answered", "length", "values")

    def __init__(self) -> None:
        self.length = 0
        self.values: dict[int, Value] = {}
        self.answered: dict[Hashable, tuple[int, Value]] = {}

    def do(self, command: Command) -> Value:
        client, number, key, value = command
        if value is None:
            value = self.values.get(key, 0)
        else:
            self.values[key] = value
        self.answered[client] = number, value
        self.length += 1
        return value


class _ConcurrentContents(_Contents):
    """Contents with the answer to each command."""

    __slots__ = ()

    def do(self, command: Command) -> Value:
        value = super().do(command)
        self.answered[command[:2]] = command.number, value
        return value


class Store(Fold[Command, _Contents]):
    """An immutable store: the values and answers after the commands of a ledger.

    Each client waits for an answer before it sends its next command.

    Examples
    --------
    >>> store, result = Store().after(Command(client=3, number=0, key=1, value=7))
    >>> store.after(Command(client=4, number=0, key=1))[1]
    7
    """

    __slots__ = ()

    empty: ClassVar[Any] = _Contents

    def after(self, command: Command) -> tuple[Store, Value]:
        """Return the store after a command, and the answer. The answer to a write is the written value.

        If the store has already executed this command or a later one of the same session, it executes nothing. It then
        returns the answer to the last executed command of the session.
        """
        number, result = self.answered(self.session(command))
        return (self, result) if command.number <= number else self.and_then(command)

    def session(self, command: Command) -> Hashable:
        """Return the session to which a command belongs: its client."""
        return command.client

    def answered(self, session: Hashable) -> tuple[int, Value]:
        """Return the number of a session's last executed command, and its answer; -1 and 0 if there is none."""
        return self.contents().answered.get(session, _UNANSWERED)


class ConcurrentStore(Store):
    """A store whose clients send commands without waiting for earlier answers.

    Examples
    --------
    >>> store, _ = ConcurrentStore().after(Command(client=3, number=1, key=1, value=7))
    >>> store.after(Command(client=3, number=0, key=1))[1]  # it arrived later, but is not a repetition
    7
    """

    __slots__ = ()

    empty: ClassVar[Any] = _ConcurrentContents

    def session(self, command: Command) -> Hashable:
        """Return the session of a command, which contains no other command."""
        return command[:2]


def empty_store(seat: Seat) -> Store:
    """Return the store of a server before the first command."""
    return ConcurrentStore() if seat.concurrent else Store()
