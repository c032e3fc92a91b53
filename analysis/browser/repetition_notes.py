"""The warnings of a page whose run has code that does not give the same numbers each time."""

from .playback import Playback

__all__ = ["OTHER_NUMBERS", "list_repetition_notes"]

OTHER_NUMBERS = (
    "your code gives other numbers each time, although the seed is the same; take all random numbers from the model's "
    "own generators, and keep no state outside the model"
)


def list_repetition_notes(playback: Playback, pinned: Playback | None) -> list[str]:
    """Return a warning for the present run and for the pinned one, if their addresses do not determine them."""
    notes = []
    if playback.has_diverged:
        notes.append(
            f"Each step back starts another run, and so do Film, Link and Python, because {OTHER_NUMBERS}."
        )
    if pinned and pinned.has_diverged:
        notes.append(
            f"The pinned run turns into another run whenever it starts again, because {OTHER_NUMBERS}."
        )
    return notes
