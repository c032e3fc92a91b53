"""FixedSplit: the base class of borders whose groups follow from the number of servers."""

from abc import abstractmethod
from collections.abc import Sequence
from typing import Self

from .borders import Border
from .channels.partition import Partition

__all__ = ["FixedSplit"]


class FixedSplit(Border):
    """A border between groups of servers. Clients reach every server."""

    _partition: Partition | None = None

    @abstractmethod
    def group_servers(self, servers: int) -> Sequence[Sequence[int]]:
        """Return the groups of servers that can talk to each other. Raise InputError if there are too few servers."""

    def among(self, servers: int, parties: int) -> Self:
        """Return this channel for a number of servers and parties. Clients have the node ids after the servers."""
        clients = range(servers, parties)
        channel = self._copy_for_run()
        channel._partition = Partition(groups=[[*group, *clients] for group in self.group_servers(servers)])
        return channel

    @property
    def groups(self) -> Sequence[Sequence[int | str]]:
        """The groups of parties that can talk to each other; empty before `among`."""
        return () if self._partition is None else self._partition.groups

    def crosses(self, sender: int, recipient: int) -> bool:
        """Return whether two parties have no common group."""
        partition = self._partition
        return partition is not None and partition.crosses(sender, recipient)
