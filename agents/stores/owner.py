"""The owner of a disk: a client that uses the root hash of a Merkle tree to check the data from servers.

To read a block, the owner asks one server for the block and its path, which is the list of sibling hashes up to the
root. The server's answer is a *claim*. If the path leads to the owner's root hash, the block is correct unless hashes
collide, whichever server sent it. Otherwise the owner rejects the claim and asks the next server. To write a block, the
owner reads it first. The path of the old block is also the path of the new one, so the owner can compute the new root
hash from it. Then it numbers and signs the write, and sends it to all servers until enough of them have confirmed it.

Between two commands, the owner stores no data about its disk except the root hash and the number of its writes.

A claim names the number of writes that the server has executed. If the owner has made more writes, a rejected claim
does not prove a fault, because the server may not have received the later writes. Otherwise a rejected claim is
provably false, because an honest server with all writes has the owner's current disk.
"""

from dataclasses import dataclass
from typing import Any, NamedTuple

from ..merkle.disk import Disk
from ..merkle.hashing import Hashing
from ..merkle.tree import root_from_inclusion_proof
from ..messages.keys import Signature
from ..messages.machine import Accuse, Commit, Effect, Message, Seat, Send, Step, Timer, Value, is_value
from .client import NOT_ASKED, Caller
from .command import Command

__all__ = ["BLANK", "Checked", "Claim", "Fetch", "Owner", "Write", "Written", "as_block"]

BLANK = bytes(8)
"""The initial contents of every block: the number 0."""


def as_block(value: Any) -> bytes | None:
    """Return a whole number as a block of eight bytes, and None for anything else.

    >>> as_block(258).hex(), as_block(0.5)
    ('0000000000000102', None)
    """
    return int(value).to_bytes(8, "big", signed=True) if is_value(value) and value == int(value) else None


@dataclass(frozen=True, slots=True)
class Fetch(Message):
    """A request for a block, from an owner that has made `version` writes."""

    number: int  # number of the command that needs the block
    version: int
    key: int


@dataclass(frozen=True, slots=True)
class Claim(Message):
    """A server's claim about a block after `version` writes, with the sibling hashes on the path to the root."""

    number: int
    version: int
    value: Value
    path: tuple[bytes, ...]

    def __str__(self) -> str:
        return f"claim({self.number}, {self.version}, {self.value})"


@dataclass(frozen=True, slots=True)
class Write(Message):
    """An owner's write, signed so that servers can forward it.

    The field `version` is the number of the write, from 1.
    """

    version: int
    command: Command
    signature: Signature | None = None

    @property
    def about(self) -> Value | None:
        """The value to write."""
        return self.command.value if isinstance(self.command, Command) else None

    def saying(self, value: Value) -> Write:
        """Return a write of another value with the old signature, which is then invalid."""
        if not isinstance(self.command, Command):
            return self
        return Write(self.version, self.command._replace(value=value), self.signature)


@dataclass(frozen=True, slots=True)
class Written(Message):
    """A server's confirmation that it has executed an owner's first `version` writes."""

    version: int


class Checked(NamedTuple):
    """The result of an owner's check of a claim.

    Parameters
    ----------
    command
        The command that needed the block.
    server
        The server that made the claim.
    value
        The claimed contents of the block; None if they are not a whole number of at most eight bytes.
    believed
        Whether the owner accepted the claim, because the path led to its root hash.
    old
        Whether the claim names fewer writes than the owner has made.
    hashes
        Number of hashes computed for the check; 0 if the value or the path has an invalid form.
    length
        Length of the path in bytes; 0 if the value or the path has an invalid form.
    path
        The hashes of the path, as received.
    root
        The root hash that the owner stored at the time of the check.
    """

    command: Command
    server: int
    value: Value | None
    believed: bool
    old: bool
    hashes: int
    length: int
    path: tuple[bytes, ...]
    root: bytes

    def __str__(self) -> str:
        found = "believed" if self.believed else "rejected"
        return f"block {self.command.key} = {self.value} by server {self.server}: {found}"


