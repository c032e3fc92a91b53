"""Authors: how a liar passes off a message of its own as that of another server.

A double's node is an `OwnNode` and its label an `OwnLabel`, so the places where its messages name their author can be
told from other values. A bare name can be exchanged. A signature in this name becomes an imitation, and a hash that
covers it no longer fits.
"""

from collections.abc import Callable, Collection, Sequence
from copy import copy
from dataclasses import dataclass, field, fields, is_dataclass
from typing import Any

from ....agents.messages.keys import Keys, Signature
from ....agents.messages.mail import Mail

__all__ = ["OwnLabel", "OwnNode", "TraitorKeys", "attribute_message", "has_imitated_signature"]

_IMITATED_TAG = b"imitated"
_ATOMS = {type(None), int, float, str, bytes, Signature}


class OwnNode(int):
    """The node of a double."""

    __slots__ = ()


class OwnLabel(str):
    """The label of a double. `labels` has those of all nodes."""

    __slots__ = ("labels",)
    labels: Sequence[str]


@dataclass(frozen=True, repr=False)
class TraitorKeys(Keys):
    """The keys of a double. Its `owners` are the witnesses for which it announces a price.

    Parameters
    ----------
    members
        The further nodes for which these keys sign, such as the liar's own.
    accepts_imitations
        Whether they take the imitations of `attribute_message` for genuine signatures.
    """

    members: Collection[int] = field(default=(), compare=False)
    accepts_imitations: bool = False

    def sign(self, signer: int, content: Any) -> Signature:
        if signer in self.members:
            return Keys((signer,), self.secret).sign(signer, content)
        return super().sign(signer, content)

    def verify(self, signature: Any, content: Any) -> bool:
        return (self.accepts_imitations and _is_imitation(signature)) or super().verify(signature, content)


def attribute_message(mail: Mail, author: int) -> Mail:
    """Return a double's message as if it came from an author. Only for its own node, the signatures stay valid."""

    def rename_author(item: Any) -> Any:
        if isinstance(item, Signature) and isinstance(item.signer, OwnNode):
            return Signature(author, item.tag if item.signer == author else _IMITATED_TAG)
        if isinstance(item, OwnLabel):
            return item.labels[author]
        return author if isinstance(item, OwnNode) else item

    data = None if mail.data is None else _map_items(rename_author, mail.data)
    return Mail(author, mail.value, mail.topic, data)


def has_imitated_signature(data: Any) -> bool:
    """Return whether the data of a message contain a signature that `attribute_message` has imitated."""
    items: list[object] = []
    _map_items(items.append, data)
    return any(map(_is_imitation, items))


def _is_imitation(item: object) -> bool:
    return isinstance(item, Signature) and item.tag == _IMITATED_TAG


def _map_items(convert: Callable[[Any], Any], data: Any) -> Any:
    """Return data in which each item of the plain containers, named tuples and data classes is converted."""
    kind = type(data)
    if kind in _ATOMS:
        return convert(data)
    if kind is dict:
        return {convert(key): _map_items(convert, value) for key, value in data.items()}
    if kind in (tuple, list, set, frozenset):
        return kind(_map_items(convert, item) for item in data)
    if isinstance(data, tuple) and hasattr(kind, "_make"):
        return kind._make(_map_items(convert, item) for item in data)
    if not is_dataclass(kind):
        return convert(data)

    converted = copy(data)
    for member in fields(data):
        object.__setattr__(converted, member.name, _map_items(convert, getattr(data, member.name)))
    return converted
