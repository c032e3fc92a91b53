"""Certificates of PBFT: statements that a quorum has signed, and that every server can check.

If a quorum has signed a batch for a view and a sequence number, no other batch can be prepared for this view and
sequence number. If a quorum has signed a checkpoint, the ledger up to this checkpoint is final. A server that leaves a
view sends its certificates of both kinds in a signed message. A quorum of these messages determines the batches with
which the next view starts. Every server can compute these batches, so the new primary cannot replace them by others.

Servers sign tuples whose first entry names the kind of statement. A signature is therefore not valid for a statement of
another kind. This module also checks the signed data from other parties, because faulty parties may send anything.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from hashlib import blake2b
from typing import Any, ClassVar, NamedTuple

from ...messages.keys import Signature
from ...messages.machine import Message, Seat, is_count, is_value
from ..client import Request
from ..command import Command

__all__ = [
    "Batch",
    "Checkpoint",
    "Commit",
    "Fetch",
    "NewView",
    "Notary",
    "PrePrepare",
    "Prepare",
    "Prepared",
    "Stable",
    "Transfer",
    "ViewChange",
    "digest",
]

Batch = tuple[Command, ...]  # an empty batch is the null request of the PBFT paper


def digest(content: Any) -> bytes:
    """Return a short digest of some content, computed from its `repr`."""
    return blake2b(repr(content).encode(), digest_size=8).digest()


class Prepared(NamedTuple):
    """The proof that a batch is prepared: a quorum, including the primary, has signed it."""

    view: int
    number: int
    batch: Batch
    signatures: tuple[Signature, ...]


class Stable(NamedTuple):
    """The proof that a quorum has executed all batches up to a sequence number.

    The field `digest` identifies these batches.
    """

    number: int = 0
    digest: bytes = b""
    signatures: tuple[Signature, ...] = ()


@dataclass(frozen=True, slots=True)
class PrePrepare(Message):
    """The primary's proposal of a batch for a sequence number."""

    view: int
    number: int
    batch: Batch
    signature: Signature  # the primary's signature, of the same data as in a prepare message
    # the clients' signatures, one for each command; empty if a new view repeats a batch from an earlier view
    vouched: tuple[Signature, ...] = ()


@dataclass(frozen=True, slots=True)
class Prepare(Message):
    """A server's message that it has accepted a batch for a sequence number."""

    view: int
    number: int
    digest: bytes
    signature: Signature


@dataclass(frozen=True, slots=True)
class Commit(Message):
    """A server's message that a quorum has accepted a batch."""

    view: int
    number: int
    digest: bytes


@dataclass(frozen=True, slots=True)
class Checkpoint(Message):
    """A server's message that it has executed all batches up to a sequence number."""

    number: int
    digest: bytes
    signature: Signature


@dataclass(frozen=True, slots=True)
class ViewChange(Message):
    """A server's message that it wants to start a view, with its certificates."""

    view: int
    stable: Stable
    prepared: tuple[Prepared, ...]  # at most one for each sequence number after `stable`, in increasing order
    signature: Signature


@dataclass(frozen=True, slots=True)
class NewView(Message):
    """The primary's message that starts a view."""

    view: int
    changes: tuple[ViewChange, ...]
    prepares: tuple[Signature, ...]  # the primary's signatures, one for each batch of `Notary.beginning`
    signature: Signature


@dataclass(frozen=True, slots=True)
class Fetch(Message):
    """A server's request for messages that it may have missed."""

    view: int
    active: bool  # whether the sender has the message that started the view
    executed: int  # number of batches that the sender has executed


@dataclass(frozen=True, slots=True)
class Transfer(Message):
    """The batches after the first `after` ones, up to a stable checkpoint, for a server that has missed them."""

    is_state_transfer: ClassVar[bool] = True

    stable: Stable
    after: int
    batches: tuple[Batch, ...]


