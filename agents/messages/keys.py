"""Keys: digital signatures, which a party can make only for itself.

All signatures of a run are derived from one secret, which depends only on the run's seed. A replay therefore has the
same signatures. A machine receives `Keys` that sign only for its own node, and that check the signatures of all
parties. The keys of a traitor sign for all members of its coalition. Real signatures can be checked without a secret.
These simulated keys contain the secret, but no machine reads it.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from hashlib import blake2b
from typing import Any

__all__ = ["Joint", "Keys", "Signature"]

_LENGTH = 8  # bytes; guessing a signature takes about 2**63 attempts, more than any run can make


@dataclass(frozen=True, slots=True)
class Signature:
    """A party's signature. The message contains the signed content separately."""

    signer: int
    tag: bytes

    def __str__(self) -> str:
        return f"s{self.signer}"


@dataclass(frozen=True, slots=True)
class Joint:
    """A threshold signature: it proves that at least `least` of the parties 0..among-1 signed.

    Its length is constant.
    """

    least: int
    among: int
    tag: bytes

    def __str__(self) -> str:
        return f"s>={self.least}"


@dataclass(frozen=True)
class Keys:
    """Keys that sign for some parties and check the signatures of all parties.

    Parameters
    ----------
    owners
        The parties for which these keys sign.
    secret
        The run's secret. Keys accept each other's signatures only if they have the same secret.

    Examples
    --------
    >>> mine, yours = Keys((0,), b"run"), Keys((1,), b"run")
    >>> signature = mine.sign(0, ("attack",))
    >>> yours.verify(signature, ("attack",)), yours.verify(signature, ("retreat",))
    (True, False)
    """

    owners: tuple[int, ...] = ()
    secret: bytes = b""

    def sign(self, signer: int, content: Any) -> Signature:
        """Return a party's signature of some content.

        Two contents count as equal if their `repr` is equal.

        Raises
        ------
        PermissionError
            If these keys do not sign for that party.
        """
        if signer not in self.owners:
            raise PermissionError(f"these keys sign for {self.owners}, not for {signer}")
        return Signature(signer, self._tag(signer, content))

    def verify(self, signature: Any, content: Any) -> bool:
        """Return whether a signature of the content is genuine.

        A threshold signature is genuine if `join` made it.
        """
        if isinstance(signature, Joint):
            return signature.tag == self._tag((signature.least, signature.among), content)
        return isinstance(signature, Signature) and signature.tag == self._tag(signature.signer, content)

    def join(self, signatures: Sequence[Any], content: Any, least: int, among: int) -> Joint | None:
        """Return a threshold signature, or None if fewer than `least` of the parties 0..among-1 signed the content."""
        signers = {
            signature.signer
            for signature in signatures
            if isinstance(signature, Signature) and self.verify(signature, content)
        }
        if sum(0 <= signer < among for signer in signers) < least:
            return None
        return Joint(least, among, self._tag((least, among), content))

    def common(self, name: str) -> int:
        """Return the 64 random bits with this name from the common reference string, which all parties know."""
        return int.from_bytes(self._tag(None, name), "big")

    def _tag(self, signer: Any, content: Any) -> bytes:
        return blake2b(repr((signer, content)).encode(), digest_size=_LENGTH, key=self.secret).digest()

    def __repr__(self) -> str:  # without the secret
        return f"Keys({self.owners})"
