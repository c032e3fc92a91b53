"""The class ColumnUse: which columns of a table a reader uses. An archive must not publish the others unasked."""

from collections.abc import Iterable
from dataclasses import dataclass

__all__ = ["ColumnUse"]


@dataclass(frozen=True)
class ColumnUse:
    """The names of the columns that are read, and of all others. In a graph, an attribute counts as a column."""

    read: tuple[str, ...] = ()
    unread: tuple[str, ...] = ()

    def add_read(self, names: Iterable[str]) -> ColumnUse:
        """Return the use if these columns are read, too.

        >>> ColumnUse(unread=("age", "email")).add_read(["age", "name"])
        ColumnUse(read=('age', 'name'), unread=('email',))
        """
        read = dict.fromkeys((*self.read, *names))
        return ColumnUse(tuple(read), tuple(name for name in self.unread if name not in read))

    def add_unread(self, names: Iterable[str]) -> ColumnUse:
        """Return the use if the table also has these columns. Those that are already read stay so."""
        unread = dict.fromkeys((*self.unread, *names))
        return ColumnUse(self.read, tuple(name for name in unread if name not in self.read))
