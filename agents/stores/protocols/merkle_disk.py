"""A disk on servers that may lie: its owner checks every block with the root hash of a Merkle tree.

**Rule.** Every client owns a disk of B blocks. The client stores only the root hash of this disk and the number of its
writes. To read a block, the client asks a server for the block and its path, which is the list of sibling hashes up to
the root. The server's answer is a *claim*. The client accepts the claim if the path leads to the client's root hash.
Otherwise, it rejects the claim and asks the next server. It also accuses the server that made the rejected claim,
unless the claim names an earlier version of the disk. To write a block, the client reads it first. The path of the old
block is also the path of the new one, so the client can compute the new root hash from it. Then it numbers and signs
the write, and sends it to all servers until n - f of them have confirmed it. Servers execute each client's writes in
order. A server that lacks some writes waits for `patience` rounds, and then asks the other servers for them. After 10
requests without any progress, it stops until the owner sends another message that shows missing writes. A server that
has answered 100 requests of another one without seeing any progress pauses for `patience` / 2 rounds after each further
answer to it. Otherwise, a liar that replies to forwarded writes with new requests would cause ever more messages.
The ids determine which server a client asks first, so renumbering the servers can change the results.
**Guarantee.** Safety holds with any number of lying servers, whatever the network does: the owner accepts no false
claim, unless hashes collide. A claim from an earlier version of the disk also counts as false. Liveness needs a network
that delivers every message, and n >= f + 1 servers, so that at least one of them is honest. A write ends when n - f
servers have confirmed it. If n > 2f, at least one of these servers is honest. Otherwise the write may end before it
arrives at an honest server. If messages can be lost, the write may then be lost. In this case, the owner may be unable
to read its disk, but it never accepts an older version. A server stores at most 1,024 writes of an owner that arrive
before earlier writes. Clients that lie damage only their own disks. Hashes can be truncated to k bits, but the
guarantee does not cover truncated hashes. If only the root hash is truncated, the owner accepts a false claim with
probability 2^-k. If all hashes are truncated, the probability is about (log2 B + 1) 2^-k.
**Cost.** A read takes 2 messages for each server that the owner asks. The answer contains at most h = ceil(log2 B)
hashes, and the owner computes at most h + 1 hashes to check it. A write takes a read, at most h + 1 more hashes for the
new root hash, and 2n messages. For each write, a server also computes at most h + 1 hashes, and stores the write.
**Names.** Authenticated storage, outsourced storage with integrity, memory checking, authenticated dictionary;
verified block device (dm-verity), Merkle tree of content-addressed and of proof-of-retrievability systems.

References
----------
.. [1] R. C. Merkle, "A digital signature based on a conventional encryption function", CRYPTO 1987, LNCS 293 (1988)
       369-378, doi:10.1007/3-540-48184-2_32.
.. [2] M. Blum, W. Evans, P. Gemmell, S. Kannan, M. Naor, "Checking the correctness of memories", Algorithmica 12 (1994)
       225-244, doi:10.1007/BF01185212: a trusted root and O(log B) hashes for each access.

Examples
--------
>>> from accord.models import Disks
>>> settings = {"network": "complete(n=4)", "traitors": 3, "conduct": "corrupting", "keys": 1000, "rng": 1}
>>> outcome = Disks(commands=40, **settings).run().outcome()
>>> outcome["answered"], outcome["lies"] > 20, outcome["accepted_false"], outcome["hashes_max"]
(40, True, 0, 11.0)
"""

from bisect import insort
from dataclasses import dataclass
from functools import lru_cache
from typing import Any, ClassVar, Literal, NamedTuple

from pydantic import Field, PositiveFloat, model_validator

from ....core.fields import declare_optional_count
from ...merkle.disk import Disk
from ...merkle.hashing import Digest, Hashing
from ...messages.base import Faults, Problem, Protocol, Timing
from ...messages.keys import Signature
from ...messages.machine import Commit, Effect, Machine, Message, Persist, Seat, Send, Step, Timer, Value
from ..command import Command
from ..log import Log
from ..owner import BLANK, Claim, Fetch, Owner, Write, Written, as_block

__all__ = ["MerkleDisk"]

_EARLY = 1024  # greatest number of an owner's writes that wait for earlier writes
_BATCH = 64  # greatest number of writes that a server forwards at a time
_REQUESTS = 10  # requests for missing writes after which a server stops, unless it makes progress
_PROMPT_ANSWERS = 100  # to a server that makes no progress; each further answer is followed by a pause


