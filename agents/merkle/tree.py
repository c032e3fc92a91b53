"""Merkle trees of RFC 6962: a hash of a list, and short proofs that the list has an entry or extends an older list.

The hash of a list of n > 1 leaves is the hash of a node with two subtrees (MTH, section 2.1). The left subtree has the
first k leaves, where k is the greatest power of two below n, and the right subtree has the rest. An *inclusion proof*
is the list of the sibling hashes on the path from a leaf to the root (PATH, section 2.1.1). A *consistency proof* shows
that the m leaves of an older tree are the first m leaves of a newer tree (PROOF, section 2.1.2). Both kinds of
proof have O(log n) hashes.

A verifier needs the root *and* the size of the tree, because the root and the proof do not show the number of leaves.
If trees of two sizes have the same shape on the path to a leaf, `verify_inclusion` accepts the same root and proof with
either size.

References
----------
.. [1] B. Laurie, A. Langley, E. Kasper, "Certificate Transparency", RFC 6962, 2013, doi:10.17487/RFC6962.
.. [2] B. Laurie, E. Messeri, R. Stradling, "Certificate Transparency Version 2.0", RFC 9162, 2021,
       doi:10.17487/RFC9162, section 2.1: how proofs are verified.
.. [3] R. C. Merkle, "A digital signature based on a conventional encryption function", CRYPTO 1987, LNCS 293 (1988)
       369-378, doi:10.1007/3-540-48184-2_32.
"""

from collections.abc import Iterable, Sequence
from itertools import pairwise
from typing import Any

from ...core.errors import InputError
from .hashing import Hashing

__all__ = [
    "MerkleTree",
    "consistency_proof_length",
    "inclusion_proof_length",
    "root_from_inclusion_proof",
    "verify_consistency",
    "verify_inclusion",
    "way_to_root",
]

_RFC_6962 = Hashing()
# a tree's size is a uint64 (RFC 6962, section 3.5), so larger numbers are rejected at once
_LARGEST = 2**64 - 1


