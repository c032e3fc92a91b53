"""The parts of rehearsed data that a traitor could not make, because they stand for the signature of an honest party.

Signatures from `Keys` name their signer. A signature that the user has built is recognised by an experiment: another
node plays the signer's part, and the pieces of data that then change depend on who sends them.
"""

from collections.abc import Collection, Iterator
from dataclasses import replace
from typing import Any, Self

from ...messages.keys import Joint, Signature

__all__ = ["Impostor", "list_pieces", "spoil_signatures"]


class Impostor(int):
    """The node of a party that plays the part of the party at `place`.

    It passes tests such as ``self.node == 0`` as that party would, but it is its own number in all computations.
    """

    place: int

    def __new__(cls, node: int, place: int = 0) -> Self:
        impostor = super().__new__(cls, node)
        impostor.place = place
        return impostor

    def __eq__(self, other: object) -> bool:
        return other in (self.place, int(self))  # its own number must find its own key in a dict

    def __ne__(self, other: object) -> bool:
        return other != self.place

    def __lt__(self, other: int) -> bool:
        return self.place < other

    def __le__(self, other: int) -> bool:
        return self.place <= other

    def __gt__(self, other: int) -> bool:
        return self.place > other

    def __ge__(self, other: int) -> bool:
        return self.place >= other

    def __bool__(self) -> bool:
        return bool(self.place)

    def __hash__(self) -> int:
        return int.__hash__(self)


def list_pieces(data: Any) -> Iterator[Any]:
    """Yield the numbers, strings, bytes and signatures in the data of a message."""
    if isinstance(data, tuple):
        for part in data:
            yield from list_pieces(part)
    elif data is not None:
        yield int(data) if isinstance(data, Impostor) else data


def spoil_signatures(data: Any, coalition: Collection[int], secrets: Collection[Any]) -> Any:
    """Return data with wrong signatures in place of those that a coalition cannot make.

    `secrets` has the pieces of data that only honest parties can make without their keys.
    """
    if isinstance(data, tuple):
        return tuple(spoil_signatures(part, coalition, secrets) for part in data)
    if isinstance(data, Signature):
        signer = int(data.signer)
        return Signature(signer, data.tag if signer in coalition else _spoil_piece(data.tag))
    if isinstance(data, Joint):
        return data if data.least <= len(coalition) else replace(data, tag=_spoil_piece(data.tag))
    if isinstance(data, Impostor):
        return int(data)
    if data in secrets:
        return _spoil_piece(data)
    if isinstance(data, str | bytes):  # a chain of signatures can be one text
        for secret in sorted(piece for piece in secrets if type(piece) is type(data) and len(piece) >= 8):
            data = data.replace(secret, _spoil_piece(secret))
    return data


def _spoil_piece(piece: Any) -> Any:
    """Return another piece of the same type and length."""
    if isinstance(piece, bytes):
        return bytes(byte ^ 1 for byte in piece)
    if isinstance(piece, str):
        return piece[:-1] + ("1" if piece.endswith("0") else "0")
    return piece + 1
