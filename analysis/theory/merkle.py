"""Merkle trees: the length of proofs, and the probability that a false proof is accepted if hashes are truncated.

A tree with n leaves (RFC 6962 [1]_) is a chain of complete subtrees, one for each 1 in the binary digits of n, from the
largest to the smallest. A leaf in the j-th subtree has a path of h + j hashes, where h is the height of this subtree.
In the last subtree, the path is one hash shorter. The first leaf has the longest path, with ceil(log2 n) hashes. The
last leaf has the shortest path.

Assume that hashes are truncated to k bits. A forger changes a leaf and keeps its genuine path. The forgery is accepted
if, on any level with truncated hashes, the forged hash equals the genuine one, because all higher levels are then equal
too. Two hashes are equal with probability 2^-k, so c comparisons accept a forgery with probability 1 - (1 - 2^-k)^c. If
only the root is truncated, c = 1. If all hashes are truncated and the path has d hashes, c = d + 1, and the probability
is about (d + 1) 2^-k.

This probability is an average over random hash functions. Use a new salt in each trial, because the same tree always
has the same few collisions. The formula assumes that the levels are independent. With very few bits, this is wrong: the
same genuine hash, forged hash and sibling often occur again on a higher level. If they gave no collision the first
time, they give none the second time. If all hashes have only 2 bits, fewer forgeries are therefore accepted on long
paths than the formula predicts.

References
----------
.. [1] B. Laurie, A. Langley, E. Kasper, "Certificate Transparency", RFC 6962, 2013, doi:10.17487/RFC6962.
.. [2] P. C. van Oorschot, M. J. Wiener, "Parallel collision search with cryptanalytic applications", Journal of
       Cryptology 12 (1999) 1-28, doi:10.1007/PL00003816: collisions after about 2^(k/2) hashes.
"""

from math import expm1, log1p

from ...core.errors import InputError

__all__ = [
    "collision",
    "consistency_length",
    "false_accept",
    "longest_path",
    "mean_path",
    "path_length",
    "shortest_path",
]


def path_length(index: int, size: int) -> int:
    """Return the number of hashes that prove that a leaf is in a tree.

    To verify a proof of d hashes, d + 1 hashes must be computed.

    Raises
    ------
    InputError
        Unless 0 <= index < size.

    Examples
    --------
    >>> [path_length(index, 7) for index in range(7)]
    [3, 3, 3, 3, 3, 3, 2]
    """
    if not 0 <= index < size:
        raise InputError(f"index={index} must be from 0 to size - 1 = {size - 1}")
    # the leaf is in the subtree of the highest 1 in `size` that `index` does not have
    return _length((index ^ size).bit_length() - 1, size)


def longest_path(size: int) -> int:
    """Return the length of the longest path, ceil(log2 n), which is the path of the first leaf.

    >>> longest_path(100), longest_path(1000)
    (7, 10)
    """
    return path_length(0, size)


def shortest_path(size: int) -> int:
    """Return the length of the shortest path, which is the path of the last leaf.

    >>> shortest_path(100), shortest_path(1000)
    (4, 8)
    """
    return path_length(size - 1, size)


def mean_path(size: int) -> float:
    """Return the mean length of the paths of all leaves.

    Raises
    ------
    InputError
        If there is no leaf.

    Examples
    --------
    >>> mean_path(8), round(mean_path(100), 2)
    (3.0, 6.88)
    """
    if size < 1:
        raise InputError(f"size={size} must be at least 1: an empty tree has no paths")
    heights = range(size.bit_length())
    return sum(_length(height, size) << height for height in heights if size >> height & 1) / size


def consistency_length(old_size: int, size: int) -> int:
    """Return the number of hashes that prove that a tree begins with all leaves of an older tree.

    The proof is the path that the older tree's last complete subtree has in the newer tree. It also contains this
    subtree's own hash, unless the subtree is the whole older tree.

    Raises
    ------
    InputError
        Unless 0 <= old_size <= size.

    Examples
    --------
    >>> [consistency_length(old_size, 8) for old_size in range(9)]
    [0, 3, 2, 4, 1, 4, 3, 4, 0]
    """
    if not 0 <= old_size <= size:
        raise InputError(f"old_size={old_size} must be from 0 to size={size}")
    if old_size in (0, size):
        return 0
    leaves = old_size & -old_size
    return path_length(old_size // leaves - 1, -(-size // leaves)) + (leaves < old_size)


def false_accept(bits: int, compared: int = 1) -> float:
    """Return the probability that a changed leaf with a genuine path is accepted: 1 - (1 - 2^-k)^c.

    Parameters
    ----------
    bits
        Number of bits k that truncated hashes keep.
    compared
        Number c of truncated hashes that are compared. It is 1 if only the root is truncated, and d + 1 if all hashes
        are truncated and the path has d hashes. For T independent attempts, use T times this number.

    Examples
    --------
    >>> round(false_accept(8), 5), round(false_accept(8, compared=7), 5), round(false_accept(4, compared=7), 4)
    (0.00391, 0.02703, 0.3635)
    """
    _check_bits(bits)
    if compared < 0:
        raise InputError(f"compared={compared} must be at least 0")
    return -expm1(compared * log1p(-(2.0**-bits)))


def collision(bits: int, hashes: int) -> float:
    """Return the probability that at least two of T hashes with k bits are equal, except for terms of order T^3 / 4^k.

    It is 1 - exp(-T (T - 1) / 2^(k + 1)). If a server chooses its own blocks, it needs only two blocks with the same
    hash. It finds them after about 2^(k/2) attempts.

    Examples
    --------
    >>> round(collision(16, 2**8), 3), round(collision(16, 2**9), 3)
    (0.392, 0.864)
    """
    _check_bits(bits)
    return -expm1(-hashes * (hashes - 1) / 2 * 2.0**-bits)


def _length(height: int, size: int) -> int:
    """Return the length of the paths in the complete subtree with the given height."""
    is_last = size % (1 << height) == 0
    return height + (size >> height).bit_count() - is_last


def _check_bits(bits: int) -> None:
    if bits < 1:
        raise InputError(f"bits={bits} must be at least 1")
