"""Proofs in a Merkle tree of 100,000 leaves, and a growing ledger, compared with pymerkle.

Both programs verify proofs that are already in memory. The time of a verification includes the hash of the leaf.
A growing `Ledger` gets one entry at a time. After each entry, both programs compute the root, a proof and its check.
"""

from collections.abc import Iterator
from functools import cache
from typing import Any

import numpy as np
from accord import Ledger
from accord.agents.merkle.tree import MerkleTree, verify_inclusion
from pymerkle import InmemoryTree
from pymerkle import verify_inclusion as their_verify
from pymerkle.hasher import MerkleHasher

from ._turns import Work, compare_times

SIZE = 100_000
PROOFS = 200
LEAVES = [b"%d" % index for index in range(SIZE)]
INDICES = np.random.default_rng(1).integers(SIZE, size=PROOFS).tolist()


def measure() -> Iterator[str]:
    yield from _compare_proofs()
    yield _compare_growing_ledgers(2_000)
    yield _compare_growing_ledgers(20_000)


@cache
def _build_their_tree() -> InmemoryTree:
    """Return pymerkle's tree. It cannot be pickled, so each process builds its own."""
    tree = InmemoryTree("sha256")
    tree.append_entries(LEAVES)
    return tree


def _make_their_proofs(tree: InmemoryTree) -> list[Any]:
    return [tree.prove_inclusion(index + 1) for index in INDICES]


def _compare_proofs() -> Iterator[str]:
    tree = MerkleTree(LEAVES)
    root = tree.root()
    assert root == _build_their_tree().get_root()
    hash_leaf = MerkleHasher("sha256").hash_buff

    def make_proofs() -> list[Any]:
        return [tree.inclusion_proof(index) for index in INDICES]

    def verify_proofs(proofs: list[Any]) -> None:
        for index, proof in zip(INDICES, proofs, strict=True):
            assert verify_inclusion(root, index, SIZE, LEAVES[index], proof)

    def verify_their_proofs(proofs: list[Any]) -> None:  # pymerkle raises an error if a proof is false
        for index, proof in zip(INDICES, proofs, strict=True):
            their_verify(hash_leaf(LEAVES[index]), root, proof, index=index + 1, size=SIZE)

    theirs = Work(_make_their_proofs, _build_their_tree, units=PROOFS)
    yield compare_times("making a proof", Work(make_proofs, units=PROOFS), theirs)

    theirs = Work(verify_their_proofs, lambda: _make_their_proofs(_build_their_tree()), units=PROOFS)
    yield compare_times("verifying a proof", Work(verify_proofs, make_proofs, units=PROOFS), theirs)


def _compare_growing_ledgers(size: int) -> str:
    hash_leaf = MerkleHasher("sha256").hash_buff

    def grow_ledger() -> bytes:
        ledger = Ledger()
        for entry in range(size):
            ledger.append(entry)
            assert Ledger.check(ledger.root, entry, entry, ledger.proof(entry))
        return ledger.root[0]

    def grow_their_tree() -> bytes:
        tree = InmemoryTree("sha256")
        for entry in range(size):
            leaf = b"%d" % entry
            tree.append_entry(leaf)
            proof = tree.prove_inclusion(entry + 1)
            their_verify(hash_leaf(leaf), tree.get_root(), proof, index=entry + 1, size=entry + 1)
        return tree.get_root()

    assert grow_ledger() == grow_their_tree()
    return compare_times(f"a ledger that grows to {size:,} entries", Work(grow_ledger), Work(grow_their_tree))
