"""Notes: the messages that say what accord did, such as relaying or compiling. They go to the logger "accord".

A message about something that can make a conclusion false is a caution instead; see `cautions.py`.
"""

from logging import WARNING, Logger
from typing import Self

__all__ = ["Note", "log_note", "log_note_once"]

_logged: set[str] = set()


class Note(str):
    """A sentence that says what accord did. A plain string counts as a note with the default attributes.

    Attributes
    ----------
    subject : str
        What the note is about. A sweep logs only the first note on each subject. By default, it is the whole text.
    input_summary : str
        The summary of a network that the note includes, so that a sweep need not log both.
    extends_summary : bool
        Whether the note says more than this summary.
    is_general : bool
        Whether the note explains accord rather than the user's input. A process logs such a note only once.
    """

    subject: str
    input_summary: str
    extends_summary: bool
    is_general: bool

    def __new__(
        cls,
        text: str,
        *,
        subject: str = "",
        input_summary: str = "",
        extends_summary: bool = False,
        is_general: bool = False,
    ) -> Self:
        note = super().__new__(cls, text)
        note.subject = subject or str(text)
        note.input_summary = input_summary
        note.extends_summary = extends_summary
        note.is_general = is_general
        return note


def log_note(note: str, logger: Logger) -> None:
    """Log a note, unless it is a general one that this process has logged before."""
    if isinstance(note, Note) and note.is_general:
        log_note_once(note, logger)
    else:
        logger.warning(note)


def log_note_once(note: str, logger: Logger) -> None:
    """Log a note, unless this process has done so before."""
    if note not in _logged and logger.isEnabledFor(WARNING):
        _logged.add(note)
        logger.warning(note)
