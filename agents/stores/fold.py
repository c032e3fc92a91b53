"""Fold: the result of executing the entries of a log, as an immutable value.

The contents of a fold, such as the values in a store, can be large. A fold and the longer folds made from it therefore
share one object in memory, which has the contents of the longest fold. If a shorter fold is used again, it recomputes
its own contents. Otherwise, executing an entry takes constant time, whatever the size of the contents. A machine's
state can contain folds, and such a state can be stored, compared and restored.
"""

from abc import abstractmethod
from typing import Any, ClassVar, Protocol, Self

from .log import Log

__all__ = ["Contents", "Fold"]


class Contents(Protocol):
    """The mutable contents of a fold after `length` entries."""

    length: int

    @abstractmethod
    def do(self, entry: Any) -> Any:
        """Execute one more entry, increase `length`, and return the entry's result."""


class Fold[T, C: Contents]:
    """The result of executing the entries of a log, as an immutable value.

    Folds are equal if their logs are equal.

    Attributes
    ----------
    empty : type
        The class of the contents. A call without arguments creates the contents before the first entry.
    """

    __slots__ = ("_contents", "_log")

    empty: ClassVar[Any]

    def __init__(self) -> None:
        self._log: Log[T] = Log()
        self._contents: C = self.empty()

    def contents(self) -> C:
        """Return the contents, which the caller must not change.

        They are computed again if a longer fold has changed them.
        """
        if self._contents.length != len(self._log):
            self._contents = self.empty()
            for entry in self._log:
                self._contents.do(entry)
        return self._contents

    def and_then(self, entry: T) -> tuple[Self, Any]:
        """Return the fold after one more entry, and the result of that entry."""
        contents = self.contents()
        longer = object.__new__(type(self))
        longer._log, longer._contents = self._log.and_then(entry), contents
        return longer, contents.do(entry)

    def __len__(self) -> int:
        return len(self._log)

    def __eq__(self, other: Any) -> bool:
        return self._log == other._log if isinstance(other, Fold) else NotImplemented

    def __hash__(self) -> int:
        return hash(self._log)