class MerkleTree:
    """A Merkle tree that can grow at its end, and whose leaves can be replaced.

    The tree stores the hashes of all complete subtrees, by level. Each node is hashed once, so appending needs on
    average less than two hashes for each leaf. The few incomplete subtrees are on the right edge. They are computed
    when they are needed. The tree does not store the data of the leaves.

    Parameters
    ----------
    entries
        The first leaves.
    hashing
        The hash function.

    Examples
    --------
    >>> tree = MerkleTree([b"a", b"b", b"c"])
    >>> proof = tree.inclusion_proof(2)
    >>> verify_inclusion(tree.root(), 2, 3, b"c", proof), verify_inclusion(tree.root(), 2, 3, b"C", proof)
    (True, False)
    >>> tree.append(b"d")
    3
    >>> verify_consistency(tree.root(3), tree.root(), 3, 4, tree.consistency_proof(3))
    True
    """

    def __init__(self, entries: Iterable[bytes] = (), hashing: Hashing = _RFC_6962) -> None:
        self.hashing = hashing
        # entry i of level h is the hash of the 2**h leaves that begin with leaf i * 2**h
        self._levels: list[list[bytes]] = [[]]
        # a cache: the last size for which `_edge` was called, and its result
        self._edge_of: tuple[int, list[bytes]] = (0, [])
        self.extend(entries)

    def __len__(self) -> int:
        return len(self._levels[0])

    def append(self, data: bytes) -> int:
        """Add a leaf at the end, and return its index.

        Raises
        ------
        InputError
            If the leaf is not bytes. The tree is then unchanged.
        """
        levels, node = self._levels, self.hashing.node
        digest = self._hashed([data])[0]
        last = index = len(self)
        height = 0
        levels[0].append(digest)
        while index & 1:
            digest = node(levels[height][-2], digest)
            height += 1
            if height == len(levels):
                levels.append([])
            levels[height].append(digest)
            index >>= 1
        return last

    def extend(self, entries: Iterable[bytes]) -> None:
        """Add leaves at the end.

        This is faster than a call of `append` for each leaf.

        Raises
        ------
        InputError
            If a leaf is not bytes. The tree is then unchanged.
        """
        levels = self._levels
        levels[0] += self._hashed(entries)
        height = 0
        while len(levels[height]) > 1:
            if height + 1 == len(levels):
                levels.append([])
            above = levels[height + 1]
            if len(above) == len(levels[height]) // 2:  # no new pair, so the higher levels are complete, too
                break
            above += self.hashing.nodes(levels[height][2 * len(above) :])
            height += 1

    def replace(self, index: int, data: bytes) -> None:
        """Replace a leaf.

        This computes at most log2(size) + 1 hashes. Earlier trees with fewer leaves also change if they contain this
        leaf. Their old roots and proofs are then no longer valid.

        Raises
        ------
        InputError
            If the tree has no leaf at this index, or the new leaf is not bytes. The tree is then unchanged.
        """
        self._check("index", index, len(self) - 1)
        digest, node = self._hashed([data])[0], self.hashing.node
        self._edge_of = (0, [])
        for level, above in pairwise([*self._levels, []]):
            level[index] = digest
            index >>= 1
            if index >= len(above):  # the nodes above are incomplete, and not stored
                break
            digest = node(level[2 * index], level[2 * index + 1])

    def root(self, size: int | None = None) -> bytes:
        """Return the hash of the first `size` leaves (MTH), or of all leaves if no size is given.

        Raises
        ------
        InputError
            If the tree has fewer than `size` leaves.
        """
        size = self._size(size)
        return self._edge(size)[-1] if size else self.hashing.empty()

    def inclusion_proof(self, index: int, size: int | None = None) -> tuple[bytes, ...]:
        """Return the proof that a leaf is in the tree of the first `size` leaves (PATH), from the leaf upwards.

        Raises
        ------
        InputError
            If `index` is not less than `size`, or the tree has fewer than `size` leaves.
        """
        size = self._size(size)
        self._check("index", index, size - 1)
        return tuple(self._siblings(index, 0, size))

    def consistency_proof(self, old_size: int, size: int | None = None) -> tuple[bytes, ...]:
        """Return the proof that the tree of the first `size` leaves begins with the leaves of an older tree (PROOF).

        The older tree consists of the first `old_size` leaves. The proof is empty if `old_size` is 0 or equals `size`.

        Raises
        ------
        InputError
            If `old_size` is greater than `size`, or the tree has fewer than `size` leaves.
        """
        size = self._size(size)
        self._check("old_size", old_size, size)
        if old_size in (0, size):
            return ()
        height, index = _last_complete(old_size)
        # if index is 0, this hash is the old root, which the verifier already has
        known = [self._levels[height][index]] if index else []
        return (*known, *self._siblings(index, height, size))

    def _siblings(self, index: int, height: int, size: int) -> list[bytes]:
        """Return the sibling hashes on the path from a complete subtree to the root of the first `size` leaves."""
        levels, edge = self._levels, self._edge(size)
        last = size - 1 >> height
        path = []
        while last:
            if index & 1:
                path.append(levels[height][index - 1])
            elif index + 1 < last:
                path.append(levels[height][index + 1])
            elif index < last:
                path.append(edge[height])
            index >>= 1
            last >>= 1
            height += 1
        return path

    def _edge(self, size: int) -> list[bytes]:
        """Return the last hash of each level in the tree of the first `size` leaves, up to the root.

        `size` is at least 1.
        """
        if self._edge_of[0] != size:
            levels, node = self._levels, self.hashing.node
            index, height = size - 1, 0
            edge = [digest := levels[0][index]]
            while index:
                odd = index & 1
                index >>= 1
                height += 1
                if index + 1 << height <= size:
                    digest = levels[height][index]
                elif odd:
                    digest = node(levels[height - 1][2 * index], digest)
                edge.append(digest)
            self._edge_of = (size, edge)
        return self._edge_of[1]

    def _hashed(self, entries: Iterable[bytes]) -> list[bytes]:
        try:
            return self.hashing.leaves(entries)
        except TypeError as error:
            raise InputError(f"a leaf must be bytes ({error})", "encode it first") from None

    def _size(self, size: int | None) -> int:
        if size is None:
            return len(self)
        self._check("size", size, len(self))
        return size

    def _check(self, name: str, value: int, largest: int) -> None:
        if largest < 0:
            raise InputError(f"{name}={value}: a tree of size 0 has no leaves", "use a larger tree")
        if not 0 <= value <= largest:
            raise InputError(
                f"{name}={value} must be from 0 to {largest}; the whole tree has {len(self)} leaves"
            )


def verify_inclusion(
    root: Any, index: Any, size: Any, leaf: Any, path: Any, hashing: Hashing = _RFC_6962
) -> bool:
    """Return whether a path proves that a tree has a leaf at an index.

    The function never raises an error. It returns False if an argument has the wrong type or length, or is out of
    range. The types must be exactly bytes, int, tuple or list, so numpy's integers are also refused. The function
    computes one hash for the leaf and one for each hash of the path.

    Parameters
    ----------
    root, size
        The tree's root hash and its number of leaves. Both must come from a trusted source.
    index
        The position of the leaf, from 0.
    leaf
        The data that the leaf should have.
    path
        The inclusion proof.
    hashing
        The hash function.
    """
    return type(root) is bytes and root == root_from_inclusion_proof(index, size, leaf, path, hashing)


