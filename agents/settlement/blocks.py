"""Blocks of transfers, chained by hash, and receipts that prove that a block contains a transfer.

The header of a block contains the root of a Merkle tree, whose leaves are the transfers, and the hash of the previous
header. A party that knows the latest header can therefore check any transfer of any earlier block.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import NamedTuple, Self

from ..merkle.hashing import Hashing
from ..merkle.proofs import InclusionProof
from ..merkle.tree import MerkleTree
from .accounts import Transfers

__all__ = ["Block", "Header", "Receipt", "broken_link", "leaves"]

_BEFORE_FIRST = bytes(32)
_RFC_6962 = Hashing()
_WIDTH = 40  # bytes of a transfer: five numbers of eight bytes


def leaves(transfers: Transfers) -> list[bytes]:
    """Return the bytes of each transfer: its five numbers, with the lowest byte first."""
    data = transfers.astype("<i8").tobytes()
    return [data[start : start + _WIDTH] for start in range(0, len(data), _WIDTH)]


class Header(NamedTuple):
    """The header of a block.

    Parameters
    ----------
    height
        Number of earlier blocks.
    previous
        Hash of the previous header; zeros in the first block.
    root, size
        Root of the Merkle tree of all transfers, and their number.
    """

    height: int
    previous: bytes
    root: bytes
    size: int

    @property
    def digest(self) -> bytes:
        """The hash of the header."""
        return _RFC_6962.leaf(
            self.height.to_bytes(8, "little") + self.previous + self.root + self.size.to_bytes(8, "little")
        )


@dataclass(frozen=True, eq=False)
class Block:
    """A block of transfers.

    Parameters
    ----------
    transfers : (k, 5)
        The transfers, in the order of their execution.
    height, previous
        See `Header`.

    Examples
    --------
    >>> from accord.agents.settlement.accounts import transfers
    >>> first = Block.after(None, transfers([(0, 1, 1, 30, 0), (1, 0, 0, 1, 0)]))
    >>> second = Block.after(first.header, transfers([(0, 1, 1, 20, 1)]))
    >>> first.receipt(1).failure(first.header), first.receipt(1).failure(second.header)
    ('', 'the receipt is for block 0, not for block 1')
    """

    transfers: Transfers
    height: int = 0
    previous: bytes = _BEFORE_FIRST

    @classmethod
    def after(cls, header: Header | None, transfers: Transfers) -> Self:
        """Return the block that follows a header; None stands for the start of the chain."""
        return cls(transfers) if header is None else cls(transfers, header.height + 1, header.digest)

    @cached_property
    def tree(self) -> MerkleTree:
        """The Merkle tree of the transfers."""
        return MerkleTree(leaves(self.transfers))

    @cached_property
    def header(self) -> Header:
        """The header of the block."""
        return Header(self.height, self.previous, self.tree.root(), len(self.transfers))

    def receipt(self, index: int) -> Receipt:
        """Return the receipt of a transfer."""
        proof = InclusionProof(index, len(self.transfers), self.tree.inclusion_proof(index))
        return Receipt(self.height, leaves(self.transfers[index : index + 1])[0], proof)


@dataclass(frozen=True)
class Receipt:
    """The claim that a block contains a transfer, with its proof.

    Parameters
    ----------
    height
        The number of the block.
    leaf
        The bytes of the transfer.
    proof
        The Merkle proof.
    """

    height: int
    leaf: bytes
    proof: InclusionProof

    def failure(self, header: Header) -> str:
        """Return the reason why the receipt proves nothing to a party that knows the header; empty if it is valid.

        The function never raises an error.
        """
        if self.height != header.height:
            return f"the receipt is for block {self.height}, not for block {header.height}"
        if self.proof.tree_size != header.size:
            return f"the proof is for {self.proof.tree_size} transfers, but the block has {header.size}"
        return self.proof.failure(header.root, self.leaf)


def broken_link(headers: Sequence[Header]) -> int | None:
    """Return the height of the first header that does not follow its predecessor; None if the chain is intact."""
    previous = _BEFORE_FIRST
    for height, header in enumerate(headers):
        if (header.height, header.previous) != (height, previous):
            return height
        previous = header.digest
    return None
