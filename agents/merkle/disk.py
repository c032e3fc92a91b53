"""An immutable simulated disk, whose blocks are the leaves of a Merkle tree.

A disk never changes. Writing a block returns a new disk. The new disk shares all tree nodes with the old disk, except
the nodes on the path to that block [1]_. Even many servers with a million blocks each therefore need little memory. A
server can also return to an earlier version, or continue from one version in two different ways. Each version can prove
its own contents. In a blank disk all blocks are equal. Subtrees of the same size are therefore equal too, and are
stored only once.

References
----------
.. [1] J. R. Driscoll, N. Sarnak, D. D. Sleator, R. E. Tarjan, "Making data structures persistent", Journal of Computer
       and System Sciences 38 (1989) 86-124, doi:10.1016/0022-0000(89)90034-2: path copying.
"""

from functools import lru_cache
from typing import Any, Self

from ...core.errors import InputError
from .hashing import Hashing

__all__ = ["Disk"]

_RFC_6962 = Hashing()
_LARGEST = 2**64 - 1  # RFC 6962, section 3.5

# a leaf is (hash, block); any other node is (hash, left node, right node)
_Node = tuple[Any, ...]


class Disk:
    """A fixed number of blocks, which are the leaves of a Merkle tree of RFC 6962.

    Examples
    --------
    >>> from accord.agents.merkle.tree import verify_inclusion
    >>> blank = Disk.blank(size=1000, block=b"-")
    >>> disk = blank.put(7, b"block 7")
    >>> verify_inclusion(disk.root, 7, 1000, disk[7], disk.proof(7))
    True
    >>> verify_inclusion(disk.root, 7, 1000, blank[7], blank.proof(7))  # a proof of the old contents
    False
    """

    __slots__ = ("_top", "hashing", "size")

    hashing: Hashing
    size: int
    _top: _Node

    @classmethod
    def blank(cls, size: int, block: bytes = b"", hashing: Hashing = _RFC_6962) -> Self:
        """Return a disk whose blocks are all equal, in O(log size) time and memory.

        Raises
        ------
        InputError
            If the size is not between 1 and 2^64 - 1, the greatest size of a tree, or if the block is not bytes.
        """
        if not 1 <= size <= _LARGEST:
            raise InputError(f"size={size} must be from 1 to {_LARGEST}", "use size=1 for the smallest disk")
        return cls._of(size, hashing, _blank(size, _block_to_bytes(block), hashing))

    @classmethod
    def _of(cls, size: int, hashing: Hashing, top: _Node) -> Self:
        disk = object.__new__(cls)
        disk.size, disk.hashing, disk._top = size, hashing, top
        return disk

    @property
    def root(self) -> bytes:
        """The root hash, which identifies the contents of all blocks."""
        digest: bytes = self._top[0]
        return digest

    def __getitem__(self, index: int) -> bytes:
        """Return a block. An index out of range raises an InputError."""
        block: bytes = self._way(index)[0][1]
        return block

    def proof(self, index: int) -> tuple[bytes, ...]:
        """Return the inclusion proof of a block, from the leaf upwards.

        Raises
        ------
        InputError
            If the disk has no block at this index.
        """
        return tuple([sibling[0] for sibling, _ in self._way(index)[1]])

    def put(self, index: int, block: bytes) -> Self:
        """Return a disk with a new block at the index.

        This computes one hash for the block and one for each node above it.

        Raises
        ------
        InputError
            If the disk has no block at this index, or if the new block is not bytes.
        """
        hash_of, block = self.hashing.node, _block_to_bytes(block)
        node: _Node = self.hashing.leaf(block), block
        for sibling, is_left in self._way(index)[1]:
            left, right = (sibling, node) if is_left else (node, sibling)
            node = hash_of(left[0], right[0]), left, right
        return self._of(self.size, self.hashing, node)

    def _way(self, index: int) -> tuple[_Node, list[tuple[_Node, bool]]]:
        """Return the leaf at an index, and the siblings of the nodes on its path to the root.

        Each sibling comes with True if it is a left child, and with False if it is a right child.
        """
        if not 0 <= index < self.size:
            last = self.size - 1
            raise InputError(f"index={index} must be from 0 to {last} on a disk of {self.size} blocks")
        node, size, siblings = self._top, self.size, []
        while size > 1:
            first = _first(size)
            _, left, right = node
            if index < first:
                siblings.append((right, False))
                node, size = left, first
            else:
                siblings.append((left, True))
                node, size, index = right, size - first, index - first
        siblings.reverse()
        return node, siblings

    def __eq__(self, other: Any) -> bool:
        if not isinstance(other, Disk):
            return NotImplemented
        # Python compares shared nodes by identity first, so the comparison does not descend into them
        return (self.size, self.hashing, self._top) == (other.size, other.hashing, other._top)

    def __hash__(self) -> int:
        return hash((self.size, self._top[0]))

    def __repr__(self) -> str:
        return f"<Disk of {self.size} blocks, {self.root.hex()[:8]}>"


def _block_to_bytes(block: Any) -> bytes:
    """Return a block as bytes. A mutable block, such as a bytearray, is copied, because the disk must not change."""
    if type(block) is bytes:
        return block
    try:
        return bytes(memoryview(block))
    except TypeError:
        raise InputError(f"a block must be bytes, not {type(block).__name__}", "encode it first") from None


def _first(size: int) -> int:
    """Return the greatest power of two below `size`: the size of the left subtree in a tree of `size` leaves."""
    return 1 << (size - 1).bit_length() - 1


@lru_cache(maxsize=16)
def _blank(size: int, block: bytes, hashing: Hashing) -> _Node:
    """Return the tree of `size` equal blocks, in which equal subtrees are one object."""
    made: dict[int, _Node] = {1: (hashing.leaf(block), block)}

    def tree(size: int) -> _Node:
        if size not in made:
            first = _first(size)
            left, right = tree(first), tree(size - first)
            made[size] = hashing.node(left[0], right[0]), left, right
        return made[size]

    return tree(size)
