"""The making of a file from a run, which can take as long as the run: its progress, and what the file lacks."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from threading import Event

from .playback import Playback

__all__ = ["Saving"]


@dataclass(eq=False)
class Saving:
    """What the thread that makes a file shares with the page.

    `step` is the step that the thread has reached, and `last` is its goal, if it knows it. The user can set `stopped`
    to get the steps so far. `notes` has a sentence for each way in which the file falls short of the run.
    """

    step: int = 0
    last: int | None = None
    stopped: Event = field(default_factory=Event)
    notes: list[str] = field(default_factory=list)

    @property
    def progress(self) -> str:
        """The progress in words.

        >>> Saving(7).progress, Saving(7, 1200).progress
        ('step 7', 'step 7 of 1,200')
        """
        return f"step {self.step:,}" if self.last is None else f"step {self.step:,} of {self.last:,}"

    def walk_steps(self, run: Playback, last: int | None = None) -> Iterator[int]:
        """Yield the present step of a run, and then make and yield each further one, up to `last` or to the end."""
        self.last = last or self.last
        while True:
            self.step = run.step
            yield run.step
            if run.step == last or not run.running or self.stopped.is_set():
                return
            run.go(run.step + 1)
