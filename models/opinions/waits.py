"""Waits: the `FinalWait` of each run in a batch with code of the user.

A run that `Endings` finds at rest begins to wait. Its results are kept, and count if nothing moves any more. A rule
without `takes_arrays` is never tried out, so only the run can show what this rule does with a later lie or in a rare
meeting. Its wait can therefore take longer than `patience`.
"""

from collections.abc import Callable, Collection
from dataclasses import replace
from typing import Any, NamedTuple

import numpy as np

from ...core.array_types import Flags
from .endings import Endings
from .final_wait import FinalWait
from .judge import Account
from .stretch import Stretch

__all__ = ["ResultsAtRest", "Waits"]

# Some meetings are too rare for any run. At the step limit, so many quiet steps make up for them.
_STEPS_WITHOUT_ALL_MEETINGS = 100


class ResultsAtRest(NamedTuple):
    """The results of a run at the step in which it came to rest."""

    account: Account
    outcome: dict[str, Any]


class Waits:
    """The waits of a batch. If its runs are `joined`, they begin and end their waits together.

    A stretch must consist of one step, unless only its last step can begin a wait and none can interrupt one.

    Attributes
    ----------
    by_run : list of FinalWait
    """

    def __init__(self, endings: Endings, runs: int, patience: int, *, joined: bool) -> None:
        self._endings = endings
        self._joined = joined
        self.by_run = [FinalWait[ResultsAtRest](patience) for _ in range(runs)]

    def interrupt_waits(self, stretch: Stretch) -> None:
        """Interrupt the waits of the runs in which opinions have moved."""
        waiting = self._find_waits(stretch)
        if not waiting:
            return

        is_quiet = self._endings.mark_quiet_places(stretch)
        loud = [place for place in waiting if not is_quiet[place]]
        for place in waiting if loud and self._joined else loud:
            waiting[place].interrupt()

    def restart_waits(
        self, stretch: Stretch, step: int, has_turned: Flags, read_rest: Callable[[int], ResultsAtRest]
    ) -> None:
        """Start the waits again at the places whose lies have taken a turn. The time to consensus stays the same."""
        if not has_turned.any():
            return
        for place, wait in self._find_waits(stretch).items():
            if has_turned[place] or self._joined:
                account, outcome = read_rest(int(stretch.runs[place]))
                account = replace(account, rested=account.rested or wait.rested, awaits_lie=False)
                wait.restart(step, ResultsAtRest(account, outcome))

    def begin_waits(
        self, stretch: Stretch, step: int, resting: list[int], read_rest: Callable[[int], ResultsAtRest]
    ) -> None:
        """Let the runs at the `resting` places wait, unless they already do."""
        runs = [run for run in stretch.runs[resting].tolist() if not self.by_run[run].start]
        if self._joined and len(runs) < len(stretch.runs):
            return
        for run in runs:
            self.by_run[run].begin(step, read_rest(run), lasts_until_limit=self._endings.must_watch_lies(run))

    def end_waits(self, stretch: Stretch, step: int, places_at_limit: Collection[int]) -> list[int]:
        """Return the places of the runs that have waited long enough."""
        waiting = self._find_waits(stretch)
        if not waiting:
            return []
        if self._joined and places_at_limit:
            places_at_limit = waiting

        places = np.array(list(waiting))
        is_held = self._endings.mark_places_awaiting_drift(stretch, places)
        for index, (place, wait) in enumerate(waiting.items()):
            is_excused = place in places_at_limit and wait.count_steps(step) >= _STEPS_WITHOUT_ALL_MEETINGS
            is_held[index] |= not is_excused and self._endings.is_awaiting_meetings(stretch, place)
        if self._joined and is_held.any():
            return []

        free = places[~is_held].tolist()
        return [
            place for place in free if waiting[place].try_to_end(step, is_at_limit=place in places_at_limit)
        ]

    def _find_waits(self, stretch: Stretch) -> dict[int, FinalWait[ResultsAtRest]]:
        """Return the waits that have begun, by place."""
        waits = (self.by_run[run] for run in stretch.runs.tolist())
        return {place: wait for place, wait in enumerate(waits) if wait.start}
