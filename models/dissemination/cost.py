"""Cost: the round after which a run has only waited, so that its later rounds and messages do not count.

A run may wait for a late act of the user's code, for a lie, for a link or for a deadline. If nothing comes of this, its
cost is that of the round in which it came to rest.
"""

from enum import IntEnum
from typing import NamedTuple

from .audit import Audit
from .history import History
from .task import Task

__all__ = ["Calm", "Meter"]


class Calm(IntEnum):
    """The stages in which a run comes to rest. Servers that never fall silent reach only the first ones."""

    LEDGERS = 0  # the entries stand still, and the messages about their last change have arrived
    NEWS = 1  # no message with news is under way
    SILENCE = 2  # not even a repeated message is under way


class _Reading(NamedTuple):
    clock: int
    messages: int
    audit: Audit


class Meter:
    """The cost of one run at the start of each stage of its present calm."""

    def __init__(self, task: Task, history: History) -> None:
        self._history = history
        # opinions that have converged still creep towards their limits, which is no end of the calm
        self._max_movement = task.tolerance / 10 if task.mechanism.converges else 0.0
        self._readings: dict[Calm, _Reading] = {}

    def forget_broken_calm(self, *, has_new_votes: bool) -> None:
        """Forget the stages that the latest round has ended."""
        audit = self._history.audit
        for stage, reading in list(self._readings.items()):
            has_moved = audit.measure_movement_since(reading.audit) > self._max_movement
            if has_moved or (has_new_votes and stage is not Calm.LEDGERS):
                del self._readings[stage]

    def forget_calm(self) -> None:
        """Let all rounds so far count."""
        self._readings.clear()

    def note_calm(self, stage: Calm) -> None:
        """Note that the latest round is in a stage. The history must have the number of all messages so far."""
        history = self._history
        if stage not in self._readings:
            self._readings[stage] = _Reading(history.clock, history.messages, history.audit)

    def deduct_wait(self, *, are_votes_under_way: bool) -> None:
        """Write the cost at the start of the highest stage into the history, if the run is calm."""
        history = self._history
        history.waits_since = None
        if self._readings and not are_votes_under_way:
            history.waits_since, history.messages, _ = self._readings[max(self._readings)]

    def keep_ledgers_of_calm(self) -> None:
        """Let the history keep the ledgers of each round that may turn out to be the last before the final wait."""
        history = self._history
        starts = {reading.clock for reading in self._readings.values()}
        kept = {start: ledgers for start, ledgers in history.calm_ledgers.items() if start in starts}
        if history.clock in starts:
            kept[history.clock] = history.ledgers.copy(), history.audit
        history.calm_ledgers = kept
        history.calm_messages = {reading.clock: reading.messages for reading in self._readings.values()}
