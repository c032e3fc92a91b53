"""Pending faults: which traitors still tell the truth, and are therefore heard like honest parties.

A lie is fixed for a whole step, and arrives at once. A true opinion follows its speaker from meeting to meeting, and
arrives with the delay of its link. The engine must therefore know which quotes are true.

Equal numbers do not show this, because a zealot's first quote also equals its own opinion. A traitor counts as truthful
if its conduct passes on the honest opinion itself, as `honest` does, and `crash` before the crash. The user's code may
compute an equal number instead. Such a traitor counts as truthful once its quotes have followed its opinion away from
the initial one. The fault begins with the first other quote, or with silence, and it never ends.
"""

import numpy as np

from ...core.array_types import Flags, Indices, Values
from .replacements import Replacements

__all__ = ["PendingFaults"]


class PendingFaults:
    """What the quotes so far show about the traitors of R runs.

    `shape` is (n, R). With `has_own_code`, the user has written the conduct.

    Attributes
    ----------
    is_any_pending : bool
        Whether some traitor that quoted in the last step has not begun its fault.
    """

    def __init__(self, shape: tuple[int, ...], *, has_own_code: bool) -> None:
        self._has_own_code = has_own_code
        self._is_faulty = np.zeros(shape, dtype=np.bool_)
        self._follows_opinion = np.zeros(shape, dtype=np.bool_)
        self.is_any_pending = False

    def note_quotes(
        self, links: Replacements, quotes: Values, is_passed_on: Flags, state: Values, openings: Values
    ) -> None:
        """Compare the quotes of a step, (q,), with the opinions in the `state` and with the initial ones, (n, R)."""
        speakers, runs = links.speakers, links.runs
        self.is_any_pending = not self._is_faulty[speakers, runs].all()
        if not self.is_any_pending:
            return

        own = state.reshape(-1)[links.said_by[: len(runs)]]
        is_false = quotes != own
        follows_opinion = is_passed_on
        if self._has_own_code:
            follows_opinion = is_passed_on | (own != openings[speakers, runs])
        else:
            is_false |= ~is_passed_on

        self._is_faulty[speakers[is_false], runs[is_false]] = True
        self._follows_opinion[speakers[follows_opinion], runs[follows_opinion]] = True
        self.is_any_pending = not self._is_faulty[speakers, runs].all()

    def begin_fault(self, node: int, run: int) -> None:
        """Treat all quotes of a traitor as lies."""
        self._is_faulty[node, run] = True

    def mark_true_quotes(self, links: Replacements) -> Flags:
        """Return whether each quote comes from a truthful traitor, (q,)."""
        if not self.is_any_pending:
            return np.zeros(len(links.runs), dtype=np.bool_)
        is_truthful = self._follows_opinion & ~self._is_faulty
        return is_truthful[links.speakers, links.runs]

    def mark_faultless_parties(self) -> Flags:
        """Mark the parties without a fault so far, (n, R), but only in the runs that have a truthful traitor."""
        is_truthful = self._follows_opinion & ~self._is_faulty
        is_faultless: Flags = ~self._is_faulty & is_truthful.any(axis=0)
        return is_faultless

    def keep_runs(self, runs: Indices) -> None:
        """Remove all runs except the given ones."""
        self._is_faulty = self._is_faulty[:, runs]
        self._follows_opinion = self._follows_opinion[:, runs]
