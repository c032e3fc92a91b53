"""Merkle proofs with all their data: they can be written as JSON, and they say why a verification fails.

The JSON objects have the fields of Certificate Transparency [1]_, with hashes in Base64. A proof contains neither the
root hash nor the hash function. A verifier must know both from a source that it trusts.

References
----------
.. [1] B. Laurie, A. Langley, E. Kasper, "Certificate Transparency", RFC 6962, 2013, doi:10.17487/RFC6962, sections 4.4
       and 4.5.
"""

import json
from base64 import b64decode, b64encode
from collections.abc import Sequence
from dataclasses import dataclass, fields
from typing import Any, Self

from ...core.errors import InputError
from .hashing import Hashing
from .tree import (
    consistency_proof_length,
    inclusion_proof_length,
    root_from_inclusion_proof,
    verify_consistency,
    verify_inclusion,
)

__all__ = ["ConsistencyProof", "InclusionProof"]

_RFC_6962 = Hashing()  # the default hash function, which is that of Certificate Transparency


def _is_list_of_bytes(hashes: object) -> bool:
    return isinstance(hashes, Sequence) and all(isinstance(digest, bytes | bytearray) for digest in hashes)


class _Proof:
    """The base of dataclasses whose fields are two numbers, and then the path, which is a list of hashes."""

    def __post_init__(self) -> None:
        *number_fields, path_field = (field.name for field in fields(self))  # type: ignore[arg-type]
        for name in number_fields:
            value = getattr(self, name)
            if type(value) is not int or not 0 <= value < 2**64:
                raise InputError(
                    f"{name} must be an integer from 0 to 2^64 - 1", "use the numbers of the tree"
                )
        hashes = getattr(self, path_field)
        if not _is_list_of_bytes(hashes):
            raise InputError(
                f"{path_field} must be a list of hashes as bytes", "use the result of the tree's method"
            )
        # The dataclass is frozen, so a plain assignment would fail.
        object.__setattr__(self, path_field, tuple(map(bytes, hashes)))

    def to_json(self) -> str:
        """Return the proof as a JSON object."""
        *number_fields, path_field = (field.name for field in fields(self))  # type: ignore[arg-type]
        content = {name: getattr(self, name) for name in number_fields}
        content[path_field] = [b64encode(digest).decode() for digest in getattr(self, path_field)]
        return json.dumps(content)

    @classmethod
    def from_json(cls, text: str | bytes) -> Self:
        """Return the proof that a JSON object describes. Additional fields of the object are ignored.

        Raises
        ------
        InputError
            If the text is not such an object.
        """
        names = [field.name for field in fields(cls)]  # type: ignore[arg-type]
        proof_class: Any = cls
        try:
            content = json.loads(text)
            *numbers, path = (content[name] for name in names)
            proof: Self = proof_class(*numbers, tuple(b64decode(digest, validate=True) for digest in path))
        except InputError:
            raise
        except (KeyError, TypeError, ValueError, RecursionError) as error:
            raise InputError(
                f"the text is not a proof in JSON ({type(error).__name__}: {error}); it must be an object with the "
                f"fields {', '.join(names)}, and hashes must be in Base64"
            ) from None
        return proof


@dataclass(frozen=True)
class InclusionProof(_Proof):
    """The proof that a tree has a leaf at an index.

    Parameters
    ----------
    leaf_index
        The position of the leaf, from 0.
    tree_size
        The number of leaves in the tree.
    audit_path
        The sibling hashes on the path to the root, from the leaf upwards, as `MerkleTree.inclusion_proof` or
        `Disk.proof` returns them.

    Examples
    --------
    >>> from accord.agents import MerkleTree
    >>> tree = MerkleTree([b"a", b"b", b"c"])
    >>> proof = InclusionProof(2, 3, tree.inclusion_proof(2))
    >>> proof.to_json()
    '{"leaf_index": 2, "tree_size": 3, "audit_path": ["sTeYX/SE+2ANuTEHx3sDZcgNePW0Kd7Q/Zc2HQd5mes="]}'
    >>> InclusionProof.from_json(proof.to_json()).failure(tree.root(), b"c")
    ''
    >>> InclusionProof(1, 3, tree.inclusion_proof(2)).failure(tree.root(), b"c")
    'the path has the length 1, and needs the length 2'
    """

    leaf_index: int
    tree_size: int
    audit_path: tuple[bytes, ...]

    def failure(self, root: Any, leaf: Any, hashing: Hashing = _RFC_6962) -> str:
        """Return the reason why the proof does not show that the tree with this root has this leaf; empty if it does.

        The function never raises an error.
        """
        index, size, path = self.leaf_index, self.tree_size, self.audit_path
        if verify_inclusion(root, index, size, leaf, path, hashing):
            return ""
        if not _is_hash(root, hashing):
            return f"the root is not a hash of {hashing.size} bytes"
        if type(leaf) is not bytes:
            return f"the leaf must be bytes, not {type(leaf).__name__}"
        if index >= size:
            return f"a tree with {size} leaves has no leaf {index}"
        computed_root = root_from_inclusion_proof(index, size, leaf, path, hashing)
        if computed_root is None:  # the path has the wrong length, or a malformed hash
            return _describe_path_fault(path, inclusion_proof_length(index, size), hashing)
        return f"leaf and path lead to the root {computed_root.hex()}, not to {root.hex()}"


@dataclass(frozen=True)
class ConsistencyProof(_Proof):
    """The proof that a tree begins with all leaves of an older tree.

    Parameters
    ----------
    first, second
        The numbers of leaves in the older and in the newer tree.
    consistency
        The hashes that `MerkleTree.consistency_proof` returns.
    """

    first: int
    second: int
    consistency: tuple[bytes, ...]

    def failure(self, first_root: Any, second_root: Any, hashing: Hashing = _RFC_6962) -> str:
        """Return the reason why the proof does not show that the newer tree extends the older one; empty if it does.

        The function never raises an error.
        """
        first_size, second_size, path = self.first, self.second, self.consistency
        if verify_consistency(first_root, second_root, first_size, second_size, path, hashing):
            return ""
        for name, root in (("first", first_root), ("second", second_root)):
            if not _is_hash(root, hashing):
                return f"the {name} root is not a hash of {hashing.size} bytes"
        if first_size > second_size:
            return f"the first tree has {first_size} leaves, and the second tree only {second_size}"
        if first_size == 0 and first_root != hashing.empty():
            return "the first root is not the hash of an empty tree"
        if first_size == second_size and first_root != second_root:
            return f"both trees have {first_size} leaves, but their roots differ"
        path_fault = _describe_path_fault(path, consistency_proof_length(first_size, second_size), hashing)
        if path_fault:
            return path_fault
        return "the path does not lead to both roots, so the second tree does not extend the first one"


def _is_hash(value: object, hashing: Hashing) -> bool:
    """Return whether a value of any type has the form of a hash of this function."""
    # `made` tests whether a list has this length, and only values that the function can have produced.
    return hashing.made([value], length=1)


def _describe_path_fault(path: Sequence[bytes], length: int, hashing: Hashing) -> str:
    """Return what is wrong with the form of a path; empty if it has this length, and well-formed hashes."""
    if len(path) != length:
        return f"the path has the length {len(path)}, and needs the length {length}"
    malformed = [index for index, digest in enumerate(path) if not _is_hash(digest, hashing)]
    return f"hash {malformed[0]} of the path is not a hash of {hashing.size} bytes" if malformed else ""
