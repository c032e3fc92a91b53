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
    elif places := playback.unseeded_places:
        notes.append(
            f"Your code creates a random generator without a seed{places[0]}. Going back, Film and Data keep this run, "
            "but Link, Python and each new start give other random numbers. Use the model's own generators instead."
        )
    if pinned and pinned.has_diverged:
        notes.append(
            f"The pinned run turns into another run whenever it starts again, because {OTHER_NUMBERS}."
        )
    return notes
