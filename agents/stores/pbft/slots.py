"""The state of a PBFT server, with one slot for each sequence number.

A server accepts messages for its current view and for later views. The sequence numbers of these messages must lie
between two bounds. The lower bound (low-water mark) is the server's last stable checkpoint. The upper bound (high-water
mark) is `window` numbers later (Castro and Liskov, OSDI 1999, section 4.3). The state is immutable: each change returns
a new state.
"""

from typing import Any, NamedTuple

from ...messages.keys import Signature
from ...messages.machine import Message
from ..client import Request
from ..command import Store
from ..log import Log
from .certificates import Batch, Checkpoint, NewView, Prepared, PrePrepare, Stable, ViewChange

__all__ = ["Slot", "State", "latest", "voted"]

_VIEWS = 1 << 62


class Slot(NamedTuple):
    """A server's knowledge about one sequence number."""

    view: int = -1  # view of the proposal; the fields up to `commits` belong to this proposal
    proposal: PrePrepare | None = None
    digest: bytes = b""
    # bit k: server k has accepted the proposal (the primary by proposing it, the others with a prepare message)
    prepares: int = 0
    signatures: tuple[Signature, ...] = ()  # the signatures of these servers
    commits: int = 0  # bit k: server k has sent a commit message for the proposal
    proof: Prepared | None = None  # proof of the last batch that was prepared for this sequence number
    early: tuple[tuple[int, Message], ...] = ()  # (sender, message): messages that cannot be counted yet


class State(NamedTuple):
    """The state of a server."""

    slots: tuple[Slot, ...] = ()  # slots of the sequence numbers after the last stable checkpoint
    view: int = 0
    active: bool = True  # False after the server has asked for the view, until the view starts
    floor: int = 0  # sequence number of the checkpoint with which the view started
    # last sequence number that was assigned at the start of the view, or later by this server as the primary
    assigned: int = 0
    executed: int = 0  # number of executed batches
    digest: bytes = b""  # digest of the executed batches
    batches: Log[Batch] = Log()  # the executed batches
    entries: int = 0  # number of entries in the ledger: commands and empty batches
    store: Store = Store()
    stable: Stable = Stable()
    checkpoints: tuple[Checkpoint, ...] = ()  # messages about later checkpoints, at most two from each server
    awaited: tuple[Request, ...] = ()  # requests to execute, oldest first; at most one of each session
    changes: tuple[ViewChange, ...] = ()  # each server's latest view change, to a view that has not started
    began: NewView | None = None  # the message that started the view
    doubled: int = 0  # number of views that the server has left since it last executed a batch
    watched: bool = False  # whether the timer for missing progress runs

    def is_open(self, view: Any, number: Any, window: int) -> bool:
        """Return whether the server still accepts messages about a view and a sequence number."""
        if type(view) is not int or type(number) is not int:
            return False
        low = self.stable.number
        if not (low < number <= low + window and self.view <= view < _VIEWS):
            return False
        return view > self.view or number > self.floor

    def slot(self, number: int) -> Slot:
        """Return the slot of a sequence number."""
        place = number - self.stable.number - 1
        return self.slots[place] if place < len(self.slots) else Slot()

    def with_slot(self, number: int, slot: Slot) -> State:
        """Return the state with a new slot for a sequence number."""
        place = number - self.stable.number - 1
        slots = list(self.slots)
        while len(slots) <= place:
            slots.append(Slot())
        slots[place] = slot
        return State._make((tuple(slots), *self[1:]))

    def with_early(self, number: int, slot: Slot, sender: int, message: Message) -> State:
        """Return the state with a message stored for later.

        The message replaces an earlier message of the same kind from the same sender.
        """
        early = [
            (node, stored)
            for node, stored in slot.early
            if node != sender or type(stored) is not type(message)
        ]
        return self.with_slot(number, slot._replace(early=(*early, (sender, message))))

    def settled(self, quorum: int) -> State:
        """Return the state with the latest stable checkpoint.

        A checkpoint is stable if a quorum has signed it, and this server has executed all batches up to it.
        """
        votes: dict[tuple[int, bytes], list[Signature]] = {}
        for checkpoint in self.checkpoints:
            votes.setdefault((checkpoint.number, checkpoint.digest), []).append(checkpoint.signature)
        stable = [
            Stable(number, name, tuple(signatures))
            for (number, name), signatures in votes.items()
            if number <= self.executed and len(signatures) >= quorum
        ]
        return self.let_go(max(stable)) if stable else self

    def let_go(self, stable: Stable) -> State:
        """Return the state after a checkpoint has become stable, without the slots up to this checkpoint."""
        number = stable.number
        return self._replace(
            slots=self.slots[number - self.stable.number :],
            stable=stable,
            checkpoints=tuple([checkpoint for checkpoint in self.checkpoints if checkpoint.number > number]),
        )


def voted(checkpoints: tuple[Checkpoint, ...], vote: Checkpoint) -> tuple[Checkpoint, ...]:
    """Return the checkpoint messages to store once a new one has arrived.

    For each server, only the two messages with the highest sequence numbers are stored.
    """
    signer, number = vote.signature.signer, vote.number
    same = [checkpoint for checkpoint in checkpoints if checkpoint.signature.signer == signer]
    if any(checkpoint.number == number for checkpoint in same):
        return checkpoints
    kept = sorted((*same, vote), key=lambda checkpoint: -checkpoint.number)[:2]
    return (*(checkpoint for checkpoint in checkpoints if checkpoint.signature.signer != signer), *kept)


def latest(changes: tuple[ViewChange, ...], change: ViewChange) -> tuple[ViewChange, ...]:
    """Return the view changes to store once a new one has arrived, sorted by server.

    For each server, only the change to the latest view is stored.
    """
    signer = change.signature.signer
    known = {earlier.signature.signer: earlier for earlier in changes}
    if signer not in known or known[signer].view < change.view:
        known[signer] = change
    return tuple(known[node] for node in sorted(known))
