"""The state of a HotStuff server: its tree of blocks, and the rules for locking and committing them.

A certificate for a block locks the server on the block's parent. If the block, its parent and its grandparent are from
consecutive views, the certificate also commits the grandparent. A server votes only for a block that extends the locked
block, or whose parent is from a later view than the locked block (Yin et al., PODC 2019, algorithm 4). These are the
rules with the default parameters. `Validator` decides which messages the server sends, and when.
"""

from typing import NamedTuple

from ..client import Request
from ..command import Store
from ..log import Log
from .blocks import CERTAIN, FIRST, Block, Certificate, NewView, Proposal, Vote

__all__ = ["State"]


class State(NamedTuple):
    """The state of a server."""

    view: int = 1  # the view in which the server expects the next proposal
    voted: int = 0  # last view in which it voted
    proposed: int = 0  # last view in which it proposed a block
    high: Certificate = CERTAIN  # the latest certificate that it knows
    locked: Certificate = CERTAIN  # certificate of the block on which it is locked
    chain: Log[Block] = Log((FIRST,))  # committed blocks
    tree: tuple[Block, ...] = ()  # uncommitted blocks that it voted for, or that have a certificate
    length: int = 0  # number of commands in its ledger
    store: Store = Store()
    pending: tuple[Request, ...] = ()  # uncommitted requests, oldest first; at most one from each client
    votes: tuple[tuple[int, Vote], ...] = ()  # (sender, vote): the last vote from each server
    entries: tuple[tuple[int, NewView], ...] = ()  # (sender, message): the last one from each server
    late: tuple[int, Proposal] | None = None  # (sender, proposal) if the proposal's parent is missing
    failures: int = 0  # number of timeouts since the last commit
    moves: int = 0  # increases with progress and timeouts, so that a timer can detect missing progress
    watching: bool = False  # whether a timer runs

    def found(self, digest: bytes) -> Block | None:
        """Return the block with the given digest; None unless it is the last committed block or a later one."""
        for block in reversed(self.tree):
            if block.digest == digest:
                return block
        last = self.chain[-1]
        return last if last.digest == digest else None

    def path(self, digest: bytes) -> tuple[Block, ...] | None:
        """Return the blocks after the last committed block, up to the block with the given digest.

        Return None if that block does not descend from the last committed block.
        """
        path: list[Block] = []
        last = self.chain[-1].digest
        for block in reversed(self.tree):  # parents are always stored before their children
            if block.digest == digest:
                path.append(block)
                digest = block.justify.block
        return tuple(reversed(path)) if digest == last else None

    def is_safe(self, block: Block) -> bool:
        """Return whether the server may vote for a block.

        The block must extend the locked block, or its parent must be from a later view than the locked block.
        """
        justify, locked = block.justify, self.locked
        if justify.view > locked.view:
            return True
        digest = justify.block
        for ancestor in reversed(self.tree):
            if digest == locked.block:
                break
            if ancestor.digest == digest:
                digest = ancestor.justify.block
        return digest == locked.block

    def certified(self, certificate: Certificate) -> State:
        """Return the state after the server has received a certificate.

        If the server knows the certified block, it is then locked on the block's parent, unless it was already locked
        on a later block.
        """
        block = self.found(certificate.block)
        if block is None or block.view == 0:
            return self
        high, locked = self.high, self.locked
        if certificate.view <= high.view and block.justify.view <= locked.view:
            return self
        return self._replace(
            high=certificate if certificate.view > high.view else high,
            locked=block.justify if block.justify.view > locked.view else locked,
        )

    def confirmed(self, certificate: Certificate, chain: int) -> Block | None:
        """Return the block that a certificate commits, or None.

        Take the certified block and the blocks before it, `chain` blocks in total. If their views are consecutive, the
        certificate commits the first of them.
        """
        block = self.found(certificate.block)
        for _ in range(chain - 1):
            if block is None or block.view == 0:
                return None
            view = block.view
            block = self.found(block.justify.block)
            if block is None or block.view != view - 1:
                return None
        return block
