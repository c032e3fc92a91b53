"""The runs that share the controls of a page: the present run, and perhaps a pinned one."""

from collections.abc import Callable
from math import inf

from .playback import Playback

__all__ = ["Together"]


class Together:
    """A run and a pinned run. One that has ended waits for the other, and so does a pinned run that has failed.

    `pinned_error` says why the pinned run has stopped, and is empty if it has not failed.
    """

    def __init__(self, present: Playback, pinned: Playback | None = None) -> None:
        self._present = present
        self._pinned = pinned
        self.pinned_error = ""

    @property
    def _runs(self) -> list[Playback]:
        return [self._present] if self._pinned is None else [self._present, self._pinned]

    @property
    def step(self) -> int:
        """The present step: the largest one, if a run has ended."""
        return max(run.step for run in self._runs)

    @property
    def seen(self) -> int:
        """The largest step that any run has reached so far."""
        return max(run.seen for run in self._runs)

    @property
    def running(self) -> bool:
        """Whether any run has a next step."""
        if self.pinned_error:
            return self._present.running
        return any(run.running for run in self._runs)

    def go(self, step: int, within: float = inf) -> bool:
        """Go to a step in both runs. `Playback.go` explains the parameters and the result."""
        has_arrived = self._present.go(step, within)
        return self.bring_pinned_to(step, within) and has_arrived

    def bring_pinned_to(self, step: int, within: float = inf) -> bool:
        """Go to a step in the pinned run. Return True if it has arrived or cannot continue."""
        if self._pinned is not None and step < self._pinned.step:
            self.pinned_error = ""  # it can repeat the steps before its error
        return self._move_pinned(lambda pinned: pinned.go(step, within), otherwise=True)

    def deliver(self) -> bool:
        """Deliver one message in each run. Return False if no run has a message left in its next step."""
        was_delivered = self._present.deliver()
        return self._move_pinned(Playback.deliver, otherwise=False) or was_delivered

    def _move_pinned(self, move: Callable[[Playback], bool], *, otherwise: bool) -> bool:
        """Return the result of a move of the pinned run, or `otherwise` if no pinned run can make it."""
        if self._pinned is None or self.pinned_error:
            return otherwise
        try:
            return move(self._pinned)
        except Exception as error:  # the user may have pinned it to compare it with corrected code
            self.pinned_error = self._pinned.describe_error(error)
            return otherwise
