"""History: the state of the ledgers after each round, from which a run is measured and judged."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from enum import Enum, auto
from math import nan

import numpy as np
from numpy.typing import NDArray

from .audit import Audit, Tally
from .task import Task

__all__ = ["Ending", "History"]


class Ending(Enum):
    """The reason why the rounds have ended."""

    AT_REST = auto()  # the ledgers will not change any more
    OUT_OF_PATIENCE = auto()  # nothing has happened for a long time, but something still might


@dataclass(kw_only=True)
class History:
    """The course of a dissemination so far.

    Attributes
    ----------
    ledgers : (n, deals) array
        The present entries of all servers; NaN if an entry is missing, and for liars.
    audit
        The present entries of the learners, beside the true prices.
    tallies
        One for each round, beginning with round 1.
    messages
        The number of messages that servers have sent by the mechanism, counted once for each link, and without
        those of the final wait.
    waits_since
        The round after which the run has only waited, as `cost.py` explains. None if it is still at work, and in the
        compiled loops, which never wait.
    calm_ledgers
        The ledgers and their audit after each round that may become `waits_since`, by round. Only runs with code of the
        user have them.
    calm_messages
        The number of messages up to each of these rounds.
    is_tested
        Whether a learner has recorded a price, or has heard a false one.
    error_of_double
        An error that the user's code has raised while it composed a lie; empty if there was none.
    has_late_entries
        Whether a learner has filled an entry after the first honest round, so that this is more than a first guess.
        Only `Rounds` notes it.
    ending
        None while the rounds go on.
    onsets
        The audits of the rounds in which entries began to be false or to differ, by round.
    recorded_at : (k, deals) array or None
        The round of each learner's entry. The compiled loops give this in place of `onsets`.
    played
        The history as it was played, if the solved state of rest has replaced its last round; otherwise None.
    """

    ledgers: NDArray[np.float64]
    audit: Audit
    tallies: list[Tally] = field(default_factory=list)
    messages: int = 0
    waits_since: int | None = field(default=None, compare=False)
    calm_ledgers: Mapping[int, tuple[NDArray[np.float64], Audit]] = field(default=frozendict(), compare=False)
    calm_messages: Mapping[int, int] = field(default=frozendict(), compare=False)
    is_tested: bool = False
    error_of_double: str = ""
    has_late_entries: bool = field(default=False, compare=False)
    ending: Ending | None = None
    onsets: dict[int, Audit] = field(default_factory=dict, compare=False)
    recorded_at: NDArray[np.int64] | None = field(default=None, compare=False)
    played: History | None = field(default=None, compare=False)

    @property
    def is_solved(self) -> bool:
        """Whether the ledgers are the solved state of rest, which the rounds had not reached."""
        return self.played is not None

    @property
    def clock(self) -> int:
        """The number of finished rounds."""
        return len(self.tallies)

    @property
    def last_change(self) -> int:
        """The latest round in which a learner recorded or revised a price before the final wait; 0 if there is none."""
        return self.find_last_round(lambda tally: tally.movement > 0, until=self.waits_since)

    def omit_final_wait(self) -> History:
        """Return the history that the results describe. It lacks a final wait for the user's code."""
        start = self.waits_since
        if self.ending is not Ending.OUT_OF_PATIENCE or start is None or start not in self.calm_ledgers:
            return self
        ledgers, audit = self.calm_ledgers[start]
        return replace(self, ledgers=ledgers, audit=audit, tallies=self.tallies[:start])

    def copy_as_ended(self) -> History:
        """Return the history that the results would describe if the final wait began as late as it can so far."""
        start = max(self.calm_ledgers)
        messages = self.calm_messages[start]
        return replace(self, ending=Ending.OUT_OF_PATIENCE, waits_since=start, messages=messages)

    def add_round(self, task: Task, ledgers: NDArray[np.float64], tally: Tally | None = None) -> None:
        """Store and audit the ledgers at the end of a round, whose tally may already be known."""
        before = self.audit
        self.ledgers = ledgers
        self.audit = task.audit_ledgers(ledgers)
        tally = tally or self.audit.tally_entries_since(before)
        were_false = self.clock > 0 and self.tallies[-1].false > 0
        did_differ = self.clock > 0 and self.tallies[-1].differs
        self.tallies.append(tally)
        turns_false = tally.false > 0 and not were_false
        begins_to_differ = tally.differs and not did_differ
        if turns_false or begins_to_differ:
            self.onsets[self.clock] = self.audit
        self.is_tested = self.is_tested or not self.audit.is_missing.all()

    def end_with_solution(self, task: Task, ledgers: NDArray[np.float64]) -> None:
        """Replace the ledgers of the last round by the state of rest."""
        self.played = replace(self)
        self.tallies = self.tallies[:-1]
        self.add_round(task, ledgers)
        self.ending = Ending.AT_REST

    def find_worst_entry_at_onset(self, step: int) -> tuple[int, int, float]:
        """Return the server, deal and price of the entry with the greatest error when a violation began."""
        if self.recorded_at is None:
            audit = self.onsets[step]
            excess = np.fmax(audit.errors - audit.limits, -np.inf)
        else:
            audit = self.audit
            excess = np.where(self.recorded_at <= step, audit.errors - audit.limits, -np.inf)
        row, deal = divmod(int(excess.argmax()), len(audit.prices))
        return audit.learners[row], deal, float(audit.recorded[row, deal])

    def find_last_round(self, condition: Callable[[Tally], bool], until: int | None = None) -> int:
        """Return the latest round, up to `until`, whose tally meets a condition; 0 if there is none."""
        steps = range(until or self.clock, 0, -1)
        return next((step for step in steps if condition(self.tallies[step - 1])), 0)

    def measure_ledgers_at_round(self, step: int) -> tuple[float, float, float, float, float]:
        """Return the shares of true, false and missing entries, the mean error, and the greatest range of a deal."""
        total = self.audit.recorded.size
        if not step or not total:
            return nan, nan, nan, nan, nan

        tally = self.tallies[step - 1]
        recorded = tally.true + tally.false
        total_error = tally.error
        if step == self.clock:
            # replays compare every bit of the final error, so it keeps numpy's order of summation
            total_error = float(self.audit.errors.sum(where=self.audit.errors > 0))
        error = total_error / recorded if recorded else nan
        return tally.true / total, tally.false / total, (total - recorded) / total, error, tally.spread
