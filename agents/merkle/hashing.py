"""The hashes of a Merkle tree, with separate domains for leaves and nodes as in RFC 6962, section 2.1.

Before hashing, the byte 0x00 is put before the data of a leaf, and 0x01 before the two hashes below a node. A server
can therefore not present a leaf as a node. Hashes can be truncated to a few bits, so that false proofs succeed often
enough to be counted.

References
----------
.. [1] B. Laurie, A. Langley, E. Kasper, "Certificate Transparency", RFC 6962, 2013, doi:10.17487/RFC6962.
"""

import hashlib
from collections.abc import Callable, Iterable, Sequence
from functools import cached_property
from typing import Any, Literal

from pydantic import Field, model_validator

from ...core.errors import InputError
from ...core.parameters import Parameters

__all__ = ["Digest", "Hashing"]

Digest = Literal["sha256", "sha384", "sha512", "sha3_256", "sha3_512", "blake2b", "blake2s"]
"""Hash functions, by their names in hashlib."""


class Hashing(Parameters):
    """A hash function with separate domains for leaves and nodes, as in RFC 6962.

    The hashes can be truncated.

    Examples
    --------
    >>> Hashing().leaf(b"").hex()
    '6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d'
    >>> Hashing(bits=12).leaf(b"").hex()
    '6e30'
    """

    name: Digest = Field("sha256", description="name of the hash function in hashlib")
    bits: int | None = Field(
        None, ge=1, description="number of bits to which hashes are truncated; None: no truncation"
    )
    salt: int | None = Field(
        None,
        ge=0,
        lt=2**64,
        description="number put before all hashed data, so that each salt gives a different hash function; "
        "None: no salt, as in RFC 6962",
    )

    @model_validator(mode="after")
    def _check_bits(self) -> Hashing:
        full_bits = 8 * hashlib.new(self.name).digest_size
        if self.bits is not None and self.bits > full_bits:
            raise InputError(
                f"bits={self.bits}: {self.name} has {full_bits} bits", f"use bits <= {full_bits}"
            )
        return self

    @cached_property
    def size(self) -> int:
        """Length of a hash in bytes.

        If truncation ends within a byte, the rest of this byte is zero.
        """
        if self.bits is None:
            return hashlib.new(self.name).digest_size
        return (self.bits + 7) // 8  # rounded up

    @cached_property
    def new_leaf(self) -> Callable[[], Any]:
        """A function that returns a new hashlib object.

        Pass the data of a leaf to the object's method `update`.
        """
        return self._build_hash_factory(b"\x00")

    @cached_property
    def new_node(self) -> Callable[[], Any]:
        """A function that returns a new hashlib object.

        Pass the two hashes below a node to the object's method `update`.
        """
        return self._build_hash_factory(b"\x01")

    def empty(self) -> bytes:
        """Return the hash of a tree without leaves, which is the hash of the empty string."""
        new_hash = self._build_hash_factory(b"")
        return self.cut(new_hash().digest())

    def leaf(self, data: bytes) -> bytes:
        """Return the hash of a leaf: H(0x00 || data)."""
        leaf = self.new_leaf()
        leaf.update(data)
        digest: bytes = leaf.digest()
        return digest if self.bits is None else self.cut(digest)

    def node(self, left: bytes, right: bytes) -> bytes:
        """Return the hash of a node from the hashes of its two children: H(0x01 || left || right)."""
        node = self.new_node()
        node.update(left + right)
        digest: bytes = node.digest()
        return digest if self.bits is None else self.cut(digest)

    def leaves(self, entries: Iterable[bytes]) -> list[bytes]:
        """Return the hash of each leaf."""
        new_leaf = self.new_leaf
        digests = []
        for data in entries:
            leaf = new_leaf()
            leaf.update(data)
            digests.append(leaf.digest())
        return self._cut_digests(digests)

    def nodes(self, level: Sequence[bytes]) -> list[bytes]:
        """Return the hash of the parent of each pair of nodes on a level.

        A last node without a partner is ignored.
        """
        new_node = self.new_node
        digests = []
        children = iter(level)
        # Both arguments are the same iterator, so each turn takes the next two nodes.
        for left, right in zip(children, children, strict=False):
            node = new_node()
            node.update(left + right)
            digests.append(node.digest())
        return self._cut_digests(digests)

    def cut(self, digest: bytes) -> bytes:
        """Return a digest truncated to its first `bits` bits.

        >>> Hashing(bits=4).cut(bytes.fromhex("abcd")).hex()
        'a0'
        """
        if self.bits is None:
            return digest
        prefix = digest[: self.size]
        spare_bits = -self.bits % 8  # the bits of the last byte that are beyond `bits`
        if not spare_bits:
            return prefix
        last_byte = (prefix[-1] >> spare_bits) << spare_bits  # sets these bits to zero
        return prefix[:-1] + bytes((last_byte,))

    def made(self, values: Any, length: int) -> bool:
        """Return whether `values`, of any type, is a tuple or list of `length` possible hashes of this function."""
        if type(values) not in (tuple, list) or len(values) != length:
            return False
        size = self.size
        for value in values:
            if type(value) is not bytes or len(value) != size:
                return False
        return self.bits is None or all(value == self.cut(value) for value in values)

    def _cut_digests(self, digests: list[bytes]) -> list[bytes]:
        return digests if self.bits is None else list(map(self.cut, digests))

    def _build_hash_factory(self, prefix: bytes) -> Callable[[], Any]:
        """Return a function that returns a new hashlib object, which has already hashed the salt and the prefix."""
        salt = b"" if self.salt is None else self.salt.to_bytes(8, "big")
        return hashlib.new(self.name, salt + prefix).copy  # faster than a new hash object each time

    # hashlib objects support neither pickling nor deep copies
    def __reduce__(self) -> tuple[Any, ...]:
        return type(self), (self.name, self.bits, self.salt)

    def __deepcopy__(self, memo: Any = None) -> Hashing:
        return self
