"""The backlog of a pool: the blocks that no worker has started, and the order in which the workers get them."""

from collections import deque
from collections.abc import Hashable, Iterable, Iterator
from itertools import groupby
from operator import attrgetter

from .parcel import Parcel

__all__ = ["Backlog"]


class Backlog:
    """The waiting blocks of one call of a pool.

    A free worker gets the first block that there is in this order: a single run of a failed block, the next block of
    its own family, a new block, a block of another worker's family, and a run that was killed from outside.
    """

    def __init__(self, blocks: Iterable[Parcel]) -> None:
        self._urgent: deque[Parcel] = deque()
        self._reserved: dict[Hashable, deque[Parcel]] = {}  # by worker, which knows the runs of the family
        self._groups = _group_by_family(blocks)
        self._next_group = next(self._groups, None)
        self._postponed: deque[Parcel] = deque()

    def __bool__(self) -> bool:
        return any((self._urgent, self._next_group, self._postponed, *self._reserved.values()))

    def take_block(self, worker: Hashable) -> Parcel | None:
        """Remove and return the next block of a worker; None if there is none for it."""
        if self._urgent:
            return self._urgent.popleft()
        if self._reserved.get(worker):
            return self._reserved[worker].popleft()
        if self._next_group:
            self._reserved[worker] = self._next_group
            self._next_group = next(self._groups, None)
            return self._reserved[worker].popleft()

        # a block with traitors may have new runs, so it should not wait for its family while a worker is idle
        divisible = [blocks for blocks in self._reserved.values() if _may_have_new_runs(blocks)]
        if divisible:
            return max(divisible, key=len).pop()
        return self._postponed.popleft() if self._postponed else None

    def repeat_runs_alone(self, block: Parcel) -> None:
        """Let each run of a block come next, as a block of its own."""
        self._urgent.extend(block.split())

    def postpone_block(self, block: Parcel) -> None:
        """Let a block come after all others."""
        self._postponed.append(block)

    def release_blocks(self, worker: Hashable) -> None:
        """Give the blocks that waited for a worker to the others, because it has ended."""
        self._urgent.extend(self._reserved.pop(worker, ()))


def _group_by_family(blocks: Iterable[Parcel]) -> Iterator[deque[Parcel]]:
    """Yield the consecutive blocks of each family together, and each other block alone."""
    for family, members in groupby(blocks, key=attrgetter("family")):
        if family is None:
            yield from (deque([block]) for block in members)
        else:
            yield deque(members)


def _may_have_new_runs(blocks: deque[Parcel]) -> bool:
    return any(block.family is not None and block.family.has_traitors for block in blocks)
