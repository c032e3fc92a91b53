"""Proofs as JSON, and the reasons why they fail."""

import json
import re
from base64 import b64encode
from typing import Any

import pytest
from accord.agents import ConsistencyProof, InclusionProof, MerkleTree
from accord.agents.merkle.hashing import Hashing
from accord.core.errors import InputError
from accord.models import Disks

pytestmark = pytest.mark.quick

LEAVES = [b"a", b"b", b"c", b"d", b"e"]
TREE = MerkleTree(LEAVES)
SHORT = Hashing(bits=12)


def inclusion(index: int = 1, size: int = 5, path: Any = None) -> InclusionProof:
    return InclusionProof(index, size, TREE.inclusion_proof(1) if path is None else path)


def test_the_fields_are_those_of_certificate_transparency() -> None:
    path = [b64encode(each).decode() for each in TREE.inclusion_proof(1)]
    assert json.loads(inclusion().to_json()) == {"leaf_index": 1, "tree_size": 5, "audit_path": path}
    proof = ConsistencyProof(3, 5, TREE.consistency_proof(3))
    assert list(json.loads(proof.to_json())) == ["first", "second", "consistency"]


def test_every_proof_is_read_again_and_holds() -> None:
    for size in range(1, 6):
        for index in range(size):
            proof = InclusionProof(index, size, TREE.inclusion_proof(index, size))
            assert InclusionProof.from_json(proof.to_json()) == proof
            assert proof.failure(TREE.root(size), LEAVES[index]) == ""
        for first in range(size + 1):
            older = ConsistencyProof(first, size, TREE.consistency_proof(first, size))
            assert ConsistencyProof.from_json(older.to_json()) == older
            assert older.failure(TREE.root(first), TREE.root(size)) == ""


@pytest.mark.parametrize(
    ("proof", "root", "leaf", "reason"),
    [
        (
            inclusion(),
            TREE.root(),
            b"x",
            r"leaf and path lead to the root \w{64}, not to " + TREE.root().hex(),
        ),
        (inclusion(), TREE.root().hex(), b"b", "the root is not a hash of 32 bytes"),
        (inclusion(), TREE.root(), "b", "the leaf must be bytes, not str"),
        (inclusion(5), TREE.root(), b"b", "a tree with 5 leaves has no leaf 5"),
        (inclusion(4), TREE.root(), b"b", "the path has the length 3, and needs the length 1"),
        (
            inclusion(path=[b"short", *TREE.inclusion_proof(1)[1:]]),
            TREE.root(),
            b"b",
            "hash 0 of the path is not a hash of 32 bytes",
        ),
    ],
)
def test_a_failed_inclusion_has_a_reason(proof: InclusionProof, root: Any, leaf: Any, reason: str) -> None:
    assert re.fullmatch(reason, proof.failure(root, leaf))


@pytest.mark.parametrize(
    ("first", "second", "path", "roots", "reason"),
    [
        (
            3,
            5,
            TREE.consistency_proof(3),
            (TREE.root(2), TREE.root()),
            "the path does not lead to both roots",
        ),
        (
            3,
            5,
            TREE.consistency_proof(2),
            (TREE.root(3), TREE.root()),
            "the path has the length 2, and needs",
        ),
        (5, 3, (), (TREE.root(), TREE.root(3)), "the first tree has 5 leaves, and the second tree only 3"),
        (0, 5, (), (TREE.root(1), TREE.root()), "the first root is not the hash of an empty tree"),
        (5, 5, (), (TREE.root(1), TREE.root()), "both trees have 5 leaves, but their roots differ"),
        (3, 5, (), (TREE.root(3), None), "the second root is not a hash of 32 bytes"),
    ],
)
def test_a_failed_consistency_has_a_reason(
    first: int, second: int, path: Any, roots: Any, reason: str
) -> None:
    assert ConsistencyProof(first, second, path).failure(*roots).startswith(reason)


def test_truncated_hashes() -> None:
    tree = MerkleTree(LEAVES, SHORT)
    proof = InclusionProof(2, 5, tree.inclusion_proof(2))
    assert proof.failure(tree.root(), b"c", SHORT) == ""
    assert proof.failure(tree.root(), b"c") == "the root is not a hash of 32 bytes"


def test_a_path_is_copied() -> None:
    path = [bytearray(each) for each in TREE.inclusion_proof(1)]
    proof = inclusion(path=path)
    path[0][0] ^= 1
    assert proof == inclusion()


@pytest.mark.parametrize(
    "text",
    ["", "[]", "{}", "[" * 100_000, '{"leaf_index": 1, "tree_size": 5, "audit_path": ["?"]}',
     '{"leaf_index": 1, "tree_size": 5, "audit_path": 3}', '{"leaf_index": -1, "tree_size": 5, "audit_path": []}'],
)  # fmt: skip
def test_other_texts_are_refused(text: str) -> None:
    with pytest.raises(InputError, match=r"not a proof in JSON|must be an integer"):
        InclusionProof.from_json(text)


def test_the_proofs_of_a_run_can_be_saved() -> None:
    model = Disks(traitors=4, conduct="corrupting", commands=3, rng=1).run()
    for audit in model.audits():
        proof = InclusionProof.from_json(audit.proof.to_json())
        assert (proof.failure(audit.root, audit.leaf) == "") == audit.believed