class MerkleDisk(Protocol):
    """A disk whose owner detects false blocks, because it stores the root hash."""

    problem: ClassVar[Problem] = Problem.DISK
    timing: ClassVar[Timing] = Timing.ASYNCHRONOUS
    persists: ClassVar[bool] = True
    client_faults: ClassVar[Faults] = Faults.BYZANTINE

    patience: PositiveFloat = Field(
        4.0, description="rounds after which an owner repeats a request, and a server asks for missing writes"
    )
    digest: Digest = Field("sha256", description="name of the hash function in hashlib")
    bits: int | None = declare_optional_count(
        "number of bits to which hashes are truncated, with a different salt in each run; "
        "None: complete hashes"
    )
    cut: Literal["every-level", "root"] = Field(
        "every-level",
        description="which hashes are truncated: all hashes of the tree, or only the root that the owner keeps",
    )

    @model_validator(mode="after")
    def _bits_are_there(self) -> MerkleDisk:
        Hashing(name=self.digest, bits=self.bits)
        return self

    def unproven(self, n: int, f: int) -> str:
        """Return a text that says that the guarantee needs complete hashes; empty if hashes are complete."""
        return "" if self.bits is None else f"proven with complete hashes, not with bits={self.bits}"

    def least(self, f: int) -> int:
        return f + 1

    def count_quorum(self, n: int, f: int) -> int:
        return n - f

    def machine(self, seat: Seat) -> Machine:
        """Return the machine of an honest server or owner."""
        servers = seat.servers
        hashing = self._hashing(seat)
        if seat.node < servers:
            return _Server(seat, servers, hashing, self.patience)
        compared = _build_salted_hashing(self.digest, self.bits, hashing.salt)
        return Owner(seat, hashing, compared, self.patience)

    def _hashing(self, seat: Seat) -> Hashing:
        """Return the hash function of the Merkle trees.

        If hashes are truncated, the function is different in each run.
        """
        salt = None if self.bits is None else seat.keys.common("salt")
        return _build_salted_hashing(self.digest, self.bits if self.cut == "every-level" else None, salt)

    def alphabet(self, seat: Seat, values: tuple[Value, ...]) -> tuple[Message, ...]:
        """Return claims with the given values and valid paths of the blank disk, and messages of every other kind."""
        servers = seat.servers
        client = seat.node if seat.node >= servers else seat.n - 1
        disk = Disk.blank(seat.size, BLANK, self._hashing(seat))
        paths = [disk.proof(key) for key in dict.fromkeys((0, seat.size - 1))]
        writes = tuple(Command(client, 0, 0, value) for value in values)
        return (
            *(
                Claim(number, version, value, path)
                for path in paths
                for number in (0, 1)
                for version in (0, 1)
                for value in values
            ),
            *(Written(version) for version in (1, 2)),
            *(Write(1, write, seat.keys.sign(seat.node, (1, write))) for write in writes),
            *(Fetch(0, version, 0) for version in (0, 1)),
            *(_Lacking(client, version) for version in (0, 1)),
        )


@lru_cache(maxsize=16)
def _build_salted_hashing(digest: Digest, bits: int | None, salt: int | None) -> Hashing:
    return Hashing(name=digest, bits=bits, salt=salt)


@dataclass(frozen=True, slots=True)
class _Lacking(Message):
    """A server's request to another server for a client's writes after the first `version` writes."""

    client: int
    version: int


class _Asker(NamedTuple):
    """Another server that has asked for missing writes of one disk."""

    server: int
    version: int = -1  # greatest number of writes that it has claimed to have
    answers: int = 0  # since this number last grew
    is_ignored: bool = False


class _Pause(NamedTuple):
    """The timer after which a server answers the repeated requests of another one again."""

    owner: int
    server: int


class _Kept(NamedTuple):
    """One owner's disk, as a server stores it."""

    disk: Disk
    writes: Log[Write] = Log()
    early: tuple[Write, ...] = ()  # writes that wait for earlier ones, in order
    known: int = 0  # number of writes that the owner has made, as far as its messages show
    waits: int = 0  # timeouts after which the server stops asking for missing writes; 0: no timer runs
    askers: tuple[_Asker, ...] = ()

    def find_asker(self, server: int) -> _Asker:
        return next((asker for asker in self.askers if asker.server == server), _Asker(server))

    def with_asker(self, asker: _Asker) -> _Kept:
        others = [other for other in self.askers if other.server != asker.server]
        return self._replace(askers=tuple(sorted([*others, asker])))


_State = tuple[_Kept, ...]


