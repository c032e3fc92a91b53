"""The witnesses at which a placement aims in a `Society`. Only a run shows whom the user's code gives to `spread`."""

from collections.abc import Iterable, Sequence
from contextlib import AbstractContextManager
from contextvars import ContextVar

import numpy as np

from ...core.array_types import Indices
from ..placements import Placement
from ..placements.witnesses import Witnesses
from ..placements.worst import Worst

__all__ = ["WitnessLog", "aims_at_witnesses", "note_witnesses"]

_MAX_GROUPS = 1_000  # a model can draw new witnesses for each call


class WitnessLog:
    """The distinct groups of witnesses in the calls of `spread`."""

    def __init__(self) -> None:
        self._groups: dict[object, dict[frozenset[int], None]] = {}  # by society, as one can contain others

    def watch(self) -> AbstractContextManager[object]:
        """Record the calls inside the ``with`` block."""
        return _active_log.set(self)

    def note_call(self, society: object, nodes: Iterable[int]) -> None:
        """Take note of the witnesses of one call."""
        groups = self._groups.setdefault(society, {})
        if len(groups) < _MAX_GROUPS:
            groups[frozenset(nodes)] = None

    def draw_group(self, society: object, corruptible: Indices, rng: np.random.Generator) -> Sequence[int]:
        """Return the witnesses of one call that has a corruptible one, because a quorum counts within a call."""
        nodes = {*corruptible.tolist()}
        groups = [group for group in self._groups.get(society, ()) if not group.isdisjoint(nodes)]
        return sorted(groups[rng.integers(len(groups))]) if groups else ()


_active_log: ContextVar[WitnessLog | None] = ContextVar("active_log", default=None)


def note_witnesses(society: object, nodes: Iterable[int]) -> None:
    """Take note of the witnesses of a call of `spread`, if a placement is looking for them."""
    log = _active_log.get()
    if log is not None:
        log.note_call(society, nodes)


def aims_at_witnesses(placement: Placement) -> bool:
    """Return whether a placement, or the one inside `worst`, takes the witnesses first."""
    if isinstance(placement, Worst):
        return aims_at_witnesses(placement.of)
    return isinstance(placement, Witnesses)
