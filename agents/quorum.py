"""Quorum voting: count the messages of an inbox until a value has enough votes.

`mechanisms/quorum.py` uses such votes to spread a price over a network. The protocols in `messages/protocols/` and
`stores/protocols/` have quorums of their own.
"""

from collections.abc import Iterable, Mapping
from enum import Enum
from typing import Any

from .messages.machine import Value
from .messages.mail import Mail

__all__ = ["Votes"]


class Votes(dict[int, Value]):
    """A tally that keeps only the first vote from each node, so that a traitor cannot vote twice. None is no vote.

    >>> votes = Votes()
    >>> votes.count([Mail(0, 7), Mail(1, 7), Mail(2, 3), Mail(2, 7)])
    >>> votes.quorum(2), votes.quorum(3)
    (7, None)
    """

    def __init__(self, votes: Mapping[int, Value] | Iterable[tuple[int, Value]] = (), /) -> None:
        try:
            if hasattr(votes, "keys"):
                super().__init__(votes)
                return
            for node, value in votes:
                if self.get(node) is None:
                    self[node] = value
        except TypeError as error:
            raise TypeError(
                "each vote needs the node that cast it; for a list of values, use Votes(enumerate(values))"
            ) from error

    def count(self, inbox: Iterable[Mail], topic: str = "") -> None:
        """Add the messages with a topic as votes."""
        for mail in inbox:
            if mail.topic == topic and mail.value is not None and self.get(mail.sender) is None:
                self[mail.sender] = mail.value

    def _count_values(self) -> dict[Value, int]:
        tally: dict[Any, int] = {}  # for a few votes, this is much faster than a Counter
        for value in self.values():
            tally[value] = tally.get(value, 0) + 1
        tally.pop(None, None)
        return tally

    def quorum(self, size: int) -> Value | None:
        """Return the value with the most votes if it has at least `size`; else None. In a tie, the smaller one wins.

        If the members of an enumeration cannot be compared, the one that is defined first wins.
        """
        tally = self._count_values()
        most_votes = max(tally.values(), default=0)
        if most_votes < size:
            return None

        leaders = [value for value, votes in tally.items() if votes == most_votes]
        try:
            return min(leaders, default=None)
        except TypeError:
            kind: Any = type(leaders[0])
            if not issubclass(kind, Enum):
                raise
            return min(leaders, key=list(kind).index)

    def plurality(self, size: int) -> Value | None:
        """Return the value with at least `size` votes and more than any other; else None. A tie decides nothing.

        >>> Votes({0: 7, 1: 3, 2: 3}).plurality(2), Votes({0: 7, 1: 7, 2: 3, 3: 3}).plurality(2)
        (3, None)
        """
        if len(self) < size:
            return None

        best = None
        most_votes = 0
        for value, votes in self._count_values().items():
            if votes > most_votes:
                best = value
                most_votes = votes
            elif votes == most_votes:
                best = None
        return best if most_votes >= size else None
