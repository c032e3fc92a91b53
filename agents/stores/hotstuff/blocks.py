"""The blocks, certificates and messages of HotStuff.

A block contains requests, and the certificate of its parent, the block before it. The certificate proves that a quorum
has voted for the parent. This module also checks the form of data from other servers.
"""

from dataclasses import dataclass
from functools import cached_property
from hashlib import blake2b
from typing import Any, NamedTuple

from ...messages.keys import Joint, Signature
from ...messages.machine import Message, Seat, is_count, is_value
from ..client import Request
from ..command import Command

__all__ = [
    "CERTAIN",
    "FIRST",
    "Ask",
    "Block",
    "Blocks",
    "Certificate",
    "NewView",
    "Proposal",
    "Vote",
    "is_certificate",
    "is_request",
    "voted",
]


class Certificate(NamedTuple):
    """The proof that a quorum has voted for a block."""

    view: int
    block: bytes
    signature: Joint


@dataclass(frozen=True)
class Block:
    """A block of requests that servers vote on."""

    view: int
    justify: Certificate  # the parent's certificate
    requests: tuple[Request, ...] = ()

    @cached_property
    def digest(self) -> bytes:
        """The digest by which certificates identify the block.

        Each server computes the digest itself, so no other server can falsify it.
        """
        return blake2b(repr((self.view, self.justify, self.requests)).encode(), digest_size=16).digest()

    def __str__(self) -> str:
        return f"{self.justify.view}<-{self.view}: {', '.join(str(request.command) for request in self.requests)}"


FIRST = Block(0, None)  # type: ignore[arg-type]  # the first block has no parent
CERTAIN = Certificate(0, FIRST.digest, Joint(0, 0, b""))  # the first block needs no votes


@dataclass(frozen=True, slots=True)
class Proposal(Message):
    """A leader's proposal of a block."""

    block: Block
    # proof that a quorum wanted this view; needed if the parent is not from the previous view
    entry: Joint | None = None


@dataclass(frozen=True, slots=True)
class Vote(Message):
    """A server's vote for a block."""

    view: int
    block: bytes
    signature: Signature


@dataclass(frozen=True, slots=True)
class NewView(Message):
    """A server's message to the next leader, with the server's latest certificate and its oldest pending requests."""

    view: int
    high: Certificate
    height: int  # number of blocks that the sender has committed, including `FIRST`
    requests: tuple[Request, ...]
    signature: Signature  # the sender's signature of the view number


@dataclass(frozen=True, slots=True)
class Ask(Message):
    """A server's request for missing blocks, up to the block of a certificate."""

    height: int  # number of blocks that the sender has committed, including `FIRST`
    certificate: Certificate


@dataclass(frozen=True, slots=True)
class Blocks(Message):
    """Blocks that the recipient lacks, as an answer to `Ask` or `NewView`."""

    blocks: tuple[Block, ...]  # each block is the parent of the next one
    certificate: Certificate  # certificate of the last block


def voted(seat: Seat, node: int, block: Block) -> Signature:
    """Return a server's signature of a vote for a block."""
    return seat.keys.sign(node, ("vote", block.view, block.digest))


def is_certificate(certificate: Any) -> bool:
    """Return whether a value has the form of a certificate. The signature is not checked."""
    return (
        isinstance(certificate, Certificate)
        and is_count(certificate.view)
        and isinstance(certificate.block, bytes)
    )


def is_request(request: Any, servers: int, parties: int) -> bool:
    """Return whether a value has the form of a client's request. The signature is not checked."""
    if not isinstance(request, Request) or not isinstance(request.signature, Signature):
        return False
    command = request.command
    if not isinstance(command, Command) or type(command.client) is not int:
        return False
    return (
        servers <= command.client < parties
        and is_count(command.number)
        and type(command.key) is int
        and (command.value is None or is_value(command.value))
    )
