"""Signatures: what a liar lacks when it speaks in the name of another server.

A double on another node has all the names of that server, but not its keys, so it can only imitate a signature.
"""

import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

import numpy as np

from ....agents.messages.keys import Joint, Keys, Signature
from ....agents.messages.mail import Mail

__all__ = ["TraitorKeys", "collect_words", "has_imitated_signature"]

_IMITATED_TAG = b"imitated"
_ATOMS = (type(None), int, float, str, bytes, Signature, Joint)
_WORD = re.compile(r"[^\W_]+")


@dataclass(frozen=True, repr=False)
class TraitorKeys(Keys):
    """The keys of a double. Its `owners` are the witnesses for which it announces a price.

    Parameters
    ----------
    members
        The nodes for which these keys sign. They imitate the signatures of all others.
    accepts_imitations
        Whether they take all imitations for genuine signatures, and not only their own.
    """

    members: Collection[int] = field(default=(), compare=False)
    accepts_imitations: bool = False

    def sign(self, signer: int, content: Any) -> Signature:
        if signer in self.members:
            return Keys((signer,), self.secret).sign(signer, content)
        return Signature(signer, _IMITATED_TAG)

    def verify(self, signature: Any, content: Any) -> bool:
        if _is_imitation(signature):
            return self.accepts_imitations or getattr(signature, "signer", None) in self.owners
        return super().verify(signature, content)

    def join(self, signatures: Sequence[Any], content: Any, least: int, among: int) -> Joint | None:
        if genuine := Keys((), self.secret).join(signatures, content, least, among):
            return genuine
        joint = super().join(signatures, content, least, among)
        return None if joint is None else replace(joint, tag=_IMITATED_TAG)


def has_imitated_signature(data: Any) -> bool:
    """Return whether the data of a message contain a signature that a double has imitated."""
    return any(map(_is_imitation, _generate_items(data, {})))


def collect_words(messages: Sequence[Mail]) -> set[object]:
    """Return the numbers, bytes and words in some messages, apart from the signatures of `Keys`.

    A text counts word by word, because it can join a name and a price.

    >>> sorted(collect_words([Mail(0, 1.5, data=("w3:1.5", b"hash"))]), key=repr)
    ['1', '5', 'w3', 1.5, b'hash']
    """
    words: set[object] = set()
    for mail in messages:
        for item in _generate_items((mail.value, mail.data), {}):
            if isinstance(item, str):
                words.update(_WORD.findall(item))
            elif not isinstance(item, Signature | Joint | None):
                words.add(item)
    return words


def _is_imitation(item: object) -> bool:
    return isinstance(item, Signature | Joint) and item.tag == _IMITATED_TAG


def _generate_items(data: Any, visited: dict[int, object]) -> Iterator[object]:
    """Yield the plain items in containers and objects. An object that hides its state yields its text."""
    if isinstance(data, _ATOMS):
        yield data
    elif id(data) not in visited:
        visited[id(data)] = data
        for part in _list_parts(data):
            yield from _generate_items(part, visited)


def _list_parts(data: Any) -> Collection[object]:
    if isinstance(data, tuple | list | set | frozenset):
        return data
    if isinstance(data, dict):
        return [*data, *data.values()]
    if isinstance(data, np.generic | np.ndarray):
        return [data.tolist()]
    kind: Any = type(data)
    if kind.__repr__ is object.__repr__ and hasattr(data, "__dict__"):  # its text is only an address
        return [vars(data)]
    if hasattr(data, "__dataclass_fields__"):
        return [getattr(data, name, None) for name in data.__dataclass_fields__]
    return [repr(data)]