@dataclass(frozen=True)
class Notary:
    """Signs for a server, and checks the signed data of other parties.

    The protocol `PBFT` describes the parameters. The quorum `commit` also makes a checkpoint stable. `window` is the
    greatest difference between an accepted sequence number and that of the last stable checkpoint.
    """

    seat: Seat
    servers: int
    prepare: int
    commit: int
    change: int
    window: int
    batch: int
    keep: bool = True

    def sign(self, *content: Any) -> Signature:
        """Return the server's signature of some content."""
        return self.seat.keys.sign(self.seat.node, content)

    def is_signed(self, signature: Any, signer: int, *content: Any) -> bool:
        """Return whether a value is the signer's valid signature of the content."""
        return self._is_signature_of(signer, signature, content)

    def is_quorum(self, signatures: Any, least: int, *content: Any) -> bool:
        """Return whether at least `least` different servers have signed the content, and all signatures are valid."""
        if not isinstance(signatures, tuple) or not least <= len(signatures) <= self.servers:
            return False
        signers = _signers(signatures)
        return len(signers) == len(signatures) and all(
            signer < self.servers and self.is_signed(signature, signer, *content)
            for signer, signature in zip(signers, signatures, strict=True)
        )

    def is_request(self, request: Request) -> bool:
        """Return whether a request has a valid form and its client's signature."""
        command, signature = request.command, request.signature
        return self._is_command(command) and self._is_asked(command, signature)

    def is_proposal(self, proposal: PrePrepare) -> bool:
        """Return whether the view's primary signed the proposal, and clients signed its requests.

        The sequence number is not checked.
        """
        batch, vouched, view = proposal.batch, proposal.vouched, proposal.view
        return (
            self.is_batch(batch)
            and len(batch) > 0
            and isinstance(vouched, tuple)
            and len(vouched) == len(batch)
            and all(self._is_asked(*signed_command) for signed_command in zip(batch, vouched, strict=True))
            and self.is_signed(
                proposal.signature, view % self.servers, "prepare", view, proposal.number, digest(batch)
            )
        )

    def is_batch(self, batch: Any) -> bool:
        """Return whether a value is a valid batch, and is not too large."""
        return isinstance(batch, tuple) and len(batch) <= self.batch and all(map(self._is_command, batch))

    def is_stable(self, stable: Any) -> bool:
        """Return whether a value proves that a checkpoint is stable."""
        if not isinstance(stable, Stable) or not is_count(stable.number):
            return False
        if stable.number == 0:
            return stable == Stable()
        return type(stable.digest) is bytes and self.is_quorum(
            stable.signatures, self.commit, "checkpoint", stable.number, stable.digest
        )

    def is_change(self, change: Any) -> bool:
        """Return whether a value is a valid view change with valid certificates."""
        if not (isinstance(change, ViewChange) and is_count(change.view) and _signers((change.signature,))):
            return False
        stable, prepared, signer = change.stable, change.prepared, change.signature.signer
        if not (signer < self.servers and self.is_stable(stable) and isinstance(prepared, tuple)):
            return False
        last = stable.number
        for proof in prepared:
            if not (isinstance(proof, Prepared) and is_count(proof.view, proof.number)):
                return False
            if not (proof.view < change.view and last < proof.number <= stable.number + self.window):
                return False
            last = proof.number
            if not self._is_prepared(proof):
                return False
        return self.is_signed(change.signature, signer, "view-change", change.view, stable, prepared)

    def beginning(self, changes: Iterable[ViewChange]) -> tuple[Stable, tuple[Batch, ...]]:
        """Return the checkpoint with which a view starts, and the batches for the sequence numbers after it."""
        changes = tuple(changes)
        stable = max((change.stable for change in changes), key=lambda checkpoint: checkpoint.number)
        latest: dict[int, Prepared] = {}
        for prepared in [proof for change in changes for proof in change.prepared if self.keep]:
            known = latest.get(prepared.number)
            if prepared.number > stable.number and (known is None or prepared.view > known.view):
                latest[prepared.number] = prepared
        numbers = range(stable.number + 1, max(latest, default=stable.number) + 1)
        return stable, tuple(latest[number].batch if number in latest else () for number in numbers)

    def begins(self, view: int, changes: tuple[ViewChange, ...]) -> NewView:
        """Return the primary's message that starts a view."""
        stable, batches = self.beginning(changes)
        prepares = tuple(
            self.sign("prepare", view, number, digest(batch))
            for number, batch in enumerate(batches, stable.number + 1)
        )
        return NewView(view, changes, prepares, self.sign("new-view", view, changes, prepares))

    def is_new_view(self, new: NewView, known: tuple[ViewChange, ...]) -> bool:
        """Return whether a view may start with the given message. View changes in `known` are not checked again."""
        changes, prepares = new.changes, new.prepares
        if not is_count(new.view) or not isinstance(changes, tuple) or not isinstance(prepares, tuple):
            return False
        if not self.change <= len(changes) <= self.servers:
            return False
        if not all(
            any(change is checked for checked in known) or self.is_change(change) for change in changes
        ):
            return False
        signers = {change.signature.signer for change in changes}
        if len(signers) < len(changes) or any(change.view != new.view for change in changes):
            return False
        stable, batches = self.beginning(changes)
        primary = new.view % self.servers
        return (
            len(prepares) == len(batches)
            and all(
                self.is_signed(signature, primary, "prepare", new.view, number, digest(batch))
                for number, (signature, batch) in enumerate(
                    zip(prepares, batches, strict=True), stable.number + 1
                )
            )
            and self.is_signed(new.signature, primary, "new-view", new.view, changes, prepares)
        )

    def _is_prepared(self, prepared: Prepared) -> bool:
        view, number, batch, signatures = prepared
        return (
            self.is_batch(batch)
            and self.is_quorum(signatures, self.prepare, "prepare", view, number, digest(batch))
            and view % self.servers in _signers(signatures)
        )

    def _is_asked(self, command: Command, signature: Any) -> bool:
        return self._is_signature_of(command.client, signature, command)

    def _is_signature_of(self, signer: int, signature: Any, content: Any) -> bool:
        return (
            isinstance(signature, Signature)
            and type(signature.signer) is int
            and signature.signer == signer
            and self.seat.keys.verify(signature, content)
        )

    def _is_command(self, command: Any) -> bool:
        return (
            isinstance(command, Command)
            and is_count(command.client, command.number, command.key)
            and self.servers <= command.client < self.seat.n
            and (command.value is None or is_value(command.value))
        )


def _signers(signatures: Iterable[Any]) -> list[int]:
    """Return the different signers. Values that are not signatures are ignored."""
    signers = [signature.signer for signature in signatures if isinstance(signature, Signature)]
    return list(dict.fromkeys(filter(is_count, signers)))
