"""The parts of rehearsed data that a traitor could not make, because they stand for the signature of an honest party.

Signatures from `Keys` name their signer. A signature that the user has built is recognised by an experiment: another
node plays the signer's part, and the pieces of data that then change depend on who sends them.
"""

from collections.abc import Collection, Iterable, Iterator
from dataclasses import replace
from typing import Any, Self

from ...messages.keys import Joint, Signature

__all__ = ["Impostor", "Secrets", "list_pieces"]

_SHORTEST_EMBEDDED = 8  # a shorter signature could be part of a text by chance


class Impostor(int):
    """The node of a party that plays the part of the party at `place`.

    It passes tests such as ``self.node == 0`` as that party would, but it is its own number in all computations.
    It uses the links of the node `links`.
    """

    place: int
    links: int

    def __new__(cls, node: int, place: int = 0, links: int = 0) -> Self:
        impostor = super().__new__(cls, node)
        impostor.place, impostor.links = place, links
        return impostor

    def __eq__(self, other: object) -> bool:
        return other in (self.place, int(self))  # its own number must find its own key in a dict

    def __ne__(self, other: object) -> bool:
        # For its own number, both `==` and `!=` are true. A dict asks only `==`, so `!=` can keep to the part.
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


class Secrets:
    """The pieces of data that only particular parties can make."""

    def __init__(self) -> None:
        self._makers: dict[Any, set[int]] = {}
        self._lengths: set[int] = set()

    def add_pieces(self, node: int, pieces: Iterable[Any]) -> None:
        """Note pieces that a party sends, and that another node would not send in its place."""
        for piece in pieces:
            self._makers.setdefault(piece, set()).add(node)
            if isinstance(piece, str | bytes) and len(piece) >= _SHORTEST_EMBEDDED:
                self._lengths.add(len(piece))

    def spoil_signatures(self, data: Any, coalition: Collection[int], known: Collection[Any]) -> Any:
        """Return data with wrong signatures in place of those that a coalition neither has (`known`) nor can make."""
        if isinstance(data, tuple):
            return tuple(self.spoil_signatures(part, coalition, known) for part in data)
        if isinstance(data, Impostor):
            return int(data)
        if data in known:
            return data
        if isinstance(data, Signature):
            signer = int(data.signer)
            return Signature(signer, data.tag if signer in coalition else _spoil_piece(data.tag))
        if isinstance(data, Joint):
            return data if data.least <= len(coalition) else replace(data, tag=_spoil_piece(data.tag))
        if self._is_secret(data, coalition):
            return _spoil_piece(data)
        return self._spoil_within_text(data, coalition) if isinstance(data, str | bytes) else data

    def _spoil_within_text(self, text: Any, coalition: Collection[int]) -> Any:
        """Spoil the secrets in a string or in bytes, such as a chain of joined signatures."""
        for length in sorted(self._lengths):
            for start in range(len(text) - length + 1):
                if self._is_secret(piece := text[start : start + length], coalition):
                    text = text.replace(piece, _spoil_piece(piece))
        return text

    def _is_secret(self, piece: Any, coalition: Collection[int]) -> bool:
        return piece in self._makers and self._makers[piece].isdisjoint(coalition)


def _spoil_piece(piece: Any) -> Any:
    """Return another piece of the same type and length."""
    if isinstance(piece, bytes):
        return bytes(byte ^ 1 for byte in piece)
    if isinstance(piece, str):
        return piece[:-1] + ("1" if piece.endswith("0") else "0")
    return piece + 1