def root_from_inclusion_proof(
    index: Any, size: Any, leaf: Any, path: Any, hashing: Hashing = _RFC_6962
) -> bytes | None:
    """Return the root hash computed from a leaf and its inclusion proof, or None if an argument is invalid.

    The function never raises an error. `verify_inclusion` compares its result with a trusted root.
    """
    if not (type(index) is type(size) is int and 0 <= index < size <= _LARGEST and type(leaf) is bytes):
        return None
    length, turns = _turns(index, size)
    if not hashing.made(path, length):
        return None
    return _climb_to_root(hashing.leaf(leaf), turns, path, hashing)


def way_to_root(
    index: Any, size: Any, leaf: Any, path: Any, hashing: Hashing = _RFC_6962
) -> tuple[list[bytes], list[bool]] | None:
    """Return the hashes from a leaf up to the root, and whether each hash of the inclusion proof is on the left.

    The function never raises an error. It returns None if an argument is invalid. The last computed hash is the result
    of `root_from_inclusion_proof`.
    """
    if root_from_inclusion_proof(index, size, leaf, path, hashing) is None:
        return None
    length, turns = _turns(index, size)
    lefts = [bool(turns >> height & 1) for height in range(length)]
    way = [hashing.leaf(leaf)]
    for sibling, is_left in zip(path, lefts, strict=True):
        way.append(hashing.node(sibling, way[-1]) if is_left else hashing.node(way[-1], sibling))
    return way, lefts


def verify_consistency(
    old_root: Any, root: Any, old_size: Any, size: Any, path: Any, hashing: Hashing = _RFC_6962
) -> bool:
    """Return whether a path proves that a tree begins with all leaves of an older tree.

    Like `verify_inclusion`, the function never raises an error. If the older tree is empty, the result says nothing
    about the newer tree, because every tree begins with the empty tree.

    Parameters
    ----------
    old_root, old_size
        The older tree's root hash and its number of leaves. Both must come from a trusted source.
    root, size
        The newer tree's root hash and its number of leaves.
    path
        The consistency proof.
    hashing
        The hash function.
    """
    if not (type(old_size) is type(size) is int and 0 <= old_size <= size <= _LARGEST):
        return False
    if not hashing.made((old_root, root), 2):
        return False
    if (old_size == 0 and old_root != hashing.empty()) or (old_size == size and old_root != root):
        return False
    if old_size in (0, size):
        return hashing.made(path, 0)
    height, index = _last_complete(old_size)
    length, turns = _turns(index, (size - 1 >> height) + 1)
    if not hashing.made(path, length + (index > 0)):
        return False
    start, *siblings = path if index else (old_root, *path)
    # siblings on the left are in both trees; siblings on the right were added later
    older = [digest for step, digest in enumerate(siblings) if turns >> step & 1]
    older_root = _climb_to_root(start, -1, older, hashing)
    newer_root = _climb_to_root(start, turns, siblings, hashing)
    return (older_root, newer_root) == (old_root, root)


def inclusion_proof_length(index: int, size: int) -> int:
    """Return the number of hashes in the inclusion proof of a leaf."""
    return _turns(index, size)[0]


def consistency_proof_length(old_size: int, size: int) -> int:
    """Return the number of hashes in the consistency proof of two trees. The older tree is not larger."""
    if old_size in (0, size):
        return 0
    height, index = _last_complete(old_size)
    return _turns(index, (size - 1 >> height) + 1)[0] + (index > 0)


def _last_complete(size: int) -> tuple[int, int]:
    """Return the height and index of the last complete subtree of the first `size` leaves. The size is at least 1."""
    height = (size & -size).bit_length() - 1
    return height, (size >> height) - 1


def _turns(index: int, size: int) -> tuple[int, int]:
    """Return the number of hashes in a leaf's path, and their sides as bits.

    Bit k is 1 if hash k of the path, counted from the leaf, is on the left.
    """
    below = (index ^ (size - 1)).bit_length()
    # above this level the path is on the right edge, so all siblings are on the left
    above = (index >> below).bit_count()
    sides_below = index & ((1 << below) - 1)
    sides_above = ((1 << above) - 1) << below
    return below + above, sides_above | sides_below


def _climb_to_root(digest: bytes, turns: int, path: Sequence[bytes], hashing: Hashing) -> bytes:
    """Return the root above a complete subtree, computed from the sibling hashes on the path."""
    new, cut = hashing.new_node, hashing.bits is not None
    for sibling in path:
        node = new()
        node.update(sibling + digest if turns & 1 else digest + sibling)
        digest = node.digest()
        if cut:
            digest = hashing.cut(digest)
        turns >>= 1
    return digest
