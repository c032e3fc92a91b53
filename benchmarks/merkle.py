"""Proofs in a Merkle tree of 100,000 leaves, and a growing ledger, compared with pymerkle.

Both programs verify proofs that are already in memory. The time of a verification includes the hash of the leaf.
A growing `Ledger` gets one entry at a time. After each entry, both programs compute the root, a proof and its check.
"""

from collections.abc import Iterator

import numpy as np
from accord import Ledger
from accord.agents.merkle.tree import MerkleTree, verify_inclusion
from pymerkle import InmemoryTree
from pymerkle import verify_inclusion as their_verify
from pymerkle.hasher import MerkleHasher

from ._turns import Work, compare_times

SIZE = 100_000
PROOFS = 200


def measure() -> Iterator[str]:
    leaves = [b"%d" % index for index in range(SIZE)]
    indices = np.random.default_rng(1).integers(SIZE, size=PROOFS).tolist()
    yield from _prove(leaves, indices)
    yield _compare_growing_ledgers(2_000)
    yield _compare_growing_ledgers(20_000)


def _prove(leaves: list[bytes], indices: list[int]) -> Iterator[str]:
    ours, theirs = MerkleTree(leaves), InmemoryTree("sha256")
    theirs.append_entries(leaves)
    root = ours.root()
    assert root == theirs.get_root()
    proofs = [ours.inclusion_proof(index) for index in indices]
    their_proofs = [theirs.prove_inclusion(index + 1) for index in indices]
    claims = list(zip(indices, proofs, strict=True))
    their_claims = list(zip(indices, their_proofs, strict=True))
    hash_leaf = MerkleHasher("sha256").hash_buff

    def verify() -> None:
        for index, proof in claims:
            assert verify_inclusion(root, index, SIZE, leaves[index], proof)

    def verify_theirs() -> None:  # pymerkle raises an error if a proof is false
        for index, proof in their_claims:
            their_verify(hash_leaf(leaves[index]), root, proof, index=index + 1, size=SIZE)

    proving = Work(lambda: [ours.inclusion_proof(index) for index in indices], units=PROOFS)
    their_proving = Work(lambda: [theirs.prove_inclusion(index + 1) for index in indices], units=PROOFS)
    yield compare_times("making a proof", proving, their_proving)
    yield compare_times("verifying a proof", Work(verify, units=PROOFS), Work(verify_theirs, units=PROOFS))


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