@dataclass(frozen=True)
class _Server(Machine):
    seat: Seat
    servers: int
    hashing: Hashing
    patience: float

    def start(self) -> Step:
        blank = _Kept(Disk.blank(self.seat.size, BLANK, self.hashing))
        return (blank,) * (self.seat.n - self.servers), ()

    def recover(self, kept: _State | None) -> Step:
        if kept is None:
            return self.start()
        return tuple(disk._replace(early=(), waits=0, askers=()) for disk in kept), ()

    def receive(self, state: _State, sender: int, message: Message) -> Step:
        if isinstance(message, Write):
            return self._written(state, message) if self._is_genuine(message) else (state, ())
        if isinstance(message, Fetch):
            return self._fetched(state, sender, message)
        if isinstance(message, _Lacking) and sender < self.servers and self._is_client(message.client):
            return self._forward_writes(state, sender, message)
        return state, ()

    def timeout(self, state: _State, name: int | _Pause) -> Step:
        if isinstance(name, _Pause):
            kept = state[name.owner - self.servers]
            asker = kept.find_asker(name.server)._replace(is_ignored=False)
            return self._with(state, name.owner, kept.with_asker(asker)), ()

        kept = state[name - self.servers]
        have = len(kept.writes)
        # a client that lies may claim writes that do not exist; an honest one repeats its messages while it waits
        if kept.known <= have or kept.waits <= 1:
            return self._with(state, name, kept._replace(waits=0)), ()
        state = self._with(state, name, kept._replace(waits=kept.waits - 1))
        return state, (Send(self.seat.other_servers, _Lacking(name, have)), Timer(name, self.patience))

    def _fetched(self, state: _State, owner: int, message: Fetch) -> Step:
        key, version = message.key, message.version
        if not self._is_client(owner) or not self._is_block(key) or type(version) is not int:
            return state, ()
        kept = state[owner - self.servers]
        value = int.from_bytes(kept.disk[key], "big", signed=True)
        claim = Claim(message.number, len(kept.writes), value, kept.disk.proof(key))
        state, effects = self._heard_of(state, owner, kept, version)
        return state, (Send((owner,), claim), *effects)

    def _written(self, state: _State, write: Write) -> Step:
        """Execute a write and the writes that waited for it. If earlier writes are missing, store it for later."""
        owner, version = write.command.client, write.version
        kept = state[owner - self.servers]
        have = len(kept.writes)
        if version > have + 1:
            if version <= have + _EARLY and all(queued.version != version for queued in kept.early):
                early = [*kept.early]
                insort(early, write, key=lambda queued: queued.version)
                kept = kept._replace(early=tuple(early))
            return self._heard_of(state, owner, kept, version)
        effects: list[Effect] = []
        if version == have + 1:
            disk, writes, early = kept.disk, [write], list(kept.early)
            while early and early[0].version <= version + len(writes):
                if early[0].version == version + len(writes):
                    writes.append(early[0])
                del early[0]
            for queued in writes:
                disk = disk.put(queued.command.key, as_block(queued.command.value) or BLANK)
                effects.append(Commit(queued.version - 1, queued.command))
            kept = kept._replace(
                disk=disk,
                writes=kept.writes.and_then(*writes),
                early=tuple(early),
                waits=_REQUESTS + 1 if kept.waits else 0,
            )
            state = self._with(state, owner, kept)
            effects.append(Persist(state))
        return state, (*effects, Send((owner,), Written(len(kept.writes))))

    def _forward_writes(self, state: _State, sender: int, message: _Lacking) -> Step:
        owner, have = message.client, message.version
        kept = state[owner - self.servers]
        if type(have) is not int or not 0 <= have < len(kept.writes):
            return state, ()

        asker = kept.find_asker(sender)
        if have > asker.version:
            asker = _Asker(sender, have)
        if asker.is_ignored:
            return state, ()

        effects: list[Effect] = [Send((sender,), write) for write in kept.writes[have : have + _BATCH]]
        if asker.answers < _PROMPT_ANSWERS:
            asker = asker._replace(answers=asker.answers + 1)
        else:  # an honest server waits twice as long between its requests
            asker = asker._replace(is_ignored=True)
            effects.append(Timer(_Pause(owner, sender), self.patience / 2))
        return self._with(state, owner, kept.with_asker(asker)), effects

    def _heard_of(self, state: _State, owner: int, kept: _Kept, version: int) -> Step:
        """Record that the owner has made `version` writes. If some of them are missing, wait for them."""
        lacks = version > len(kept.writes)
        waits = _REQUESTS + 1 if lacks else kept.waits
        after = kept._replace(known=max(kept.known, version), waits=waits)
        effects = (Timer(owner, self.patience),) if lacks and not kept.waits else ()
        return self._with(state, owner, after), effects

    def _with(self, state: _State, owner: int, kept: _Kept) -> _State:
        place = owner - self.servers
        return (*state[:place], kept, *state[place + 1 :])

    def _is_genuine(self, write: Write) -> bool:
        """Return whether the owner signed the write, and the block exists."""
        version, command, signature = write.version, write.command, write.signature
        return (
            type(version) is int
            and version > 0
            and isinstance(command, Command)
            and command.is_sane
            and self._is_client(command.client)
            and self._is_block(command.key)
            and as_block(command.value) is not None
            and isinstance(signature, Signature)
            and signature.signer == command.client
            and self.seat.keys.verify(signature, (version, command))
        )

    def _is_client(self, node: Any) -> bool:
        return type(node) is int and self.servers <= node < self.seat.n

    def _is_block(self, key: Any) -> bool:
        return type(key) is int and 0 <= key < self.seat.size