class _State(NamedTuple):
    root: bytes
    version: int = 0
    turn: int = 0  # number of the current command
    attempt: int = NOT_ASKED
    since: int = 0  # number of the first attempt after the last timeout
    done: int | None = None  # bit k: server k has confirmed the write; None while the owner reads the block
    claims: int = 0  # number of claims checked
    due: int = 0  # number of commands that are due, if the client is open-loop


@dataclass(frozen=True)
class Owner(Caller):
    """The machine of an owner.

    The seat has the owner's commands and the number of blocks of its disk. `hashing` builds the tree, and `compared`
    truncates a root hash before the owner stores or compares it. `MerkleDisk` describes `patience`.
    """

    seat: Seat
    hashing: Hashing
    compared: Hashing
    patience: float

    def fresh(self) -> _State:
        """Return the state of an owner with a blank disk, before the first request."""
        blank = Disk.blank(self.seat.size, BLANK, self.hashing)
        return _State(self.compared.cut(blank.root))

    def asked(self, state: _State, *before: Effect) -> Step:
        """Ask one server for the block, or send the write to all servers that have not confirmed it."""
        command, attempt, version = self.seat.commands[state.turn], state.attempt, state.version
        message: Message
        if state.done is None:
            to: tuple[int, ...] = ((state.turn + attempt) % self.seat.servers,)
            message = Fetch(state.turn, version, command.key)
        else:
            to = tuple([node for node in range(self.seat.servers) if not state.done >> node & 1])
            signature = self.seat.keys.sign(self.seat.node, (version, command))
            message = Write(version, command, signature)
        return state, (*before, Send(to, message), Timer((state.turn, attempt), self.patience))

    def again(self, state: _State) -> Step:
        """Ask the next server, or send the write again."""
        return self.asked(state._replace(attempt=state.attempt + 1, since=state.attempt + 1))

    def receive(self, state: _State, sender: int, message: Message) -> Step:
        """Check a claim, or count a confirmation of the write."""
        if sender >= self.seat.servers or state.attempt == NOT_ASKED:
            return state, ()
        if isinstance(message, Claim) and state.done is None and message.number == state.turn:
            return self._claimed(state, sender, message)
        if isinstance(message, Written) and state.done is not None and type(message.version) is int:
            return self._written(state, sender, message.version)
        return state, ()

    def _claimed(self, state: _State, sender: int, claim: Claim) -> Step:
        command, version = self.seat.commands[state.turn], claim.version
        block = as_block(claim.value)
        root = None if block is None else self._root(command.key, block, claim.path)
        believed = root == state.root
        old = type(version) is int and 0 <= version < state.version
        hashes = 0 if root is None else len(claim.path) + 1
        length = 0 if root is None else sum(map(len, claim.path))
        value = None if block is None else int(claim.value)
        checked = Checked(command, sender, value, believed, old, hashes, length, claim.path, state.root)
        effects: list[Effect] = [Commit(state.claims, checked)]
        state = state._replace(claims=state.claims + 1)
        if not believed:
            if not old:
                effects.append(Accuse(sender, f"false claim about block {command.key}"))
            everybody = state.attempt - state.since + 1 == self.seat.servers
            if sender != (state.turn + state.attempt) % self.seat.servers or everybody:
                return state, effects
            return self.asked(state._replace(attempt=state.attempt + 1), *effects)
        if command.value is None:
            return self.answered(state._replace(since=0), value, *effects)
        after = self._root(command.key, as_block(command.value), claim.path)
        state = state._replace(
            root=after or b"", version=state.version + 1, attempt=state.attempt + 1, done=0
        )
        return self.asked(state, *effects)

    def _root(self, key: int, block: bytes | None, path: Any) -> bytes | None:
        """Return the root hash to which a block and its path lead, truncated like the stored one.

        Return None if the block or the path has an invalid form.
        """
        root = root_from_inclusion_proof(key, self.seat.size, block, path, self.hashing)
        return None if root is None else self.compared.cut(root)

    def _written(self, state: _State, sender: int, version: int) -> Step:
        if version < state.version:
            return state, ()
        done = (state.done or 0) | 1 << sender
        if done.bit_count() < self.seat.servers - self.seat.f:
            return state._replace(done=done), ()
        return self.answered(state._replace(since=0, done=None), self.seat.commands[state.turn].value)
