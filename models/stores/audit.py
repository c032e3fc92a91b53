"""Audit: the check of a claim about a leaf of a Merkle tree, by a party that stores only the root hash."""

from dataclasses import dataclass
from functools import cached_property
from typing import Any

from ...agents.merkle.hashing import Hashing
from ...agents.merkle.proofs import InclusionProof
from ...agents.merkle.tree import way_to_root

__all__ = ["Audit"]


@dataclass(frozen=True)
class Audit:
    """A claim about a leaf, its proof, and the result of the check.

    Parameters
    ----------
    time
        Time of the check, in rounds.
    verifier, prover
        The party that checked the claim, and the party that made it.
    index, size
        The leaf's index, and the number of leaves in the tree.
    leaf
        The claimed content of the leaf; None if the claimed value does not fit into a leaf.
    path
        The sibling hashes on the way to the root, from the leaf upwards, as they were received.
    root
        The root hash that the verifier stores. The path of a true claim leads to it.
    hashing
        The hash functions for leaves and nodes.
    compared
        The hash function whose `cut` truncates a root hash before it is stored or compared.
    believed
        Whether the verifier accepted the claim.
    old
        Whether the claim names an earlier version of the tree.
    told
        The claim as text.

    Examples
    --------
    >>> from accord.models import Disks
    >>> model = Disks(traitors=4, conduct="corrupting", rng=1).run()
    >>> lie = next(audit for audit in model.audits() if not audit.believed)
    >>> lie.told, lie.computed == lie.root, lie.why
    ('block 61 = 1', False, 'leads to another root')
    """

    time: float
    verifier: int
    prover: int
    index: int
    size: int
    leaf: bytes | None
    path: Any
    root: bytes
    hashing: Hashing
    compared: Hashing
    believed: bool
    old: bool
    told: str

    @property
    def proof(self) -> InclusionProof:
        """The proof as an object that can be written as JSON. A path that contains no hashes raises an InputError."""
        return InclusionProof(self.index, self.size, self.path)

    @cached_property
    def way(self) -> list[bytes]:
        """The hashes computed from leaf and path, leaf first; empty if leaf or path does not fit the tree."""
        return self._found[0] if self._found else []

    @cached_property
    def lefts(self) -> list[bool]:
        """For each hash of the path, whether it is a left sibling."""
        return self._found[1] if self._found else []

    @property
    def computed(self) -> bytes | None:
        """The computed root hash, truncated like the stored one; None if leaf or path does not fit the tree."""
        return self.compared.cut(self.way[-1]) if self.way else None

    @property
    def why(self) -> str:
        """The reason why the claim was accepted or rejected."""
        if not self.way:
            return "does not fit this tree"
        if self.believed:
            return "leads to the root"
        return "leads to another root, and names an earlier version" if self.old else "leads to another root"

    @cached_property
    def _found(self) -> tuple[list[bytes], list[bool]] | None:
        return way_to_root(self.index, self.size, self.leaf, self.path, self.hashing)
