"""The final wait: a run at rest goes on for `patience` quiet steps, because the user's code may still act.

The step in which the run comes to rest is the first of these steps. If the run ends with the wait, its results describe
this step. If something moves, the wait was an ordinary part of the run. If only a lie takes a turn, the wait starts
again, but the run has been at rest all along.

The step limit can cut a wait short. The run then counts as at rest, unless it has moved again after an earlier rest.
"""

__all__ = ["LEEWAY", "FinalWait"]

LEEWAY = 10
"""A step is quiet up to this multiple of the move that counts as rest, because moves do not shrink evenly."""


class FinalWait[State]:
    """The wait of one run. `State` is what the results need of the step at which the wait began.

    Attributes
    ----------
    start : int
        The step at which the present wait began; 0 if the run is not waiting.
    rested : int
        The step since which the run has been at rest, which is earlier than `start` if the wait has started again.
    counted : State or None
        The state after that step once the wait has ended the run, and None before.

    Examples
    --------
    >>> wait = FinalWait(patience=3)
    >>> wait.begin(7, "the opinions of step 7")
    >>> [wait.try_to_end(step, is_at_limit=False) for step in (7, 8, 9)], wait.counted
    ([False, False, True], 'the opinions of step 7')
    """

    rested = 0

    def __init__(self, patience: int) -> None:
        self._patience = patience
        self._could_have_ended = False  # whether the run has been at rest with nothing known to be under way
        self._has_moved_again = False  # whether it has moved after such a rest
        self._lasts_until_limit = False
        self.start = 0
        self._state: State | None = None
        self.counted: State | None = None

    def begin(self, step: int, state: State, *, lasts_until_limit: bool = False) -> None:
        """Begin to wait. With `lasts_until_limit`, only the step limit ends the wait."""
        self.start = self.rested = step
        self._state = state
        self._lasts_until_limit = lasts_until_limit

    def restart(self, step: int, state: State) -> None:
        """Let the steps so far count, and wait from this one on, although nothing has moved."""
        self.start = step
        self._state = state

    def interrupt(self) -> None:
        """Stop waiting, because something has moved."""
        self.start = 0
        self._state = None
        self._has_moved_again = self._could_have_ended

    def count_steps(self, step: int) -> int:
        """Return the number of quiet steps of the present rest, including this one."""
        return step - self.rested + 1

    def is_long_enough(self, step: int) -> bool:
        """Return whether the present wait has `patience` steps, including this one."""
        return step - self.start + 1 >= self._patience

    def try_to_end(self, step: int, *, is_at_limit: bool) -> bool:
        """Return whether the wait ends the run with this step. Do not ask while something is known to be under way."""
        if not self.start:
            return False

        self._could_have_ended = True
        if is_at_limit:
            is_over = self.count_steps(step) >= self._patience or not self._has_moved_again
        else:
            is_over = self.is_long_enough(step) and not self._lasts_until_limit
        if is_over:
            self.end()
        return is_over

    def end(self) -> None:
        """Let the results describe the start of the present wait."""
        self.counted = self._state

    def resume(self) -> None:
        """Take back `end`."""
        self.counted = None
